stories:
  - case: 搬了家
    turns:
      - resident: 换地址
        bot:
          - 好的，您住几号楼几单元？比如“3号楼2单元501”。
      - resident: "3号楼2单元501"
        does: [BindHome]
        bot:
          - 记下了，您住在幸福里3号楼2单元501。以后报修不用再说地址，搬家了告诉我一声。

  - case: 按住址登记的，住址说错了一起改
    home: 3号楼2单元
    turns:
      - resident: 我家客厅的灯不亮
        opens: { category: lighting, place: 幸福里3号楼2单元, summary: 我家客厅的灯不亮 }
        bot: [/登记好了/]
      - resident: 不对 我住的是5号楼1单元301
        does: [LocateTicket, BindHome]
        bot: [/改好了.*5号楼1单元301/, /您住在幸福里5号楼1单元301/]

  - case: 又说了个地方，问一句再改
    turns:
      - resident: 3号楼2单元楼道灯坏了
        opens: { category: lighting, place: 幸福里3号楼2单元, summary: 3号楼2单元楼道灯坏了 }
        bot: [/登记好了/]
      - resident: 我在5号楼1单元
        does: [AddToTicket]
        bot: [/地点改成5号楼1单元？/]
      - resident: 嗯
        does: [LocateTicket]
        bot: [/改好了.*5号楼1单元/]

  - case: 住址不是出事的地方
    turns:
      - resident: 东门的路灯不亮
        opens: { category: lighting, place: 幸福里东门, summary: 东门的路灯不亮 }
        bot: [/登记好了/]
      - resident: 我住8号楼1单元201
        does: [AddToTicket, BindHome]
        bot: [/您住在幸福里8号楼1单元201/]

  - case: 留了电话，不说再见
    turns:
      - resident: 3号楼2单元楼道灯坏了
        opens: { category: lighting, place: 幸福里3号楼2单元, summary: 3号楼2单元楼道灯坏了 }
        bot: [/登记好了/]
      - resident: 好 13912340077
        does: [SaveContact, AddToTicket]
        bot: [/139....0077 记下了/]

  - case: 地点不问第二遍
    turns:
      - resident: 路灯坏了
        bot: [/几号楼/]
      - resident: 坏三天了
        opens: { category: lighting, place: 幸福里, summary: 路灯坏了，坏三天了 }
        bot: [/登记好了/, /还差具体地点/]
      - resident: 老槐树底下
        does: [LocateTicket]
        bot: [/地点是幸福里（老槐树底下）/]

  - case: 不住的地方，不记成住址
    turns:
      - resident: 我不住3号楼了
        does: []
        bot: [/不住我们社区了吗.*还住社区里/]

  - case: 搬走了，问准了才删住址
    home: 3号楼2单元
    turns:
      - resident: 我搬走了
        bot: [/不住我们社区了吗/]
      - resident: 不是
        bot: [/住址和通知都不变/]
      - resident: 房子卖了不住这儿了
        bot: [/不住我们社区了吗/]
      - resident: 好的
        bot: [/不住我们社区了吗/]
      - resident: 是
        does: [MoveAway]
        bot: [/住址删了/]

  - case: 搬到社区外面，不再问住几号楼
    home: 3号楼2单元
    turns:
      - resident: 我搬家了
        bot: [/几号楼/]
      - resident: 搬到上海了
        bot: [/不住我们社区了吗/]
      - resident: 是的
        does: [MoveAway]
        bot: [/住址删了.*顺利。$/]

  - case: 搬走时说的别的话，有人看
    turns:
      - resident: 不住这了 新房主姓宋
        does: [HandOver]
        bot: [/转给工作人员/, /不住我们社区了吗/]
      - resident: 是
        does: [MoveAway]
        bot: [/住址删了/]
