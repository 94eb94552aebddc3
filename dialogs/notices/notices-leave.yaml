# 同事请假、销假。{due} 是回来上班的那一天。
# -options 结尾的是可以点的答案，一行一个，顺序不能改；-words 结尾的是固定的说法；/ 后面是别的说法。
away-words: 请假/我请假/我要请假/休假
away-day: 您哪天回来上班？比如“1月4日”“下周一”。从现在到那天之前，不给您派单。
away-day-again: 回来的日子要在明天以后、{count} 天以内，请假还没有记上。您哪天回来上班？
away-confirm: 您是要请假，{due}回来上班吗？记上以后，从现在起不给您派单，还没接的单转给别人。
away-later: 您是{time}起请假，{due}回来上班吗？一记上就不给您派单了，还没接的单转给别人。现在就记吗？也可以到那天再跟我说。
away-confirm-options: |-
  现在就记/是/是的/对/对的/好/好的/嗯/可以/记上
  先不记/不是/不对/不用/不/到时再说/到那天再说
away-unchanged: 这次没有记。要请假，就发“请假”加上回来的日子，比如：请假 1月4日。
away-started: 请假记下了，{due}回来上班。这之前不给您派单，还没接的单转给别人。提前回来就回复“销假”。
away-started-jobs: |-
  请假记下了，{due}回来上班。这之前不给您派单，还没接的单转给别人。提前回来就回复“销假”。
  接了的 {count} 单还在您手上，派单员看得到，您也可以回复“转派”交给同事：
  {list}
away-job: 编号 {number}（{title}）
away-job-visit: 编号 {number}（{title}），{time}上门，正好在假里
away-ended: 销假了，从现在起照常给您派单。
away-none: 您现在没有请假，照常给您派单。
# 告诉派单员。
work-away: "{name}请假了，{due}回来上班，这之前不派单。"
work-away-jobs: |-
  {name}请假了，{due}回来上班，这之前不派单。手上还有 {count} 单，等不了的请到收件箱转给别人：
  {list}
work-back: "{name}销假了，照常派单。"
# 别人替他登记的，告诉本人。
work-away-entered: 同事给您登记了请假，{due}回来上班，这之前不给您派单。不对的话，请在公众号里回复“销假”。
work-back-entered: 同事给您销了假，从现在起照常给您派单。

# 请假、离职或者换了范围，几张单一起转走：每人只收一条。
work-offered-several: |-
  同事的 {count} 单转给您了。回复“接单”加编号就能接，回复“我的任务”看手上的单。
  {list}
work-passed-on-several: |-
  这 {count} 单转走了，您不用办了。手上还有哪些，回复“我的任务”看。
  {list}
work-unassigned-several: |-
  同事转出来的 {count} 单还没有人接，请到收件箱安排：
  {list}
summary-offered: 编号 {ticket.number}（{ticket.title}）{ticket.place}，最晚{due}接单
summary-passed-on: 编号 {ticket.number}（{ticket.title}）已转给{ticket.office}
summary-rest: 另外还有 {count} 单。
label-work-offered-several: 派给您{count}单：
label-work-passed-on-several: 转走了{count}单：
label-work-unassigned-several: "{count}单没人接："
