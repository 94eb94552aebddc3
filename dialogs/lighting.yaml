# 照明：楼道灯、路灯、地库灯不亮。
dialog: lighting
title: 照明报修
purpose: 让电工知道去哪里、修哪盏灯。
owner: 社区服务中心
start: [灯不亮, 报修灯]
about: [灯, 照明]
steps:
  - ask: place
    accept: place
    text: 是几号楼几单元，还是小区哪个位置？

  - offer to join: |-
      您的邻居已经报过了：
      {similar.line}
      是同一件事的话，要一起关注吗？有进展也会告诉您。
    note: "{request}"
    joined:
      - say: 好的，编号 {ticket.number} 有进展我也告诉您。

  - ticket: open
    summary: "{request}"

  - call: registered
