# 议事：有哪些会，管多大的范围，谁来召集，桌边坐着谁。
# 社区可以自己加会，不用写程序：照样子加一段就行。
# reach：unit 一个单元、building 一栋楼、compound 一个小区、community 全社区。
forums:
  stairwell-council: { name: 楼栋议事会, reach: unit, convenor: 红管家 }
  bench: { name: 板凳会, reach: building, convenor: 红管家 }
  neighbours-council: { name: 邻里议事会, reach: compound, convenor: 小区党支部, parties: neighbours }
  listening: { name: 民情恳谈会, reach: compound, convenor: 社区, parties: neighbours }
  parlour: { name: 梦享会客厅, reach: compound, convenor: 居民轮值 }
  street-council: { name: 街事会, reach: community, convenor: 社区党组织, parties: street }

# 三件同诉即议：同一件事有这么多人反映（跟着别人的单反映的也算，一人只算一次），就由小板凳提成议题，交给这个会的召集人看。tickets: 0 是不自动提。
hot: { tickets: 3, within: 60d, forum: neighbours-council }

# 各方名单，按本地的实际写。
parties:
  neighbours: [党员, 人大代表, 政协委员, 居民代表, 物业, 民警]
  street: [商户, 市政城管, 共建单位, 新就业群体, 居民]
  five: [社区, 司法所, 法律顾问, 民警, 物业]

# 权责清单：什么事归谁管，支部、业委会、物业三方商定，按本地的实际写。居民问“电梯归谁管”照这个答，三方协商的页面上也看得到。
responsibilities:
  电梯: 物业
  楼道保洁: 物业
  公共照明: 物业
  路灯: 物业
  楼道灯: 物业
  垃圾: 物业
  门禁: 物业
  绿化养护: 物业
  公共收益: 业委会
  维修资金: 业委会
  换物业: 业委会
  邻里纠纷: 支部
  独居老人: 支部
