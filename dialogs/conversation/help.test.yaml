stories:
  - case: 帮助
    turns:
      - resident: 帮助
        bot:
          - |-
            您可以这样用我：
            · 报修、反映问题：直接说，比如“3号楼2单元楼道灯坏了”
            · 看办到哪一步：回复“查进度”，或者回复编号
            · 大家的事：回复“议题”“活动”，或者说“我提议……”
            · 登记或更换住址：回复“换地址”
            · 找工作人员：回复“人工”
            · 说错了：直接说“不对，是3单元”，或者回复“上一步”
            · 不想登记了：回复“取消”

  - case: 问到一半看帮助，回来还是那一问
    turns:
      - resident: 灯不亮
        bot:
          - 是几号楼几单元，还是小区哪个位置？
      - resident: 帮助
        bot:
          - |-
            您可以这样用我：
            · 报修、反映问题：直接说，比如“3号楼2单元楼道灯坏了”
            · 看办到哪一步：回复“查进度”，或者回复编号
            · 大家的事：回复“议题”“活动”，或者说“我提议……”
            · 登记或更换住址：回复“换地址”
            · 找工作人员：回复“人工”
            · 说错了：直接说“不对，是3单元”，或者回复“上一步”
            · 不想登记了：回复“取消”
          - 还差个地点：这件事在哪里？说楼号单元，或者附近有什么都行。

  - case: 停水有通知，先不登记；居民说报修，再登记
    home: 3号楼2单元
    outages: { water: 3号楼 }
    turns:
      - resident: 我家停水了
        bot:
          - /3号楼停水.*10:00–16:00.*这次先不登记/
      - resident: 报修
        opens: { category: water-power-gas-heating, place: 幸福里3号楼2单元 }
        bot:
          - /编号 1013/
          - 请把水龙头关好，免得来水时跑水。

  - case: 别的楼停水，不拿那条通知答复
    home: 5号楼1单元
    outages: { water: 3号楼 }
    turns:
      - resident: 今天停水吗
        bot:
          - /眼下没有幸福里5号楼1单元的停水通知/

  - case: 社区的文件里有答案
    documents:
      装修管理规定: 装修押金每户2000元，验收合格后十五天内退还。
    turns:
      - resident: 装修押金多少钱
        bot:
          - /每户2000元.*装修管理规定/

  - case: 登记到一半问活动，答完接着问地点
    features: { activity-list: activity-none }
    turns:
      - resident: 楼道灯坏了
        bot:
          - /几号楼/
      - resident: 有什么活动
        bot:
          - /没有您家附近的安排/
          - /还差个地点/

  - case: 还没说地点就问要不要钱，答完就登记
    turns:
      - resident: 楼道灯坏了
        bot:
          - /几号楼/
      - resident: 来人要钱不
        opens: { category: lighting, place: 幸福里, summary: "楼道灯坏了，来人要钱不" }
        bot:
          - 费用我说不准，您问的一起写在单上，请办事的人答复您。
          - /登记好了/
          - /还差具体地点/

  - case: 租户问能不能报修，不用登记
    turns:
      - resident: 我是租户 能在这报修吗
        bot:
          - 可以，业主、租户和家里人都能在这里报，告诉我在哪里、怎么了就行。

  - case: 也许不会中文
    turns:
      - resident: help
        bot: [/^Here is how I can help/, /call 119/]
