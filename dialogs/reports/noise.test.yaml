stories:
  - case: 一句话说全，带时间
    turns:
      - resident: "3号楼2单元楼上昨天夜里一点还在拖凳子"
        opens:
          category: noise
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼上昨天夜里一点还在拖凳子"
        bot:
          - "登记好了，编号 1013（噪音扰民，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 问地点
    turns:
      - resident: 有人天天拉二胡，吵得没法睡
        bot:
          - 声音是从哪里来的？说楼号单元，或者附近是什么地方。
      - resident: "3号楼2单元"
        opens:
          category: noise
          place: 幸福里3号楼2单元
          summary: 有人天天拉二胡，吵得没法睡
        bot:
          - "登记好了，编号 1013（噪音扰民，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 只说吵
    turns:
      - resident: 噪音
        bot:
          - 具体是什么情况？
      - resident: 楼下烧烤店划拳
        bot:
          - 声音是从哪里来的？说楼号单元，或者附近是什么地方。
      - resident: 南门
        opens:
          category: noise
          place: 幸福里南门
          summary: 噪音 楼下烧烤店划拳
        bot:
          - "登记好了，编号 1013（噪音扰民，幸福里南门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 嫌明天太晚，先问一句再改成当天办
    turns:
      - resident: "中心广场的音响太吵了"
        opens:
          category: noise
          place: 幸福里中心广场
          summary: "中心广场的音响太吵了"
        bot: /编号 1013/
      - resident: 怎么要等到明天啊
        does: [AddToTicket]
        bot: 今天就要人来吗？要请回复“是”，我改成当天办；能等请回复“不是”。
      - resident: 要
        does: [Prioritize]
        bot: /当天要办/

  - case: 嫌明天太晚，又说能等
    turns:
      - resident: "中心广场的音响太吵了"
        opens:
          category: noise
          place: 幸福里中心广场
          summary: "中心广场的音响太吵了"
        bot: /编号 1013/
      - resident: 怎么要等到明天啊
        does: [AddToTicket]
        bot: 今天就要人来吗？要请回复“是”，我改成当天办；能等请回复“不是”。
      - resident: 不是
        bot: 好的，那就按原来的时间办，有进展我告诉您。
