stories:
  - case: 好了，还没办结
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: done
      ticket.status: "in-progress"
    turns:
      - resident: 灯亮了
        does: [AddToTicket]
        bot:
          - 太好了！我告诉幸福里物业，编号 1013（照明报修）核实后办结。

  - case: 好了，已办结：请打分
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: done
      ticket.status: resolved
    outcome:
      low: "false"
    turns:
      - resident: 修好了
        bot:
          - 太好了，编号 1013（照明报修）办好了就好。
          - 请给这次打个分：回复 1 到 5 的数字，5 是非常满意。
      - resident: "5"
        does: [Rate 5]
        bot:
          - 谢谢您给编号 1013 打了 5 分。还有什么想说的吗？没有就回复“没有”。
      - resident: 没有
        does: [Remark]
        bot:
          - "5 分记下了。谢谢您，祝您生活顺心。"

  - case: 没修好，重新打开
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: undone
      ticket.status: resolved
    outcome:
      reopened: "true"
    turns:
      - resident: 还是不亮
        bot:
          - 是编号 1013（照明报修）没弄好吗？回复“是”，我马上重新打开，请他们再来。还没看的话，看过再告诉我。
      - resident: 是
        does: [Reopen]
        bot:
          - 对不起，让您又费心了。编号 1013 已经重新打开，幸福里物业会再来处理。

  - case: 没修好，其实说的是别的
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: undone
      ticket.status: closed
    turns:
      - resident: 还是不亮
        bot:
          - 是编号 1013（照明报修）没弄好吗？回复“是”，我马上重新打开，请他们再来。还没看的话，看过再告诉我。
      - resident: 不是
        bot:
          - 好的。是别的事的话，告诉我在哪里、怎么了就行。

  - case: 还没来
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: urge
      ticket.status: dispatched
    turns:
      - resident: 还没来
        does: [Urge]
        bot:
          - 让您久等了，我已经替您催了幸福里物业。编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中。着急就回复“人工”。

  - case: 已经完结的问一句
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中。
      reply: urge
      ticket.status: closed
    turns:
      - resident: 怎么样了
        bot:
          - 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中。

  - case: 照片
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: picture
      ticket.status: "in-progress"
    turns:
      - resident: ""
        does: [AddToTicket]
        bot:
          - 照片收到了，已加到编号 1013（照明报修）。

  - case: 第二个
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中。
      reply: choice
      ticket.status: "in-progress"
    turns:
      - resident: 第二个
        bot:
          - 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中。

  - case: 补充情况
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      reply: detail
      ticket.status: dispatched
    turns:
      - resident: 是靠窗的那一盏
        does: [AddToTicket]
        bot:
          - 好的，已经记到编号 1013（照明报修），幸福里物业能看到。

  - case: 别的话
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，幸福里3号楼2单元的楼道灯是11月23日登记的，目前处理中
      reply: words
      ticket.status: dispatched
    turns:
      - resident: 下午我在家
        does: [AddToTicket]
        bot:
          - 好的，已经记到编号 1013（照明报修），幸福里物业能看到。要是说的别的事，告诉我在哪里、怎么了就行。

  - case: 认不准是哪一件就问
    on: "which-ticket"
    given:
      reply: urge
    offered:
      1013: 编号 1013 照明报修（幸福里3号楼2单元）
      1021: 编号 1021 停车问题（幸福里东门）
    outcome:
      ticket.number: "1021"
    turns:
      - resident: 还没来
        bot:
          - |-
            您说的是哪一件？都不是就回复“都不是”。
            1. 编号 1013 照明报修（幸福里3号楼2单元）
            2. 编号 1021 停车问题（幸福里东门）
      - resident: "2"
        does: [Urge]
        bot:
          - 让您久等了，我已经替您催了幸福里物业服务中心。编号 1013。着急就回复“人工”。

  - case: 要撤回哪一件，先说清后果
    on: "which-ticket"
    given:
      reply: cancel
    offered:
      1013: 编号 1013 照明报修（幸福里3号楼2单元）
      1021: 编号 1021 停车问题（幸福里东门）
    turns:
      - resident: 灯要修 那个不用了
        bot:
          - 撤回以后就不派人了。
          - |-
            您说的是哪一件？都不是就回复“都不是”。
            1. 编号 1013 照明报修（幸福里3号楼2单元）
            2. 编号 1021 停车问题（幸福里东门）

  - case: 两件都等着打分
    on: "which-ticket"
    given:
      reply: mark
    offered:
      1013: 编号 1013 照明报修（幸福里3号楼2单元）
      1021: 编号 1021 停车问题（幸福里东门）
    outcome:
      low: "false"
    turns:
      - resident: "3"
        bot:
          - |-
            您说的是哪一件？都不是就回复“都不是”。
            1. 编号 1013 照明报修（幸福里3号楼2单元）
            2. 编号 1021 停车问题（幸福里东门）
      - resident: "1"
        does: [Rate 3]
        bot:
          - 谢谢您给编号 1013 打了 3 分。还有什么想说的吗？没有就回复“没有”。
      - resident: 没有
        does: [Remark]
        bot:
          - "3 分记下了。这次没让您完全满意，抱歉。要是还没办好，回复“没修好”，我请他们再来。"

  - case: 哪一件都不是
    on: "which-ticket"
    given:
      reply: words
    offered:
      1013: 编号 1013 照明报修（幸福里3号楼2单元）
      1021: 编号 1021 停车问题（幸福里东门）
    turns:
      - resident: 没有
        bot:
          - |-
            您说的是哪一件？都不是就回复“都不是”。
            1. 编号 1013 照明报修（幸福里3号楼2单元）
            2. 编号 1021 停车问题（幸福里东门）
      - resident: 都不是
        bot:
          - 好的。要报新的事，告诉我在哪里、怎么了就行。

  - case: 不用修了
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: cancel
    outcome:
      withdrawn: "true"
    turns:
      - resident: 不用修了，我自己换
        does: [Withdraw]
        bot:
          - 好的，编号 1013（照明报修）撤回了，不派人来。要是撤错了，24 小时内跟我说“恢复”就行。

  - case: 不用修了，可是已经修好了
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: cancel
    outcome:
      withdrawn: "false"
    turns:
      - resident: 不用修了，我自己换
        does: [Withdraw]
        bot:
          - 编号 1013（照明报修）已经撤不回来了。您的话记下了，幸福里物业服务中心看得到。

  - case: 地点说错了
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: correct
    turns:
      - resident: 说错了，是3号楼1单元
        does: [LocateTicket]
        bot:
          - 改好了，编号 1013（照明报修）的地点是幸福里3号楼1单元。

  - case: 撤回了的事不假装记下
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: withdrawn
      reply: undone
    turns:
      - resident: 又不亮了
        bot:
          - 编号 1013（照明报修）已经撤回了。还要处理的话，跟我说“恢复”就行。

  - case: 说错了是什么坏了
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: category
    turns:
      - resident: 不是门禁，是灯
        bot:
          - 改好了，编号 1013 按“照明报修”办，由幸福里物业服务中心负责。

  - case: 问办单的人
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: question
    turns:
      - resident: 这个收费吗
        does: [AddToTicket]
        bot:
          - 这个要问幸福里物业服务中心，我把您的问题记到编号 1013 上了，请他们答复您。着急就回复“人工”。

  - case: 不想让对方知道
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 照明报修
      ticket.status: dispatched
      reply: anonymous
    turns:
      - resident: 别说是我反映的
        does: [AddToTicket]
        bot:
          - 明白，您不想让对方知道。这句话写在编号 1013 上了，办事的人看得到。

  - case: 说什么时候方便
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.status: dispatched
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      reply: visit-time
    turns:
      - resident: 下午三点以后家里有人
        does: [AddToTicket]
        bot:
          - 好的，您说的时间已经记到编号 1013（照明报修），幸福里物业安排的时候看得到。

  - case: 生气，还在办
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.status: dispatched
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      reply: complain
    turns:
      - resident: 反映多少次了没人管
        bot:
          - 对不起，给您添堵了。您的话记到编号 1013（照明报修）上，也标给工作人员了，请他们专门看一下再答复您。现在的情况：照明报修目前已派单。

  - case: 生气，已经办结
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.status: resolved
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      reply: complain
    turns:
      - resident: 我要投诉你们不作为
        bot:
          - 对不起，给您添堵了。您的话记到编号 1013（照明报修）上，也标给工作人员了，请他们专门看一下再答复您。

  - case: 等不了了
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.status: dispatched
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      reply: today
    turns:
      - resident: 现在整个楼道全黑了 老人下不了楼
        bot:
          - 明白，这个不能等。编号 1013（照明报修）改成当天要办的事了，幸福里物业最晚今天17:30要有下一步。

  - case: 夜里等不了，给出电话
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 停车问题
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，停车问题目前已派单
      ticket.status: dispatched
      ticket.due: 明天上午
      ticket.today: "true"
      office.open: "false"
      office.night_phone: "0551-65550102"
      reply: today
    turns:
      - resident: 今天就要
        bot:
          - /改成当天要办的事了/
          - 着急的话，请直接打电话 0551-65550102。

  - case: 刚登记就催
    on: "follow-up"
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.status: dispatched
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      reply: urge
      ticket.fresh: "true"
    turns:
      - resident: 快点来啊
        does: [Urge]
        bot:
          - 知道您着急，我已经替您催了幸福里物业。编号 1013，照明报修目前已派单。
