stories:
  - case: 一句话说全，顺口问一句电话
    outcome:
      ticket.needs_phone: "true"
    turns:
      - resident: "3号楼2单元501我家衣柜的柜门掉了"
        opens:
          category: home-repair
          place: 幸福里3号楼2单元501
          summary: "3号楼2单元501我家衣柜的柜门掉了"
        bot:
          - "登记好了，编号 1013（柜子，幸福里3号楼2单元501）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 师傅可能要进屋，方便的话发个电话号码给我。

  - case: 只说入户维修
    turns:
      - resident: 入户维修
        bot:
          - 家里哪样东西坏了？
      - resident: 卧室的抽屉拉不出来
        bot:
          - 您家在几号楼几单元几室？
      - resident: 3号楼2单元501
        opens:
          category: home-repair
          place: 幸福里3号楼2单元501
          summary: 入户维修 卧室的抽屉拉不出来
        bot:
          - "登记好了，编号 1013（抽屉，幸福里3号楼2单元501）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
