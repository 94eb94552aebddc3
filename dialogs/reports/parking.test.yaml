stories:
  - case: 车位被占，登记完再要车位号和车牌
    turns:
      - resident: "地下车库我的车位被占了"
        opens: { category: parking, place: "幸福里地下车库", summary: "地下车库我的车位被占了" }
        bot:
          - /登记好了/
          - 先别自己动那辆车。
          - "方便的话，把车位号和那辆车的车牌发给我。"
      - resident: "冀F30K72"
        does: [NoteParking]
        bot:
          - "车牌 冀F30K72，记到编号 1013 上了，办事的人看得到。"
      - resident: "58号"
        does: [NoteParking]
        bot:
          - "车位 58号，记到编号 1013 上了，办事的人看得到。"

  - case: 说了车位，只要车牌
    turns:
      - resident: "地库A区17号我的车位被占了"
        opens: { category: parking, place: "幸福里地下车库A区17号", summary: "地库A区17号我的车位被占了" }
        bot:
          - /登记好了/
          - 先别自己动那辆车。
          - "方便的话，把那辆车的车牌发给我，好找车主。"

  - case: 说了车牌，只要车位号
    turns:
      - resident: "地下车库我的车位被冀F30K72占了"
        opens: { category: parking, place: "幸福里地下车库", summary: "地下车库我的车位被冀F30K72占了" }
        bot:
          - /登记好了/
          - "车牌 冀F30K72 记下了。"
          - 先别自己动那辆车。
          - "方便的话，把车位号也发给我。"

  - case: 都说了，什么也不问
    turns:
      - resident: "地库A区17号我的车位被冀F30K72占了"
        opens: { category: parking, place: "幸福里地下车库A区17号", summary: "地库A区17号我的车位被冀F30K72占了" }
        bot:
          - /登记好了/
          - "车牌 冀F30K72 记下了。"
          - 先别自己动那辆车。

  - case: 只说停车，先问怎么了
    turns:
      - resident: "停车的事"
        bot:
          - "具体是什么情况？"
      - resident: "有辆车半年没挪过窝"
        bot:
          - "在什么位置？比如“3号楼楼下”“东门”“地下车库”。"
      - resident: "东门"
        opens: { category: parking, place: "幸福里东门", summary: "停车的事 有辆车半年没挪过窝" }
        bot:
          - /登记好了/
          - "方便的话，把那辆车的车牌发给我，好找车主。"

  - case: 电动车不问车牌
    turns:
      - resident: "4号楼1单元门前电动车乱停"
        opens: { category: parking, place: "幸福里4号楼1单元", summary: "4号楼1单元门前电动车乱停" }
        bot:
          - /登记好了/

  - case: 说的不是哪一辆车，不问车牌
    turns:
      - resident: "东门的停车位太少了"
        opens: { category: parking, place: "幸福里东门", summary: "东门的停车位太少了" }
        bot:
          - /登记好了/

  - case: 钱扣了两次，不问在哪里
    turns:
      - resident: "这个月停车费扣了我两遍"
        opens: { category: parking, place: 幸福里, summary: "这个月停车费扣了我两遍" }
        bot:
          - /登记好了/

  - case: 半路没了声音，提醒一次，第二天接着来
    turns:
      - resident: 停车的事你们管不管
        bot:
          - 具体是什么情况？
      - after: 30m
        bot:
          - /还差一点就登记好了/
          - 具体是什么情况？
      - after: 13h
        bot: []
      - resident: 继续
        bot:
          - /好的，接着说/
          - 具体是什么情况？
