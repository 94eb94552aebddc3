stories:
  - case: 一句话说全
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道灯坏了"
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 问地点，先说楼号再说单元
    turns:
      - resident: 报修灯
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 三号楼
        opens:
          category: lighting
          place: 幸福里3号楼
          summary: 报修灯
        bot:
          - "登记好了，编号 1013（照明报修，幸福里3号楼）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 是几单元？告诉我就能补上。
      - resident: 二
        does: [LocateTicket]
        bot:
          - 改好了，编号 1013（照明报修）的地点是幸福里3号楼2单元。

  - case: 先说楼层再说楼号，楼层不丢
    turns:
      - resident: 楼道灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 五楼
        opens: { category: lighting, place: 幸福里, summary: "楼道灯不亮，五楼" }
        bot: [/登记好了/, /还差具体地点/]
      - resident: "6号楼2单元"
        does: [LocateTicket]
        bot: [/地点是幸福里6号楼2单元5层/]

  - case: 两件事，地点只问一次
    turns:
      - resident: 电梯有异响，另外楼道灯也不亮
        bot:
          - /不止一件事/
          - /几号楼几单元/
      - resident: "4号楼2单元"
        opens:
          place: 幸福里4号楼2单元
        bot:
          - /电梯异响，幸福里4号楼2单元.*楼道灯，幸福里4号楼2单元/

  - case: 不知道几单元，就登记到楼
    turns:
      - resident: "3号楼楼道灯坏了"
        opens:
          category: lighting
          place: 幸福里3号楼
          summary: "3号楼楼道灯坏了"
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 是几单元？告诉我就能补上。
      - resident: 我也不清楚啊
        does: [AddToTicket]
        bot:
          - 好的，已经记到编号 1013。

  - case: 名单里没有的地方，照原话记
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 小卖部旁边
        opens:
          category: lighting
          place: 小卖部旁边
          summary: 灯不亮
        bot:
          - "登记好了，编号 1013（照明报修，小卖部旁边）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 我家门口
    home: "3号楼2单元"
    turns:
      - resident: 我家门口的灯不亮
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: 我家门口的灯不亮
        bot:
          - "登记好了，编号 1013（照明报修，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 没说地点就用登记的住址
    home: "3号楼2单元"
    turns:
      - resident: 楼道灯坏了
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: 楼道灯坏了
        bot:
          - 地点按您住的幸福里3号楼2单元登记。要是不对，直接告诉我在哪里。
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 问地点时改口
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: "3号楼，不对，5号楼1单元"
        opens:
          category: lighting
          place: 幸福里5号楼1单元
          summary: 灯不亮
        bot:
          - "登记好了，编号 1013（照明报修，幸福里5号楼1单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 问了地点没回音，半小时后先登记
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - after: 30m
        opens:
          category: lighting
          summary: 灯不亮
        bot:
          - "登记好了，编号 1013（照明报修，幸福里）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 还差具体地点，告诉我就能补上。

  - case: 一句话两件事
    turns:
      - resident: "3号楼2单元楼道灯坏了，还有东门的垃圾没人收"
        opens:
          category: sanitation
          place: 幸福里东门
          summary: 还有东门的垃圾没人收
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）、编号 1014（环境卫生，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 邻居报过，一起关注
    outcome:
      similar.number: "1013"
      similar.line: 楼道灯（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        bot:
          - |-
            您的邻居已经报过了：
            楼道灯（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 嗯 就是那个灯
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 邻居报过，不是同一个
    outcome:
      similar.number: "1013"
      similar.line: 楼道灯（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        bot:
          - |-
            您的邻居已经报过了：
            楼道灯（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 不是 我说的是四楼的
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道灯坏了"
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 邻居报过，没看懂问的是什么
    outcome:
      similar.number: "1013"
      similar.line: 楼道灯（3号楼2单元）：已派单
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        bot:
          - |-
            您的邻居已经报过了：
            楼道灯（3号楼2单元）：已派单
            是同一件事的话，要一起关注吗？有进展也会告诉您。
      - resident: 啥意思
        bot:
          - 和邻居报的是同一件事，回复“是”，不用再登记；不是，回复“不是”，我单独给您登记。
      - resident: 是的
        does: [Join]
        bot:
          - 好的，编号 1013 有进展我也告诉您。

  - case: 问地点时不想报了
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 算了 我叫我儿子换
        bot:
          - 照明报修还没登记好。您是不报了吗？不报了请回复“是”，还要报请回复“不是”。
      - resident: 是
        bot:
          - 好的，照明报修不登记了。以后有需要随时告诉我。

  - case: 问地点时想起车位
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 对了，我的车位也被占了
        bot:
          - 停车问题我也记下了，先把这件说完。
          - 先别自己动那辆车。
          - 还差个地点：这件事在哪里？说楼号单元，或者附近有什么都行。
      - resident: "3号楼2单元"
        opens: { category: parking, place: 幸福里3号楼2单元, summary: "对了，我的车位也被占了" }
        bot:
          - /编号 1013（照明报修，幸福里3号楼2单元）/
          - /编号 1014（占位或乱停，幸福里3号楼2单元）/
          - 方便的话，把车位号和那辆车的车牌发给我。
      - resident: 东门
        does: [AddToTicket]
        bot: [/编号 1014（停车问题）的地点改成东门？/]

  - case: 当天要办的事
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道灯坏了"
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。"

  - case: 当天要办，但没通知到人
    outcome:
      ticket.today: "true"
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: "3号楼2单元楼道灯坏了"
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。幸福里物业服务中心最晚应在明天12:00接单。"
          - 着急的话，请直接去找他们。

  - case: 当天要办，没通知到人，给出电话
    outcome:
      office.night_phone: "0551-65550102"
      ticket.today: "true"
      ticket.told: "false"
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens: { category: lighting, place: 幸福里3号楼2单元, summary: "3号楼2单元楼道灯坏了" }
        bot:
          - /最晚应在/
          - 着急的话，请直接打电话 0551-65550102。

  - case: 今天没人接单，先给电话
    outcome: { ticket.today: "true", ticket.unattended: "true", office.night_phone: "0551-65550102" }
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens: { category: lighting, place: 幸福里3号楼2单元 }
        bot:
          - 着急请打 0551-65550102，今天没人能接单了。
          - /登记好了/

  - case: 今天没人接单，也没有电话
    outcome: { ticket.today: "true", ticket.unattended: "true", ticket.spoken_office: 物业 }
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens: { category: lighting, place: 幸福里3号楼2单元 }
        bot:
          - 今天没人能接单了，着急请直接联系物业。
          - /登记好了/

  - case: 车库的灯，登记完再要旁边的车位号
    turns:
      - resident: "地下车库有根灯管不亮"
        opens: { category: lighting, place: "幸福里地下车库", summary: "地下车库有根灯管不亮" }
        bot:
          - /登记好了/
          - "记得旁边的车位号的话发给我，师傅好找。"

  - case: 改地点，说的地方对不上
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens: { category: lighting, place: "幸福里3号楼2单元", summary: "3号楼2单元楼道灯坏了" }
        bot:
          - /登记好了/
      - resident: "改地点"
        bot:
          - "编号 1013（照明报修）的地点改成哪里？比如“5号楼1单元”“东门”。"
      - resident: "老槐树底下"
        does: [AddToTicket]
        bot:
          - "这个地方我对不上，地点先没改。您的话记到编号 1013 上了，工作人员看得到。"

  - case: 点了不是这类事，又不改了
    turns:
      - resident: "3号楼2单元楼道灯坏了"
        opens: { category: lighting, place: "幸福里3号楼2单元", summary: "3号楼2单元楼道灯坏了" }
        bot:
          - /登记好了/
      - resident: "不是这类事"
        bot:
          - "编号 1013 现在按“照明报修”办。实际是什么事？说一句就行，比如“门禁坏了”。"
      - resident: "不用"
        bot:
          - "好的，不改了，还按原来的办。"
