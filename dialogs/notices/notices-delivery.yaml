# 消息没能及时送到，单子又有了变化：过时的那条不发了，换成这里的一条。{note}：现在的状态和时限。{text}：约好的上门时间。
present-state: |-
  编号 {ticket.number}（{ticket.title}，{ticket.place}）现在是：{note}{text}。
  由{staff.name}负责。
present-state-no-visit: ，眼下没有约上门
work-present-state: 您的编号 {ticket.number}（{ticket.title}，{ticket.place}）现在是：{note}{text}。
work-no-longer-yours: 编号 {ticket.number}（{ticket.title}，{ticket.place}）不在您手上了，现在是：{ticket.status}。
# 模板消息里加在标题前面。
label-present-state: 最新情况：
label-work-present-state: 最新情况：
label-reply: 给您留言：
# 没有模板时，给同事的消息：积下的合成一条发；五条里的最后一条留给新的急事，第四条后面加上 held-from-now。
held-summary: |-
  这 {count} 条之前没能发给您。要接单，回复“接单”加编号；手上的单，回复“我的任务”看。

  {list}
held-from-now: （微信限制条数。请打字回一句话，比如“我的任务”，后面的消息才发得过来，点按钮不算。）
# 给同事的急事消息，开头写是什么危险（急救卡的名字）。轻生、被打这类事，对不办这一单的同事只说 alarm-personal。
alarm-hazard: 【{text}】
alarm-personal: 有人需要帮助
alarm-unconfirmed: 【可能有危险】
# 居民没说在哪里时写的地点。冒号前面不超过四个字，模板消息里才不会被截掉。
alarm-at-job: 在办的单：{text}
alarm-at-home: 登记住址：{text}
alarm-at-latest: 上次报修：{text}
alarm-no-place: 居民还没说在哪里
alarm-ask-place: 地点请问派单员
