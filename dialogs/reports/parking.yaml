# 停车：占车位、堵路、乱停、停车费。当天要办的事和先怎么办，在“当天办”的单子里。
dialog: parking
title: 停车问题
purpose: 让值班人员知道去哪里、找哪辆车。
owner: 社区服务中心
start: [停车, 车位]
about: [车位, 停车, 挪车, 那辆车, 堵车]
subjects:
  - 占位或乱停 占 乱停 堵 挡 停在 停了 停着 僵尸车
  - 停车费 车位费 收费 计费 扣费 扣款 扣钱 扣了 多扣 多收 退款 退钱 退费 发票 涨价 太贵
  - 道闸 抬杆 不抬 闸机 识别
  - 地锁
  - 车位线 划线 标线
  - 车位不够 不够 太少
english examples: [someone parked in my space, a car is in my parking spot, my parking space is taken, a car is blocking my car]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - set: problem
    to: request + " " + detail

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置？比如“3号楼楼下”“东门”“地下车库”。

  - ticket: open
    summary: "{request} {detail}"

  - call: registered

  # 下面只是顺口一问，不等回答：居民发来就记下，说别的也照常办。电动车、自行车没有牌子可查，不问。
  - when: ticket.plate != ""
    then:
      - say: 车牌 {ticket.plate} 记下了。
  - when: problem.matches("电动车|电瓶车|电单车|电驴|自行车|单车|三轮|摩托|代步车|杂物|东西|地锁|[没无]有?车?牌|不知道.{0,2}车牌")
    then:
      - end:
  - when: problem.matches("(我|自家|私家|固定|产权|买的|租的).{0,8}车位|^车位") && problem.matches("占|停了|停着|停在|停到|被.{0,4}停|给停")
    then:
      - when: ticket.plate == "" && ticket.bay == ""
        then:
          - say: 方便的话，把车位号和那辆车的车牌发给我。
            as: question
          - end:
      - when: ticket.bay == ""
        then:
          - say: 方便的话，把车位号也发给我。
            as: question
          - end:
      - when: ticket.plate == ""
        then:
          - say: 方便的话，把那辆车的车牌发给我，好找车主。
            as: question
      - end:
  - when: ticket.plate == "" && problem.matches("(有个|有辆|有台|一辆|一台|这辆|那辆|谁的).{0,6}车|僵尸车|被.{0,6}车[堵挡]")
    then:
      - say: 方便的话，把那辆车的车牌发给我，好找车主。
        as: question
