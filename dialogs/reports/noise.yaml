# 噪音扰民：装修、广场舞、邻居、商铺工地。
dialog: noise
title: 噪音扰民
purpose: 让社区知道谁在吵、在哪里、什么时候吵，好挑时候上门。
owner: 社区服务中心
start: [噪音, 太吵了]
about: [噪音, 吵, 声音, 响]
spreads: [广场, 跳舞, 音响, 喇叭, 工地]
english examples: [upstairs is drilling again, so loud i cant sleep, square dancing music way too loud, karaoke next door every single night]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 声音是从哪里来的？说楼号单元，或者附近是什么地方。

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
