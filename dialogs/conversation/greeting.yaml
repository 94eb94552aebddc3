# 打招呼。
dialog: greeting
title: 问候
purpose: 打招呼要有回应。
owner: 社区服务中心
start: [你好, 您好, 在吗, 在不在, 有人吗, 有人在吗, 有人在不, 早上好, 下午好, 晚上好, hi, hello, 喂]
steps:
  - say: 您好，我在。有事直接说在哪里、怎么了就行，比如“3号楼2单元楼道灯坏了”。
  - when: request.matches("^[A-Za-z]")
    then:
      - say: You can also write in English. What is wrong, and where?
