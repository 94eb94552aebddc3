# 派单：什么事、在哪里、什么时候、急不急 → 哪一级、谁来接，多久接单，多久办好。
# 小事不出楼栋，大事不出社区：到时没接或没办好，自动上报上一级，居民和原来的人都会知道。
# 入户维修（home-repair）不用写，routes 和 trades 都跟着公共设施（facilities）。answers 不跟，要在 for 里写上它才算。

# 各级。时限按上班时间算（calendar.yaml：午休、节假日、调休都不算），30m 是 30 分钟，8h 是上班时间 8 小时。
# role：员工表里这个职务的人按远近、排位一个一个问，没人在岗就直接上一级。office：哪个单位负责；小区不写，就用“小区和楼栋”里这个地方的责任单位。
# 街道要写了 role、员工表里也有这个职务的人，才会自动上报；不然留在社区接着催，派单员仍然可以手动上报。
levels:
  building: { role: 红管家, accept: 2h, resolve: 14h }
  compound: { role: 物业维修, accept: 2h, resolve: 14h }
  community: { accept: 4h, resolve: 28h }
  street: { office: 街道办事处, accept: 7h, resolve: 35h }

# 紧急的事不分上下班，按钟点算。
urgent: { accept: 15m, resolve: 4h }

# 当天办：没有危险，但等不到上班（消防通道被堵、路面结冰、插座进水）。也按钟点算，但时限不会落在没人上班的时候；派给在岗的人，没人在岗就通知派单员，有人一上班就派给他。
today: { accept: 2h, resolve: 12h }

# 时限用掉多少提醒一次。
remind: 75%

# 从上往下，第一条合适的算数。没有合适的，交给社区派单员，不会没人管。
# 居民问的事（policy-question）一个工作日内答复；问的是物业的事，就交给小区的责任单位。
# for：哪些脚本的事。places：哪些地方（写全名）。urgent：true 只管急事。hours：open 上班时、closed 下班后。
routes:
  - urgent: true
    level: compound
  - for: [noise, pets, neighbour-dispute]
    level: building
  - for: [greening, sanitation, road-drainage, facilities, lighting, elevator, ev-charging, parking, security-fire, water-power-gas-heating]
    level: compound
  - for: [property-mgmt, illegal-building, policy-question, praise]
    level: community

# 谁管哪类事：不用写，按员工表里的职务派（照明给电工，垃圾给保洁）。要换人，写职务或者姓名；[] 是留给派单员。
# trades:
#   greening: [保洁员, 王建国]
#   water-power-gas-heating/power: [值班电工]

# 办结以后：过多久再问一次，过多久没人回就记作“未确认”，多少人说好了才算好，过多久回头问还好不好（never 不问）。
after: { remind: 1d, unconfirmed: 3d, share: 50%, check: 28d }

# 办不了的时候跟居民说的原因，办结时从里面选一条，再补一句话。
reasons:
  - 这件事不归物业和社区管，我们告诉您该找谁
  - 这是自家屋里的，要您自己或者请师傅来修
  - 去现场看过，没有发现您说的情况
  - 现在没有这笔钱或者条件，已经记下来，有条件就办
  - 要大家一起商量才能定，已经提到议事会
  - 按规定不能这样办

# 这些事办结要有现场照片。
photo: [sanitation, illegal-building]

# 等居民、等配件、等别的单位，最多等多久。
longest-wait: 10d

# 一个人手上满这么多单，新单先派给同工种在岗的同事；都满了，派给单最少的。急事不看这个数。
job-limit: 10

# 居民问“要钱吗”“家里要留人吗”时怎么答。从上往下，第一条写了的算数；不写 for 就是所有的事。没写的，转给办单的人答。
# answers:
#   - for: [lighting, elevator]
#     cost: 公共部位的维修不收钱。
#     be-at-home: 不用留人，师傅不进屋。
