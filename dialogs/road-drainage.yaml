# 道路井盖下水：井盖、下水道、路面、积水。
dialog: road-drainage
title: 道路井盖下水
purpose: 让维修人员知道哪里坏了、危不危险。
owner: 社区服务中心
start: [下水道, 井盖, 路面]
about: [井盖, 下水, 路面, 积水, 坑, 堵]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    text: 在什么位置？说最近的楼号，或者“东门口”这样的地方。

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
