# 主动告诉居民的话。可用的空：{ticket.number} {ticket.title} {ticket.place} {ticket.office} {ticket.status} {staff.name} {note} {text} {time} {due} {page}
# work- 开头的是告诉办单的人（红管家、师傅、工作人员）的，还可以用 {summary}：居民说了什么。
# {due}：最晚什么时候要有下一步，例如 今天17:30。{next}：过时报给哪一级，只有 until- 开头的能用。
registered: 工作人员替您登记了一件事：编号 {ticket.number}（{ticket.title}，{ticket.place}）。有进展就告诉您。
dispatched: 编号 {ticket.number}（{ticket.title}）已派给{ticket.office}，{staff.name}负责，最晚{due}接单。
dispatched-to-office: 编号 {ticket.number}（{ticket.title}）已派给{ticket.office}，最晚{due}接单。
accepted: 编号 {ticket.number}（{ticket.title}）{staff.name}已接单，最晚{due}办好。
in-progress: 编号 {ticket.number}（{ticket.title}）正在处理，由{staff.name}负责。
progress: 编号 {ticket.number}（{ticket.title}）进展：{note}
waiting-resident: 编号 {ticket.number}（{ticket.title}）在等您：{note}。您回一句，我们马上接着办。
waiting-parts: 编号 {ticket.number}（{ticket.title}）在等配件：{note}。最晚{due}接着办。
waiting-office: 编号 {ticket.number}（{ticket.title}）在等别的单位：{note}。最晚{due}接着办。
escalated: 编号 {ticket.number}（{ticket.title}）没有按时办，已上报{ticket.office}，最晚{due}接单。让您久等了。
passed-up: 编号 {ticket.number}（{ticket.title}）转到{ticket.office}办，最晚{due}接单。
resolved: 编号 {ticket.number}（{ticket.title}）已办结：{note}
explained: 编号 {ticket.number}（{ticket.title}）跟您说明一下：{note}
survey: 办得怎么样？点一下或者回复 1 到 5 的数字，5 是非常满意。
survey-again: 编号 {ticket.number}（{ticket.title}）的结果告诉过您，想再听您一句。
unconfirmed: 编号 {ticket.number}（{ticket.title}）先记作“未确认”，您什么时候回话都行。没办好就回复“没修好”，我马上请人接着办。
still-fixed: 编号 {ticket.number}（{ticket.title}）办好四周了，现在还好吗？又坏了就回复“又坏了”，我马上请人再来。
reopened: 编号 {ticket.number}（{ticket.title}）又接着办了，由{ticket.office}负责，最晚{due}接单。
withdrawn: 编号 {ticket.number}（{ticket.title}）已撤回：{note}
relocated: 编号 {ticket.number}（{ticket.title}）的地点改成了{ticket.place}，由{ticket.office}负责。不对就直接告诉我。
work-offered: |-
  派给您一单，编号 {ticket.number}（{ticket.title}）
  {ticket.place}
  {summary}
  最晚{due}接单，点一下就行。
work-reminder: 编号 {ticket.number}（{ticket.title}，{ticket.place}）快到时间了，最晚{due}，还没接就先接单，办好了就办结。
work-overdue: 编号 {ticket.number}（{ticket.title}，{ticket.place}）已经超时，请马上办。
work-urged: 居民在催，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
work-added: 居民补充，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
work-resumed: 编号 {ticket.number}（{ticket.title}，{ticket.place}）可以接着办了，最晚{due}办好。
work-unassigned: |-
  编号 {ticket.number}（{ticket.title}）还没有人接，请安排：
  {ticket.place}
  {summary}
  现在归{ticket.office}，最晚{due}接单。
work-taken: 编号 {ticket.number}（{ticket.title}，{ticket.place}）已转给{ticket.office}，您不用办了。
work-withdrawn: 编号 {ticket.number}（{ticket.title}，{ticket.place}）{ticket.status}，您不用办了。
work-mentioned: "{staff.name}在编号 {ticket.number}（{ticket.title}，{ticket.place}）里提到您：{note}"
merged: 编号 {ticket.number}（{ticket.title}）和另一单说的是同一件事，已经合到一起办，有进展照样告诉您。
topic-proposed: 您报的事好几户都在报，已经提成议题 {topic.number}（{topic.title}），交给{topic.forum}商量怎么根治。到哪一步我都告诉您。
topic-submitted: 议题 {topic.number}（{topic.title}）够 {topic.supports} 户附议了，{topic.forum}的召集人在看，定了上会的时间就告诉您。
topic-refused: 议题 {topic.number}（{topic.title}）这次不上会。原因：{note}
topic-scheduled: 议题 {topic.number}（{topic.title}）上会的时间定了：{note}。{topic.forum}一起商量，欢迎您来。
topic-ballot: |-
  议题 {topic.number}（{topic.title}）请您表决，{ballot.kind}，{ballot.until}截止：{note}
  {ballot.options}
  {ballot.how}。截止前可以改。
topic-ballot-reminder: |-
  议题 {topic.number}（{topic.title}）的表决{ballot.until}截止，您还没有投：
  {ballot.options}
  {ballot.how}。
ballot-replaced: 议题 {topic.number}（{topic.title}）里您家的那一票刚被改过：一户一票，以最后一次为准。不是您家里人改的，就再投一次，或者回复“人工”。
topic-not-passed: 议题 {topic.number}（{topic.title}）的表决结果：{note}下一步由{topic.forum}再商量。
topic-decided: 议题 {topic.number}（{topic.title}）议定了：{note}
topic-not-decided: 议题 {topic.number}（{topic.title}）这次没议成：{note}
topic-progress: 议题 {topic.number}（{topic.title}）的进展：{note}
topic-measure: 议题 {topic.number}（{topic.title}）交办了：{note}
topic-reported: |-
  议题 {topic.number}（{topic.title}）落实了：{note}
  办得怎么样？点下面的一个，或者回复 1 到 5 分。
topic-withdrawn: 议题 {topic.number}（{topic.title}）撤回了。原因：{note}
topic-status-collecting: 附议中，{topic.supports} 户，还差 {topic.missing} 户
topic-status-submitted: 召集人在看
topic-status-refused: 不上会。{topic.outcome}
topic-status-scheduled: 定了上会，{topic.schedule}
topic-status-voting: 正在表决，回复“投票 {topic.number}”
topic-status-decided: 议定了，正在落实。{topic.outcome}
topic-status-not-decided: 没议成。{topic.outcome}
topic-status-reported: 落实了，请打分
topic-status-closed: 落实了
topic-status-withdrawn: 撤回了
occasion-invited: |-
  活动 {occasion.number}：{occasion.title}，{occasion.when}，{occasion.where}。
  {list}想参加就回复“报名 {occasion.number}”。
occasion-moved-up: 有人让出了名额，您排上了：活动 {occasion.number}（{occasion.title}{slot}），{occasion.when}，{occasion.where}。去不了就回复“取消报名 {occasion.number}”。
occasion-tomorrow: 提醒您：{occasion.title}{slot}，{occasion.when}，{occasion.where}。到了给我发“签到 {occasion.code}”；去不了就回复“取消报名 {occasion.number}”，名额让给后面的人。
occasion-soon: 快到时间了：{occasion.title}{slot}，{occasion.when}，{occasion.where}。到了给我发“签到 {occasion.code}”。
occasion-cancelled: 活动 {occasion.number}（{occasion.title}，{occasion.when}）不办了，很抱歉。原因：{note}
occasion-over: 谢谢您来{occasion.title}。这次怎么样？请点下面的一个（只点就行，不用打字）：
line-occasions: |-
  可以报名的活动：
  {list}
  想参加就回复“报名”加编号，例如：报名 {occasion.number}。
line-no-occasions: 现在没有可以报名的活动，有了我告诉您。
line-which-occasion: |-
  您要报哪一个？
  {list}
  回复“报名”加编号，例如：报名 {occasion.number}。
line-signed-up: 报上了：活动 {occasion.number} {occasion.title}{slot}，{occasion.when}，{occasion.where}。快开始时我提醒您，去不了就回复“取消报名 {occasion.number}”。
line-waiting: 活动 {occasion.number} {occasion.title}{slot}名额满了，您排在候补第 {count} 位。有人取消，我马上告诉您。
line-already: 您已经报过了：活动 {occasion.number} {occasion.title}{slot}，{occasion.when}，{occasion.where}。
line-which: |-
  活动 {occasion.number} {occasion.title}有这几项，您要哪一项？
  {list}
  回复“报名 {occasion.number}”加前面的数字，例如：报名 {occasion.number} 1。
line-sign-up-over: 活动 {occasion.number} {occasion.title}现在不能报名了。回复“活动”看还有哪些。
line-no-such-occasion: 没有找到这个活动，请再看一下编号，或者回复“活动”看有哪些。
line-signed-off: 您的报名取消了：活动 {occasion.number} {occasion.title}。名额让给后面的人，谢谢您告诉我。
line-not-signed-up: 没看出您要取消哪一个。请回复“取消报名”加编号，例如：取消报名 101。回复“活动”看编号。
line-checked-in: 签到了，{occasion.title}，现在到了 {count} 位。
line-no-code: 没有找到要签到的活动，或者已经散了。请看一下现场的四个数字，再回复“签到”加那四个数字。
line-rated: 记下了，{number} 分，谢谢您。
line-not-there: 您没有在这个活动签到，不用评分。有话直接跟我说就行。
line-not-yours: 这件事不在您管的范围里，请找那边的红管家或者社区。
line-nothing-said: 没有听到内容，请再发一次。
line-opened: |-
  开会了：{occasion.title}，在{occasion.where}。签到码 {occasion.code}，请大家给我发“签到 {occasion.code}”；没有微信的，您替他们发“签到 张阿姨、老周”。
  接下来一句一条：“记 张阿姨：灯太暗”“选项 换感应灯”“举手 1 赞成8 反对1”。每条要有着落：“答 1 周五来修”“立单 1”“立议题 1”。完了发“散会”。
line-where: 没听出在哪里开。请带上地点和议什么，例如：开板凳会 5号楼 廊柱怎么用。
line-no-forum: 没有“{text}”这个会。可以开的有：{list}。
line-held-already: 您还有一场没散：{occasion.title}（{occasion.where}）。先发“散会”，再开新的。
line-no-meeting: 您现在没有在开的会。要开就发：开板凳会 5号楼 廊柱怎么用。
line-guests: 记下了：{list}。现在到了 {count} 位。
line-remark: 记下第 {number} 条：{text}
line-option: 选项 {number}：{text}
line-hands: 选项 {number}（{text}）：{list}。
line-no-hands: 没看懂举手的数，例如：举手 1 赞成8 反对1 弃权2。
line-no-option: 没有选项 {number}。先发“选项 ……”把它记下来。
line-answered: 第 {number} 条答复了：{text}
line-ticket: 第 {number} 条立了工单，编号 {ticket.number}，归{ticket.office}。
line-topic: 第 {number} 条立了议题 {topic.number}，交给{topic.forum}。
line-no-remark: 没有第 {number} 条，或者它已经有着落了。
line-unanswered: |-
  还有 {count} 条没有着落，先不能散：
  {list}
  每条发一句：“答 1 ……”“立单 1”或者“立议题 1”。
line-closed: |-
  散会了：{occasion.title}
  到会 {count} 位。
  {list}
line-measure: 交办了：{text}，工单编号 {ticket.number}。
line-measure-unclear: 没看懂。请写：交办 议题编号 办什么，谁来办，几天内，例如：交办 12 装好六个充电桩，物业，7天。
line-measure-refused: 议题 {number} 现在不能交办：没有这个议题，或者还没有议定。
agreement-word: 协商 {agreement.number}（{agreement.title}）：{note}
agreement-offer: |-
  协商 {agreement.number}（{agreement.title}）有新的方案：
  {note}
  想回对方，就回复“提出”、第几项、您的方案，例如：提出 1 赔两千。您没答应就不算数，慢慢谈。
agreement-frozen: |-
  协商 {agreement.number}（{agreement.title}）谈成的内容，请您一字一句看清楚：
  {agreement.terms}
  同意就点“同意，确认”；不同意就点“不同意”，接着谈。点不了就回复“同意”或者“不同意”。各方都确认了才算数。
agreement-refused: 协商 {agreement.number}（{agreement.title}）有一方还有不同意见，内容要再谈一谈，刚才的确认不算数了。
agreement-agreed: |-
  协商 {agreement.number}（{agreement.title}）各方都确认了，谈成了：
  {agreement.terms}
  请各方照这个做。一个月后我来问问做得怎么样。
agreement-failed: |-
  协商 {agreement.number}（{agreement.title}）这次没有谈成：{note}
  您还可以走别的路，想了解就回复“人工”。
agreement-follow-up: 协商 {agreement.number}（{agreement.title}）谈成一个月了，说好的都做到了吗？
agreement-closed: |-
  协商 {agreement.number}（{agreement.title}）办完了：{note}
  谢谢各位坐下来好好谈。
line-joined: |-
  您参加了协商 {agreement.number}（{agreement.title}）。您在这里说的只有参加的人和主持人看得到。
  想说明情况就发“陈述 ……”；对哪一项有方案就发“提出 1 ……”；有诉求就发“诉求 ……”，不记名。看进度发“我的协商”。
line-not-joined: 这个参加码不对，或者已经用过了。请再看一下，或者问问给您码的工作人员。
line-confirmed: 您确认了协商 {agreement.number}。还有人没确认，都确认了我告诉您。
line-agreed: 您确认了，协商 {agreement.number} 各方都确认了，谈成了。
line-refused: 好的，协商 {agreement.number} 接着谈。哪里不同意，发“陈述 ……”说给主持人听。
line-nothing-to-confirm: 现在没有要您确认的内容，或者内容又改过了。发“我的协商”看到哪一步。
line-kept: 记下了，谢谢您。
line-broken: 记下了，主持人会来找您和对方。哪一条没做到，发“陈述 ……”说清楚。
line-stated: 记下了，主持人看得到，外人看不到。
line-demanded: 记下了，不记是谁说的。
line-offered: 您的方案转给对方了，有回音我告诉您。
line-no-item: 没有这一项，或者现在不能提方案。发“我的协商”看有哪几项。
line-no-agreement: 您现在没有在谈的协商。工作人员给了参加码的话，发“参加协商”加那个码。
line-agreement-open: |-
  协商 {agreement.number}（{agreement.title}），您是{name}，正在谈：
  {list}
line-agreement-frozen: |-
  协商 {agreement.number}（{agreement.title}），等各方确认：
  {agreement.terms}
  要您确认的话，回复“同意”或者“不同意”。
line-agreement-agreed: |-
  协商 {agreement.number}（{agreement.title}），谈成了，正在履行：
  {agreement.terms}
duty-yours: |-
  轮值排好了，您的班：
  {list}
  到了给我发“签到”；哪天去不了，发“换班”加编号。
duty-swap-asked: 有位邻居那天去不了：{occasion.title}，{occasion.when}，{occasion.where}。您能接吗？能接就点“我来接”，或者回复“接班 {occasion.number}”。
duty-taken: "{occasion.title}（{occasion.when}）有邻居接了，您不用去了。"
duty-missed: "{occasion.title}（{occasion.when}）到时间了，还没有看到您签到。到了就回复“签到”；我也在问别的邻居，有人接了就告诉您。"
duty-gap: "{occasion.title}（{occasion.where}）到点了还没有人到。您方便去一趟吗？能去就点“我来接”，或者回复“接班 {occasion.number}”。"
line-turns-joined: 欢迎您参加{name}轮值。要做的是：{text}。轮到您我提前告诉您；看自己的班发“我的班”。
line-turns-already: 您已经在{name}轮值里了，轮到您我提前告诉您。
line-no-turns: 现在没有您能参加的轮值，有了社区会告诉大家。
line-which-turns: 有这几个：{list}。回复“轮值报名”加名字。
line-swap-asked: 好的，我去问问别的邻居：{occasion.title}，{occasion.when}。有人接了我告诉您；没人接之前还是您的班。
line-no-duty: 您现在没有排好的班。想参加轮值就发“轮值报名”。
line-duty-taken: 谢谢您接班：{occasion.title}，{occasion.when}，{occasion.where}。到了给我发“签到”。
line-duty-not-to-be-had: 这个班已经有人接了，或者不用接了，谢谢您。
line-duties: |-
  您的班：
  {list}
  到了发“签到”；去不了发“换班”加编号。
talent-asked: 有位邻居需要帮忙：{ticket.title}。{note}您能去一趟吗？点“我接”就把地点告诉您；这次不方便就点“这次不接”，没关系。
talent-late: 编号 {ticket.number} 已经有人先接了，谢谢您，下次再请您。
talent-thanked: 谢谢您帮忙（编号 {ticket.number}）：{note}
line-talent: 记下了：{text}。工作人员核实以后，有合适的活我先问您，接不接都行。不想参加了就发“退出能人”。
line-talent-off: 好的，以后不问您了。想再来就发“能人报名”加您会的。
line-talent-none: 您没有登记过。会点什么、愿意帮忙，就发“能人报名”加您会的，例如：能人报名 修家电，周末有空。
line-talent-taken: |-
  您接了，编号 {ticket.number} {ticket.title}，谢谢您：
  {ticket.place}
  {summary}
  做完了发“做完 {ticket.number} 2小时”，我给您记上。
line-talent-late: 编号 {ticket.number} 已经有人先接了，谢谢您，下次再请您。
line-talent-declined: 好的，没关系，下次再请您。
line-talent-not-asked: 这件事没有请您，或者您还没有接。请再看一下编号。
line-talent-how-long: 用了多长时间？例如：做完 {number} 2小时。
line-talent-done: 记上了，辛苦您，谢谢您帮邻居的忙。
line-too-early: 还没到签到的时候：{occasion.title}，{occasion.when}。开始前两小时起可以签到。
line-how: 没看懂这一句。可以这样发：“记 张阿姨：灯太暗”“选项 换感应灯”“举手 1 赞成8 反对1”“答 1 周五来修”“立单 1”“立议题 1”“签到 张阿姨”“散会”。
line-turns-left: 好的，您退出轮值了。还排着的班我去问别的邻居；没人接之前，还请您去一下，有人接了告诉您。
line-agreement-closed: |-
  协商 {agreement.number}（{agreement.title}），办完了：
  {agreement.terms}
reply: "{staff.name}：{text}"
hand-back: 工作人员先说到这里。我是小板凳，有事继续跟我说就行。
page: <a href="{page}">点这里看进度</a>
unreadable: 您刚才发的消息没有收全，麻烦再发一次。
too-fast: 您发得太快，我一条一条看不过来。请等半分钟，把事情写在一条里再发给我。
busy: 您的话已经记下，并转给了工作人员，他们会尽快回复您。系统现在有故障，有危险请马上打 119、110 或 120。
status-opened: 已登记，等待派单
status-dispatched: 已派单，等待接单
status-accepted: 已接单
status-in-progress: 处理中
status-waiting: 等待中
status-resolved: 已办结，等您评价
status-fixed: 已解决
status-explained: 已说明原因
status-unconfirmed: 已结束，未确认
status-withdrawn: 已撤回
status-merged: 已并入另一单
until-accepted: （{ticket.office}，最晚{due}接单{next}）
until-resolved: （{ticket.office}，最晚{due}办好{next}）
until-continued: （{ticket.office}，最晚{due}接着办）
until-next: ，过时报{next}
level-building: 楼栋
level-compound: 小区
level-community: 社区
level-street: 街道
works-announced: |-
  施工提醒：{works.title}，在{works.where}，{works.from}到{works.until}，{works.who}来做{works.phone}。
  {works.noise}{works.budget}影响到您了，直接跟我说就行，我记到施工 {works.number} 下面，请人去看。
works-moved: 施工 {works.number}（{works.title}）的完工日子改到{works.until}了，给您添麻烦，请您担待。
works-done: 施工 {works.number}（{works.title}）完工了：{note}
works-cancelled: 施工 {works.number}（{works.title}）不做了。原因：{note}
works-linked: 编号 {ticket.number} 和施工 {works.number}（{works.title}）有关，我记到一起了，管施工的人看得到。{note}
works-progress: 施工 {works.number}（{works.title}）有进展：{note}
works-check: 请您帮忙看一看施工 {works.number}（{works.title}，{works.where}）：{text}。看过了点下面的一个：
line-works: |-
  您家附近的施工：
  {list}
  影响到您了，直接跟我说是哪里、怎么了。
line-no-works: 您家附近现在没有登记过的施工。听见有人施工，跟我说在哪里，我请人去看。
line-works-where: 还不知道您住在哪里。先回复“换地址”告诉我，再回复“施工”，我看看附近有没有。
line-watching: 谢谢您来监督施工 {works.number}（{works.title}）。该看什么，到那天早上我告诉您，看完点一下就行。
line-not-watched: 这次施工现在不用监督，或者这一项没有请您看。回复“施工”看附近有哪些。
line-watched-good: 记下了，没问题。谢谢您替大家去看施工 {works.number}。
line-watched-bad: 记下了，登记好了，编号 {ticket.number}，请{ticket.office}去查，查清楚我告诉您。谢谢您看得这么仔细。
canvass-demand: |-
  想问问每家每户（问卷 {canvass.number}）：{canvass.question}
  {list}
  点一个就行，或者回复“问卷 {canvass.number}”加数字，还想说什么写在数字后面。一户算一次，以最后一次为准，{canvass.until}截止。
canvass-pulse: |-
  这次抽到您，想问您一句（问卷 {canvass.number}）：{canvass.question}
  {list}
  点一个，或者回复“问卷 {canvass.number}”加数字；不想答也没关系。
canvass-closed: |-
  问卷 {canvass.number}（{canvass.question}）截止了，一共 {count} 份回答：
  {list}
  谢谢您告诉我们。
line-canvasses: |-
  正在问大家的：
  {list}
  回复“问卷”加编号加数字，例如：问卷 {canvass.number} 1。
line-no-canvass: 没有找到要问您的问卷，有了我告诉您。编号记不清就回复“问卷”。
line-canvass-answered: 记下了：{text}。想改，再答一次就行，以最后一次为准。
line-canvass-roomless: 一户算一次，要知道您住几号楼几单元几室。先回复“换地址”，说全了（例如 3号楼2单元501）再答。
line-canvass-not-asked: 这份问卷问的是别处的住户，或者这次没有抽到您，谢谢您愿意答。
line-canvass-which: |-
  {canvass.question}
  {list}
  回复“问卷 {canvass.number}”加前面的数字，例如：问卷 {canvass.number} 1。
line-canvass-closed: 这份问卷已经截止了，谢谢您。
care-visit: |-
  今天请去看看{name}（{text}，看望 {number}）。
  {list}去过了点下面的一个：
care-again: |-
  请再去看一次{name}（{text}，看望 {number}），上次没人应。
  {list}还是没人应就点“没人应”，马上有人打电话：
care-call: |-
  {name}（{text}，看望 {number}）两次敲门都没人应，请在 {time} 以前打电话。
  {list}打完点下面的一个：
care-silent: |-
  今天该看望{name}（{text}，看望 {number}），去看的人还没有回话，请在 {time} 以前打电话问问。
  {list}打完点下面的一个：
care-overdue: |-
  {name}（{text}，看望 {number}）到现在还没有消息，请马上打电话。
  {list}打完点下面的一个：
care-alarm: |-
  {name}（{text}，看望 {number}）联系不上，电话打不通。请马上上门，叫上物业和民警（110）。
  {list}闻到煤气味：别按门铃、别开灯，退到楼外打 119；人倒了打 120。见到人了点下面：
care-well: "{name}（看望 {number}）联系上了，不用再上门、打电话了。"
care-orphaned: 看望 {number} 过了时间还没有消息，负责的同事：{name}。请马上联系他们；都不在岗的，请管理员打开“看望”页面接手。
line-care-list: |-
  还没完的看望：
  {list}
  回复“已看望”“没人应”“打通了”“没打通”，后面带上编号，例如：已看望 {number}。
line-care-none: 现在没有要您看望的，或者这一次已经有结果了。
line-care-well: 记下了，{name}联系上了，谢谢您。人要是不舒服，先打 120，再告诉社区。
line-care-again: 好的，两个小时后我再请您去一次。闻到煤气味：别按门铃、别开灯，退到楼外打 119；听见里面呼救打 120；门打不开打 110。
line-care-call: 记下了，两次没人应，已经请负责的人一小时内打电话。您方便就先在门口等一等。
line-care-alarm: 记下了，电话没打通。请您现在就上门，叫上物业和民警（110）。微信消息不一定送得到，一起看望的同事也请打个电话。见到人了回复“已看望 {number}”。
line-photo: 照片存到这次会的纪要里了，一共 {count} 张。
line-whose: 按支部、业委会、物业说好的分工，“{text}”归{name}管。出了问题直接跟我说在哪里、怎么了，我转给他们，办到哪一步都告诉您。
line-care-asked: 看望 {number}：{name}（{text}）还等着人去。去过了回复“已看望 {number}”，没人应就回复“没人应 {number}”。
line-canvass-home: 您家里已经有人答过了，一户算一次，现在记成：{text}。家里人商量好就行，以最后一次为准。
line-unwatched: 好的，不请您监督了，谢谢您。想再来就回复“监督”加编号。
line-talent-called: 问了 {count} 位会“{text}”的能人，谁先接就归谁，接了我记到工单上。
line-talent-nobody: 没有登记过会“{text}”的能人，或者都问过了。换个词再试试，例如：请能人 1013 家电。
line-talent-no-ticket: 没有找到这张工单，或者不归您管的范围。请写：请能人 工单编号 会什么，例如：请能人 1013 修家电 明天上午方便吗。
