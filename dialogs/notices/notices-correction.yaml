# 居民改正、补全刚登记的事。
# 以 -words 结尾的是居民一字不差说的话，用 / 隔开；第一个写在“登记好了”的最后一行，在微信里可以点。
repair-place-words: 改地点/改位置/修改地点/改一下地点/改下地点
repair-today-words: 今天就要
repair-category-words: 不是这类事/改类别/类别不对/类别错了
# 问要改什么的时候，这些话算“是”。
repair-words: 要改/改吧
repair-place-ask: 编号 {ticket.number}（{ticket.title}）的地点改成哪里？比如“5号楼1单元”“东门”。
repair-place-missing: 师傅该去哪里？请说楼号和单元号，比如“5号楼1单元501”。
repair-category-ask: 编号 {ticket.number} 现在按“{ticket.title}”办。实际是什么事？说一句就行，比如“门禁坏了”。
# 改成了当天办，可今天没人能接单。没填值班电话时用第二句。
today-unattended: 着急请打 {phone}，今天没人能接单了。编号 {ticket.number} 已经加急，最晚{due}接单。
today-unattended-no-phone: 今天没人能接单了，着急请直接联系{ticket.office}。编号 {ticket.number} 已经加急，最晚{due}接单。
repair-which: |-
  您说的是哪一件？回复前面的数字就行。
  {list}
repair-ask-again: 编号 {ticket.number}（{ticket.title}）还没改。请告诉我对的是什么；不改了就回复“不用”。
repair-denied: 好的，不改了，还按原来的办。
repair-place-unknown: 这个地方我对不上，地点先没改。您的话记到编号 {ticket.number} 上了，工作人员看得到。
repair-nothing: 您现在没有正在办的事。要报新的事，告诉我在哪里、怎么了就行。
repair-not-found: 您正在办的事里没有这个编号。回复“查进度”可以看到编号。

# 车牌、车位、充电桩的编号。{text} 是号码，{list} 是下面三种连起来。
parking-plate: 车牌 {text}
parking-bay: 车位 {text}
parking-charger: 桩号 {text}
parking-noted: "{list}，记到编号 {ticket.number} 上了，办事的人看得到。"
