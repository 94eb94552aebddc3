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
