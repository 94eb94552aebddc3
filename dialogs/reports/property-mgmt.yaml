# 物业服务与收费。
dialog: property-mgmt
title: 物业服务与收费
purpose: 让社区弄清是哪方面的意见，找物业负责人说清楚。
owner: 社区服务中心
start: [物业, 物业费]
about: [物业, 收费, 保安, 物业费]
spreads: [物业费, 涨价]
in passing: true
english examples: [charged twice for the service charge, guard at east gate was really rude, front desk just ignores foreigners, security guard asleep on duty again]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - hear: place
    accept: place
    home: false

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
