# 报价和收款。{amount} 是多少元，{text} 是这个价做什么。板凳只记账，不经手钱。
# 记在工单经过里的话。
price-quote: 报价 {amount} 元（{text}）
price-awaited: 请报修人答复报价
price-paid: 收款 {amount} 元
# 一句话里只有钱数时，一起关注的邻居看到的是这句。
price-hidden: 详情已经告诉报修人

# 发给报修人的。一起关注的邻居收不到。
quote: |-
  编号 {ticket.number}（{ticket.title}）师傅报价 {amount} 元：{text}。
  您同意这个价吗？点一下，或者回复“同意”“不同意”。
quote-reminder: |-
  编号 {ticket.number}（{ticket.title}）还在等您答复，师傅报价 {amount} 元：{text}。
  点一下，或者回复“同意”“不同意”。不答复不算同意。
label-quote: 请您看报价：
label-quote-reminder: 报价等您答复：
caption-quote-yes: 同意报价
caption-quote-no: 不同意报价
# 整句话一字不差才算答复。quote-okay-words 只在报价是最后一条消息时算同意。
quote-yes-words: 同意/同意报价/我同意/同意了/同意换/同意修/换吧/修吧/那就换吧/那就修吧/那换吧/那修吧/行换吧/好换吧/可以换/可以换吧/好的换吧/行修吧/好的同意/行同意/这个价可以/agree/accept/I agree
quote-okay-words: 行/行吧/行啊/那行/那行吧/可以/可以的/好/好的/好吧/好啊/中/成/要得/没问题/换/修/ok/yes
quote-no-words: 不同意/不同意报价/我不同意/不换/不换了/先不换/先不换了/太贵了不换/太贵了不换了/那不换了/不修了/太贵了不修了/那不修了/decline/I decline
quote-accepted: 好的，编号 {ticket.number} 的报价 {amount} 元您同意了，我这就告诉师傅。现在是：{ticket.status}。
quote-declined: 好的，我告诉师傅，{amount} 元这个价您不同意。编号 {ticket.number} 还开着，师傅可以再跟您商量。改主意了，点一下报价下面的“同意报价”；不想修了，回复“撤回”。
quote-words-passed-on: |-
  您的话转给师傅了。编号 {ticket.number} 的报价是 {amount} 元，您定下来了就点一下：
  {options}
quote-changed: |-
  编号 {ticket.number} 的报价改过了，现在是 {amount} 元：{text}。您同意吗？
  {options}
quote-not-open: 编号 {ticket.number} 现在没有等您答复的报价，什么也没改。改主意了请直接说，我转给师傅。
quote-accepted-for: 编号 {ticket.number}（{ticket.title}）的报价 {amount} 元，工作人员替您记成了“同意”。不是您的意思，请回复“人工”告诉我们。
quote-declined-for: 编号 {ticket.number}（{ticket.title}）的报价 {amount} 元，工作人员替您记成了“不同意”。不是您的意思，请回复“人工”告诉我们。
label-quote-accepted-for: 替您记成同意：
label-quote-declined-for: 替您记成不同意：
result-paid: （收费 {amount} 元）
payment: 编号 {ticket.number}（{ticket.title}）记下了您一共付了 {amount} 元。数目不对，请回复“人工”告诉我们。
label-payment: 记下了付款：
english-quote: |-
  The repairer asks {amount} yuan for ticket {ticket.number}: {text}.
  Please reply "agree" or "decline".
english-quote-reminder: |-
  Ticket {ticket.number} still waits for your answer. The repairer asks {amount} yuan: {text}.
  Please reply "agree" or "decline". Silence does not count as consent.
english-quote-accepted: You have agreed to {amount} yuan for ticket {ticket.number}. I will tell the repairer.
english-quote-declined: I will tell the repairer that you decline {amount} yuan. Ticket {ticket.number} stays open.
english-quote-words-passed-on: The repairer will read this. The quote for ticket {ticket.number} is {amount} yuan. When you have decided, reply "agree" or "decline".
english-quote-changed: The quote for ticket {ticket.number} has changed to {amount} yuan. Please reply "agree" or "decline".
english-quote-not-open: Ticket {ticket.number} has no quote that waits for your answer, so nothing was changed.
english-quote-accepted-for: Our staff have recorded that you agree to {amount} yuan for ticket {ticket.number}. If that is wrong, please tell us.
english-quote-declined-for: Our staff have recorded that you decline {amount} yuan for ticket {ticket.number}. If that is wrong, please tell us.
english-result-paid: " ({amount} yuan paid)"
english-payment: We have recorded that you paid {amount} yuan for ticket {ticket.number}. If that is wrong, please tell us.

# 发给办单人的。{note} 是居民的话和那次报价。
work-quote-accepted: |-
  居民同意了报价，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
  可以动手了，下一步最晚{due}。
work-quote-declined: |-
  居民不同意报价，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
  这一单还在您手上，下一步最晚{due}。可以重新报个价；不修了就回复“办不了”。
work-quote-unanswered: |-
  居民还没有答复报价，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
  没答复不算同意，请先联系居民再动手。这一单最晚{due}办好。
label-work-quote-accepted: 同意报价：
label-work-quote-declined: 不同意报价：
label-work-quote-unanswered: 报价没答复：
