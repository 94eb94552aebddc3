# 居民写英文时的回话。程序已经开好、改好了工单，这里只管怎么说；通知、急救的话和认得的词在 notices-english.yaml。
# 问地点不等回答（as: question）：单先开着，居民不回话也有人管。删掉这份脚本，英文就只转给工作人员。
dialog: english
title: 英文
purpose: 不会中文的居民也能报修、查进度、找人、打分。
owner: 社区服务中心
on: english
start: [english, 英文]
steps:
  - when: english.step == "greeting" || english.step == ""
    then:
      - say: Hello! Tell me what is wrong and where, such as "The light in building 3, unit 2 is broken". Write "status" for your tickets, or "person" for our staff.
      - say: In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
      - end:
  - when: english.step == "thanks"
    then:
      - say: Thank you. Write any time you need us.
      - end:
  - when: english.step == "person"
    then:
      - hand over:
      - say: I have asked our staff to answer you here. You can write down your question now.
      - when: '!office.open'
        then:
          - say: They may not see it before the office opens. In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
      - end:
  - when: english.step == "status"
    then:
      - ticket: find
      - when: tickets.count == 0
        then:
          - say: You have no tickets yet. Tell me what is wrong and where.
        otherwise:
          - say: "{tickets}"
      - end:
  - when: ticket.number == ""
    then:
      - say: Got it. What is wrong, and where?
      - end:
  - when: english.step == "note" || english.step == "picture"
    then:
      - say: Added to ticket {ticket.number}.
      - when: ticket.place == ""
        then:
          - say: The building and unit would help us find it.
      - end:
  - when: english.step == "remark"
    then:
      - say: Thank you, I have added that to ticket {ticket.number}. If the problem remains, write "not fixed".
      - end:
  - when: english.step == "rating" && !low
    then:
      - say: Thank you for rating ticket {ticket.number}. If the problem comes back, write "not fixed".
      - end:
  - when: english.step == "rating" || english.step == "reopen"
    then:
      - when: reopened
        then:
          - say: I am sorry. Ticket {ticket.number} is open again. Anything you write now goes onto it.
        otherwise:
          - hand over:
          - say: I am sorry. I have asked our staff to look at ticket {ticket.number} again.
      - end:

  # 剩下的是 report、alarm 和 update。
  - when: english.step == "alarm"
    then:
      - when: ticket.told
        then:
          - say: "I am alerting our staff: ticket {ticket.number}. Do not wait for them."
        otherwise:
          - say: I have opened ticket {ticket.number}, but cannot reach our staff right now.
      - when: ticket.place != ""
        then:
          - say: "The place: {ticket.place}."
    otherwise:
      - say: Thank you. {ticket.line}
  - when: office.night_phone != "" && (english.step == "alarm" || ticket.today)
    then:
      - say: Our duty phone is {office.night_phone}.
  - when: ticket.place == ""
    then:
      - say: Where is it? For example, "building 3, unit 2, room 501" or "east gate".
        as: question
      - end:
  - when: english.step != "update"
    then:
      - when: '!located'
        then:
          - say: Where exactly is it? Please add the unit, building or estate.
            as: question
          - end:
      - when: english.step == "report"
        then:
          - say: Write "status" for news.
