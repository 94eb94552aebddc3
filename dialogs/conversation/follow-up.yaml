# 居民回我们发过的话：好了、还没来、谢谢、照片、别的话。能认出是哪一件就记到哪一件，认不准就问。
# reply 是 cancel，或者没办结的事 reply 是 done，都是居民确认过的；问的话在 notices-confirmation.yaml。
dialog: follow-up
title: 刚才说的
purpose: 居民随便怎么回，都落到对的那张工单上，不猜错，不丢话。
owner: 社区服务中心
on: [follow-up, which-ticket]
steps:
  - when: ticket.number == ""
    then:
      - when: reply == "cancel"
        then:
          - say: 撤回以后就不派人了。
            as: lead-in
      - ask: which
        accept: ticket
        optional: true
        text: 您说的是哪一件？都不是就回复“都不是”。
      - when: which == ""
        then:
          - say: 好的。要报新的事，告诉我在哪里、怎么了就行。
          - end:
      - ticket: find
        number: which
  - when: reply == "mark"
    then:
      - go to: survey
  - when: reply == "choice"
    then:
      - say: "{ticket.line}"
        as: answer
      - end:
  - when: ticket.status == "withdrawn"
    then:
      - say: 编号 {ticket.number}（{ticket.title}）已经撤回了。还要处理的话，跟我说“恢复”就行。
      - end:
  # 下面三种，程序已经把话记到工单上了。
  - when: reply == "complain"
    then:
      - say: 对不起，给您添堵了。您的话记到编号 {ticket.number}（{ticket.title}）上，也标给工作人员了，请他们专门看一下再答复您。
      - when: ticket.status != "resolved" && ticket.status != "closed"
        then:
          - say: 现在的情况：{ticket.line}
            as: hint
      - end:
  - when: reply == "today"
    then:
      - say: 明白，这个不能等。编号 {ticket.number}（{ticket.title}）改成当天要办的事了，{ticket.office}最晚{ticket.due}要有下一步。
      - when: office.night_phone != "" && !office.open
        then:
          - say: 着急的话，请直接打电话 {office.night_phone}。
      - end:
  - when: reply == "category"
    then:
      - say: 改好了，编号 {ticket.number} 按“{ticket.title}”办，由{ticket.office}负责。
      - end:
  - when: reply == "picture"
    then:
      - ticket: add
      - say: 照片收到了，已加到编号 {ticket.number}（{ticket.title}）。
      - end:
  - when: reply == "cancel"
    then:
      - ticket: withdraw
        note: "{request}"
      - when: withdrawn
        then:
          - say: 好的，编号 {ticket.number}（{ticket.title}）撤回了，不派人来。要是撤错了，24 小时内跟我说“恢复”就行。
        otherwise:
          - say: 编号 {ticket.number}（{ticket.title}）已经撤不回来了。您的话记下了，{ticket.office}看得到。
      - end:
  - when: reply == "correct" && located
    then:
      - hear: place
        accept: place
        home: false
      - ticket: locate
      - say: 改好了，编号 {ticket.number}（{ticket.title}）的地点是{place}。
      - end:
  - when: reply == "done" && ticket.status == "resolved"
    then:
      - say: 太好了，编号 {ticket.number}（{ticket.title}）办好了就好。
      - go to: survey
  - when: reply == "done" && ticket.status != "closed"
    then:
      - ticket: add
        note: "{request}"
      - say: 太好了！我告诉{ticket.office}，编号 {ticket.number}（{ticket.title}）核实后办结。
      - end:
  # 听得很准的时候，程序替居民答了“是”，不再问。
  - when: reply == "undone" && (ticket.status == "resolved" || ticket.status == "closed")
    then:
      - ask: again
        accept: yes-no
        label: 要不要重新打开
        text: 是编号 {ticket.number}（{ticket.title}）没弄好吗？回复“是”，我马上重新打开，请他们再来。还没看的话，看过再告诉我。
      - when: again
        then:
          - ticket: reopen
            note: "{request}"
          - say: 对不起，让您又费心了。编号 {ticket.number} 已经重新打开，{ticket.office}会再来处理。
        otherwise:
          - say: 好的。是别的事的话，告诉我在哪里、怎么了就行。
      - end:
  - when: (reply == "urge" || reply == "undone") && ticket.status != "closed" && ticket.status != "resolved"
    then:
      - ticket: urge
        note: "{request}"
      - when: ticket.fresh
        then:
          - say: 知道您着急，我已经替您催了{ticket.office}。
        otherwise:
          - say: 让您久等了，我已经替您催了{ticket.office}。
      - say: "{ticket.line}。"
        as: hint
      - when: '!ticket.fresh'
        then:
          - say: 着急就回复“人工”。
            as: hint
      - end:
  - when: reply == "urge"
    then:
      - say: "{ticket.line}"
        as: answer
      - end:
  - ticket: add
    note: "{request}"
  - when: reply == "visit-time"
    then:
      - say: 好的，您说的时间已经记到编号 {ticket.number}（{ticket.title}），{ticket.office}安排的时候看得到。
      - end:
  - when: reply == "question"
    then:
      - say: 这个要问{ticket.office}，我把您的问题记到编号 {ticket.number} 上了，请他们答复您。
        as: answer
      - say: 着急就回复“人工”。
        as: hint
      - end:
  - when: reply == "anonymous"
    then:
      - say: 明白，您不想让对方知道。这句话写在编号 {ticket.number} 上了，办事的人看得到。
      - end:
  # 刚报完事接着说的话，回几个字就够了。
  - when: ticket.fresh
    then:
      - say: 好的，已经记到编号 {ticket.number}。
      - end:
  - when: reply == "detail"
    then:
      - say: 好的，已经记到编号 {ticket.number}（{ticket.title}），{ticket.office}能看到。
      - end:
  - say: 好的，已经记到编号 {ticket.number}（{ticket.title}），{ticket.office}能看到。
  - say: 要是说的别的事，告诉我在哪里、怎么了就行。
    as: hint
