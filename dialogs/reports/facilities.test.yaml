stories:
  - case: 一句话说全
    turns:
      - resident: "3号楼2单元的信报箱坏了"
        opens:
          category: facilities
          place: 幸福里3号楼2单元
          summary: "3号楼2单元的信报箱坏了"
        bot:
          - "登记好了，编号 1013（信箱，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 要进屋修，顺口问一句电话
    outcome:
      ticket.needs_phone: "true"
    turns:
      - resident: "3号楼2单元501的窗户关不上"
        opens:
          category: home-repair
          place: 幸福里3号楼2单元501
          summary: "3号楼2单元501的窗户关不上"
        bot:
          - "登记好了，编号 1013（窗户，幸福里3号楼2单元501）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 师傅可能要进屋，方便的话发个电话号码给我。

  - case: 只说设施
    turns:
      - resident: 公共设施
        bot:
          - 具体是什么情况？
      - resident: 踩着走路的那个机器断了
        bot:
          - 在什么位置？
      - resident: 东门
        opens:
          category: facilities
          place: 幸福里东门
          summary: 公共设施 踩着走路的那个机器断了
        bot:
          - "登记好了，编号 1013（公共设施，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 邻居报过
    outcome:
      similar.number: "1013"
      similar.line: 长椅（东门）：已派单
    turns:
      - resident: 东门的长椅断了
        bot:
          - |-
            您的邻居已经报过了：
            长椅（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 对的 就是那张
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 邻居报过，不是同一张
    outcome:
      similar.number: "1013"
      similar.line: 长椅（东门）：已派单
    turns:
      - resident: 东门的长椅断了
        bot:
          - |-
            您的邻居已经报过了：
            长椅（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是
        opens:
          category: facilities
          place: 幸福里东门
          summary: 东门的长椅断了
        bot:
          - "登记好了，编号 1013（座椅，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: 中心广场的健身器材断了
        opens:
          category: facilities
          place: 幸福里中心广场
          summary: 中心广场的健身器材断了
        bot:
          - 登记好了，编号 1013（公共设施，幸福里中心广场）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 先别靠近，也提醒老人和孩子。
