stories:
  - case: 一句话说全
    turns:
      - resident: 东门的地砖翘起来了
        opens:
          category: "road-drainage"
          place: 幸福里东门
          summary: 东门的地砖翘起来了
        bot:
          - "登记好了，编号 1013（地砖，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 只说下水道
    turns:
      - resident: 下水道
        bot:
          - 具体是什么情况？
      - resident: 往外冒脏水
        bot:
          - 通好之前先别往下水道放水。
          - 在什么位置？家里的说楼号、单元和房号，外面的说最近的楼号就行。
      - resident: "3号楼2单元"
        opens:
          category: "road-drainage"
          place: 幸福里3号楼2单元
          summary: 下水道 往外冒脏水
        bot: 登记好了，编号 1013（下水道，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 邻居报过
    outcome:
      similar.number: "1013"
      similar.line: 路面（东门）：已派单
    turns:
      - resident: 东门路上有个坑
        bot: |-
          您的邻居已经报过了：
          路面（东门）：已派单
          是同一件事的话，要一起关注吗？有进展也会告诉您。

  - case: 邻居报过同一个坑
    outcome:
      similar.number: "1013"
      similar.line: 路面（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元门口的路面塌了一块"
        bot:
          - 人和车都别靠近。
          - |-
            您的邻居已经报过了：
            路面（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 对 就是那里
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 邻居报过，不是同一个
    outcome:
      similar.number: "1013"
      similar.line: 路面（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元门口的路面塌了一块"
        bot:
          - 人和车都别靠近。
          - |-
            您的邻居已经报过了：
            路面（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是
        opens:
          category: "road-drainage"
          place: 幸福里3号楼2单元
          summary: "3号楼2单元门口的路面塌了一块"
        bot: 登记好了，编号 1013（路面坑洼，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: 东门口路面结冰了，路很滑
        opens:
          category: "road-drainage"
          place: 幸福里东门
          summary: 东门口路面结冰了，路很滑
        bot:
          - 登记好了，编号 1013（结冰，幸福里东门）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 尽量绕开走，当心滑倒。

  - case: 家里返水，不叫居民绕开走
    outcome:
      ticket.today: "true"
    turns:
      - resident: 3号楼2单元101卫生间下水道堵了，污水往外冒
        opens:
          category: "road-drainage"
          place: 幸福里3号楼2单元101
          summary: 3号楼2单元101卫生间下水道堵了，污水往外冒
        bot:
          - 登记好了，编号 1013（下水道，幸福里3号楼2单元101）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 通好之前先别往下水道放水。

  - case: 先发牢骚再说事，按说的事登记
    turns:
      - resident: 恁物业光知道收钱 啥也不管
        bot:
          - /对不起/
          - /什么情况/
      - resident: 5号楼楼下污水淌一地 都三天了
        opens:
          place: 幸福里5号楼
        bot:
          - /下水道|环境卫生/
          - /别接触污水/
