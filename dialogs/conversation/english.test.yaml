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
