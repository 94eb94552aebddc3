stories:
  - case: 一句话说全
    turns:
      - resident: 东门有人遛狗不牵绳
        opens:
          category: pets
          place: 幸福里东门
          summary: 东门有人遛狗不牵绳
        bot:
          - "登记好了，编号 1013。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 被咬了，先教冲洗
    turns:
      - resident: 上午我在东门被狗咬了，已经去过医院
        opens:
          category: emergency
          place: 幸福里东门
          summary: 紧急：上午我在东门被狗咬了，已经去过医院
          urgent: "true"
        bot:
          - 请马上打 120，说清楚楼号单元。别随便搬动人，旁边留人守着，门口派人接车。叫不开门就打 110。
          - 已经发消息叫幸福里物业服务中心的人马上来，编号 1013。有新情况接着在这里说，他们看得到。

  - case: 只说狗
    turns:
      - resident: 狗的事
        bot:
          - 具体是什么情况？
      - resident: 天天叫
        bot:
          - 在什么位置，或者是几号楼的？
      - resident: "3号楼2单元"
        opens:
          category: pets
          place: 幸福里3号楼2单元
          summary: 狗的事 天天叫
        bot:
          - "登记好了，编号 1013。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 被咬过，先教冲洗
    turns:
      - resident: 上个月3号楼2单元的狗咬过人，现在还是不拴绳
        opens:
          category: pets
          place: 幸福里3号楼2单元
          summary: 上个月3号楼2单元的狗咬过人，现在还是不拴绳
        bot:
          - "登记好了，编号 1013。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 猫被咬了，先教冲洗
    turns:
      - resident: "3号楼2单元的狗上个月咬了我家的猫，一直不拴绳"
        opens:
          category: pets
          place: 幸福里3号楼2单元
          summary: "3号楼2单元的狗上个月咬了我家的猫，一直不拴绳"
        bot:
          - "登记好了，编号 1013。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"
          - 被咬了请先用肥皂水冲洗伤口 15 分钟，马上去医院打疫苗。
