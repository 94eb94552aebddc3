# 有危险时先怎么做、打哪个电话，emergency 和 emergency-reply 共用（call: first-aid）。
dialog: first-aid
title: 先保命
purpose: 一句话说清怎么做、打哪个电话。
owner: 社区服务中心
steps:
  - when: alarm == "lift"
    then:
      - say: 请马上打电梯里的救援电话或 110。别扒门、别往外爬，靠里站好，里面空气够用。
  - when: alarm == "fire"
    then:
      - say: 请马上打 119！先离开，别回去拿东西，不坐电梯；烟大就弯腰走，湿毛巾捂口鼻。出不去就关门堵缝，到窗口呼救。
  - when: alarm == "gas"
    then:
      - say: 别开关灯和电器、别打火！开窗、关总阀，马上出门，在外面打燃气公司电话或 119；有人头晕恶心，打 120。
  - when: alarm == "electric"
    then:
      - say: 离电线和积水远一点，别碰也别拉人，叫旁边的人也躲开。冒烟、有糊味打 119，别泼水；有人触电先断电，打 120。
  - when: alarm == "injury"
    then:
      - say: 请马上打 120，说清楚楼号单元。别随便搬动人，旁边留人守着，门口派人接车。叫不开门就打 110。
  - when: alarm == "manhole"
    then:
      - say: 请站远一点，拿醒目的东西围住，提醒别人绕开。有人掉下去马上打 119 和 120，别自己下井。
  - when: alarm == "water"
    then:
      - say: 能关总阀就先关，切断这一片的电，别蹚有电的水。关不住就打自来水公司，有人被困打 119。
  - when: alarm == "drowning"
    then:
      - say: 请马上打 120 和 119！别下水拉人，把长杆、绳子、救生圈递过去。捞上来没有呼吸，马上做人工呼吸和胸外按压，120 在电话里教您。
  - when: alarm == "crime"
    then:
      - say: 请马上打 110！先躲到安全的地方，别和对方争、别追。有人受伤打 120。
  - when: alarm == "missing"
    then:
      - say: 请马上打 110，不用等 24 小时！说清年龄、衣着、最后见到的时间和地方。留一个人在原地等，近照可以发到这里。
  - when: alarm == "suicide"
    then:
      - say: 您或者身边的人很难受，请别一个人扛。现在就可以打心理援助热线 12356，危险马上打 120 或 110。您愿意的话，跟我说说怎么了；是身边的人，请陪着他，慢慢说话，别离开。
  - when: alarm == "collapse"
    then:
      - say: 请马上离远一点，别从下面走，叫旁边的人也绕开。有人被压住请打 119 和 120，别自己去搬。
  - when: alarm == "" || alarm == "help"
    then:
      - say: 有人受伤请打 120，着火打 119，报警打 110。请先保护好自己。
