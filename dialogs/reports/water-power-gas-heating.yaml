# 水电气暖：停水漏水、停电、燃气、暖气。
dialog: water-power-gas-heating
title: 水电气暖
purpose: 让维修人员知道什么坏了、在哪里、影响几家。
owner: 社区服务中心
start: [停水, 停电, 漏水, 暖气, 水管]
spreads: [停水, 停电, 停气, 停暖, 没水, 没电, 没气]
about: [停水, 停电, 水管, 漏水, 暖气, 燃气, 没水, 没电]
subjects:
  - 停水 没水 断水 水压 水小
  - 停电 没电 断电 跳闸
  - 漏水 渗水 滴水 爆管 漏雨
  - 水质 发黄 浑 水黄
  - 燃气 停气 没气 天然气 煤气
  - 暖气 供暖 地暖 停暖
english examples: [there is no water, no hot water, the water pressure is low, the shower has no pressure, the tap water is brown, the tap is dripping, the kitchen faucet leaks,
  the faucet does not close, a pipe is leaking, a water pipe has burst, water drips from the ceiling, there is a leak under the sink, the sink is clogged, the toilet is blocked,
  the toilet does not flush, the bathroom drain is clogged, the shower does not drain, the water meter is leaking, the valve on the pipe drips, the water supply is off, a leak has flooded the bathroom,
  the taps are dry, I need a plumber, send a plumber for the toilet, we have no electricity, "a power cut, the electricity is off", the power is out, no power at home, the heating is off,
  "the radiators are cold, no heating", the radiator leaks, the water heater is broken, the stopcock is stuck, the stopcock valve is rusty, a damp patch on the ceiling,
  "the wall is damp and wet, water seeps in", a wet stain seeps through, only a trickle from the tap, the shower is a cold trickle, the cistern keeps running, the toilet cistern does not fill,
  the basin drains slowly, a puddle under the basin, a puddle from the leakage, water leakage from upstairs, sewage comes up the drain, the plumbing is blocked with sewage, the plumbing bangs,
  the breaker trips, the breaker and the fuse are off, the boiler is off, the boiler gives no hot water]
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
