# 对能人、志愿者说的话。一行里的空都没有内容，这一行就不发。
# -options 结尾的是可以点的答案，一行一个，顺序不能改；/ 后面是可能打的别的说法。
volunteer-skills: 谢谢您！您会点什么，什么时候有空？例如：修家电，周末有空。
volunteer-offered: 记下了：{text}。工作人员核实以后，有合适的事先问您，接不接都行。不想参加了就说“退出志愿者”。
volunteer-left: 好的，以后不问您了。谢谢您帮过的忙。
volunteer-join: 您是想登记成志愿者吗？我会记下“{text}”。是的话请回复“是”。
volunteer-leave-confirm: 您是以后都不做志愿者了吗？是请回复“是”，还做请回复“不是”。
volunteer-leave-confirm-options: |-
  不做了/是/是的/对/对的/嗯/退出
  还做/不是/不对/不
volunteer-unchanged: 好的，没有改动。
volunteer-task-noted: |-
  记到工单上了，经办的同事看得到：{title}（编号 {number}），{place}。
  要是已经好了，回一句“做完了”；没弄成就说“有问题”。
volunteer-nothing: 现在没有请您帮忙的事。想帮邻居，就说“我想当志愿者”。
volunteer-request: |-
  有位邻居需要帮忙：{title}
  {note}
  您能去一趟吗？能去我就把地点告诉您；不方便也没关系。
volunteer-request-options: |-
  我去/我来/我接/能去/好/好的/没问题/我有空/我去看看
  不方便/去不了/没空/不行/有事
volunteer-asked-again: 您的话我转给经办的同事了。能去的话，回一句“我去”，我就把地点告诉您。
volunteer-late: 这件事已经有人去了，谢谢您，下次再请您。
volunteer-declined: 好的，没关系，下次再请您。
volunteer-task: |-
  麻烦您了：{title}（编号 {number}）
  {place}
  {summary}
  完了跟我说一声“做完了”或者“有问题”，照片直接发过来。去不了也请告诉我。
volunteer-task-options: |-
  做完了/修好了/弄好了/办好了/看过了/看过了没问题/一切正常/搞定了/完成了
  有问题/发现问题/修不了/没修好
  去不了/没空
volunteer-photo: 照片存到工单上了。是“做完了”，还是“有问题”？
volunteer-photo-wanted: 记下了，谢谢您。请再发一张现场的照片；还有要说的，接着说就行。
volunteer-noted: 记到工单上了，辛苦您。
volunteer-thanks: 编号 {number}（{title}）已经结束，不用再跑了。谢谢您帮邻居的忙。

# 告诉报事的居民
volunteer-coming: |-
  编号 {number}（{title}）：社区的一位志愿者答应过来帮忙，我把地点和您说的情况告诉了这位邻居。
  来的是{name}。
  不方便让人上门，请回复“人工”告诉工作人员。
volunteer-not-coming: 编号 {number}（{title}）：答应来的志愿者来不了了，不用等了。这件事还是由工作人员接着办。

# 记在工单上，也告诉经办人
volunteer-news: 编号 {number}（{title}）：{note}
volunteer-note-taken: 志愿者{name}答应去。
volunteer-note-declined: 志愿者{name}去不了。{note}
volunteer-note-done: 志愿者{name}做完了，请核实后办结。{note}
volunteer-note-problem: 志愿者{name}说有问题，请跟进。{note}
volunteer-note-added: 志愿者{name}补充：{note}

mine-helped: 帮忙：{title}
# 模板消息里加在标题前面。
label-volunteer-request: 能帮个忙吗？
label-volunteer-task: 麻烦您去一趟：
label-volunteer-news: 有新消息：
label-volunteer-coming: 志愿者会来：
label-volunteer-not-coming: 志愿者来不了：
label-volunteer-thanks: 不用再跑了：
label-volunteer-thanked: 谢谢您帮忙：
label-volunteer-late: 已经有人去了：
