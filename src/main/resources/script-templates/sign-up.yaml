# 报名：问清称呼、人数、电话，每份报名是一张工单。有日期和名额的活动请用“议事 → 活动”。
dialog: NAME  # 和文件名一样，不要改
title: SUBJECT报名
purpose: 收集SUBJECT的报名。
owner: 社区服务中心
about: [SUBJECT]  # 话里有这个词就用这份脚本；要三个字以上
examples:  # 居民会怎么开口，一行一句，越多越好
  - 我要报名参加SUBJECT
  - SUBJECT给我报个名
steps:  # 一步一步往下走；居民已经说过的不会再问
  - ask: name
    label: 称呼
    text: 报名SUBJECT，请问怎么称呼您？

  - ask: people
    label: 人数
    accept: number
    min: 1
    max: 5
    text: 一共几位？

  - ask: phone
    accept: phone
    text: 请留一个电话。

  - ticket: open
    summary: "{name}，{people} 位，电话 {phone}"  # 工作人员看到的

  - say: 报名收到了，编号 {ticket.number}。工作人员确认以后，我在这里告诉您。
