# 道路井盖下水：井盖、下水道、路面、积水。
dialog: road-drainage
title: 道路井盖下水
purpose: 让维修人员知道哪里坏了、危不危险。
owner: 社区服务中心
start: [下水道, 井盖, 路面]
about: [井盖, 下水, 路面, 积水, 坑, 堵]
subjects:
  - 井盖 窨井 盖子
  - 排水口 篦子 箅子 雨水口 排水沟 地漏 阴沟
  - 积水 水坑 淹 蹚水 趟水 排不
  - 下水道 下水 污水 化粪池 粪水 脏水 返水 反水
  - 马桶 坐便
  - 蹲便器 蹲便 蹲坑 茅坑
  - 洗手池 洗脸池 洗脸盆 洗手盆 面盆
  - 洗菜池 洗菜盆 洗碗池 水槽
  - 路面坑洼 坑 塌陷 塌了 陷下 下沉
  - 地砖 砖
  - 台阶
  - 减速带
  - 路沿 路牙 马路牙
  - 坡道 斜坡
  - 路面裂缝 裂缝
  - 结冰 积雪
english examples: [manhole cover is missing, open manhole near the west gate, big hole in the manhole lid, drain cover flips when you step on it]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？家里的说楼号、单元和房号，外面的说最近的楼号就行。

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
