stories:
  - case: 又有新情况
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: fire
      wants: more
    turns:
      - resident: 烟越来越大了
        does: [AddToTicket]
        bot:
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 催
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: lift
      wants: hurry
    turns:
      - resident: 怎么还没来人
        does: [Urge]
        bot:
          - 已经替您催了幸福里物业服务中心。等不及就再打一次 119、110 或 120，说清楼号单元，他们来得最快。

  - case: 还没有叫到人，就直说
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "false"
      alarm: lift
      wants: hurry
    turns:
      - resident: 怎么还没来人
        does: [Urge]
        bot:
          - 记下了，编号 1013。可是现在还没有叫到人。请别等，有危险马上打电话：着火 119，急救 120，报警 110。

  - case: 问怎么办
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: injury
      wants: advice
    turns:
      - resident: 要不要给他喝水
        does: [AddToTicket]
        bot:
          - 先别喂水、喂吃的，免得呛着。能不能吃药，请打 120 问。

  - case: 补上单元
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: fire
      wants: more
    turns:
      - resident: "3号楼2单元"
        does: [AddToTicket, LocateTicket]
        bot:
          - 好的，幸福里3号楼2单元，记到编号 1013 上了。

  - case: 不敢出声，要我们报警
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: crime
      wants: more
    turns:
      - resident: 不敢出声 你们帮我报警
        does: [AddToTicket]
        bot:
          - 我没法替您打电话，您的话幸福里物业服务中心看得到。请马上叫家人或邻居替您打 110、119 或 120，发微信给他们也行。很多地方还能发短信到 12110 报警，写清地址。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 被烟堵在家里
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: fire
      wants: advice
    turns:
      - resident: 烟太大了我出不去
        does: [AddToTicket]
        bot:
          - 请马上打 119，说清楼层和门牌！路上没有浓烟就马上走楼梯出去，别坐电梯，别再回来。楼道有浓烟就别硬冲：关好门，湿毛巾堵门缝，到窗口呼救。

  - case: 油锅着火
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: fire
      wants: more
    turns:
      - resident: 是油锅烧起来了
        does: [AddToTicket]
        bot:
          - 油锅着火别泼水、别端锅！先关火，盖上锅盖闷住。火已经窜开就关门出去，马上打 119。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 想泼水
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: fire
      wants: advice
    turns:
      - resident: 能泼水吗
        does: [AddToTicket]
        bot:
          - 油、电器和电动车着火，都别泼水。人先离开，马上打 119，灭火交给消防员。

  - case: 没有呼吸了
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: injury
      wants: more
    turns:
      - resident: 好像没呼吸了
        does: [AddToTicket]
        bot:
          - 请马上打 120，开免提照着做！叫不醒又没有呼吸，就让人躺平，用力按压胸口正中，每秒两下，别停。附近有 AED 就请人去取。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 噎住了
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: injury
      wants: advice
    turns:
      - resident: 他是吃东西噎住的
        does: [AddToTicket]
        bot:
          - 请马上打 120！还能咳就让他用力咳，别用手抠。咳不出声：从背后抱住，拳头放在肚脐上方，快速向里向上冲击。一岁以内的：脸朝下、头放低拍背 5 下，再翻过来按胸口 5 下，反复做。人没反应了就躺平按压胸口。

  - case: 有人流血
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: crime
      wants: more
    turns:
      - resident: 有人被捅了 流血了
        does: [AddToTicket]
        bot:
          - 请马上打 120，说清楚楼号单元。有伤口就用干净的毛巾用力按住，别松手；扎进去的东西别拔，别随便搬动人。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 想下地库挪车
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: water
      wants: advice
    turns:
      - resident: 我能下去挪车吗
        does: [AddToTicket]
        bot:
          - 水涨得快，还可能带电。在上面的别下去，别去挪车！在下面的马上走楼梯上来；困在车里就开窗，或者砸侧窗出来。有人被困马上打 119。

  - case: 孩子挂在窗外
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: help
      wants: advice
    turns:
      - resident: 孩子爬到窗户外面了
        does: [AddToTicket]
        bot:
          - 请马上打 119！别大喊，轻声让孩子抓紧、别动。请人去敲这家的门，楼下铺上被子和垫子；别自己往外爬。

  - case: 看见别人要跳楼
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: suicide
      wants: advice
    turns:
      - resident: 楼顶坐着个人
        does: [AddToTicket]
        bot:
          - 请马上打 110 和 119！别围观、别喊话刺激，也别自己冲上去拉。请楼下的人先躲开。

  - case: 问怎么办，没说新情况
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: injury
      wants: advice
    turns:
      - resident: 现在怎么办
        does: [AddToTicket]
        bot:
          - 请马上打 120，说清楚楼号单元。没有呼吸就马上按压胸口正中，120 会在电话里教您。别随便搬动人，旁边留人守着，门口派人接车。叫不开门就打 110。

  - case: 溺水的人没有呼吸
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: drowning
      wants: more
    turns:
      - resident: 捞上来了没有呼吸了
        does: [AddToTicket]
        bot:
          - 请马上打 120，开免提照着做！叫不醒又没有呼吸，就让人躺平，用力按压胸口正中，每秒两下，别停。附近有 AED 就请人去取。
          - 溺水的人还要做人工呼吸：先吹两口气，以后每按 30 下吹两口。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 煤气中毒的人没有呼吸
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      ticket.told: "true"
      alarm: gas
      wants: more
    turns:
      - resident: 我爸没有呼吸了
        does: [AddToTicket]
        bot:
          - 先保证自己安全：触电的先断电，有烟、有燃气的先把人挪到屋外，别下井、别蹚水。挪不动就打 119。
          - 请马上打 120，开免提照着做！叫不醒又没有呼吸，就让人躺平，用力按压胸口正中，每秒两下，别停。附近有 AED 就请人去取。
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。
