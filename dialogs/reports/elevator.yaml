# 电梯：停运、异响、门和按键；困人走紧急。
dialog: elevator
title: 电梯故障
purpose: 先确认有没有人困在里面，再让维保知道哪部电梯、什么毛病。
owner: 社区服务中心
start: [电梯]
about: [电梯]
subjects:
  - 电梯停运 停运 电梯停了 电梯又停 电梯不动 电梯不走 电梯用不了 电梯不能用 不运行 罢工 趴窝
  - 电梯门 关不上 关不严 夹人 夹了 开门 关门 门关 门开
  - 电梯按钮 按钮 按键
  - 电梯异响 异响 噪音 怪声 怪响 咣当 哐当 咔咔 嘎吱 吱吱 嗡嗡
  - 电梯抖动 抖 晃 下坠 往下掉 颠
  - 电梯里的灯 灯 照明
  - 电梯显示屏 显示屏 屏幕
  - 电梯通风 风扇 空调 通风 闷
  - 电梯刷卡 刷卡 梯控 刷不
  - 电梯紧急呼叫 对讲 警铃 求救
  - 电梯年检 年检 检验 过期
  - 电梯停不平 不平 平层 高出 低一
english examples: [the lift is broken, the elevator is out of order, the lift is out of service, the elevator does not come]
steps:
  - ask: place
    accept: place
    if needed: true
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
