# 健身及公共设施。
dialog: facilities
title: 公共设施
purpose: 让维修人员知道哪样东西坏了、在哪里。
owner: 社区服务中心
start: [健身器材, 公共设施]
about: [健身, 器材, 座椅, 凳子, 滑梯, 快递柜]
subjects:
  - 座椅 椅子 长椅 凳
  - 滑梯
  - 秋千
  - 跷跷板 翘翘板
  - 漫步机 太空步 走步机
  - 扭腰器 扭腰 转腰
  - 单双杠 单杠 双杠
  - 乒乓球台 乒乓
  - 篮球架 篮球 篮筐 篮板
  - 地垫 塑胶
  - 凉亭 亭子 长廊
  - 快递柜 丰巢 取件
  - 信箱 信报箱 邮箱 报箱
  - 单元门 闭门器 楼门 防盗门
  - 玻璃门
  - 道闸 杆子 抬杆 闸机 起落杆
  - 扶手栏杆 扶手 栏杆 护栏 围栏
  - 窗户 窗子
  - 公告栏 宣传栏 告示栏 橱窗
  - 防火门 闭门器
  - 雨棚
  - 挡车器 地锁
  - 饮水机 售水机
  - 摇摇马 木马
  - 车棚
  - 晾衣架 晾衣 晒衣
  - 喷泉 喷水池
  - 反光镜 凸面镜 广角镜
english examples: [swing chain snapped, stair handrail is coming off the wall, rusty spike sticking out of the bench, basketball hoop about to topple over]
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
