# 机器人只是猜到居民的意思时，先问一句再办：撤回、不登记了、算作解决、恢复、报险。
# 以 -words 结尾的不是说给居民的话，是居民要一字不差说的话，用 / 隔开。
yes-words: 是/是的/是啊/是呀/对/对的/对啊/对呀/没错/确认/确定/yes/是呢/是嘞/是滴/是哩/是噻/是哦/是的呀/对头/对滴/对哦/对对/对对对/对的对的/是的是的/系/系啊/係/嗯呐/嗯哪/嗯是/嗯是的/嗯对/可不咋的
withdraw-words: 撤回/撤回吧/要撤/要撤回/撤/撤吧/撤了吧/撤销/撤单/撤回工单/撤销工单/取消工单/撤了/撤掉/撤了嘛/撤掉吧/是撤回/对撤了/对撤回/对撤了吧/是的撤回/对头撤了/先撤了/先撤吧/先撤回/那就撤了/那就撤吧/帮我撤了
solved-words: 解决了/已经解决了/已解决/好了/已经好了/修好了/已经修好了
abandon-words: 不报了/不登记了/不用了/算了
restore-words: 恢复/恢复吧/恢复工单/恢复一下
danger-words: 有/有的/有啊/有危险/不行了/快不行了/人不行了
withdraw-ask: 编号 {ticket.number}（{ticket.title}）登记着，还在办，您的话也记上了。您是要撤回、不派人来了吗？要撤回请回复“是”，还要办请回复“不是”。
withdraw-ask-again: 编号 {ticket.number}（{ticket.title}）还在办。要撤回、不派人来了吗？要撤回请回复“是”，还要办请回复“不是”。
# 带 :enquiry 的用于咨询，本来就没有人要来。
withdraw-ask:enquiry: 那编号 {ticket.number} 这个问题就不用答复了吧？不用了请回复“是”，还要答复请回复“不是”。
withdraw-ask-again:enquiry: 编号 {ticket.number} 这个问题要撤回吗？要撤回请回复“是”，还要答复请回复“不是”。
withdraw-done:enquiry: 好的，编号 {ticket.number} 这个问题撤回了。有事随时问我。
withdraw-which: |-
  这几件都还在办。您是要撤回哪一件、不派人来了吗？要撤回请回复前面的数字或者“都撤”，都还要办请回复“不是”。
  {list}
withdraw-denied: 好的，不撤，接着办。有进展我告诉您。
# 下面两句只在 follow-up.yaml 里没有 ticket: withdraw 时用。
withdraw-done: 好的，编号 {ticket.number} 撤回了，不派人来。要是撤错了，24 小时内跟我说“恢复”就行。
withdraw-too-late: 编号 {ticket.number} 现在不能撤回。想看它办到哪一步，回复“查进度”。
abandon-ask: "{title}还没登记好。您是不报了吗？不报了请回复“是”，还要报请回复“不是”。"
abandon-denied: 好的，我们接着登记。
solved-ask: 您的话记到编号 {ticket.number}（{ticket.title}）上了。这件事是已经解决了吗？解决了请回复“是”，还没有请回复“不是”。
solved-ask-again: 编号 {ticket.number}（{ticket.title}）是已经解决了吗？解决了请回复“是”，还没有请回复“不是”。
solved-which: |-
  这几件都还在办。有哪一件已经解决了吗？有就回复前面的数字，都还没有请回复“不是”。
  {list}
solved-denied: 好的，还没解决，我们接着办。有进展我告诉您。
solved-note: 居民确认已经解决
restore-ask: 编号 {ticket.number}（{ticket.title}）已经撤回。还要接着办，请回复“是”，我马上恢复；您说的是别的事，请回复“不是”。
restore-ask-again: 要恢复编号 {ticket.number}（{ticket.title}）、接着办吗？要请回复“是”；您说的是别的事，请回复“不是”。
restored: 好的，编号 {ticket.number}（{ticket.title}）恢复了，接着办。{ticket.office}最晚{due}接单，有进展我告诉您。
restore-too-late: 编号 {ticket.number}（{ticket.title}）撤回已经超过 24 小时，我恢复不了。告诉我在哪里、怎么了，我重新登记；也可以回复“人工”，请工作人员恢复。
restore-nothing: 现在没有撤回的事要恢复。想看登记的事，回复“查进度”。
# 居民嫌接单的时间太晚。
today-ask: 今天就要人来吗？要请回复“是”，我改成当天办；能等请回复“不是”。
today-ask-again: 编号 {ticket.number} 要改成今天办吗？要请回复“是”，能等请回复“不是”。
today-words: 要/要的/要啊/要来/今天/就今天/今天来/今天就来/今天就要/今天就要人来/当然/当然要/必须的/肯定啊/好/好的/好啊/行/嗯/嗯嗯/可以
today-denied: 好的，那就按原来的时间办，有进展我告诉您。
today-note: 居民要求今天来人
# 居民说的地方和单上的不一样，又没说是说错了。改地点不丢东西，所以“好”“嗯”也算同意。
relocate-words: 改/改吧/改一下/改过来/要改/对改一下/好/好的/嗯/嗯嗯/行/可以/要
relocate-ask: 编号 {ticket.number}（{ticket.title}）的地点改成{place}？要改请回复“是”，不改请回复“不是”。
relocate-ask-again: 要把编号 {ticket.number} 改到{place}吗？要改请回复“是”，不改请回复“不是”。
relocate-denied: 好的，地点不改。那里要是另有事，告诉我在哪里、怎么了就行。
# 居民说自己搬走了。回答“是”才删住址、停通知。
move-away-words: 搬走了/我搬走了/已经搬走了/我已经搬走了/搬了/不住了/不住这儿了/不住这里了
move-away-ask: 您是已经搬走、不住我们社区了吗？是的话回复“是”，我删掉住址，不再发通知；还住社区里，请回复“不是”。
move-away-passed-on: 您的话我转给工作人员了。
move-away-done: 好的，住址删了，社区通知、停水停电和投票都不再发给您。您报过的事有了进展，还会告诉您。哪天搬回来，回复“换地址”就行。祝您一切顺利。
move-away-denied: 好的，住址和通知都不变。换了楼请回复“换地址”；只是不想收通知，回复“退订”。
move-away-unanswered: 没听准您的意思，住址和通知先不变。要找工作人员，请回复“人工”。
phone-saved: 您的电话 {phone} 记下了，联系您就打这个号。
phone-noted: 您的电话 {phone} 记下了，办编号 {ticket.number} 的人看得到。
danger-ask: 有危险请马上打 {phone}，着火、漏气就先离开。现在有没有人有危险？有请回复“是”，我马上叫人；没有请回复“不是”。
danger-ask-crisis: 要是您或者身边的人心里很难受，可以打心理援助热线 {phone} 找人说说；有生命危险请打 120 或 110。您或者身边的人现在有没有危险？有请回复“是”，我马上叫人；没有请回复“不是”。
# 报了危险又说没事。问了以后，居民的回答全是 no-danger-words 里的话，才不按紧急情况办。上面两问也只认这些话。
still-danger-ask: 跟您确认：现在有没有人有危险？有请回复“是”，没有请回复“没有危险”。
still-danger-ask-again: 现在有没有人有危险？有请回复“是”，没有请回复“没有危险”这四个字。
still-danger-denied: 好的，没有危险就好。
no-danger-words: 没有危险/没危险/没有危险了/没危险了/没人有危险/没有人有危险/不危险/不是/不是的/没有/没/没有了/没有的/没有啊/没有呀/没有没有/不是不是/不是啊/都没有/否/没事/没事了/都没事/人没事/no
danger-denied: 好的，没有危险就好。
danger-denied-crisis: 好的，谢谢您告诉我。哪天心里难受，不用一个人扛，可以打心理援助热线 {phone}，也可以回复“人工”找我们聊聊。
# 没有认出是哪种危险时，danger-ask 里的电话。
danger-numbers: 119、120 或 110
# 同一个问题最多问两遍。还没有回答就不再问，说下面的话：没登记的照样登记，登记过的不变。
unanswered: 没听准您的意思，登记的事先不改，照常办。要找工作人员，请回复“人工”。
unanswered-work: 没听准您的意思，这一单先不动。办好了再跟我说一声。
still-danger-unanswered: 还按紧急情况办。真没事了，请回复“没有危险”。
danger-unanswered: 有危险请马上打 {phone}。要我叫人，请回复“救命”。
danger-unanswered-crisis: 心里难受，不用一个人扛，可以打心理援助热线 {phone}，也可以回复“人工”找我们聊聊。有生命危险请打 120 或 110。
# 问了有没有危险，两分钟还没有回答，告诉值班的人。
work-danger-unanswered: |-
  有居民可能有危险，还没有得到确认，请尽快核实。
  居民说：{text}
  住址：{place}
  还没有按紧急情况开单，对话在收件箱里。
danger-no-home: 没有登记
# 原话是私事或者告物业的，给物业的人只写这句。
danger-words-private: （原话只给社区看）请先看看人是否平安（{text}）
# 选好几件里的全部。
all-words: 都撤/都撤了/都撤回/全撤/全撤了/全部撤回/全部/都是/全都是/都取消/全部取消/都不要了/都不用了/两个都撤/两个都是/两个都不用了/两个都取消/三个都撤/都好了/都解决了
# 办单的人用自己的话说的，先问一句再办。
# 猜到同事要办的一步，先问一句。{title} 是编号、地点和毛病，{name} 是下面的 work-action-，{note} 是 job-confirm-told。
job-line: 编号 {ticket.number}（{ticket.place}，{summary}）
work-ask: "{title}要{name}吗？{note}对就回复“是”，不对回复“不是”。"
job-confirm-which: |-
  要{name}的是哪一单？回复前面的数字就行。{note}
  {list}
job-confirm-all: |-
  这几单都要{name}吗？{note}都是请回复“是”，只是其中几单就回复前面的数字。
  {list}
job-photo-later: 照片还没有记上。请先回答下面这句，要留照片的话再发一次。
job-confirm-told: 居民会看到“{text}”。
# 同事的话不便给居民看时，居民看到的是这几句。
job-told-resolve: 已经处理好了
job-told-wait-resident: 要先跟您联系上
job-told-wait-parts: 配件还没到
job-told-wait-office: 要等那边先处理
work-words: 要/要的
# 只在问要不要办结时算“是”。
job-done-words: 办结/办结吧/结/结吧/结了/结了吧/结单
work-denied: 好的，这一单不动。说的要是别的单，带上楼号或者是什么东西，再说一遍就行。
job-passed-to-office: 这个我答不上来，已经转给办公室的同事，他们看到后会在这里回复您。
work-action-accept: 接
work-action-start: 记成“正在处理”
work-action-explain: 按“办不了”结单，跟居民说明原因
work-action-hand-over: 照您说的转给同事
work-action-escalate: 报给上一级另外安排人
work-action-resolve: 办结
work-action-decline: 退回
work-action-wait-resident: 记成“等居民”
work-action-wait-parts: 记成“等配件”
work-action-wait-office: 记成“等别的单位”

# 同事随口说的话记成内部备注。“转给居民{number}”是固定的说法，在微信里能点，请不要改。
noted-internally: 记在编号 {ticket.number}（{ticket.title}）上了，只有同事看得到。要让居民也看到这句话，回复“转给居民{number}”。
secret-noted: 这句话像是不想让居民知道的，只记给同事了。编号 {ticket.number} 还没有动，请换一句居民能看的话，再办一次。
note-passed-on: 这句话转给编号 {ticket.number}（{ticket.title}）的居民了。
note-not-passed-on: 没有转成：没找到您记的那句话，或者这一单已经不在您手上。要给居民捎话，请说“告诉住户”加上要说的话。
