# 绿化：枯树断枝、挡光、草坪、杂草。
dialog: greening
title: 绿化
purpose: 让绿化工知道去哪里、修什么，有没有砸人的危险。
owner: 社区服务中心
start: [绿化]
about: [树, 草, 绿化, 花]
spreads: [飞絮, 虫害]
english examples: [tree fell across the road, big branch snapped and is dangling, storm blew a tree onto a parked car, fallen tree blocking the east gate]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？说最近的楼号就行。

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
