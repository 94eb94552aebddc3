# 违建占道：私搭乱建、圈占公共地方、摆摊。
dialog: illegal-building
title: 违建占道
purpose: 让城管和社区知道哪里、占了什么，保护反映的人。
owner: 社区服务中心
start: [违建, 占道]
about: [违建, 占道, 搭建, 摆摊]
english examples: [someone built a shed on our roof, neighbor bricked in the shared landing, ilegal structure in the courtyard, tin shack appeared by the north wall]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
