# 入户维修：住户自己家里的门窗、锁、柜子、墙面地面、五金和家电。水、电、灯、燃气、暖气和下水道归各自的类别。
dialog: home-repair
title: 入户维修
purpose: 让维修人员知道是哪一户、家里哪样东西坏了。
owner: 社区服务中心
start: [入户维修]
about: [入户维修, 门锁, 纱窗, 柜门, 抽屉, 地板, 家电]
subjects:
  - 入户门 进户门 防盗门
  - 房门 卧室门 厨房门 卫生间门 厕所门 木门
  - 阳台门
  - 推拉门 移门
  - 门锁 锁芯 锁舌 指纹锁 密码锁 智能锁
  - 把手 拉手
  - 合页 铰链
  - 猫眼
  - 门铃
  - 窗户 窗子 飘窗 推拉窗 窗扇
  - 纱窗
  - 纱门
  - 窗帘
  - 柜子 柜门 橱柜 衣柜 鞋柜 吊柜 浴室柜
  - 抽屉
  - 墙面 墙皮 墙纸 壁纸
  - 吊顶 天花板 扣板
  - 地板
  - 踢脚线
  - 瓷砖 墙砖 地砖
  - 栏杆 护栏
  - 晾衣架 晾衣杆 晒衣架
  - 毛巾架 毛巾杆
  - 油烟机 烟机
  - 排气扇 换气扇 排风扇
  - 空调
  - 冰箱
  - 洗衣机
english examples: [my wardrobe door came off its hinge, the lock on my bedroom door is stuck, our kitchen drawer will not close, the window screen in my flat is torn]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 家里哪样东西坏了？

  - ask: place
    accept: place
    if needed: true
    text: 您家在几号楼几单元几室？

  # 各家修各家的，不问邻居是不是报过。
  - ticket: open
    summary: "{request} {detail}"

  - call: registered
