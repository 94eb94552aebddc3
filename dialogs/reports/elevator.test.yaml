stories:
  - case: 一句话说全
    turns:
      - resident: "3号楼2单元电梯停了，里面没人"
        opens:
          category: elevator
          place: 幸福里3号楼2单元
          summary: "3号楼2单元电梯停了，里面没人"
        bot:
          - "登记好了，编号 1013（电梯停运，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。"
          - 要是有人困在里面，马上告诉我。

  - case: 问是哪部电梯
    turns:
      - resident: 电梯老是抖
        bot:
          - 查好之前先别坐这部电梯。
          - 是几号楼几单元的电梯？
      - resident: "3号楼2单元"
        opens:
          category: elevator
          place: 幸福里3号楼2单元
          summary: 电梯老是抖
        bot:
          - "登记好了，编号 1013（电梯抖动，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。"

  - case: 邻居报过
    outcome:
      similar.number: "1013"
      similar.line: 电梯（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元电梯有异响"
        bot:
          - |-
            您的邻居已经报过了：
            电梯（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 对 同一部
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 邻居报过，不是同一部
    outcome:
      similar.number: "1013"
      similar.line: 电梯（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元电梯按钮不亮"
        bot:
          - |-
            您的邻居已经报过了：
            电梯（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是
        opens:
          category: elevator
          place: 幸福里3号楼2单元
          summary: "3号楼2单元电梯按钮不亮"
        bot:
          - "登记好了，编号 1013（电梯按钮，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 短短一句毛病不是撤回
    turns:
      - resident: 电梯老是抖
        bot:
          - 查好之前先别坐这部电梯。
          - 是几号楼几单元的电梯？
      - resident: 快散了
        opens: { category: elevator, place: 幸福里, summary: 电梯老是抖，快散了 }
        bot: [/登记好了/, /还差具体地点/]

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼2单元电梯坏了"
        opens:
          category: elevator
          place: 幸福里3号楼2单元
          summary: "3号楼2单元电梯坏了"
        bot:
          - "登记好了，编号 1013（电梯故障，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。"
          - 要是有人困在里面，马上告诉我。

  - case: 后来才说停了，再说有人被困，都是同一张单
    turns:
      - resident: "3号楼2单元电梯里的风扇不转了"
        opens:
          category: elevator
          place: 幸福里3号楼2单元
          summary: "3号楼2单元电梯里的风扇不转了"
        bot:
          - "/编号 1013/"
      - resident: 电梯这会儿干脆不走了
        does: [Prioritize]
        bot:
          - "/当天要办/"
          - 要是有人困在里面，马上告诉我。
      - resident: 里面有人被困住了
        does: [RaiseAlarm]
        bot:
          - 请马上打电梯里的救援电话或 110。别扒门、别往外爬，靠里站好，里面空气够用。按警铃，外面的人也别撬门。
          - 正在发消息叫幸福里物业服务中心的人马上来，编号 1013。

  - case: 爬了几层楼，不是电梯坏的地方
    turns:
      - resident: 1号楼3单元电梯又坏咧 我七十多了爬十一楼
        opens: { category: elevator, place: 幸福里1号楼3单元, summary: 1号楼3单元电梯又坏咧 我七十多了爬十一楼 }
        bot: [/登记好了/, /困在里面/]
