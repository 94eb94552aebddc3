stories:
  - case: 一句话说全
    turns:
      - resident: "3号楼2单元有人在过道装了个铁门"
        opens:
          category: "illegal-building"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元有人在过道装了个铁门"
        bot:
          - "登记好了，编号 1013（违建占道，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 只说违建
    turns:
      - resident: 违建
        bot:
          - 具体是什么情况？
      - resident: 把露台包起来了
        bot:
          - 在什么位置？
      - resident: "3号楼2单元"
        opens:
          category: "illegal-building"
          place: 幸福里3号楼2单元
          summary: 违建 把露台包起来了
        bot:
          - "登记好了，编号 1013（违建占道，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: 东门口有人摆摊占道
        opens:
          category: "illegal-building"
          place: 幸福里东门
          summary: 东门口有人摆摊占道
        bot: 登记好了，编号 1013（违建占道，幸福里东门）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 同一句话发两遍，是在催
    turns:
      - resident: 东门口有人摆摊占道
        opens:
          category: "illegal-building"
          place: 幸福里东门
          summary: 东门口有人摆摊占道
        bot:
          - "登记好了，编号 1013（违建占道，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
      - resident: 东门口有人摆摊占道
        does: [Urge]
        bot:
          - 知道您着急，我已经替您催了幸福里物业服务中心。编号 1013。

  - case: 问了地点才知道是报过的那件
    turns:
      - resident: "3号楼2单元楼顶有人搭建阳光房"
        opens:
          category: "illegal-building"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼顶有人搭建阳光房"
        bot:
          - "登记好了，编号 1013（违建占道，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
      - resident: 违建
        bot:
          - 具体是什么情况？
      - resident: 楼顶搭建了阳光房
        bot:
          - 在什么位置？
      - resident: "3号楼2单元"
        does: [AddToTicket]
        bot:
          - 好的，已经记到编号 1013。

  - case: 称呼和气话不另开单，也不定类别
    turns:
      - resident: 物业经理：3号楼2单元有人私自搭了个棚子。再不管物业费我就不交了。
        opens:
          category: "illegal-building"
          place: 幸福里3号楼2单元
          summary: 物业经理：3号楼2单元有人私自搭了个棚子。再不管物业费我就不交了。
        bot:
          - "登记好了，编号 1013（违建占道，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
