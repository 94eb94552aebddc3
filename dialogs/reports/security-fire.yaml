# 消防安全隐患：通道、消防设施、楼道堆物、门禁监控、高空抛物。
dialog: security-fire
title: 安防与消防
purpose: 让社区知道隐患在哪里、是什么，急的马上去人。
owner: 社区服务中心
start: [消防, 安全隐患]
about: [消防, 门禁, 监控, 通道, 堆]
subjects:
  - 门禁 刷卡 刷脸 人脸 刷不
  - 对讲机 对讲 门铃
english examples: [fire exit is padlocked, wardrobe blocking the fire escape, exit door in the garage is bolted, fire stairs blocked by old furnture]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - hear: situation
    options:
      door: { label: 门禁、对讲, words: [门禁, 刷卡, 刷脸, 对讲] }
      other: { label: 其他 }

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？

  - when: situation == "door"
    then:
      - offer to join: |-
          您的邻居已经报过了：
          {similar.line}
          是同一件事的话，要一起关注吗？有进展也会告诉您。
        note: "{request}"
        joined:
          - say: 好的，编号 {ticket.number} 有进展我也告诉您。

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
