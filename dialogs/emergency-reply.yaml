# 报了危险以后又说的话，都记到那张工单上，去的人看得到；不再问地点，不另外开单。
dialog: emergency-reply
title: 还在危险里
purpose: 危险没过去以前，居民说的每句话都有人看到、有合适的回答。
owner: 社区服务中心
on: emergency-reply
steps:
  - when: wants == "hurry"
    then:
      - ticket: urge
        note: "{request}"
    otherwise:
      - ticket: add
        note: "{request}"
  # 先说了楼号，又补上单元。
  - when: located
    then:
      - hear: place
        accept: place
        home: false
      - ticket: locate
      - say: 好的，{place}，记到编号 {ticket.number} 上了。
  - when: request.matches("帮我们?(报警|打1|打电话|叫.{0,3}车)|不会打电话|不敢出声|不敢打电话|我不能说话") && !request.matches("已经.{0,3}帮我")
    then:
      - say: 我没法替您打电话，您的话{ticket.office}看得到。请马上叫家人或邻居替您打 110、119 或 120，发微信给他们也行。很多地方还能发短信到 12110 报警，写清地址。
  - call: first-aid
  # 微信发不出消息时，只有这里的回话能告诉居民。
  - when: (wants == "hurry" || wants == "more" && !located) && !ticket.told
    then:
      - say: 记下了，编号 {ticket.number}。可是现在还没有叫到人。请别等，有危险马上打电话：着火 119，急救 120，报警 110。
      - end:
  - when: wants == "hurry"
    then:
      - say: 已经替您催了{ticket.office}。等不及就再打一次 119、110 或 120，说清楼号单元，他们来得最快。
  - when: wants == "more" && !located
    then:
      - say: 记下了，{ticket.office}马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。
