# 电梯：停运、异响、门和按键；困人走紧急。
dialog: elevator
title: 电梯故障
purpose: 先确认有没有人困在里面，再让维保知道哪部电梯、什么毛病。
owner: 社区服务中心
start: [电梯]
about: [电梯]
steps:
  - ask: place
    accept: place
    text: 是几号楼几单元的电梯？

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
  - say: 要是有人困在里面，马上打电梯里的救援电话，也告诉我一声。
