# 师傅的话机器人拿不准时，先记成内部备注，再请他点一下。{title} 是编号、地点和毛病。
# {options} 是下面 caption-choice- 的几个词，要单独占一行才能点。
job-choice: |-
  记在{title}上了，只有同事看得到。是哪种情况？点一下{note}：
  {options}
job-choice-offered: |-
  记在{title}上了，只有同事看得到。这一单还没接，要接就回复“接单”，或者点一下{note}：
  {options}
job-choice-again: |-
  {title}还没有动。请点一下是哪种情况{note}：
  {options}
job-choice-paid: （点“修好了”就办结，记下收款 {amount} 元，居民会看到“{text}”）
job-choice-result: （点“修好了”就办结，居民会看到“{text}”）
job-choice-shown: （点了以后居民会看到“{text}”）
job-choice-advice: （居民会看到“{text}”）
job-choice-wait: |-
  {title}在等什么？都不是，就点“告诉住户”。
  {options}
job-choice-not-ours: |-
  记在{title}上了，只有同事看得到。咱们修不了的话，怎么办？点“请住户自己找”就跟居民说明，这一单结束{note}。
  {options}
job-choice-outdated: 这条选项过时了：这一单已经办结、转走，或者已经报过价。什么也没改。回复“我的任务”，看您手上要办的。
caption-choice-done: 修好了
caption-choice-wait: 要等
caption-choice-quote: 报价
caption-choice-tell: 告诉住户
caption-choice-parts: 等配件
caption-choice-contractor: 等厂家
caption-choice-resident: 等居民
caption-choice-colleague: 换人
caption-choice-elsewhere: 请住户自己找
caption-choice-up: 上报
job-told-elsewhere: |-
  这件事我们修不了，要请您自己联系专门的单位。
  师傅说：{text}
job-told-called-off: 师傅说您这次不修了。还想修，请告诉我们
job-sent: 转给编号 {ticket.number}（{ticket.title}）的居民了：“{text}”。
job-not-sent: 这句话像是不该给居民看的，没有转。要给编号 {ticket.number} 的居民捎话，请说“告诉住户”加上要说的话。
job-noted: 记在编号 {ticket.number}（{ticket.title}）上了，居民看不到。
job-told-office: 这句话转给办公室了，他们看到后会在这里回复您。
work-action-undo: 撤销办结、告诉居民还没办完
work-action-aside: 记下这句话

# 等待。
work-action-wait-contractor: 记成“等厂家”、还留在您手上
job-told-wait-contractor: 要请专门的单位来修
job-waits-for-contractor: 记下了，编号 {ticket.number} 等厂家，最晚等到{due}，还在您手上。我这就告诉居民，修好了跟我说一声。
job-still-waits: 这一单还记着在等。不用等了就回复“接着办”。
job-cannot-wait: 编号 {ticket.number}（{ticket.title}）现在不能记成等待。回复“我的任务”，看您手上要办的。
job-long-wait: 等这么久要派单员同意，我已经转给他们了。可以先等上几天。

# 报价和收款。
job-quote-ask: "{title}一共多少钱？说个数就行，例如：45。"
job-quote-for: 处理“{summary}”
work-action-quote: 报价（请说个数，例如 45）
job-quoted: 编号 {ticket.number} 的报价发给居民了：{amount} 元，{text}。这一单记成“等居民”，最晚等到{due}，有答复我告诉您。
job-quoted-running: 编号 {ticket.number} 的报价发给居民了：{amount} 元，{text}。这一单的时限不变，下一步最晚{due}。有答复我告诉您。
job-quote-open: "{amount} 元的报价还没记下居民的答复。当面答复了的，请居民在微信里点一下，或者请办公室代记。"
job-not-quoted: 编号 {ticket.number} 现在不能报价：这一单已经结束，或者没有可以答复的居民。有事请找办公室。
job-paid-ask: "{title}一共收了 {amount} 元，对吗？{note}对就回复“是”，不对就说一共多少。"
job-paid-before: 原来记的是 {amount} 元。
work-action-paid: 记下一共收了 {text} 元
job-paid: 编号 {ticket.number} 收款 {amount} 元，记下了。
job-paid-open: 编号 {ticket.number} 收款 {amount} 元，记下了。这一单还没办结，修好了跟我说一声。
job-paid-unclear: 这个钱数我没有记。收了钱，请说一共多少，例如“一共收了50”。
job-paid-hint: 收了钱也跟我说一声，例如“收了{amount}”。

# 一单已经不在师傅手上，他说办好了。
job-reported-done: 编号 {ticket.number}（{ticket.title}）现在归{ticket.office}。您的话记上了，我请他们核实以后办结。
work-reported-done: |-
  原来的办单人说办好了，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
  请核实一下，没问题就点“办好了”，或者回复“办结 {ticket.number}”。
label-work-reported-done: 请核实办结：

# 居民问几点来、要几天，只有办单的人知道。
assignee-asked: 您问的话我也转给办单的人了。
english-assignee-asked: I have also passed your question on to the person who has the job.
# 同事发来语音。
job-voice: 要办单的话，麻烦打几个字，例如：修好了、等配件、报价 45。
