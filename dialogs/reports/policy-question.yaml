# 政策咨询：先查 faq.yaml，查不到就登记下来，请社区或者物业答复。
dialog: policy-question
title: 政策咨询
purpose: 有现成答案的马上告诉，没有的请工作人员核实后答复，不乱答。
owner: 社区服务中心
start: [政策咨询, 咨询]
about: [咨询, 政策, 补贴]
english examples: [how do i register with the police, how to renew residence permit, where is the exit entry bureau, how long does a visa extension take]
steps:
  - when: request == "政策咨询" || request == "咨询"
    then:
      - ask: question
        label: 问题
        text: 您想问什么？一句话就行，比如“居住证怎么办”。
      - look up: faq
        question: question
    otherwise:
      - look up: faq
  # 各小区的回答不一样，就先问小区。居民不答，就登记给人看。
  - when: answer.needs_estate
    then:
      - ask: place
        accept: place
        home: false
        estate only: true
        optional: true
        text: 各小区不一样。您问的是哪个小区？
        again: 请说一下小区的名字，我好给您查。
      - set: asked
        to: 'question == "" ? request : question'
      - when: place != ""
        then:
          - look up: faq
            question: asked
    otherwise:
      - hear: place
        accept: place
        home: false
  # 问话里说到了自家以外的地方，多半那里有事：回答以外，也登记给人看。只说了小区的，和光问价钱、规定的，都不算。
  - when: 'answer != "" && (asked != "" ? place != "" : answer.complete || place == "" || place == answer.estate || request.matches("家([^园苑属]|$)"))'
    then:
      - say: |-
          {answer}
          （依据：{answer.source}）
          没解决？回复“人工”，工作人员答复您。
      - end:

  - ticket: open
    summary: "咨询：{request} {question}"
  - when: answer != ""
    then:
      - say: |-
          {answer}
          （依据：{answer.source}）
          这件事我也登记了，编号 {ticket.number}。
    otherwise:
      - say: 这个问题我请{ticket.office}核实后答复您，编号 {ticket.number}，答复会发到这里。
