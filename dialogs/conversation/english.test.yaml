stories:
  - case: 一句话说全，再补充、道谢
    turns:
      - resident: The light in building 3, unit 2 is broken
        opens: { category: lighting, place: 幸福里3号楼2单元 }
        bot: [/^Thank you/, Write "status" for news.]
      - resident: It has been like this for a week
        does: [AddToTicket]
        bot: [/^Added to ticket/]
      - resident: ok
        bot: [Thank you. Write any time you need us.]

  - case: 先开单，再问地点
    turns:
      - resident: I want to report a problem
        bot: [/^Hello/, /call 119/]
      - resident: The tap is dripping
        opens: { category: water-power-gas-heating }
        bot: [/^Thank you/, /^Where is it/]
      - resident: at my home
        does: [AddToTicket]
        bot: [/^Added to ticket/, /building and unit/]

  - case: 只说了楼号
    turns:
      - resident: the light in building 3 is broken
        opens: { category: lighting, place: 幸福里3号楼 }
        bot: [/^Thank you/, /^Where exactly/]
      - resident: unit 2, room 501
        does: [AddToTicket, LocateTicket]
        bot: [/^Thank you/]

  - case: 有危险，叫得到人
    outcome: { ticket.told: "true" }
    turns:
      - resident: my father is not breathing
        opens: { category: emergency }
        bot: [/^Call 120 now.*chest/, /^I am alerting our staff/, /^Where is it/]

  - case: 有危险，叫不到人
    on: english
    given: { english.step: alarm, ticket.number: "1013", ticket.place: "", ticket.told: "false", office.night_phone: "8888 0000" }
    turns:
      - bot: [/cannot reach our staff/, Our duty phone is 8888 0000., /^Where is it/]

  - case: 查进度
    outcome: { tickets.count: "1", tickets: Ticket 1013 (lighting) is resolved. }
    turns:
      - resident: Any news?
        bot: [Ticket 1013 (lighting) is resolved.]

  - case: 没登记过，夜里找人
    now: 2026-11-24T23:00
    outcome: { tickets.count: "0", tickets: "" }
    turns:
      - resident: status
        bot: [/^You have no tickets yet/]
      - resident: I want to talk to a person
        does: [HandOver]
        bot: [/^I have asked our staff/, /before the office opens/]

  - case: 上班时找人
    now: 2026-11-24T10:00
    turns:
      - resident: human
        does: [HandOver]
        bot: [/^I have asked our staff/]

  - case: 没头没尾的照片
    on: english
    given: { english.step: picture, ticket.number: "" }
    turns:
      - bot: [/What is wrong/]

  - case: 打分以前说的话
    on: english
    given: { english.step: remark, ticket.number: "1013", ticket.status: resolved }
    turns:
      - bot: [/added that.*not fixed/]

  - case: 打分以后说的话
    on: english
    given: { english.step: remark, ticket.number: "1013", ticket.status: closed }
    turns:
      - bot: [/added that/]

  - case: 满意
    on: english
    given: { english.step: rating, ticket.number: "1013", low: "false" }
    turns:
      - bot: [/^Thank you for rating/]

  - case: 不满意
    on: english
    given: { english.step: rating, ticket.number: "1013", low: "true", reopened: "true" }
    turns:
      - bot: [/is open again/]

  - case: 没能重新打开
    on: english
    given: { english.step: reopen, ticket.number: "1013", reopened: "false" }
    turns:
      - does: [HandOver]
        bot: [/asked our staff to look/]

  - case: 危险和地点一起说
    turns:
      - resident: I smell gas in building 3, unit 2
        opens: { category: emergency, place: 幸福里3号楼2单元 }
        bot: [/^Get everybody outside/, /ticket/, /^The place/]
