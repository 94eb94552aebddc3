# 约上门时间。{text}：这一次说的时间。{summary}：原来约好、还算数的时间。{note}：对方的原话。一行里的空都是空的，这一行就不发。
# {deadline}：这一步改了时限时，下一步最晚什么时候。{list}：办单的人同一时间还约了哪些单。
# 告诉居民的话。
appointment-proposed: |-
  编号 {ticket.number}（{ticket.title}）{staff.name}想约{text}上门。
  原话：{note}
  您同意之前，还按原来约的{summary}。
  已经接单，最晚{deadline}办好。
  您方便吗？不方便就说个别的时间。
appointment-agreed: |-
  编号 {ticket.number}（{ticket.title}）约好了，{text}上门，{staff.name}已经确认。要改时间，直接跟我说。
  原话：{note}
  这一单现在最晚{deadline}办好。
appointment-declined: |-
  编号 {ticket.number}（{ticket.title}）您说的{text}，{staff.name}来不了。
  原话：{note}
  原来约的{summary}还算数。
  您还有什么时候方便，直接跟我说。
appointment-kept: |-
  编号 {ticket.number}（{ticket.title}）上门时间不变，还是{text}。
  原话：{note}
appointment-cancelled: |-
  不好意思，编号 {ticket.number}（{ticket.title}）{text}这次上门，{staff.name}取消了。事情还接着办，您什么时候方便，直接跟我说。
  原话：{note}
  这一单现在最晚{deadline}办好。
appointment-reassigned: 编号 {ticket.number}（{ticket.title}）换了人办，原来约的{text}要等新接手的人确认，先别专门等。确认了我告诉您。
appointment-restored: 编号 {ticket.number}（{ticket.title}）原来说的{text}要重新确认，先别专门等。确认了我告诉您。
appointment-dropped: 编号 {ticket.number}（{ticket.title}）{text}这次上门也取消了，您不用在家等。
appointment-reminder: 提醒您，编号 {ticket.number}（{ticket.title}）约的是{text}，{staff.name}上门。要改时间，直接跟我说。
# 告诉办单的人的话。
work-appointment-proposed: |-
  居民想约{text}上门，编号 {ticket.number}（{ticket.title}，{ticket.place}）。
  原话：{note}
  您同意之前，还按原来约的{summary}。
  注意：这个时间您还约了编号 {list}，看看来不来得及。
  您能去吗？去不了就说个别的时间。
work-appointment-agreed: |-
  约好了，{text}上门，编号 {ticket.number}（{ticket.title}，{ticket.place}）。
  原话：{note}
  这一单现在最晚{deadline}办好。
  注意：这个时间您还约了编号 {list}，看看来不来得及。
work-appointment-declined: |-
  {text}居民不方便，编号 {ticket.number}（{ticket.title}，{ticket.place}）。
  原话：{note}
  原来约的{summary}还算数。
  想约别的时间，直接说就行。
work-appointment-kept: |-
  编号 {ticket.number}（{ticket.title}，{ticket.place}）上门时间不变，还是{text}。
  原话：{note}
work-appointment-cancelled: |-
  {text}这次上门取消了，编号 {ticket.number}（{ticket.title}，{ticket.place}）。单还要办，请另约一个时间。
  原话：{note}
  这一单现在最晚{deadline}办好。
work-appointment-reminder: 提醒您，{text}要上门，编号 {ticket.number}（{ticket.title}，{ticket.place}）。
# 回答说话的人。这里的 {summary} 是约好的时间。
appointment-proposed-reply: |-
  好的，您想约{text}，记到编号 {ticket.number}（{ticket.title}）了。还要等{ticket.office}确认，确认了我告诉您。
  在这之前，还按原来约的{summary}。
appointment-agreed-reply: |-
  约好了，{summary}上门，编号 {ticket.number}（{ticket.title}）。要改时间，直接跟我说。
  这一单现在最晚{deadline}办好。
appointment-declined-reply: |-
  好的，这个时间不约了，记到编号 {ticket.number}（{ticket.title}）了。
  原来约的{summary}还算数。
  您什么时候方便？说个时间，我替您问。
appointment-kept-reply: 好的，编号 {ticket.number}（{ticket.title}）还是{summary}上门。您的话也记到单上了。
appointment-cancelled-reply: |-
  好的，这次上门取消了。编号 {ticket.number}（{ticket.title}）还接着办，您什么时候方便，再跟我说。不用办了就回复“撤回”。
  这一单现在最晚{deadline}办好。
work-appointment-proposed-reply: |-
  好的，我问问编号 {ticket.number}（{ticket.title}，{ticket.place}）的居民{text}行不行。现在还没定，确认了我告诉您。
  在这之前，还按原来约的{summary}。
  这一单算您接了，最晚{deadline}办好。
  注意：这个时间您还约了编号 {list}，看看来不来得及。
work-appointment-agreed-reply: |-
  约好了，{summary}上门，编号 {ticket.number}（{ticket.title}，{ticket.place}）。我这就告诉居民。
  这一单现在最晚{deadline}办好。
  注意：这个时间您还约了编号 {list}，看看来不来得及。
work-appointment-declined-reply: |-
  好的，我告诉编号 {ticket.number}（{ticket.title}）的居民，这个时间您去不了。
  原来约的{summary}还算数。
  您什么时候能去？说个时间，我替您问。
work-appointment-kept-reply: 好的，编号 {ticket.number}（{ticket.title}）还是{summary}上门。您的话我转给居民。
work-appointment-cancelled-reply: |-
  好的，编号 {ticket.number}（{ticket.title}，{ticket.place}）这次上门取消了，我这就告诉居民。单还在您手上，请另约一个时间。
  这一单现在最晚{deadline}办好。
work-appointment-which: 您说的是哪一单？请带上编号再说一遍，例如：1013 明天下午三点上门。回复“我的任务”可以看编号。
work-appointment-mention: 没有转成：@ 是叫同事的，居民不该看到。请去掉 @ 再说一次。
appointment-standing: 编号 {ticket.number}（{ticket.title}）{text}。
appointment-unchanged: |-
  您的话记到编号 {ticket.number}（{ticket.title}）了，对方看得到。
  原来约的{summary}我还没有动。
  要改，直接说新的时间；先不约了，回复“取消上门 {ticket.number}”。
work-appointment-unchanged-reply: |-
  原来约的{summary}我还没有动。
  要改，直接说新的时间；先不约了，回复“取消上门 {ticket.number}”。
appointment-confirm-change: 编号 {ticket.number}（{ticket.title}）原来约的是{summary}，改到{text}吗？是的话请回复“同意改时间”。
appointment-which: |-
  您说的是哪一件？请在刚才那句话后面加上编号，再发一次：
  {list}
appointment-outdated: 这个时间已经答复过、改过或者过去了，刚才这一下没有记。想约时间，直接跟我说就行。
# 固定的说法，用 / 隔开，后面可以带编号。
appointment-confirm-words: 同意改时间/这个时间可以
appointment-decline-words: 不同意改时间/这个时间不行
appointment-cancel-words: 取消上门/取消预约
# 提议下面可以点的两个回答。
appointment-confirm: 这个时间可以
appointment-decline: 这个时间不行
# 加在进度和任务的一行后面。
appointment-line: ，约好{text}上门
appointment-line-resident: ，居民提了{text}上门，还没定
appointment-line-staff: ，师傅提了{text}上门，还没定
# 模板消息里加在标题前面。
label-appointment-proposed: 这个时间方便吗：
label-appointment-agreed: 约好上门：
label-appointment-declined: 这个时间来不了：
label-appointment-cancelled: 上门取消了：
label-appointment-reassigned: 时间要重新确认：
label-appointment-reminder: 快要上门了：
label-work-appointment-proposed: 居民想约：
label-work-appointment-agreed: 约好上门：
label-work-appointment-declined: 居民不方便：
label-work-appointment-cancelled: 上门取消了：
label-work-appointment-reminder: 快要上门了：
