# 水电气暖：停水漏水、停电、燃气、暖气。
dialog: water-power-gas-heating
title: 水电气暖
purpose: 让维修人员知道什么坏了、在哪里、影响几家。
owner: 社区服务中心
start: [停水, 停电, 漏水, 暖气, 水管]
spreads: [停水, 停电, 停气, 停暖, 没水, 没电, 没气]
about: [停水, 停电, 水管, 漏水, 暖气, 燃气, 没水, 没电]
subjects:
  - 停水或水小 停水 没水 断水 水压 水小
  - 停电或跳闸 停电 没电 断电 跳闸
  - 漏水 渗水 滴水 爆管 漏雨
  - 水质 发黄 浑 水黄
  - 燃气 停气 没气 天然气 煤气
  - 暖气 供暖 地暖 停暖
  - 马桶 坐便
  - 水龙头 龙头
  - 花洒 淋浴头
  - 热水器
  - 插座
english examples: [there is no water, no hot water, the water pressure is low, the shower has no pressure]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在几号楼几单元几室？公共地方就说大概位置。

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
