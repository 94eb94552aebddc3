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
      - say: 已经替您催了{ticket.office}。等不及就再打一次 119、110 或 120，说清楼号单元，他们来得最快。
      - end:
  - ticket: add
    note: "{request}"
  - when: wants == "advice"
    then:
      - call: first-aid
    otherwise:
      - say: 记下了，{ticket.office}马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。
