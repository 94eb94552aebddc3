stories:
  - case: 又有新情况
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      alarm: fire
      wants: more
    turns:
      - resident: 烟越来越大了
        does: [AddToTicket]
        bot:
          - 记下了，幸福里物业服务中心马上看得到。先顾好自己和身边的人，有人不舒服马上打 120，有变化接着告诉我。

  - case: 催
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      alarm: lift
      wants: hurry
    turns:
      - resident: 怎么还没来人
        does: [Urge]
        bot:
          - 已经替您催了幸福里物业服务中心。等不及就再打一次 119、110 或 120，说清楼号单元，他们来得最快。

  - case: 问怎么办
    on: "emergency-reply"
    given:
      ticket.number: "1013"
      ticket.office: 幸福里物业服务中心
      ticket.title: 紧急情况
      ticket.status: dispatched
      alarm: injury
      wants: advice
    turns:
      - resident: 要不要给他喝水
        does: [AddToTicket]
        bot:
          - 请马上打 120，说清楚楼号单元。没有呼吸就马上按压胸口正中，120 会在电话里教您。别随便搬动人，旁边留人守着，门口派人接车。叫不开门就打 110。
