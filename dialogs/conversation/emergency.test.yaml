stories:
  - case: 电梯困人
    turns:
      - resident: "3号楼2单元电梯困人了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元电梯困人了
          urgent: "true"
        bot:
          - 请马上打电梯里的救援电话或 110。别扒门、别往外爬，靠里站好，里面空气够用。按警铃，外面的人也别撬门。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 着火
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 煤气味
    turns:
      - resident: 家里有煤气味
        opens:
          category: emergency
          place: ""
          summary: 紧急：家里有煤气味
          urgent: "true"
        bot:
          - 别开关灯和电器、别打火！顺手开窗、关总阀，把人都带到屋外，离漏气的地方远一点。在外面的别进去。到外面再打燃气公司电话或 119。
          - 正在发消息叫社区服务中心的人马上来，编号 1013。
          - 在哪里？说楼号单元。
      - resident: "3号楼2单元"
        does: [LocateTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 幸福里3号楼2单元，记到编号 1013 上了。

  - case: 电线掉下来
    turns:
      - resident: 东门电线断了掉在地上
        opens:
          category: emergency
          place: 幸福里东门
          summary: 紧急：东门电线断了掉在地上
          urgent: "true"
        bot:
          - 离电线和积水远一点，别碰、别泼水，叫旁边的人也躲开。电线落了地，小步挪到 8 米以外。有人触电先断电，别用手拉。请马上打 119，有人触电再打 120！
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 有人晕倒
    turns:
      - resident: 东门有人晕倒了
        opens:
          category: emergency
          place: 幸福里东门
          summary: 紧急：东门有人晕倒了
          urgent: "true"
        bot:
          - 请马上打 120，说清在哪里！别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 井盖没了
    turns:
      - resident: 东门的井盖没了
        opens:
          category: emergency
          place: 幸福里东门
          summary: 紧急：东门的井盖没了
          urgent: "true"
        bot:
          - 别自己下井，下面可能有毒气！有人在下面，马上打 119 和 120。请站远一点，拿醒目的东西围住，提醒别人绕开。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 爆管
    turns:
      - resident: "3号楼2单元水管爆了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元水管爆了
          urgent: "true"
        bot:
          - 别蹚水，水里可能有电，暖气水会烫人；但水在涨就别等，马上去高处。是水管爆了就先关总阀，关不住就躲开，找供水、供热公司。有人被困马上打 119。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 爆管，已经打过电话
    turns:
      - resident: "3号楼2单元水管爆了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元水管爆了 119打了
          urgent: "true"
        bot:
          - 别蹚水，水里可能有电，暖气水会烫人；但水在涨就别等，马上去高处。是水管爆了就先关总阀，关不住就躲开，找供水、供热公司。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 有人落水
    turns:
      - resident: "3号楼2单元前面的水池有小孩掉进去了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元前面的水池有小孩掉进去了
          urgent: "true"
        bot:
          - 请马上打 120 和 119！别下水拉人，别上冰，把长杆、绳子、救生圈递过去。捞上来没有正常呼吸，马上做人工呼吸和胸外按压。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 只喊救命
    turns:
      - resident: 救命
        opens:
          category: emergency
          place: ""
          summary: 紧急：救命
          urgent: "true"
        bot:
          - 受伤生病打 120，着火打 119，报警打 110！先到安全的地方，别冒险去救人、拿东西。
          - 正在发消息叫社区服务中心的人马上来，编号 1013。
          - 在哪里？说楼号单元。
      - resident: "3号楼2单元"
        does: [LocateTicket]
        bot:
          - 急救 120，火警 119，报警 110！待在安全的地方，别冒险、别拖着，被困别硬爬。
          - 幸福里3号楼2单元，记到编号 1013 上了。

  - case: 正在登记别的事，着火了
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 着火了！3号楼2单元
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：着火了！3号楼2单元
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 有人撬门
    turns:
      - resident: "3号楼2单元有小偷在撬门"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有小偷在撬门
          urgent: "true"
        bot:
          - 请马上打 110！先躲到安全的地方，别和对方争、别追。跑不掉就锁好门，躲着别出去。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 老人走失
    turns:
      - resident: "3号楼2单元的老人走丢了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元的老人走丢了
          urgent: "true"
        bot:
          - 请马上打 110，不用等 24 小时！跟警察说清年龄、衣着、最后见到的时间和地方。留一个人在原地等，近照可以发到这里。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 不想活了
    turns:
      - resident: 我在3号楼2单元，不想活了
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：我在3号楼2单元，不想活了
          urgent: "true"
        bot:
          - 谢谢您告诉我，这么难受，请别一个人扛。心理援助热线 12356 现在就可以打。有危险马上打 120 或 110。您愿意的话，跟我说说怎么了。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 墙要倒了
    turns:
      - resident: "3号楼2单元门口的墙要倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元门口的墙要倒了
          urgent: "true"
        bot:
          - 请马上离远一点，别从下面走，叫旁边的人也绕开。房子要塌就走楼梯出去，别拿东西。有人被压住，别自己去搬。房子要塌或者有人受伤、被困，马上打 119 和 120。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 叫不到人，就直说
    outcome:
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 编号 1013，现在没有能直接叫到的人，我们接着找。

  - case: 被狗咬了
    turns:
      - resident: 花廊有个孩子被狗咬了 流好多血
        opens:
          category: emergency
          place: 幸福里花廊
          summary: 紧急：花廊有个孩子被狗咬了 流好多血
          urgent: "true"
        bot:
          - 请马上打 120，说清在哪里！周围安全再靠近。别硬扶，别随便搬动人，旁边留人守着。流血就用干净的毛巾用力按住伤口。
          - 先躲开动物，别空手去拉，它不走就报警。猫狗咬伤、抓伤，血多先止血，再用肥皂水和流水冲 15 分钟，马上去医院打狂犬疫苗。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 已经打过电话
    turns:
      - resident: "3号楼2单元着火了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了 119打了
          urgent: "true"
        bot:
          - 先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 已经打过电话，没说在哪里
    turns:
      - resident: 有人晕倒了 120打了
        opens:
          category: emergency
          place: ""
          summary: 紧急：有人晕倒了 120打了
          urgent: "true"
        bot:
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫社区服务中心的人马上来，编号 1013。
          - 在哪里？说楼号单元。

  - case: 洪水进屋
    turns:
      - resident: "3号楼2单元洪水进屋了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元洪水进屋了
          urgent: "true"
        bot:
          - 别蹚水，水里可能有电，暖气水会烫人；但水在涨就别等，马上去高处。是水管爆了就先关总阀，关不住就躲开，找供水、供热公司。有人被困马上打 119。
          - 往楼上或者高处走，别游出去，离电线远一点。手机省着用，拿鲜艳的衣服或手电让人看见您。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 油锅着火，已经打过电话
    turns:
      - resident: "3号楼2单元油锅着了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元油锅着了 119打了
          urgent: "true"
        bot:
          - 油锅着火别泼水、别端锅！火只在锅里，就关火和油烟机，盖上锅盖闷住。烧到了别处或者闷不灭，就关门出去。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 不想活了，又叫不到人
    outcome:
      ticket.told: "false"
    turns:
      - resident: 我在3号楼2单元，不想活了
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：我在3号楼2单元，不想活了
          urgent: "true"
        bot:
          - 谢谢您告诉我，这么难受，请别一个人扛。心理援助热线 12356 现在就可以打。有危险马上打 120 或 110。您愿意的话，跟我说说怎么了。
          - 编号 1013，现在没有能直接叫到的人，我们接着找。

  - case: 困在电梯里，按铃没人接
    turns:
      - resident: "3号楼2单元有人困在电梯里"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里
          urgent: "true"
        bot:
          - 请马上打电梯里的救援电话或 110。别扒门、别往外爬，靠里站好，里面空气够用。按警铃，外面的人也别撬门。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 按了那个铃没人接啊
        does: [Urge]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。按警铃，打 110。
          - 铃没人接就直接打 119，说清是哪部电梯。
          - 已经替您催了幸福里物业服务中心。

  - case: 叫不到人，给值班电话
    outcome:
      ticket.told: "false"
      office.night_phone: "0551-65550102"
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - "编号 1013，现在没有能直接叫到的人。值班电话 0551-65550102。"

  - case: 值班电话给过了，记地点时不再说
    outcome:
      ticket.told: "false"
      office.night_phone: "0551-65550102"
    turns:
      - resident: 着火了
        opens:
          category: emergency
          place: ""
          summary: 紧急：着火了
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - "编号 1013，现在没有能直接叫到的人。值班电话 0551-65550102。"
          - 在哪里？说楼号单元。
      - resident: "3号楼2单元"
        does: [LocateTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 幸福里3号楼2单元，记到编号 1013 上了。

  - case: 说不出在哪里
    turns:
      - resident: 着火了
        opens:
          category: emergency
          place: ""
          summary: 紧急：着火了
          urgent: "true"
        bot:
          - 请马上打 119！先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 正在发消息叫社区服务中心的人马上来，编号 1013。
          - 在哪里？说楼号单元。
      - resident: 不知道
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 在哪里？说楼号单元。
      - resident: 不知道
        does: [LocateTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 地点还没记上，知道了马上告诉我。

  - case: 急救电话打不通
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - 请马上打 120，说清在哪里！别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: "120打不通"
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 别停，接着打，请旁边的人也一起打。急救、火警、报警电话，哪个通了都能叫人。
          - 您的话幸福里物业服务中心看得到。

  - case: 问怎么办
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 要不要给他喝水
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 严重过敏、哮喘，马上用本人的急救笔、喷雾。嘴歪、昏睡的别给药，也别打胰岛素。
          - 您的话幸福里物业服务中心看得到。

  - case: 不敢出声，要我们报警
    turns:
      - resident: "3号楼2单元有人拿刀打架"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人拿刀打架
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 不敢出声 你们帮我报警
        does: [Urge]
        bot:
          - 请马上打 110！躲开对方，锁门躲好，别开门，别出去劝、别追。躲的地方也危险了，就跑。
          - 我没法替您打电话。发微信叫亲友替您打，很多地方能发短信到 12110。
          - 已经替您催了幸福里物业服务中心。

  - case: 被烟堵在家里
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 烟太大了我出不去
        does: [AddToTicket]
        bot:
          - 请马上打 119，说清在哪里、有几个人！楼道有浓烟就别硬冲，也别跳楼：关好门，湿毛巾堵门缝，到窗口呼救。路上没有烟才走楼梯下去，别坐电梯。在外面的别进去。
          - 门把手烫就别开门。别用床单往下爬，别把孩子往下扔。
          - 您的话幸福里物业服务中心看得到。

  - case: 油锅着火
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 是油锅烧起来了
        does: [AddToTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 油着火千万别泼水、别端锅。火只在锅里，就关火、盖上锅盖；已经窜开就关门出去。
          - 您的话幸福里物业服务中心看得到。

  - case: 想泼水
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 能泼水吗
        does: [AddToTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 油、电器和电动车着火，都别泼水。人先离开，灭火交给消防员。
          - 您的话幸福里物业服务中心看得到。

  - case: 没有呼吸了
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 好像没呼吸了
        does: [AddToTicket]
        bot:
          - 请马上打 120，开免提照着做！叫不醒又没有正常呼吸，就把人平放到地上，用力按压胸口正中，每秒两下，别停。孩子用一只手按，每按 30 下吹两口气。附近有 AED 就请人去取。
          - 您的话幸福里物业服务中心看得到。

  - case: 噎住了
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 他是吃东西噎住的
        does: [AddToTicket]
        bot:
          - 请马上打 120，开免提照着做！还能咳就让他用力咳，别用手抠。咳不出声：让他弯腰，拍背 5 下；再从背后抱住，拳头在肚脐上方向里向上冲 5 下（孕妇改冲胸口），轮着做。一岁以内的：脸朝下、头放低拍背 5 下，再翻过来按胸口 5 下，反复做。人没反应了就放平，按压胸口。
          - 您的话幸福里物业服务中心看得到。

  - case: 有人流血
    turns:
      - resident: "3号楼2单元有人拿刀打架"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人拿刀打架
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 有人被捅了 流血了
        does: [AddToTicket]
        bot:
          - 请马上打 110！躲开对方，锁门躲好，别开门，别出去劝、别追。躲的地方也危险了，就跑。叫急救打 120。
          - 别人伤了也先别过去，顾好自己；确定对方走了再急救。把有人受伤的事告诉警察，照他们说的做。

  - case: 想下地库挪车
    turns:
      - resident: "3号楼2单元水管爆了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元水管爆了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我能下去挪车吗
        does: [AddToTicket]
        bot:
          - 别蹚水，别碰电器和热水，别下地库、坐电梯；但水在涨就别等，马上上楼。有人被困马上打 119。
          - 水涨得快，还可能带电。在上面的别下去，别去挪车！在下面的马上走楼梯上来；门推不开就开窗，或者砸侧窗出来，别等水退。
          - 您的话幸福里物业服务中心看得到。

  - case: 孩子挂在窗外
    turns:
      - resident: "3号楼2单元救命"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元救命
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 孩子爬到窗户外面了
        does: [AddToTicket]
        bot:
          - 请马上打 110 和 119！别大喊，别猛扑硬拉，别自己往外爬。请楼下的人先躲开。
          - 轻声让孩子抓紧、别动，在屋里够得着就稳稳抱回来。请人去敲这家的门，楼下铺上被子和垫子。
          - 您的话幸福里物业服务中心看得到。

  - case: 看见别人要跳楼
    turns:
      - resident: "3号楼2单元有人要跳楼"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人要跳楼
          urgent: "true"
        bot:
          - 请马上打 110 和 119！别大喊，别猛扑硬拉，别自己往外爬。请楼下的人先躲开。
          - 别围观、别喊话刺激，别猛扑硬拉。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 楼顶坐着个人
        does: [AddToTicket]
        bot:
          - 请马上打 110 和 119！别大喊，别硬拉、别往外爬，别用手接。人摔下来别搬动。
          - 别围观、别喊话刺激，别猛扑硬拉。
          - 您的话幸福里物业服务中心看得到。

  - case: 问怎么办，没说新情况
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 现在怎么办
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 别撬嘴。叫不醒又没有正常呼吸，就一直按压胸口，孩子还要吹气。
          - 您的话幸福里物业服务中心看得到。

  - case: 溺水的人没有呼吸
    turns:
      - resident: "3号楼2单元有小孩掉水池里了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有小孩掉水池里了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 捞上来了没有呼吸了
        does: [AddToTicket]
        bot:
          - 请马上打 120 和 119！别下水、别上冰，递杆抛绳。救上来别倒背、别控水，要送医。
          - 人上了岸再急救。溺水的人没有呼吸，先吹两口气，再一边按压一边吹气。叫不醒又没有正常呼吸，就把人平放到地上，用力按压胸口正中，每秒两下，别停。孩子用一只手按，每按 30 下吹两口气。附近有 AED 就请人去取。
          - 您的话幸福里物业服务中心看得到。

  - case: 煤气中毒的人没有呼吸
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我爸没有呼吸了
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。叫急救打 120。
          - 别进有燃气的地方救人，人到了屋外再急救。叫不醒又没有正常呼吸，就把人平放到地上，用力按压胸口正中，每秒两下，别停。孩子用一只手按，每按 30 下吹两口气。附近有 AED 就请人去取。
          - 您的话幸福里物业服务中心看得到。

  - case: 问燃气总阀
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 总阀在哪啊
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 总阀一般在燃气表旁边，把手扳到和管子垂直就是关；煤气罐是顺时针拧紧。找不到、关不上就别找了，出来了就别回去关。

  - case: 问水的总阀
    turns:
      - resident: "3号楼2单元水管爆了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元水管爆了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 总阀在哪啊
        does: [AddToTicket]
        bot:
          - 别蹚水，别碰电器和热水，别下地库、坐电梯；但水在涨就别等，马上上楼。有人被困马上打 119。
          - 总阀一般在水表旁边：厨房水槽下、卫生间或者楼道管井里，顺时针拧到底，把手式的扳到和管子垂直。拧不动别硬来，水烫就躲开，等师傅来关。
          - 您的话幸福里物业服务中心看得到。

  - case: 打过 120，抬不动
    turns:
      - resident: "3号楼2单元有人晕倒了 120打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了 120打了
          urgent: "true"
        bot:
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: "120打了 我抬不动他"
        does: [AddToTicket]
        bot:
          - 好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 只要原地没有危险，就躺着别动，急救的人会来抬。
          - 您的话幸福里物业服务中心看得到。

  - case: 着火了，背不动
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我背不动我妈
        does: [AddToTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。叫急救打 120。
          - 人就在身边的，大声喊邻居帮忙，用床单垫着往外拖。实在挪不动，您先到安全的地方，把人在哪里告诉救援的人。
          - 您的话幸福里物业服务中心看得到。

  - case: 只说打过电话
    turns:
      - resident: "3号楼2单元有人晕倒了 120打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了 120打了
          urgent: "true"
        bot:
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 已经打120了
        does: [AddToTicket]
        bot:
          - 好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 别撬嘴。叫不醒又没有正常呼吸，就一直按压胸口，孩子还要吹气。
          - 您的话幸福里物业服务中心看得到。

  - case: 打过电话又催
    turns:
      - resident: "3号楼2单元有人困在电梯里 110打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里 110打了
          urgent: "true"
        bot:
          - 别扒门、别往外爬，靠里站好，里面空气够用。按警铃，外面的人也别撬门。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 怎么还不来
        does: [Urge]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。
          - 拿不准的事，问接警的人。
          - 已经替您催了幸福里物业服务中心。

  - case: 打过电话，又有新情况
    turns:
      - resident: "3号楼2单元着火了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了 119打了
          urgent: "true"
        bot:
          - 先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 烟更大了
        does: [AddToTicket]
        bot:
          - 离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 您的话幸福里物业服务中心看得到。

  - case: 打过电话，社区还没叫到人
    outcome:
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元着火了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了 119打了
          urgent: "true"
        bot:
          - 先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 电话保持畅通，照接警的人说的做。
          - 编号 1013，现在没有能直接叫到的人，我们接着找。
      - resident: 已经打119了
        does: [AddToTicket]
        bot:
          - 离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 您的话记下了。社区还没有叫到人，我们接着找。

  - case: 还没叫到人，问了答不上来的
    outcome:
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元有人困在电梯里 110打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里 110打了
          urgent: "true"
        bot:
          - 别扒门、别往外爬，靠里站好，里面空气够用。按警铃，外面的人也别撬门。
          - 电话保持畅通，照接警的人说的做。
          - 编号 1013，现在没有能直接叫到的人，我们接着找。
      - resident: "110打了 能坐在地上吗"
        does: [AddToTicket]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。
          - 拿不准的事，问接警的人。
          - 您的话记下了。社区还没有叫到人，我们接着找。

  - case: 打过电话，问了别的
    turns:
      - resident: "3号楼2单元有人晕倒了 120打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了 120打了
          urgent: "true"
        bot:
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 要不要开空调
        does: [AddToTicket]
        bot:
          - 好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 别撬嘴。叫不醒又没有正常呼吸，就一直按压胸口，孩子还要吹气。
          - 拿不准的事，问接警的人。
          - 您的话幸福里物业服务中心看得到。

  - case: 打过火警，有人烧伤
    turns:
      - resident: "3号楼2单元着火了 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了 119打了
          urgent: "true"
        bot:
          - 先离开，别回去拿东西，不坐电梯，油和电着火别泼水、别去端；烟小就捂住口鼻弯腰走，别往浓烟里走。出不去就关门堵缝，到窗口呼救。在外面的别靠近。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 他的手烧伤了
        does: [AddToTicket]
        bot:
          - 离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。有人伤了、病了，也要告诉接警的人。
          - 身上着火就躺下打滚。别进烟火里救人，人到了安全的地方再急救。烧伤、烫伤的地方用凉的流水冲 20 分钟，再盖上干净的布。别抹东西、别用冰、别挑水泡，粘住的衣服别硬扯。
          - 您的话幸福里物业服务中心看得到。

  - case: 叫不醒
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 怎么喊都不醒
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 看胸口有没有起伏：呼吸正常就让人侧躺，别喂东西，一直守着。偶尔倒一口气不算呼吸。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 您的话幸福里物业服务中心看得到。

  - case: 被狗咬了
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 是狗咬的
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 周围安全再靠近。别硬扶，别随便搬动人，旁边留人守着。流血就用干净的毛巾用力按住伤口。
          - 先躲开动物，别空手去拉，它不走就报警。猫狗咬伤、抓伤，血多先止血，再用肥皂水和流水冲 15 分钟，马上去医院打狂犬疫苗。
          - 您的话幸福里物业服务中心看得到。

  - case: 抽搐
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 他在抽
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 挪开旁边的硬东西，别按住他，别往嘴里塞东西。记下抽了多久，停了就让他侧躺，看着呼吸。抽完还没有正常呼吸，就按压胸口。
          - 您的话幸福里物业服务中心看得到。

  - case: 电梯里有人胸闷
    turns:
      - resident: "3号楼2单元有人困在电梯里"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 老人说胸口闷
        does: [AddToTicket]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。按警铃，打 110。叫急救打 120。
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 您的话幸福里物业服务中心看得到。

  - case: 吃错了药
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 要不要催吐
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 别催吐，别灌水。留好药瓶或包装给医生看；叫着他别睡，叫不醒就侧躺，没有正常呼吸就按压胸口；是农药、鼠药，别嘴对嘴吹气。
          - 您的话幸福里物业服务中心看得到。

  - case: 进不了门
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 门反锁了
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 叫不开门就别等，请警察或消防员来破门。马上打 110。别翻窗、别爬阳台；一边隔着门说话，一边找有钥匙的家人。

  - case: 停电，制氧机停了
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 制氧机停了 家里也没有呼吸机
        does: [AddToTicket]
        bot:
          - 请马上打 120！好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 有备用电池马上接上。吸氧的换氧气瓶或氧气袋，别点蜡烛、别抽烟。呼吸机不送气，光吸氧不够：摘下面罩（脖子上的管子别拔），有急救气囊就照急救医生说的捏。
          - 您的话幸福里物业服务中心看得到。

  - case: 被压住
    turns:
      - resident: "3号楼2单元墙塌了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元墙塌了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我被压住了
        does: [AddToTicket]
        bot:
          - 马上离远一点，别拿东西、别过去，别自己搬、撑、挖，别硬拽人。有人受伤被困打 119 和 120。
          - 捂住口鼻，别硬挣，别推身边撑着的东西。敲管子或者墙让人听见，省着力气和手机的电。

  - case: 被水困住
    turns:
      - resident: "3号楼2单元水管爆了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元水管爆了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我们出不去了
        does: [AddToTicket]
        bot:
          - 别蹚水，别碰电器和热水，别下地库、坐电梯；但水在涨就别等，马上上楼。有人被困马上打 119。
          - 困在车里就开窗，或者砸侧窗出来。困在屋里就往高处去，别游出去。手机省着用，拿鲜艳的衣服或手电让人看见您。

  - case: 想回去
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 能回去拿手机吗
        does: [AddToTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 先别回去，东西和宠物告诉救援的人。等他们看过，说安全了再进。
          - 您的话幸福里物业服务中心看得到。

  - case: 想回去关燃气
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 我们都跑出来了要不要回去关阀门
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 也别回去关阀门、开窗，交给抢修的人。东西和宠物告诉他们。
          - 您的话幸福里物业服务中心看得到。

  - case: 救援的人到了
    turns:
      - resident: "3号楼2单元有人困在电梯里"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 维保的来了正在开门
        does: [AddToTicket]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。按警铃，打 110。
          - 救援的人到了，就照他们说的做。
          - 您的话幸福里物业服务中心看得到。

  - case: 问燃气公司的电话
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 燃气公司电话多少
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 我这里没有他们的号码，不用找了，消防队也管这事。
          - 您的话幸福里物业服务中心看得到。

  - case: 里面还有人
    turns:
      - resident: "3号楼2单元着火了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元着火了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 里面还有人
        does: [AddToTicket]
        bot:
          - 请马上打 119！离开火场，别藏、别进去，别坐电梯。出不去就关门到窗口呼救，别跳楼。
          - 别自己冒险去救。在安全的地方大声喊，把还有几个人、在哪里告诉救援的人。
          - 您的话幸福里物业服务中心看得到。

  - case: 问电闸
    turns:
      - resident: "3号楼2单元配电箱漏电了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元配电箱漏电了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 电闸在哪
        does: [AddToTicket]
        bot:
          - 请马上打 119！远离电线和积水，别碰、别挑电线、别泼水。没断电别去拉人。
          - 电闸一般在进门的配电箱里，把最大的开关往下扳。手湿、脚下有水、电箱冒烟或者有煤气味，就别碰，人先离开。

  - case: 想开油烟机
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 能开油烟机吗
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 都别动：灯、油烟机、排气扇，开和关都可能打出火花，更不能点火。手机到屋外再用。
          - 您的话幸福里物业服务中心看得到。

  - case: 想扒门
    turns:
      - resident: "3号楼2单元有人困在电梯里"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 能把门扒开吗
        does: [AddToTicket]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。按警铃，打 110。
          - 电梯不是密封的，不会憋着，待在里面最安全。门开了缝也别扒、别爬。
          - 您的话幸福里物业服务中心看得到。

  - case: 电梯往下滑
    turns:
      - resident: "3号楼2单元有人困在电梯里"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人困在电梯里
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 又往下滑了
        does: [AddToTicket]
        bot:
          - 别扒门、撬门，别往外爬，等救援的人来开。按警铃，打 110。
          - 电梯有防坠落的装置。背靠轿厢壁，抓紧扶手，膝盖弯一点，别跳，离门远一点。
          - 您的话幸福里物业服务中心看得到。

  - case: 去哪里找
    turns:
      - resident: "3号楼2单元老人走丢了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元老人走丢了
          urgent: "true"
        bot:
          - 请马上打 110，不用等 24 小时！跟警察说清年龄、衣着、最后见到的时间和地方。留一个人在原地等，近照可以发到这里。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 去哪找啊
        does: [AddToTicket]
        bot:
          - 请马上打 110，不用等 24 小时！留人在原地，结伴去找，别下水、别冒险。
          - 家里留一个人，其他人分头找：先看水边、楼梯间、地下室和楼顶，再去常去的地方。带着近照问门卫，请他们查监控。

  - case: 想追
    turns:
      - resident: "3号楼2单元有人拿刀打架"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人拿刀打架
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 要不要追
        does: [AddToTicket]
        bot:
          - 请马上打 110！躲开对方，锁门躲好，别开门，别出去劝、别追。躲的地方也危险了，就跑。
          - 别开门，别过去。待在能锁门或者人多的地方，手机调成静音，记住对方的样子。
          - 您的话幸福里物业服务中心看得到。

  - case: 接救护车
    turns:
      - resident: "3号楼2单元有人晕倒了 120打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了 120打了
          urgent: "true"
        bot:
          - 别等，别自己开车送，别喂水、别乱喂药，医生开的急救药照医嘱用。有呛人的气味先出去，没有就让人别走动，记下发病的时间，昏过去就侧躺。要是叫不醒又没有正常呼吸，马上把人放平，用力按压胸口正中。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 要准备什么
        does: [AddToTicket]
        bot:
          - 好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 请家人或邻居到大门口，叫门卫放行、给车带路。带上身份证、医保卡和平时吃的药。
          - 您的话幸福里物业服务中心看得到。

  - case: 漏燃气时问怎么叫邻居
    turns:
      - resident: "3号楼2单元家里有煤气味"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 对门还在屋里，我去叫她行吗
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。到外面打 119。
          - 拿不准的事，问接警的人。
          - 您的话幸福里物业服务中心看得到。

  - case: 触电的人还在里面
    turns:
      - resident: "3号楼2单元配电箱漏电了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元配电箱漏电了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 人还在配电间里，我进去拉他行吗
        does: [AddToTicket]
        bot:
          - 请马上打 119！远离电线和积水，别碰、别挑电线、别泼水。没断电别去拉人。
          - 能安全地够到电闸，就先拉闸；断不了电就等救援的人。
          - 您的话幸福里物业服务中心看得到。

  - case: 有人行凶，还没有叫到人
    outcome:
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元有人拿刀打架"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人拿刀打架
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: 怎么还没来人
        does: [Urge]
        bot:
          - 请马上打 110！躲开对方，锁门躲好，别开门，别出去劝、别追。躲的地方也危险了，就跑。
          - 拿不准的事，问接警的人。
          - 您的话记下了。社区还没有叫到人，我们接着找。

  - case: 打过 119，又问燃气公司的电话
    turns:
      - resident: "3号楼2单元家里有煤气味 119打了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元家里有煤气味 119打了
          urgent: "true"
        bot:
          - 别开关灯和电器、别打火！顺手开窗、关总阀，把人都带到屋外，离漏气的地方远一点。在外面的别进去。
          - 电话保持畅通，照接警的人说的做。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。
      - resident: 燃气公司电话多少
        does: [AddToTicket]
        bot:
          - 别点火，别开关任何电器，别按门铃！先离开，走远点，别回去。
          - 我这里没有他们的号码，不用找了，消防队也管这事。
          - 您的话幸福里物业服务中心看得到。

  - case: 救护车被堵住
    turns:
      - resident: "3号楼2单元有人晕倒了"
        opens:
          category: emergency
          place: 幸福里3号楼2单元
          summary: 紧急：3号楼2单元有人晕倒了
          urgent: "true"
        bot:
          - "/别/"
          - "/编号 1013/"
      - resident: "120到门口了 被车堵着进不来"
        does: [AddToTicket]
        bot:
          - 好转也得就医，别拖，别自己开车。别喂吃喝、别用偏方，用药先问急救医生。
          - 车过不去，马上叫门卫放行、找车主挪车，挪不开就报警。请人到路口接应，告诉救援的人还有哪个门能走。
