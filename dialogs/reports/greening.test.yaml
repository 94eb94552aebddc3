stories:
  - case: 一句话说全
    turns:
      - resident: 东门的树枝挡住路灯了
        opens:
          category: greening
          place: 幸福里东门
          summary: 东门的树枝挡住路灯了
        bot:
          - "登记好了，编号 1013（绿化，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 只说树
    turns:
      - resident: 树
        bot:
          - 具体是什么情况？
      - resident: 长到我家窗户里来了
        bot:
          - 在什么位置？说最近的楼号就行。
      - resident: "3号楼2单元"
        opens:
          category: greening
          place: 幸福里3号楼2单元
          summary: 树 长到我家窗户里来了
        bot:
          - "登记好了，编号 1013（绿化，幸福里3号楼2单元）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 只说绿化
    turns:
      - resident: 绿化
        bot:
          - 具体是什么情况？
      - resident: 草枯了一大片
        bot:
          - 在什么位置？说最近的楼号就行。
      - resident: 东门
        opens:
          category: greening
          place: 幸福里东门
          summary: 绿化 草枯了一大片
        bot:
          - "登记好了，编号 1013（绿化，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。有照片直接发来就行。"

  - case: 当天要办的事，告诉居民先怎么办
    outcome:
      ticket.today: "true"
    turns:
      - resident: "3号楼前面的树枝断了一半"
        opens:
          category: greening
          place: 幸福里3号楼
          summary: "3号楼前面的树枝断了一半"
        bot:
          - 登记好了，编号 1013（绿化，幸福里3号楼）。已经通知人了，幸福里物业服务中心最晚明天12:00接单。
          - 别从下面走，也别在下面停车。
