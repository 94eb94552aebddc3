stories:
  - case: 漏水，先教关阀门
    turns:
      - resident: "3号楼2单元501厨房水管漏水"
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元501
          summary: "3号楼2单元501厨房水管漏水"
        bot:
          - 登记好了，编号 1013（漏水，幸福里3号楼2单元501）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 能关水阀就先关上，别碰沾了水的电器和插座。

  - case: 燃气，先教开窗
    turns:
      - resident: 我家煤气灶打不着火，3号楼2单元
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元
          summary: 我家煤气灶打不着火，3号楼2单元
        bot:
          - 登记好了，编号 1013（燃气，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 先关好灶具的阀门；闻到燃气味别动火，到屋外打电话。

  - case: 停电
    turns:
      - resident: "3号楼2单元停电了"
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元停电了"
        bot:
          - 登记好了，编号 1013（停电或跳闸，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 别自己拆电表箱。

  - case: 只说暖气
    turns:
      - resident: 暖气
        bot:
          - 具体是什么情况？
      - resident: 一点都不热
        bot:
          - 别自己放暖气里的水。
          - 在几号楼几单元几室？公共地方就说大概位置。
      - resident: "3号楼2单元"
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元
          summary: 暖气 一点都不热
        bot: 登记好了，编号 1013（暖气，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 邻居报过停水
    outcome:
      similar.number: "1013"
      similar.line: 停水（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元停水了"
        bot:
          - 请把水龙头关好，免得来水时跑水。
          - |-
            您的邻居已经报过了：
            停水（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 嗯 一样的
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 邻居报过，不是同一件
    outcome:
      similar.number: "1013"
      similar.line: 停水（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元停水了"
        bot:
          - 请把水龙头关好，免得来水时跑水。
          - |-
            您的邻居已经报过了：
            停水（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元停水了"
        bot:
          - "登记好了，编号 1013（停水或水小，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。"

  - case: 燃气打不着
    turns:
      - resident: "3号楼2单元天然气表没有数字了"
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元天然气表没有数字了"
        bot:
          - 登记好了，编号 1013（燃气，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 先关好灶具的阀门；闻到燃气味别动火，到屋外打电话。

  - case: 插座沾了水，先别碰
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼2单元301漏水，插座都湿了"
        opens:
          category: "water-power-gas-heating"
          place: 幸福里3号楼2单元301
          summary: "3号楼2单元301漏水，插座都湿了"
        bot:
          - 登记好了，编号 1013（漏水，幸福里3号楼2单元301）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 别碰那里的电线和插座，冒烟起火马上打 119。
