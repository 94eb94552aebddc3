# 议题里说的话。一行里的空都没有内容，这一行就不发。
# 都能用的空：{number} 编号、{title} 题目、{name} 哪个会、{time} {place} 开会的时间地点、{summary} 决定、{note} 结果、{page} 网页。
# -options 结尾的是可以点的答案，一行一个，顺序不能改；/ 后面是居民可能打的别的说法。

# 每个议题最多通知三次：问什么、定了什么、办得怎么样。
# 改了时间或者地点，这两行填进邀请的 {text}；没有改的那一行不发。
meeting-changed: |-
  时间改了，原来的{time}不算了。
  地点改了，不在{place}了。
topic-meeting: |-
  {text}
  {name}请您来商量：{title}
  {time}，{place}。能来的话，请回复“我来开会”。
  <a href="{page}">来不了，点这里说说您的意见</a>
poll-single: |-
  {name}想听您的意见：{text}
  {options}
  回个数字，或者说选哪一个。后面加的理由会公开，不写名字。{note}，{due}截止。
  {time}在{place}开会，能来请回复“我来开会”。
  <a href="{page}">点这里看大家怎么说</a>
poll-multiple: |-
  {name}想听您的意见：{text}
  {options}
  赞成哪几项就说哪几项，例如“都同意”“1和2”。{note}，{due}截止。
  {time}在{place}开会，能来请回复“我来开会”。
  <a href="{page}">点这里看大家怎么说</a>
poll-by-home: 一户一票，
poll-by-person: 一人一票，
poll-named: 记名，会公布门牌
poll-secret: 不记名
topic-decided: |-
  “{title}”议定了：
  {summary}
  {list}
  <a href="{page}">点这里看办到哪一步</a>
topic-carried-out: |-
  “{title}”有结果了：{note}
  办得怎么样？回复 1 到 5 的数字，5 是非常满意。
  <a href="{page}">点这里看经过</a>
topic-done: |-
  “{title}”有结果了。{note}
  <a href="{page}">点这里看经过</a>
topic-dropped: “{title}”这次不议了。原因：{note}
topic-declined: 您提的“{title}”这次没有上会。原因：{note}
topic-adviser: |-
  {name}在商量“{title}”，想请您来指导。
  {time}，{place}。
  <a href="{page}">点这里看情况、说说您的意见</a>
poster-meeting: "{time}在{place}开会"
poster-poll: |-
  {text}
  {options}
  请您投票，{due}截止。
topic-action-item-line: "{text}（{name}负责，{due}前）"
topic-action-item-title: 议定的事
topic-action-item-summary: "{text}。这是议题 {number}“{title}”定下的，{due}前办好。"
# 居民或者外单位来办的事：{note} 是谁负责，工单派给跟进的同事。
topic-action-item-followed-line: "{text}（{note}负责，{name}跟进，{due}前）"
topic-action-item-followed-summary: "{text}。{note}负责，请您跟进。这是议题 {number}“{title}”定下的，{due}前办好。"

# 居民提议、查看、评价
topic-what: 您想跟大家商量什么事？用一两句话说就行。
topic-proposed: 您的提议记下了：{title}（议题 {number}）。社区先看一看，再请邻居们商量。回复“议题”随时能看到哪一步。
topic-open: |-
  {name}正在商量：{title}
  {time}在{place}开会，能来请回复“我来开会”。
  {list}
  赞成还是反对，为什么？您直接说，召集人看得到。
  <a href="{page}">点这里看大家怎么说</a>
topic-list: |-
  您想看哪一件？回个数字就行。
  {options}
topic-none: 现在没有正在商量的事。想提一件就跟我说，例如：我提议把空花廊改成充电桩。
topic-unknown: 没有找到这个议题。回复“议题”看正在商量的事。
topic-commented: |-
  放进“{title}”的讨论里了，不写名字，谢谢您。要是您说的是别的事，回复“别的事”。
  {list}
topic-feedback-noted: 记在“{title}”下面了，召集人看得到，谢谢您直说。要是您说的是别的事，回复“别的事”。
topic-not-meant-options: 别的事/是别的事/这是别的事/另外的事/报修/我要报修
topic-rated: “{title}”，{count} 分，记下了，谢谢您。
topic-rated-low: “{title}”，{count} 分，记下了。对不起，没让您满意。哪里没办好？您说说，召集人看得到。
topic-rated-reopened: “{title}”，{count} 分，记下了。对不起，没让您满意。您报的那件事已经重新打开，会有人接着办。
topic-responsibility: 按支部、业委会、物业说好的分工，“{text}”归{name}管。出了问题直接跟我说在哪里、怎么了，我转给他们。

# 居民用自己的话问、说。问什么都先答现在到哪一步：topic-state 开头的几句拼成两行，填在 {list} 里。
topic-state-open: “{title}”还在商量，没有定。
topic-state-decided: “{title}”，{name}最后定的是：{summary}。
topic-state-done: “{title}”有结果了：{note}。
topic-state-carried-out: |-
  “{title}”，{name}最后定的是：{summary}。
  结果：{note}。
topic-state-item-done: "{text}（办好了）"
topic-state-item-explained: "{text}（已经答复）"
topic-state-item-struck: "{text}（不办了）"
topic-state-meeting: "{time}在{place}开会。"
topic-state-met: 开会的时间是{time}，在{place}。
topic-state-poll: 投票{due}截止，{note}。
topic-state-counted: 投票已经截止。{text}。
topic-asked: |-
  {list}
  您问的也转给召集人了。
topic-noted: 您的话转给“{title}”的召集人了。
topic-noted-publish: 您的意见转给召集人了。想让邻居们也看到，回复“公开”，不写名字。
topic-noted-rating: 您的话转给召集人了。愿意给“{title}”打个分的话，回复 1 到 5，5 是非常满意。
topic-rating-again: 怕记错，跟您确认一下：“{title}”您打几分？请只回一个数字，1 到 5，5 是非常满意。
topic-publish-words: 公开/公开吧/可以公开/可以公开吧/那就公开吧
topic-published: 放进“{title}”的讨论里了，不写名字。
topic-not-published: 这句话没能公开，不过召集人看得到。

# 来不来开会。-words 结尾的是一字不差就直接办的说法；meeting-yes 和 meeting-no 只在刚收到邀请时算数。
meeting-coming-words: 我来开会/我去开会/我要来开会/我要去开会/我会来开会/好的我来开会/我参会/我参加会议/我来参加会议
meeting-yes-words: 我来/我去/我会来/我会去/我能来/能来/能去/我参加/参加/好的我来/算我一个/一定到/一定来/准时到/准时参加
meeting-not-coming-words: 不来开会/不来开会了/我不来开会了/不去开会了/我不去开会了/开会来不了/开会来不了了/开会去不了/开会去不了了
meeting-no-words: 不来/不去/我不来/我不去/来不了/去不了/我来不了/我去不了/不参加/没空/没时间
meeting-ask: |-
  {time}在{place}商量“{title}”，您来不来？
  1. “我来开会”
  2. “不来开会”
meeting-noted-ask: |-
  您的话转给召集人了。跟您确认一下，{time}在{place}的会：
  1. “我来开会”
  2. “不来开会”
meeting-noted-expected: 您的话转给召集人了。开会的名单上还有您；要是来不了，请回复“不来开会”。
# 第三行不显示，接的是“好的”这样看不出来不来的话。
topic-attendance-options: |-
  我来开会/来/去/能来/参加
  不来开会/不来/不去/不来了/不去了/来不了/去不了/不参加
  还没想好/对
meeting-noted-running: 您的话转给召集人了。要是您已经在会场，请回复“我到了”，我给您签到。
meeting-undecided: 名单我先不动。能来请回复“我来开会”，不来请回复“不来开会”。
meeting-expected: 好的，“{title}”算上您了：{time}，{place}。到了跟我说一声“我到了”；临时有事，回复“不来开会了”。
meeting-excused: |-
  好的，“{title}”这次会就不等您了，谢谢您告诉我。
  <a href="{page}">有想法，点这里说一说</a>
meeting-none: 我这里没查到您那一片还没开的会。已经到会场了，请回复“我到了”；想看大家在商量什么，回复“议题”。
meeting-not-expected: 好的，没关系。接下来的会，名单里没有算上您。

# 拿不准是不是投票，先问，不记票。
poll-confirm: “{title}”，您是想选“{text}”，对吗？回复“对”才记上这一票。
poll-confirm-reason: “{title}”，您是想选“{text}”，对吗？回复“对”才记上这一票。选了它，您刚才的话会放进讨论，不写名字。
poll-which: |-
  这一票还没有记。您选哪个？请回个数字：
  {options}
poll-noted: |-
  您的话召集人看得到，票还没有记。要投票，请回个数字：
  {options}
poll-noted-voted: 记下了，召集人看得到。您刚才选的还算数，想改请回复“改票”。
poll-noted-publish: 记下了，召集人看得到；愿意不写名字给邻居看，回复“公开”。您原来投的票没有变，想改请回复“改票”。
poll-unchanged: |-
  您刚才选的还算数。想改，请回个数字：
  {options}
poll-asked: |-
  {list}
  您问的也转给召集人了。想好了，回复“投票”。
poll-asked-voted: |-
  {list}
  您问的也转给召集人了。刚才选的还算数，想改请回复“改票”。

# 投票以后
poll-counted: |-
  “{title}”，您选的是：{text}。截止前想改，回复“改票”。
  您说的“{note}”放进讨论里了，不写名字。
  {list}
poll-counted-multiple: |-
  “{title}”，您赞成的是：{text}。还想加一项、减一项，接着说就行。
  您说的“{note}”放进讨论里了，不写名字。
  {list}
# 理由里有姓名、电话或者门牌号的时候，填在上面的 {list} 里。
poll-reason-private: 您加的话可能让人认出是哪一家，就不公开了，只给召集人看。
# 不记名投票的理由，也填在 {list} 里。
poll-reason-later: 因为是不记名投票，这句话要等截止以后才显示出来。
poll-abstained: “{title}”，记下了，您哪一项都没有赞成。截止前想改，回复“改票”。
poll-closed: |-
  “{title}”已经截止了，这一票没有算进去。
  <a href="{page}">点这里看结果</a>
poll-address-needed: 还差一步：您住几号楼几单元几室？例如 3号楼2单元501。说了我就把这一票记上。
poll-no-such-flat: 不好意思，社区的房屋名单里没有找到您说的门牌（{text}），这一票还没有记上。要是写错了，请再说一遍，例如 3号楼2单元501；没写错就是我们的名单不全，请回复“人工”，工作人员补上以后您再投。
poll-not-asked: 这次问的不是您这里的住户，或者没有抽到您，这一票没有算进去。谢谢您愿意参加。
poll-home-has-voted: 您这个门牌已经投过票了，一户一票，原来那一票不变。想改，请投票的家人回复“改票”；不是您家投的，回复“人工”，请工作人员核实。
poll-full: 收到的票数已经和总户数一样多了，您这一票还没有算进去。请回复“人工”，工作人员会核对。
poll-none: 现在没有要您投票的事。回复“议题”看大家在商量什么。
poll-none-without-home: 还不知道您住在哪里。告诉我“我住3号楼2单元501”，再回复“投票”，我看看有没有您那里的事。
poll-ended: |-
  您召集的“{title}”投票截止了：
  {list}
  <a href="{page}">点这里写决定或者公布结果</a>

# 开会，对主持人说的
meeting-where: 今天没有排您主持的会。要现在开一场，请说在您负责的哪栋楼、商量什么，例如：在5号楼开板凳会，商量空花廊怎么用。
meeting-started: |-
  开会了：{title}（议题 {number}）。从现在起，您发的每句话、每张照片都记进纪要。
  · 来的人给我发“我到了”；没有微信的，您发“到会的有张阿姨、老周”。
  · 举手：“赞成8，反对1”。
  · 定了事：“决定装六个充电桩，赵师傅负责，下周五前”。居民或者外单位来办的，说“业委会负责，赵师傅跟进”。
  · 有人报修，记下以后发“立单”；记错了发“删掉上一条”。
  完了发“散会”。
meeting-started-closed: 开始了：{title}。从现在起，您发的每句话、每张照片都记进笔录，只有参加的同事看得到。完了发“散会”。
meeting-noted: 记进纪要了。
meeting-photo: 照片存进纪要了。
meeting-danger: 记进纪要了。要是现在正有危险，请马上打 119、110 或 120，再回复“是急事”，我登记成紧急工单。
meeting-deleted: 删掉了上一条。
meeting-no-line: 上一条没有内容，或者已经立过单了。请先把事情发给我。
meeting-ticket: 立了工单，编号 {number}，归{name}：{text}
meeting-signed-in: 签到了，“{title}”现在到了 {count} 位。
meeting-not-now: 这场会现在不在签到的时间。回复“议题”看什么时候开。
meeting-resolved: |-
  定下的事：
  {list}
  散会的时候派单。人或者日子不对，发“删掉上一条”再说一遍。
meeting-hands: |-
  举手的数算进票里了：
  {list}
  数错了再发一次，以最后一次为准。
meeting-hands-how: 记进纪要了，还没有算进票里。请把各项的数写在一条里，例如：{text}。
meeting-hands-how-multiple: 记进纪要了，还没有算进票里。请写各项赞成的数和一共几户，例如：{text}，一共 8。
meeting-too-many-hands: 记进纪要了，但是没有算进票里：加上已经投的，比总户数还多。请只数还没投过票的，一户一只手。
meeting-ended: 散会了，“{title}”到会 {count} 位，纪要存好了。这次没有派单。
meeting-decided: |-
  散会了，“{title}”到会 {count} 位。定下的事都派了单：
  {summary}
meeting-awaits-poll: 散会了，“{title}”到会 {count} 位。表决还没有截止，或者没有照原样通过，定下的事先不派单。请到议题页面的“决定”里核对。
topic-close-poll: |-
  散会了，“{title}”到会 {count} 位。投票跟居民说的是{due}截止，现在派单就得提前截止。您看怎么办？
  {options}
topic-close-poll-options: |-
  现在截止并派单/现在截止/提前截止/截止/截止吧/派单/派单吧
  等投票截止/等/等等/再等等/先不/不截止/先不截止/继续投
meeting-poll-stays: 投票照旧，还没有派单。会上定下的事留在议题页面的“决定”里，到时候在那里派。
meeting-timed-out: “{title}”开了四个小时，我先当作散会了，您后面发的话不再记进纪要。会上定下的事还没有派单，要派就发“开会”，再发“散会”。

# 调解、协商，只对参加的人说
negotiation-open: |-
  您以“{text}”的身份参加{name}：{title}
  {time}在{place}见面。
  {list}
  有什么情况、什么方案，直接跟我说。只有主持的人看得到，给对方看之前我会先问您。回复“协商”看到哪一步。
negotiation-member: 您参加了{name}：{title}。有什么诉求请直接说，主持人看得到，不显示是谁说的。协商期间您说的话都只给主持人；要报修，说完再回复“别的事”。
negotiation-member-report: 您刚才的话还是只给主持人看。要报修，请先说哪里坏了，再回复“别的事”，我另外登记。
negotiation-adviser: |-
  请您指导的{name}：{title}。有什么意见请直接说，主持人看得到。
  <a href="{page}">点这里看各方的方案</a>
negotiation-invited: |-
  社区想请您指导一次{name}。回复“协商”查看。
  {time}在{place}见面。
negotiation-meeting: |-
  {text}
  {name}“{title}”约在{time}，{place}，请您来。
# 结案时写在相关工单上，居民看得到。
negotiation-ticket-result: 这件事经过调解，已经结案
negotiation-code-used: 这个码已经用过了，或者协商已经结束。请找给您码的工作人员。
negotiation-danger: 要是眼下有危险，别等，马上打 110 或 120。
negotiation-stated: |-
  记在“{title}”里了，只有主持的人看得到。想看方案或协议，回复“协商”；刚才是要报修，回复“别的事”。
  {next}
negotiation-not-meant-options: 别的事/是别的事/这是别的事/另外的事/报修/我要报修
negotiation-asked: |-
  各方说好的是：{summary}
  各方都看得到的方案：{list}
  约在{time}，{place}见面。
  您的话转给“{title}”的主持人了，对方看不到。要是您说的是别的事，回复“别的事”。
  {next}
negotiation-stated-terms: |-
  您的话转给主持人了，对方看不到。下面的内容现在不算您确认，请一字一句看清楚：
  {summary}
  想好了再回复“同意”或者“不同意”，不着急。
  要是“{text}”是要报修，回复“别的事”，我另外登记。
  {next}
negotiation-stated-confirmed: |-
  您的话转给主持人了，对方看不到。您先前的确认还算数，现在等对方确认；想收回，请回复“不同意”。
  要是“{text}”是要报修，回复“别的事”，我另外登记。
  {next}
negotiation-photo: 照片存到“{title}”里了，只有主持的人看得到。
negotiation-share: |-
  记在“{title}”里了。要作为您的方案给对方看吗？
  {options}
  {next}
negotiation-share-options: |-
  给对方看/可以/好/好的/行/要/是/给他看/给她看/告诉他/告诉她/跟他说/跟她说/你跟他说/你跟她说/跟对方说/发给对方/发给他/发给她/转给对方
  不给，只让主持人知道/不给/不要/不用/先不/别给他看/别告诉他
  我说的是别的事/别的事/报修
negotiation-share-request: |-
  {list}
  “{title}”的主持人想问您，您说过的这段话：
  “{text}”
  可以给对方看吗？您不同意，对方就看不到。
  {options}
negotiation-share-request-options: |-
  给对方看/可以/可以的/好/好的/行/行吧/同意/给他看/给她看/给他看吧/给她看吧/给对方看吧/可以给对方看/告诉他/告诉她/发给对方/转给对方
  不给，只让主持人知道/不给/不可以/不行/不同意/不要/不用/先不/不给对方看/别给他看/别给她看/别告诉他/别告诉她
negotiation-share-waiting: “{title}”的主持人有件事想问您。请回复“协商”查看。
negotiation-share-unclear: |-
  您的意思我记给主持人了。这段话还没有给对方看：
  “{text}”
  愿意照原样给对方看，请回复“给对方看”。想换个说法，直接重新说就行。
  {options}
negotiation-offer-line: "{name}（第 {count} 轮）：{text}"
negotiation-offered: |-
  好的。现在各方的方案：
  {list}
  各方都确认了才算数。回复“协商”看有没有新的方案。
negotiation-offer-shared: “{title}”有了新的方案。回复“协商”就能看到。
negotiation-withheld: 好的，不给对方看，只有主持的人看得到。
negotiation-offer-withdrawn: 好的，撤回来了，对方现在看不到了。不过对方可能已经看过。
negotiation-noted: 好的，记下了。
negotiation-terms: |-
  “{title}”谈下来的内容，请您一字一句看清楚：
  {summary}
  现在还不算您确认。就照这样，请回复“同意”；还有要改的，回复“不同意”，接着谈。
negotiation-terms-options: |-
  同意/确认/我确认/就这样/就这么办
  不同意/不行/不接受
negotiation-confirmed: 您确认了。等各方都确认才算数，回复“协商”看到哪一步。
negotiation-complete: 您确认了，谢谢您。
negotiation-refused: 好的，这份内容不算数，接着谈。哪里要改，您直接说，主持人看得到。
negotiation-outdated: 这份内容已经改过，或者不用再确认了。回复“协商”看最新的。
negotiation-agreed: |-
  “{title}”各方都确认了：
  {summary}
  请各方照这个做。
negotiation-failed: “{title}”这次没有谈成：{note}。想了解别的办法，请回复“人工”。
negotiation-follow-up: “{title}”谈成一个月了，说好的都做到了吗？
negotiation-follow-up-options: |-
  做到了/都做到了/给了/钱给了/钱收到了/是的
  没做到/还没有/没有/还没给/钱还没给
negotiation-broken: 记下了，主持人看得到。哪一条没做到，您接着说。
negotiation-attention: |-
  您主持的议题 {number} 有新情况，请看一看。
  <a href="{page}">点这里打开</a>
negotiation-entry-confirmed: 在微信里确认了协议。
negotiation-entry-refused: 不同意协议。
negotiation-entry-withheld: 不同意把自己说的方案给对方看。
negotiation-entry-share-unclear: 问到能不能给对方看，本人没有明确同意，说的是：
negotiation-entry-kept: 回访：都做到了。
negotiation-entry-broken: 回访：没有做到。

# 我的记录
mine-proposer: 提议：{title}
mine-commented: 发言：{title}
mine-voted: 投票：{title}
mine-attendee: 参加：{title}
mine-rater: 评价：{title}
mine-negotiated: 协商：{title}
# 模板消息里加在标题前面。
label-topic-meeting: 请您来商量：
label-poll-single: 请您选一项：
label-poll-multiple: 请您选几项：
label-topic-decided: 议定了：
label-topic-carried-out: 有结果，请评价：
label-topic-done: 有结果了：
label-topic-dropped: 这次不议了：
label-topic-declined: 这次没上会：
label-topic-adviser: 请您来指导：
label-topic-note: 有新进展：
label-negotiation-invited: 请您来指导：
label-negotiation-meeting: 约了见面：
label-negotiation-offer-shared: 有新方案：
label-negotiation-terms: 请您确认：
label-negotiation-agreed: 各方都确认了：
label-negotiation-failed: 这次没谈成：
label-negotiation-follow-up: 说好的做到了吗？
label-negotiation-note: 有新进展：
label-topic-proposed: 提议记下了：
