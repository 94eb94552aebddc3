# 几位居民报的是同一件事。一位撤回或者改了，别人报的照常办。
carried-on: 一起报这件事的邻居撤回或者改了自己那一单。您报的照常办，请记编号 {ticket.number}（{ticket.title}，{ticket.place}），由{staff.name}负责。现在是：{note}。
withdrawn-for-you: 好的，编号 {ticket.number}（{ticket.title}）撤回了，这一单不派人来了。邻居也报了这件事，他们的另外照常办。要是撤错了，24 小时内跟我说“恢复”就行。
unfollowed: 好的，您那一份不办了，编号 {ticket.number}（{ticket.title}）的进展不再告诉您。邻居报的照常办。
place-shared: 编号 {ticket.number}（{ticket.title}）是邻居报的，地点没有改，您的话记上了。您那件事在别处的话，告诉我在哪里、怎么了，我另外登记。
# 下面是告诉办单的人的。
merged-report: 编号 {number}（{place}）：{summary}
work-merged-in: |-
  有一单并到了您的编号 {ticket.number}（{ticket.title}，{ticket.place}），请一起办。
  {note}
work-unmerged: |-
  编号 {note} 分出去另外办了。
  您的编号 {ticket.number}（{ticket.title}，{ticket.place}）请接着办。
work-unfollowed: 编号 {ticket.number}（{ticket.title}，{ticket.place}）有一位跟着报的邻居撤回了自己那一份。别人报的还在，请接着办。
work-rating-comment: 您办过的编号 {ticket.number}（{ticket.title}，{ticket.place}），居民评价时说：{note}
# work-because- 开头的加在派单、转走的消息后面，说明原因。
work-because-carried-on: 原来那一单的居民撤回或者改了，这是一起报的邻居的，还要办。
work-because-low-mark: 居民对上次的结果打了低分，所以重新办。
work-because-not-fixed: |-
  居民说上次没办好，所以重新办。
  原话：{note}
# 办结以后，整句只有这几个字，就直接重新打开。
not-fixed-words: 没修好/还没修好/没有修好/没弄好/没办好/又坏了
