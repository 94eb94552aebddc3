# 红管家、志愿者、师傅在微信里办单：接单、退回、转给别人、写进展、等待、办结、办不了。
# 说“接单”或者点派单消息里的“接单”就开始；带上编号和话更快，例如：办结 1013 换了灯泡。
dialog: work
title: 办单
purpose: 让办单的人不用电脑，在微信里点几下就能接、能办、能交代清楚。
owner: 社区服务中心
on: work
steps:
  - when: command == "list"
    then:
      - when: said != ""
        then:
          - say: 编号 {said} 不在您手上。回复“我的任务”，看您手上要办的。
          - end:
      - work: list
      - when: tickets.count == 0
        then:
          - say: 您手上现在没有要办的单。
        otherwise:
          - say: |-
              您手上要办的：
              {tickets}
              要接单就回复“接单”，办好了回复“办结”，后面可以带编号。
      - end:
  - when: ticket.number == ""
    then:
      - ask: which
        accept: ticket
        text: 您说的是哪一单？
      - work: find
        number: which
  - when: command == "accept"
    then:
      - work: accept
      - when: done
        then:
          - say: 接单了，编号 {ticket.number}（{ticket.title}），最晚{ticket.due}办好，我这就告诉居民。办完跟我说一声。
        otherwise:
          - say: 这一单现在不能接：{ticket.line}
      - end:
  - when: command == "start"
    then:
      - work: start
      - when: done
        then:
          - say: 好的，编号 {ticket.number}（{ticket.title}）记为正在处理，辛苦您。
        otherwise:
          - say: 这一单现在不能这样办：{ticket.line}
      - end:
  - when: command == "accept-first"
    then:
      - say: 编号 {ticket.number} 还没有接单，先回复“接单 {ticket.number}”。
      - end:
  - when: command == "tell-resident" && said != ""
    then:
      - work: tell-resident
        note: "{said}"
      - when: done
        then:
          - say: 这句话转给编号 {ticket.number}（{ticket.title}）的居民了。
          - when: ticket.plate != ""
            then:
              - say: 要找车主，回复“请车主挪车 {ticket.number}”。
        otherwise:
          - say: 这句话没有转成：{ticket.line}
      - end:
  - when: command == "photo"
    then:
      - work: photo
      - when: done
        then:
          - say: 照片记到编号 {ticket.number}（{ticket.title}）了，居民看得到。
        otherwise:
          - say: 照片没有记上：{ticket.line}
      - end:
  - when: said == ""
    then:
      - when: command == "resolve"
        then:
          - ask: words
            accept: text
            sentence: true
            again: 这句话别人要看，请用一句话说清楚，例如：换了新灯泡。
            text: 编号 {ticket.number} 是怎么办好的？说一句，居民会看到，例如：换了新灯泡。
      - when: command == "note"
        then:
          - ask: words
            accept: text
            sentence: true
            again: 这句话别人要看，请用一句话说清楚，例如：换了新灯泡。
            text: 编号 {ticket.number} 有什么进展？说一句，居民会看到。
      - when: command == "wait-resident" || command == "wait-parts" || command == "wait-office"
        then:
          - ask: words
            accept: text
            sentence: true
            again: 这句话别人要看，请用一句话说清楚，例如：换了新灯泡。
            text: 编号 {ticket.number} 在等什么？说一句，居民会看到，例如：灯罩要到厂里订。
      - when: command == "decline" || command == "hand-over"
        then:
          - ask: words
            accept: text
            sentence: true
            again: 这句话别人要看，请用一句话说清楚，例如：换了新灯泡。
            text: 编号 {ticket.number} 为什么要换人办？说一句，接着办的人要知道。
      - when: command == "explain"
        then:
          - ask: reason
            accept: text
            text: |-
              编号 {ticket.number} 为什么办不了？回复数字选一条，后面可以补一句；或者自己说一句，居民会看到：
              {reasons}
    otherwise:
      - set: words
        to: said
  - when: command == "note"
    then:
      - work: note
        note: "{words}"
      - when: done
        then:
          - say: 记下了，我这就告诉居民。
          - when: ticket.plate != ""
            then:
              - say: 要找车主，回复“请车主挪车 {ticket.number}”。
          - end:
  - when: command == "wait-resident" || command == "wait-parts" || command == "wait-office"
    then:
      - ask: days
        accept: number
        min: 1
        max: 10
        unit: 天
        text: 大概要等几天？最多 10 天，到时我提醒您。
        again: 请说一个 1 到 10 的数字，单位是天。
      - when: command == "wait-resident"
        then:
          - work: wait-resident
            days: days
            note: "{words}"
      - when: command == "wait-parts"
        then:
          - work: wait-parts
            days: days
            note: "{words}"
      - when: command == "wait-office"
        then:
          - work: wait-office
            days: days
            note: "{words}"
      - when: done
        then:
          - say: 记下了，编号 {ticket.number} 最晚等到{ticket.due}，我这就告诉居民。能接着办了就回复“接着办”。
          - end:
  - when: command == "decline"
    then:
      - work: decline
        note: "{words}"
      - when: done
        then:
          - say: 好的，编号 {ticket.number} 退回了，现在由{ticket.office}接着派。
          - end:
  - when: command == "hand-over"
    then:
      - ask: who
        accept: text
        text: 转给谁？说名字。
      - work: hand-over
        to: "{who}"
        note: "{words}"
      - when: done
        then:
          - say: 编号 {ticket.number} 已转给{who}，等对方接单。
          - end:
      - when: lacks == "away"
        then:
          - say: 没有转成：{who}请假了。编号 {ticket.number} 还在您手上，说“转派”再换一位，或者回复“退回”请系统找下一位。
          - end:
      - say: 没有转成：“{who}”还没有绑定微信，或者没有这位同事。编号 {ticket.number} 还在您手上，说“转派”再换一位，或者回复“退回”请系统找下一位。
      - end:
  - when: command == "explain"
    then:
      - work: explain
        note: "{reason}{words}"
      - when: lacks == "words"
        then:
          - say: |-
              没有这一条。回复“办不了 {ticket.number}”加上数字，或者加一句话：
              {reasons}
          - end:
      - when: done
        then:
          - say: 编号 {ticket.number} 已经跟居民说明了，辛苦您。
          - end:
  - when: command == "resolve"
    then:
      - work: resolve
        note: "{words}"
      - when: lacks == "photo"
        then:
          - ask: proof
            accept: image
            optional: true
            text: 这类事办结要有现场照片，请拍一张发过来。
          - when: proof != ""
            then:
              - work: photo
              - work: resolve
                note: "{words}"
      - when: done
        then:
          - say: 编号 {ticket.number} 办结了，辛苦您。有现场照片直接发来就行。
          - end:
      - when: lacks == "part"
        then:
          - say: 这一单还有别的单位没办完，等他们办完再办结：{ticket.line}
          - end:
      - when: lacks == "photo"
        then:
          - say: 编号 {ticket.number} 还没有办结，拍到照片以后回复“办结”再来一次。
          - end:
  - when: lacks == "mention"
    then:
      - say: 没有办成：@ 是叫同事的，居民不该看到。请去掉 @ 再说一次。
      - end:
  - say: 这一单现在不能这样办：{ticket.line}
