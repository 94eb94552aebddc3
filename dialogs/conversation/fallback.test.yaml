stories:
  - case: 换个说法就听懂了
    turns:
      - resident: 那个东西
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 楼道灯不亮了
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: "3号楼2单元"
        opens:
          category: lighting
          place: 幸福里3号楼2单元
          summary: 那个东西 楼道灯不亮了
        bot:
          - "登记好了，编号 1013（楼道灯，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 还是听不懂，照原话登记
    turns:
      - resident: 那个东西
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 就是那样的那个
        opens:
          category: other
          place: 幸福里
          summary: 那个东西 就是那样的那个
        bot:
          - "登记好了，编号 1013（其他事项，幸福里）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 不用登记了
    turns:
      - resident: 那个东西
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 算了
        bot:
          - 好的，这件先放下。以前登记过的、投过的票都还在，有事随时告诉我。

  - case: 说不出来，也记下来给人看
    turns:
      - resident: 那个东西
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 呃
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 呃呃
        opens:
          category: other
          place: 幸福里
          summary: 那个东西 呃呃
        bot:
          - "登记好了，编号 1013（其他事项，幸福里）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 只说了一个字
    turns:
      - resident: 树
        bot:
          - 您请说，具体是什么情况，在哪里？
      - resident: 长到我家窗户里来了
        bot:
          - 在什么位置？说最近的楼号就行。

  - case: 先说了哪一家，不记成住址
    turns:
      - resident: 7号楼1单元一楼那家
        does: []
        bot: [/您请说/]
      - resident: 在外面搭了个棚子
        opens: { category: illegal-building, place: 幸福里7号楼1单元1层, summary: 7号楼1单元一楼那家 在外面搭了个棚子 }
        bot: [/登记好了/]

  - case: 先说了地点，不再问一遍
    turns:
      - resident: 地下车库
        bot: [/您请说/]
      - resident: 下坡道那边的灯一直闪
        opens: { category: lighting, place: 幸福里地下车库, summary: 地下车库 下坡道那边的灯一直闪 }
        bot: [/登记好了/]
