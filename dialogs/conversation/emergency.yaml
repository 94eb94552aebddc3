# 紧急：有生命危险时，先说怎么办、打什么电话，同时马上开单叫人。
dialog: emergency
title: 紧急情况
purpose: 先保命：一句话说清怎么做、打哪个电话；同时马上登记，值班人员立刻去。
owner: 社区服务中心
on: emergency
start: [救命, 紧急, 出事了]
interrupts: true
steps:
  - call: first-aid
  # 不知道在哪里也先开单叫人，再问地点：人跑了、不回话了，也有人管。
  - when: resident.home == "" && !located
    then:
      - ticket: open
        summary: "紧急：{request}"
        urgent: true
      - call: emergency-registered
      - ask: place
        accept: place
        text: 在哪里？说楼号单元。
      - ticket: locate
      - when: place != ""
        then:
          - say: "{place}，记到编号 {ticket.number} 上了。"
            as: receipt
        otherwise:
          - say: 地点还没记上，知道了马上告诉我。
            as: receipt
      - when: '!ticket.told && office.night_phone != ""'
        then:
          - say: 社区还没有叫到人，值班电话 {office.night_phone}。
            as: receipt
    otherwise:
      - ask: place
        accept: place
        text: 在哪里？说楼号单元。
      - ticket: open
        summary: "紧急：{request}"
        urgent: true
      - call: emergency-registered
