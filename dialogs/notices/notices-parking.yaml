# 请车主挪车。{text} 是车牌的最后三位。不说地点和编号，免得车主知道是谁反映的。
move-car: |-
  您好，您家尾号 {text} 的车可能挡着别人了，麻烦您尽快挪一下，谢谢！
  挪好了不用回复。不是您家的车，或者一时来不了，请回复“人工”。
# 下面的记在工单上，告诉报事的居民。{name} 是最后两句里的一句，不是姓名。
move-car-sent: 已经给{name}发了微信，请对方尽快挪车。
move-car-called: 已经联系上{name}，请对方尽快挪车。
move-car-unreached: 给{name}的微信没能确认送到，还没有联系上。
move-car-owner: 车主
move-car-one-owner: 其中一辆车的车主
