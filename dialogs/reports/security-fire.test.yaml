stories:
  - case: 一句话说全
    turns:
      - resident: "3号楼2单元楼道堆满了纸箱"
        opens:
          category: "security-fire"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道堆满了纸箱"
        bot: 登记好了，编号 1013（安防与消防，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 丢了东西，请同时报警
    turns:
      - resident: 我家放楼道里的自行车被偷了
        bot:
          - 别自己上前。正在发生或者丢了东西，请打 110。
          - 在什么位置？
      - resident: "3号楼2单元"
        opens:
          category: "security-fire"
          place: 幸福里3号楼2单元
          summary: 我家放楼道里的自行车被偷了
        bot: 登记好了，编号 1013（安防与消防，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 只说消防
    turns:
      - resident: 消防
        bot:
          - 具体是什么情况？
      - resident: 灭火器过期了
        bot:
          - 在什么位置？
      - resident: "3号楼2单元"
        opens:
          category: "security-fire"
          place: 幸福里3号楼2单元
          summary: 消防 灭火器过期了
        bot:
          - "登记好了，编号 1013（安防与消防，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼2单元消防通道被杂物堵了"
        opens:
          category: "security-fire"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元消防通道被杂物堵了"
        bot: 登记好了，编号 1013（安防与消防，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 门禁坏了，邻居报过
    outcome:
      similar.number: "1013"
      similar.line: 门禁（东门）：已派单
    turns:
      - resident: 东门的门禁刷不开了
        bot:
          - 别硬撬门。
          - |-
            您的邻居已经报过了：
            门禁（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 是
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 门禁坏了，没人报过
    turns:
      - resident: 东门的门禁刷不开了
        opens:
          category: security-fire
          place: 幸福里东门
          summary: 东门的门禁刷不开了
        bot:
          - 登记好了，编号 1013（门禁，幸福里东门）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 别硬撬门。

  - case: 门禁坏了，和邻居报的不是一处
    outcome:
      similar.number: "1013"
      similar.line: 门禁（东门）：已派单
    turns:
      - resident: 东门的门禁刷不开了
        bot:
          - 别硬撬门。
          - |-
            您的邻居已经报过了：
            门禁（东门）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是
        opens:
          category: security-fire
          place: 幸福里东门
          summary: 东门的门禁刷不开了
        bot: 登记好了，编号 1013（门禁，幸福里东门）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
