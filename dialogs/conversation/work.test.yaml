stories:
  - case: 看手上的任务，一件也没有
    given:
      command: list
      said: ""
    outcome:
      tickets.count: "0"
    turns:
      - resident: 我的任务
        does: [Work list]
        bot:
          - 您手上现在没有要办的单。

  - case: 看手上的任务
    given:
      command: list
      said: ""
    outcome:
      tickets.count: "1"
      tickets: 编号 1013 照明报修（3号楼2单元）
    turns:
      - resident: 我的任务
        does: [Work list]
        bot:
          - |-
            您手上要办的：
            编号 1013 照明报修（3号楼2单元）
            要接单就回复“接单”，办好了回复“办结”，后面可以带编号。

  - case: 点一下接单
    given:
      command: accept
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 接单
        does: [Work accept]
        bot:
          - "接单了，编号 1013（办单），最晚明天12:00办好，我这就告诉居民。办完跟我说一声。"

  - case: 已经给了别人的单接不了
    given:
      command: accept
      said: ""
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 接单
        does: [Work accept]
        bot:
          - 这一单现在不能接：编号 1013。

  - case: 手上有两单，问是哪一单
    given:
      command: accept
      said: ""
    offered:
      1013: 编号 1013 照明报修
      1021: 编号 1021 噪音
    turns:
      - resident: 接单
        bot:
          - |-
            您说的是哪一单？
            1. 编号 1013 照明报修
            2. 编号 1021 噪音
      - resident: 第一个
        does: [Work find, Work accept]
        bot:
          - "接单了，编号 1013（办单），最晚明天12:00办好，我这就告诉居民。办完跟我说一声。"

  - case: 开始办
    given:
      command: start
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 出发
        does: [Work start]
        bot:
          - 好的，编号 1013（办单）记为正在处理，辛苦您。

  - case: 没接单就开始不行
    given:
      command: start
      said: ""
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 出发
        does: [Work start]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 写进展
    given:
      command: note
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 进展
        bot:
          - 编号 1013 有什么进展？说一句，居民会看到。
      - resident: 配件明天到
        does: [Work note 配件明天到]
        bot:
          - 记下了，我这就告诉居民。

  - case: 写不了进展
    given:
      command: note
      said: 配件明天到
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 进展 1013 配件明天到
        does: [Work note 配件明天到]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 退回
    given:
      command: decline
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 退回
        bot:
          - 编号 1013 为什么要换人办？说一句，接着办的人要知道。
      - resident: 要高空车，我这里没有
        does: [Work decline 要高空车，我这里没有]
        bot:
          - 好的，编号 1013 退回了，现在由幸福里物业服务中心接着派。

  - case: 退不了
    given:
      command: decline
      said: 在外地
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 退回 1013 在外地
        does: [Work decline 在外地]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 转给别人
    given:
      command: "hand-over"
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 转派
        bot:
          - 编号 1013 为什么要换人办？说一句，接着办的人要知道。
      - resident: 今天要去医院
        bot:
          - 转给谁？说名字。
      - resident: 孙志强
        does: ["Work hand-over 今天要去医院"]
        bot:
          - 编号 1013 已转给孙志强，等对方接单。

  - case: 要转给的同事请假了
    given:
      command: "hand-over"
      said: 今天要去医院
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: away
    turns:
      - resident: 转派 1013 今天要去医院
        bot:
          - 转给谁？说名字。
      - resident: 孙志强
        does: ["Work hand-over 今天要去医院"]
        bot:
          - 没有转成：孙志强请假了。编号 1013 还在您手上，说“转派”再换一位，或者回复“退回”请系统找下一位。

  - case: 没有这个人
    given:
      command: "hand-over"
      said: 今天要去医院
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 转派 1013 今天要去医院
        bot:
          - 转给谁？说名字。
      - resident: 老孙头
        does: ["Work hand-over 今天要去医院"]
        bot:
          - 没有转成：“老孙头”还没有绑定微信，或者没有这位同事。编号 1013 还在您手上，说“转派”再换一位，或者回复“退回”请系统找下一位。

  - case: 办结
    given:
      command: resolve
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 办结
        bot:
          - 编号 1013 是怎么办好的？说一句，居民会看到，例如：换了新灯泡。
      - resident: 换了新灯泡
        does: [Work resolve 换了新灯泡]
        bot:
          - 编号 1013 办结了，辛苦您。有现场照片直接发来就行。

  - case: 还没有接单，办结不了
    given:
      command: resolve
      said: 换了新灯泡
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 办结 1013 换了新灯泡
        does: [Work resolve 换了新灯泡]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 办不了，说明原因
    given:
      command: explain
      said: ""
      ticket.number: "1013"
      reasons: "1. 这是自家屋里的"
    turns:
      - resident: 办不了
        bot:
          - |-
            编号 1013 为什么办不了？回复数字选一条，后面可以补一句；或者自己说一句，居民会看到：
            1. 这是自家屋里的
      - resident: 这根水管是自来水公司的，已经请您打他们的电话
        does: [Work explain 这根水管是自来水公司的，已经请您打他们的电话]
        bot:
          - 编号 1013 已经跟居民说明了，辛苦您。

  - case: 办结缺现场照片，补一张
    given:
      command: resolve
      said: 垃圾清走了
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: photo
    turns:
      - resident: 办结 1013 垃圾清走了
        does: [Work resolve 垃圾清走了]
        bot:
          - 这类事办结要有现场照片，请拍一张发过来。
      - picture: true
        does: [Work photo, Work resolve 垃圾清走了]
        bot:
          - 编号 1013 还没有办结，拍到照片以后回复“办结”再来一次。

  - case: 说给居民的话里叫了同事
    given:
      command: note
      said: "@王芳 配件到了"
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: mention
    turns:
      - resident: 进展 1013 @王芳 配件到了
        does: [Work note @王芳 配件到了]
        bot:
          - 没有办成：@ 是叫同事的，居民不该看到。请去掉 @ 再说一次。

  - case: 别的单位还没办完
    given:
      command: resolve
      said: 灯换好了
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: part
    turns:
      - resident: 办结 1013 灯换好了
        does: [Work resolve 灯换好了]
        bot:
          - 这一单还有别的单位没办完，等他们办完再办结：编号 1013。

  - case: 现场照片暂时没有，先不办结
    given:
      command: resolve
      said: 垃圾清走了
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: photo
    turns:
      - resident: 办结 1013 垃圾清走了
        does: [Work resolve 垃圾清走了]
        bot:
          - 这类事办结要有现场照片，请拍一张发过来。
      - resident: 没有
        bot:
          - 编号 1013 还没有办结，拍到照片以后回复“办结”再来一次。

  - case: 别人的编号
    given:
      command: list
      said: "1029"
    turns:
      - resident: 办结 1029 修好了
        bot:
          - 编号 1029 不在您手上。回复“我的任务”，看您手上要办的。

  - case: 跟居民说明，没有说明成
    given:
      command: explain
      said: 这不归我们管
      ticket.number: "1013"
    outcome:
      done: "false"
      lacks: ""
    turns:
      - resident: 办不了 1013 这不归我们管
        does: [Work explain 这不归我们管]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 等配件
    given:
      command: wait-parts
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 等配件
        bot:
          - 编号 1013 在等什么？说一句，居民会看到，例如：灯罩要到厂里订。
      - resident: 灯罩要订
        bot:
          - 大概要等几天？最多 10 天，到时我提醒您。
      - resident: 3天
        does: [Work wait-parts 灯罩要订]
        bot:
          - 记下了，编号 1013 最晚等到明天12:00，我这就告诉居民。能接着办了就回复“接着办”。

  - case: 等居民在家
    given:
      command: wait-resident
      said: 等您在家
      ticket.number: "1013"
    turns:
      - resident: 等居民 1013 等您在家
        bot:
          - 大概要等几天？最多 10 天，到时我提醒您。
      - resident: "2"
        does: [Work wait-resident 等您在家]
        bot:
          - /最晚等到明天12:00/

  - case: 没接单就等不了
    given:
      command: wait-office
      said: 等自来水公司
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 等别的单位 1013 等自来水公司
        bot:
          - 大概要等几天？最多 10 天，到时我提醒您。
      - resident: 两天
        does: [Work wait-office 等自来水公司]
        bot:
          - 这一单现在不能这样办：编号 1013。

  - case: 结果没说清楚
    given:
      command: resolve
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 办结
        bot:
          - 编号 1013 是怎么办好的？说一句，居民会看到，例如：换了新灯泡。
      - resident: "1"
        bot:
          - 这句话别人要看，请用一句话说清楚，例如：换了新灯泡。
      - picture: true
        bot:
          - 照片收到了。
      - resident: 换了灯泡
        does: [Work resolve 换了灯泡]
        bot:
          - 编号 1013 办结了，辛苦您。有现场照片直接发来就行。

  - case: 还没接单就办结
    given:
      command: "accept-first"
      said: 换了灯泡
      ticket.number: "1013"
    turns:
      - resident: 办结 1013 换了灯泡
        bot:
          - 编号 1013 还没有接单，先回复“接单 1013”。

  - case: 没有这条原因
    given:
      command: explain
      said: "9"
      ticket.number: "1013"
      reasons: "1. 这是自家屋里的"
    outcome:
      done: "false"
      lacks: words
    turns:
      - resident: 办不了 1013 9
        does: [Work explain 9]
        bot:
          - |-
            没有这一条。回复“办不了 1013”加上数字，或者加一句话：
            1. 这是自家屋里的

  - case: 直接发来一张现场照片
    given:
      command: photo
      said: ""
      ticket.number: "1013"
    turns:
      - resident: 照片
        does: [Work photo]
        bot:
          - 照片记到编号 1013（办单）了，居民看得到。

  - case: 照片记不上
    given:
      command: photo
      said: ""
      ticket.number: "1013"
    outcome:
      done: "false"
    turns:
      - resident: 照片
        does: [Work photo]
        bot:
          - 照片没有记上：编号 1013。

  - case: 给居民捎话
    given:
      command: tell-resident
      said: 行，那就下午三点
      ticket.number: "1013"
    outcome:
      done: "true"
      ticket.title: 照明报修
    turns:
      - resident: 行，那就下午三点
        does: [Work tell-resident 行，那就下午三点]
        bot:
          - 这句话转给编号 1013（照明报修）的居民了。

  - case: 给居民捎话，单上有车牌
    given:
      command: tell-resident
      said: 正在找车主
      ticket.number: "1013"
    outcome:
      done: "true"
      ticket.title: 停车问题
      ticket.plate: 宁A12345
    turns:
      - resident: 正在找车主
        does: [Work tell-resident 正在找车主]
        bot:
          - 这句话转给编号 1013（停车问题）的居民了。
          - 要找车主，回复“请车主挪车 1013”。

  - case: 写进展，单上有车牌
    given:
      command: note
      said: 正在找车主
      ticket.number: "1013"
    outcome:
      done: "true"
      ticket.title: 停车问题
      ticket.plate: 宁A12345
    turns:
      - resident: 正在找车主
        does: [Work note 正在找车主]
        bot:
          - 记下了，我这就告诉居民。
          - 要找车主，回复“请车主挪车 1013”。

  - case: 给居民捎话，没有转成
    given:
      command: tell-resident
      said: 行，那就下午三点
      ticket.number: "1013"
    outcome:
      done: "false"
      ticket.title: 照明报修
    turns:
      - resident: 行，那就下午三点
        does: [Work tell-resident 行，那就下午三点]
        bot:
          - 这句话没有转成：编号 1013。
