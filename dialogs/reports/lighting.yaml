# 照明：楼道灯、路灯、地库灯不亮。
dialog: lighting
title: 照明报修
purpose: 让电工知道去哪里、修哪盏灯。
owner: 社区服务中心
start: [灯不亮, 报修灯]
about: [灯, 照明]
subjects:
  - 楼道灯 声控灯 感应灯 走廊灯 楼梯灯 过道灯
  - 路灯 高杆灯
  - 地灯 草坪灯 景观灯 地埋灯
  - 应急灯 指示灯 安全出口
  - 门厅灯 大厅 大堂 门厅 门头灯
  - 灯的开关 开关 面板
  - 壁灯 门柱
  - 彩灯 灯带 灯串
english examples: [the light is broken, the hallway lights are out, the corridor is completely dark, the street lamp is out]
steps:
  - ask: place
    accept: place
    if needed: true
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

  # 车库很大，灯又多。只是顺口一问，不等回答。
  - when: ticket.bay == "" && ticket.place.matches("(车库|地库)$") && !request.matches("都|全|整个|一片|[入出]口|坡道|电梯")
    then:
      - say: 记得旁边的车位号的话发给我，师傅好找。
        as: question
