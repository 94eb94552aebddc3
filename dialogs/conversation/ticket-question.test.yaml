stories:
  - case: 问登记了没有
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: registered
    turns:
      - resident: 登记了吧？
        bot:
          - 登记上了，编号 1013，照明报修目前已派单。

  - case: 问几天能来，还没接单
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: when
    turns:
      - resident: 得几天能来人
        bot:
          - 编号 1013（照明报修）幸福里物业最晚今天17:30接单，最晚后天12:00办好。接了单我马上告诉您。

  - case: 问几天能来，已经接单
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.assignee: 赵师傅
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: when
    turns:
      - resident: 几点来
        bot:
          - 编号 1013（照明报修）赵师傅已经接单了，最晚后天12:00办好。具体几点到我还不知道，有消息马上告诉您。

  - case: 问几天能来，已经超时
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: when
      ticket.late: "true"
    turns:
      - resident: 得几天能来人
        does: [Urge]
        bot:
          - 让您久等了，这件事已经过了时限，我替您催了幸福里物业。编号 1013，照明报修目前已派单。

  - case: 问几天能来，说不准
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前等待中。
      ticket.due: 今天17:30
      ticket.done: ""
      asks: when
    turns:
      - resident: 得几天
        bot:
          - 编号 1013，照明报修目前等待中。

  - case: 问收费，社区写了答案
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: cost
      ticket.cost: 公共地方的灯不收费。
    turns:
      - resident: 来人要钱不
        bot:
          - 公共地方的灯不收费。

  - case: 问收费，没有现成答案
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: cost
    turns:
      - resident: 来人要钱不
        does: [AddToTicket]
        bot:
          - 费用我说不准，已记到编号 1013 上，请幸福里物业答复您。

  - case: 问留不留人，社区写了答案
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: be-at-home
      ticket.be_at_home: 不用留人。
    turns:
      - resident: 家里要留人吗
        bot:
          - 不用留人。

  - case: 问留不留人，没有现成答案
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: be-at-home
    turns:
      - resident: 家里要留人吗
        does: [AddToTicket]
        bot:
          - 家里用不用留人，要问幸福里物业。您的问题记到编号 1013 上了，请他们答复您。

  - case: 问谁来，还没接单
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: who
    turns:
      - resident: 谁来修
        does: [AddToTicket]
        bot:
          - 编号 1013（照明报修）由幸福里物业负责，谁来办，接了单我告诉您。您问的我也记到单上了，请他们答复您。

  - case: 问谁来，已经接单
    given:
      ticket.number: "1013"
      ticket.title: 照明报修
      ticket.office: 幸福里物业
      ticket.line: 编号 1013，照明报修目前已派单
      ticket.due: 今天17:30
      ticket.done: 后天12:00
      asks: who
      ticket.assignee: 赵师傅
    turns:
      - resident: 师傅电话多少
        does: [AddToTicket]
        bot:
          - 编号 1013（照明报修）是幸福里物业的赵师傅在办。您问的我记到单上了，请他们答复您。

  - case: 问办好了通不通知
    given:
      ticket.number: "1013"
      asks: notify
    turns:
      - resident: 修完会通知我吗
        does: [AddToTicket]
        bot:
          - 有进展、办好了，我都在这里告诉您，您也可以随时回复“进度”查看。这句话也记到编号 1013 上了。

  - case: 问别人知不知道是谁反映的
    given:
      ticket.number: "1013"
      asks: privacy
    turns:
      - resident: 楼上会知道是我说的吗
        does: [AddToTicket]
        bot:
          - 别的居民看不到是谁反映的，只有工作人员看得到。您的顾虑我也记到编号 1013 上了。
