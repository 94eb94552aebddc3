stories:
  - case: 要用英文
    turns:
      - resident: english
        bot: [/^Hello/, /call 119/]

  - case: 一句话说全，再补充、道谢
    turns:
      - resident: The light in building 3, unit 2 is broken
        opens: { category: lighting, place: 幸福里3号楼2单元 }
        bot: [/^Registered as ticket/, /status/]
      - resident: ok
        bot: [OK. Write any time you need us.]

  - case: 有危险，叫得到人
    outcome: { ticket.told: "true" }
    turns:
      - resident: my father is not breathing
        opens: { category: emergency }
        bot: [/^Call 120 now.*chest/, /ticket 1013/, /^Where is it/]

  - case: 找人
    now: 2026-11-24T10:00
    turns:
      - resident: human
        does: [HandOver]
        bot: [/^I have passed you to our staff/]

  - case: 补充情况
    turns:
      - resident: The light in building 3, unit 2 is broken
        opens: { category: lighting }
        bot: [/^Registered as ticket/, /status/]
      - resident: It has been like this for a week
        does: [AddToTicket]
        bot: [/Added to ticket/]

  - case: 没说地点就问
    turns:
      - resident: I want to report a problem
        bot: [/What exactly is wrong/]
      - resident: The tap is dripping
        bot: [/^Which building/]
      - resident: at my home
        opens: { category: water-power-gas-heating }
        bot: [/^Registered as ticket/, /status/, /place is still missing/]

  - case: 只说了楼号
    turns:
      - resident: the light in building 3 is broken
        opens: { category: lighting, place: 幸福里3号楼 }
        bot: [/^Registered as ticket/, /status/, /^Which unit/]
      - resident: unit 2, room 501
        does: [LocateTicket]
        bot: [/room 501/]

  - case: 查进度
    outcome: { tickets.count: "1", tickets: Ticket 1013 (lighting) is resolved. }
    turns:
      - resident: Any news?
        bot: [/Ticket 1013 .lighting. is resolved/]

  - case: 没登记过
    outcome: { tickets.count: "0", tickets: "" }
    turns:
      - resident: status
        bot: [/^You have no tickets/]

  - case: 问办公时间
    turns:
      - resident: What are your opening hours?
        bot: [/Opening hours.*Mon/]
