# 充电：充电桩故障、飞线充电、没处充电、充电费。当天要办的事和先怎么办，在“当天办”的单子里。
dialog: ev-charging
title: 充电问题
purpose: 让物业知道哪个桩坏了，或者哪里有充电的安全隐患。
owner: 社区服务中心
start: [充电, 充电桩]
about: [充电, 桩, 飞线]
subjects:
  - 充电故障 坏 故障 充不 没充 不能充 没电 不通电 没反应 不亮 黑屏 跳闸 离线 扫不 用不了 不能用 不好使 拔不
  - 充电费 电费 收费 计费 扣费 扣款 扣钱 扣了 多扣 多收 退款 退钱 退费 余额 发票 涨价 太贵
  - 飞线充电 飞线 拉线 私拉
  - 充电位被占 占
  - 充电位不够 不够 太少 加装 增设
english examples: [the charger is broken, the EV charger does not start, my e-bike does not charge, the charging station is offline]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - set: problem
    to: request + " " + detail
  - set: fault
    to: 'problem.matches("坏|故障|充不|没充|不能充|不充|没电|不通电|没反应|不亮|黑屏|屏.{0,2}黑|跳闸|离线|扫不|用不了|不能用|不好使|不走字|松|拔不") ? "yes" : ""'

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？比如“3号楼2单元”“充电棚”“地下车库”。

  - ticket: open
    summary: "{request} {detail}"

  - call: registered

  # 下面只是顺口一问，不等回答：居民发来就记下，说别的也照常办。整排都坏了，不用问是哪一个。
  - when: ticket.plate != ""
    then:
      - say: 车牌 {ticket.plate} 记下了。
  - when: ticket.charger != ""
    then:
      - say: 桩号 {ticket.charger} 记下了。
      - end:
  - when: fault != "" && problem.matches("桩|插[口座孔头]|充电[口枪柜]") && !problem.matches("都|全|所有|[整一]排|好几|占")
    then:
      - say: 桩上有编号的话发给我，师傅好找。
        as: question
      - end:
  - when: ticket.plate == ""
    then:
      - when: problem.matches("油车|汽车|轿车") && problem.matches("占")
        then:
          - say: 方便的话，把那辆车的车牌发给我，好找车主。
            as: question
