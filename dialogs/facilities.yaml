# 健身及公共设施。
dialog: facilities
title: 公共设施
purpose: 让维修人员知道哪样东西坏了、在哪里。
owner: 社区服务中心
start: [健身器材, 公共设施]
about: [健身, 器材, 座椅, 凳子, 滑梯, 快递柜]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    text: 在什么位置？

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
