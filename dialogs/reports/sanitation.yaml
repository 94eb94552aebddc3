# 环境卫生：垃圾、异味、油烟、蚊虫鼠、公厕。
dialog: sanitation
title: 环境卫生
purpose: 让保洁和社区知道去哪里清理、处理什么。
owner: 社区服务中心
start: [卫生, 垃圾]
about: [垃圾, 卫生, 臭, 油烟, 脏, 味道]
spreads: [蚊子, 臭味, 老鼠]
subjects:
  - 垃圾桶 垃圾箱 分类桶
  - 大件垃圾 大件 沙发 床垫 家具 柜子 衣柜 床板 冰箱
  - 装修垃圾 建筑垃圾 装修 水泥 砖头 渣土
  - 堆放杂物 杂物 纸箱 纸壳 废品 破烂
  - 粪便或尿渍 粪便 狗屎 粪 大便 便便 屎 尿
  - 老鼠 耗子 鼠
  - 蚊蝇 蚊 苍蝇
  - 蟑螂 小强
  - 落叶 树叶 叶子
  - 烟头
  - 树枝
  - 马蜂窝 马蜂 蜂窝
  - 涂鸦 乱涂 乱画
  - 玻璃 碎玻璃
  - 油烟
  - 异味 臭味 怪味 味道 气味
  - 油污 油渍 机油
  - 小广告 广告
  - 呕吐物 呕吐 吐了
english examples: [used syringe lying in the sandpit, nails scattered across the path, razor blades dumped by the swings, front steps are a sheet of ice]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？比如“3号楼2单元”“东门垃圾站”。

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
