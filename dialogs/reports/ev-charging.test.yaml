stories:
  - case: 桩坏了，登记完再要桩号
    turns:
      - resident: "地下车库的充电桩没反应"
        opens: { category: ev-charging, place: "幸福里地下车库", summary: "地下车库的充电桩没反应" }
        bot:
          - /登记好了/
          - "桩上有编号的话发给我，师傅好找。"
      - resident: "6号"
        does: [NoteParking]
        bot:
          - "桩号 6号，记到编号 1013 上了，办事的人看得到。"

  - case: 说了桩号就不问
    turns:
      - resident: "充电棚4号充电桩没反应"
        opens: { category: ev-charging, place: "幸福里充电棚", summary: "充电棚4号充电桩没反应" }
        bot:
          - /登记好了/
          - "桩号 4号桩 记下了。"

  - case: 只说充电
    turns:
      - resident: "充电"
        bot:
          - "具体是什么情况？"
      - resident: "晚上总排不上队"
        bot:
          - "在什么位置？比如“3号楼2单元”“充电棚”“地下车库”。"
      - resident: "充电棚"
        opens: { category: ev-charging, place: "幸福里充电棚", summary: "充电 晚上总排不上队" }
        bot:
          - /登记好了/

  - case: 油车占了充电位，要车牌
    turns:
      - resident: "地下车库的充电桩总被油车占着"
        opens: { category: ev-charging, place: "幸福里地下车库", summary: "地下车库的充电桩总被油车占着" }
        bot:
          - /登记好了/
          - "方便的话，把那辆车的车牌发给我，好找车主。"

  - case: 说了油车的车牌
    turns:
      - resident: "地下车库的充电桩被油车冀F30K72占着"
        opens: { category: ev-charging, place: "幸福里地下车库", summary: "地下车库的充电桩被油车冀F30K72占着" }
        bot:
          - /登记好了/
          - "车牌 冀F30K72 记下了。"

  - case: 钱扣了两次，不问在哪里
    turns:
      - resident: "充电桩充一回电扣了两次钱"
        opens: { category: ev-charging, place: 幸福里, summary: "充电桩充一回电扣了两次钱" }
        bot:
          - /登记好了/

  - case: 扣了钱没充上，要去看那个桩
    turns:
      - resident: "充电桩扣了两次钱还是充不上"
        bot:
          - "在什么位置？比如“3号楼2单元”“充电棚”“地下车库”。"
