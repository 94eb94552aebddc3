stories:
  - case: 一句话说全
    turns:
      - resident: 东门垃圾桶满了没人收
        opens:
          category: sanitation
          place: 幸福里东门
          summary: 东门垃圾桶满了没人收
        bot:
          - "登记好了，编号 1013（垃圾桶，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 只说卫生
    turns:
      - resident: 卫生
        bot:
          - 具体是什么情况？
      - resident: 楼梯没人扫
        bot:
          - 在什么位置？比如“3号楼2单元”“东门垃圾站”。
      - resident: "3号楼2单元"
        opens:
          category: sanitation
          place: 幸福里3号楼2单元
          summary: 卫生 楼梯没人扫
        bot:
          - "登记好了，编号 1013（环境卫生，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 邻居报过，不是同一件
    outcome:
      similar.number: "1013"
      similar.line: 垃圾（东门）：已派单
    turns:
      - resident: 东门垃圾没人收
        bot:
          - |-
            您的邻居已经报过了：
            垃圾（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不同的 我说的是旁边那个
        opens:
          category: sanitation
          place: 幸福里东门
          summary: 东门垃圾没人收
        bot:
          - "登记好了，编号 1013（环境卫生，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 邻居报过同一件
    outcome:
      similar.number: "1013"
      similar.line: 垃圾（东门）：已派单
    turns:
      - resident: 东门垃圾没人收
        bot:
          - |-
            您的邻居已经报过了：
            垃圾（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 是的
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼2单元楼道里一堆垃圾没人清"
        opens:
          category: sanitation
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道里一堆垃圾没人清"
        bot: 登记好了，编号 1013（环境卫生，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
