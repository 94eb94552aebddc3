# 有危险时先怎么做、打哪个电话，emergency 和 emergency-reply 共用（call: first-aid）。
dialog: first-aid
title: 先保命
purpose: 一句话说清怎么做、打哪个电话。
owner: 社区服务中心
steps:
  # 先看居民说的具体情形：照一般的话去做反而有危险的，单独说。
  - when: alarm != "fire" && alarm != "gas" && request.matches("(孩|娃|宝宝).{0,14}(挂在|[爬悬卡][在到].{0,2}(防盗[网窗]|窗户?外|窗台|阳台外|护栏外))|孩子挂在")
    then:
      - say: 请马上打 119！别大喊，轻声让孩子抓紧、别动。请人去敲这家的门，楼下铺上被子和垫子；别自己往外爬。
      - end:
  - when: alarm == "suicide" && request.matches("(楼顶|天台|窗台).{0,6}([坐站]着一?个|有个?人)|(有个?人|有个[男女]的|邻居).{0,8}[要想]跳|看着要跳|上去[劝拉]") && !request.matches("不想活|我也?[要想]跳")
    then:
      - say: 请马上打 110 和 119！别围观、别喊话刺激，也别自己冲上去拉。请楼下的人先躲开。
      - end:
  - when: (alarm == "injury" || wants != "") && request.matches("没有?呼吸|没气了|不喘气|没有?心跳") && !request.matches("呼吸困难|不是没")
    then:
      - when: alarm == "electric" || alarm == "gas" || alarm == "fire" || alarm == "water" || alarm == "manhole" || alarm == "collapse"
        then:
          - say: 先保证自己安全：触电的先断电，有烟、有燃气的先把人挪到屋外，别下井、别蹚水。挪不动就打 119。
      - say: 请马上打 120，开免提照着做！叫不醒又没有呼吸，就让人躺平，用力按压胸口正中，每秒两下，别停。附近有 AED 就请人去取。
      - when: alarm == "drowning"
        then:
          - say: 溺水的人还要做人工呼吸：先吹两口气，以后每按 30 下吹两口。
      - end:
  - when: alarm == "fire" && request.matches("出不去|出不来|下不[去来]|往[上下]跑|要不要[跑下]|被困|困在|(楼道|楼梯|走廊|门外)[^没无不，, ]{0,5}(全是|都是|好多|好大的?|浓)烟")
    then:
      - say: 请马上打 119，说清楼层和门牌！路上没有浓烟就马上走楼梯出去，别坐电梯，别再回来。楼道有浓烟就别硬冲：关好门，湿毛巾堵门缝，到窗口呼救。
      - end:
  - when: alarm == "fire" && request.matches("油锅|锅里|炒菜")
    then:
      - say: 油锅着火别泼水、别端锅！先关火，盖上锅盖闷住。火已经窜开就关门出去，马上打 119。
      - end:
  - when: (alarm == "fire" || alarm == "electric") && request.matches("泼水|用水[浇泼灭]|拿水[浇泼灭]")
    then:
      - say: 油、电器和电动车着火，都别泼水。人先离开，马上打 119，灭火交给消防员。
      - end:
  - when: (alarm == "injury" || alarm == "help") && request.matches("噎|卡在?(喉咙?|嗓子?|气管)|(吃|吞|果冻|花生).{0,5}卡住") && !request.matches("鱼刺|昏迷|叫不醒")
    then:
      - say: 请马上打 120！还能咳就让他用力咳，别用手抠。咳不出声：从背后抱住，拳头放在肚脐上方，快速向里向上冲击。一岁以内的：脸朝下、头放低拍背 5 下，再翻过来按胸口 5 下，反复做。人没反应了就躺平按压胸口。
      - end:
  - when: alarm == "injury" && request.matches("[狗猫犬].{0,3}[咬抓]") && !request.matches("昏迷|叫不醒")
    then:
      - say: 先躲开动物。血流不止就用干净的毛巾按住，马上打 120。伤口用肥皂水和流水冲 15 分钟，今天就去医院，请医生看要不要打狂犬疫苗。
      - end:
  - when: (alarm == "injury" || alarm == "crime" && wants != "") && request.matches("止血|流.{0,3}血|血止不住") && !request.matches("[没不]有?流|鼻血|昏迷|叫不醒")
    then:
      - say: 请马上打 120，说清楚楼号单元。有伤口就用干净的毛巾用力按住，别松手；扎进去的东西别拔，别随便搬动人。
      - end:
  - when: alarm == "injury" && wants != "" && request.matches("喝水|喝点|喂[点他她水药吃]|吃药|吃点")
    then:
      - say: 先别喂水、喂吃的，免得呛着。能不能吃药，请打 120 问。
      - end:
  - when: alarm == "water" && request.matches("地库|车库|地下室|挪车|车里")
    then:
      - say: 水涨得快，还可能带电。在上面的别下去，别去挪车！在下面的马上走楼梯上来；困在车里就开窗，或者砸侧窗出来。有人被困马上打 119。
      - end:
  # 只是补充情况或者催，一般的话不再重复。
  - when: wants == "more" || wants == "hurry"
    then:
      - end:
  - when: alarm == "lift"
    then:
      - say: 请马上打电梯里的救援电话或 110。别扒门、别往外爬，靠里站好，里面空气够用。
  - when: alarm == "fire"
    then:
      - say: 请马上打 119！先离开，别回去拿东西，不坐电梯；烟大就弯腰走，湿毛巾捂口鼻。出不去就关门堵缝，到窗口呼救。
  - when: alarm == "gas"
    then:
      - say: 别开关灯和电器、别打火！开窗、关总阀，马上出门，在外面打燃气公司电话或 119；有人头晕恶心，先扶到屋外，马上打 120。
  - when: alarm == "electric"
    then:
      - say: 离电线和积水远一点，别碰也别拉人，叫旁边的人也躲开。冒烟、有糊味打 119，别泼水；有人触电先断电，打 120。
  - when: alarm == "injury"
    then:
      - say: 请马上打 120，说清楚楼号单元。没有呼吸就马上按压胸口正中，120 会在电话里教您。别随便搬动人，旁边留人守着，门口派人接车。叫不开门就打 110。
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
      - say: 请马上离远一点，别从下面走，叫旁边的人也绕开。有人受伤、被压住，请打 120 和 119，别自己去搬。
  - when: alarm == "" || alarm == "help"
    then:
      - say: 有人受伤请打 120，着火打 119，报警打 110。请先保护好自己。
