# 开好工单以后说的话，各类报修共用（call: registered）。照片随时可以发，会自动加进去。
dialog: registered
title: 登记好了
purpose: 告诉居民编号、记的是哪里的什么事、谁负责、最晚什么时候。
owner: 社区服务中心
steps:
  - set: about
    to: 'ticket.place == "" ? ticket.subject : ticket.subject + "，" + ticket.place'

  - when: ticket.today
    then:
      - when: ticket.unattended
        then:
          - when: office.night_phone != ""
            then:
              - say: 着急请打 {office.night_phone}，今天没人能接单了。
            otherwise:
              - say: 今天没人能接单了，着急请直接联系{ticket.office}。
          - say: 登记好了，编号 {ticket.number}（{about}）。{ticket.office}最晚{ticket.due}接单。
        otherwise:
          - when: ticket.told
            then:
              - say: 登记好了，编号 {ticket.number}（{about}）。已经通知人了，{ticket.office}最晚{ticket.due}接单。
            otherwise:
              - say: 登记好了，编号 {ticket.number}（{about}）。{ticket.office}最晚应在{ticket.due}接单。
              - when: office.night_phone != ""
                then:
                  - say: 着急的话，请直接打电话 {office.night_phone}。
                otherwise:
                  - say: 着急的话，请直接去找他们。
    otherwise:
      - say: 登记好了，编号 {ticket.number}（{about}）。{ticket.office}最晚{ticket.due}接单。
      - say: 有进展我告诉您。
        as: promise
      # 拍不出来的事不说这一句，见 notices-matters.yaml 的 unseen-words。
      - say: 有照片直接发来就行。
        as: hint

  # 只是顺口一问，不等回答：居民发来号码就记下，说别的也照常办。
  - when: ticket.needs_phone
    then:
      - say: 师傅可能要进屋，方便的话发个电话号码给我。
        as: question
