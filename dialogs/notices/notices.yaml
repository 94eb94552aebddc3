# 主动告诉居民的话。可用的空：{ticket.number} {ticket.title} {ticket.place} {ticket.office} {ticket.status} {staff.name} {note} {text} {time} {due} {page}
# work- 开头的是告诉办单的人（红管家、师傅、工作人员）的，还可以用 {summary}：居民说了什么。
# {due}：最晚什么时候要有下一步，例如 今天17:30。{next}：过时报给哪一级，只有 until- 开头的能用。
registered: 工作人员替您登记了一件事：编号 {ticket.number}（{ticket.title}，{ticket.place}）。有进展就告诉您。
dispatched: 编号 {ticket.number}（{ticket.title}）已派给{ticket.office}，{staff.name}负责，最晚{due}接单。
dispatched-to-office: 编号 {ticket.number}（{ticket.title}）已派给{ticket.office}，最晚{due}接单。
accepted: 编号 {ticket.number}（{ticket.title}）{staff.name}已接单，最晚{due}办好。
in-progress: 编号 {ticket.number}（{ticket.title}）正在处理，由{staff.name}负责。
progress: 编号 {ticket.number}（{ticket.title}）进展：{note}
staff-message: 编号 {ticket.number}（{ticket.title}）{staff.name}跟您说：{note}
deadline-changed: 编号 {ticket.number}（{ticket.title}）的时限改了，现在是：{note}。
waiting-resident: 编号 {ticket.number}（{ticket.title}）在等您：{note}。您回一句，我们马上接着办。
waiting-parts: 编号 {ticket.number}（{ticket.title}）在等配件：{note}。最晚{due}接着办。
waiting-office: 编号 {ticket.number}（{ticket.title}）在等别的单位：{note}。最晚{due}接着办。
waiting-contractor: 编号 {ticket.number}（{ticket.title}）在等外面的师傅来：{note}。最晚{due}接着办。
# 社区把对物业的意见转交出去时，告诉居民的话。{name} 是物业公司。
complaint-handed-over: 已经请{name}处理，没有告诉他们是谁反映的。有了结果，我们答复您。
escalated: 编号 {ticket.number}（{ticket.title}）没有按时办，已上报{ticket.office}，最晚{due}接单。让您久等了。
still-unaccepted: 编号 {ticket.number}（{ticket.title}）到现在还没有人接单，让您久等了。我们还在催{ticket.office}，有人接了告诉您。
still-unresolved: 编号 {ticket.number}（{ticket.title}）过了时限还没有办好，让您久等了。我们还在催{ticket.office}，有进展就告诉您。
passed-up: 编号 {ticket.number}（{ticket.title}）转到{ticket.office}办，最晚{due}接单。
emergency-unreached: 抱歉，编号 {ticket.number} 的消息没能发到值班的人那里，还没有叫到人，我们接着找。请别等，有危险马上打电话：着火 119，急救 120，报警 110。
emergency-unaccepted: 抱歉，编号 {ticket.number} 到现在还没有人接单，我们还在找人，现在归{ticket.office}。请别等，有危险马上打电话：着火 119，急救 120，报警 110。
resolved: 编号 {ticket.number}（{ticket.title}）已办结：{note}
explained: 编号 {ticket.number}（{ticket.title}）跟您说明一下：{note}
survey: 办得怎么样？点一下或者回复 1 到 5 的数字，5 是非常满意。
survey-typed: 办得怎么样？请回复 1 到 5 的数字，5 是非常满意。
survey-declined: 好的，这次办得怎么样就不再问您了，抱歉打扰。有事随时找我。
tap-outdated: 这个按钮已经用不了了，什么也没改。有事请直接说。
survey-again: 编号 {ticket.number}（{ticket.title}）的结果告诉过您，想再听您一句。
unconfirmed: 编号 {ticket.number}（{ticket.title}）先记作“未确认”，您什么时候回话都行。没办好就回复“没修好”，我马上请人接着办。
still-fixed: 编号 {ticket.number}（{ticket.title}）办好四周了，现在还好吗？又坏了就回复“又坏了”，我马上请人再来。
reopened: 编号 {ticket.number}（{ticket.title}，{ticket.place}）又接着办了，由{ticket.office}负责，最晚{due}接单。
resolution-undone: 对不起，刚才点错了。编号 {ticket.number}（{ticket.title}）还没有办完，先不用评价。现在是：{note}。
# 保密的工单，跟着关注的邻居看不到工作人员写的话，{note} 换成这一句。
confidential-note: 这件事牵涉邻居，详情请问工作人员
withdrawn: 编号 {ticket.number}（{ticket.title}）已撤回：{note}
relocated: 编号 {ticket.number}（{ticket.title}）的地点改成了{ticket.place}，由{ticket.office}负责。不对就直接告诉我。
place-renamed: 编号 {ticket.number}（{ticket.title}）的地点现在写作{ticket.place}，还是原来那个地方。
work-offered: |-
  派给您一单，编号 {ticket.number}（{ticket.title}）
  {ticket.place}
  {summary}
  最晚{due}接单，点一下就行。
work-today-label: 【当天办】
work-today: |-
  编号 {ticket.number}（{ticket.title}，{ticket.place}）改成当天办了，不分上下班，下一步最晚{due}。
  居民说：{note}
work-no-danger: |-
  编号 {ticket.number}（{ticket.title}，{ticket.place}）没有危险，改成当天办了，下一步最晚{due}。
  居民说：{note}
work-reminder: 编号 {ticket.number}（{ticket.title}，{ticket.place}）快到时间了，最晚{due}，还没接就先接单，办好了就办结。
work-overdue: 编号 {ticket.number}（{ticket.title}，{ticket.place}）已经超时，请马上办，下一步最晚{due}。
work-urged: 居民在催，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
work-added: 居民补充，编号 {ticket.number}（{ticket.title}，{ticket.place}）：{note}
work-resumed: 编号 {ticket.number}（{ticket.title}，{ticket.place}）可以接着办了，最晚{due}办好。
work-unassigned: |-
  编号 {ticket.number}（{ticket.title}）还没有人接，请安排：
  {ticket.place}
  {summary}
  现在归{ticket.office}，最晚{due}接单。
work-alerted: |-
  有急事，编号 {ticket.number}（{ticket.title}）
  {ticket.place}
  {summary}
  已经派给{staff.name}，还没接单，最晚{due}。请您也盯着。
work-outside: 这不在您负责的范围，但是情况紧急，那边还没有人接，所以告诉您。
# 有几个小区，急事还不知道在哪一个的时候。
work-estate-unknown: |-
  有急事，编号 {ticket.number}，还不知道在哪个小区，正在问居民。
  {ticket.place}
  {summary}
  您是全社区的值班人员，请您也盯着。
work-estate-presumed: |-
  有急事，编号 {ticket.number}。居民没说是哪个小区，先记在：
  {ticket.place}
  {summary}
  小区可能不对，请您也盯着。
work-estate-possible: |-
  有急事，编号 {ticket.number}，还不知道在哪个小区，可能在您负责的小区。
  {ticket.place}
  请先去看一下。查到了，请马上告诉派单员。
work-estate-own: |-
  有急事，编号 {ticket.number}，查清了是在您负责的小区。
  {ticket.place}
  {staff.name}已经接单。您离得近，请也去看一下。
work-estate-other: 编号 {ticket.number} 的急事不在您负责的小区，您不用去了。
work-details: |-
  您接的编号 {ticket.number}（{ticket.title}）
  {ticket.place}
  {summary}
work-contact: 联系电话：{phone} {name}
caption-accept: 接单
caption-decline: 退回
caption-hand-over: 转给别人
caption-resolve: 办好了
caption-explain: 办不了
caption-escalate: 往上报
caption-undo: 撤销办结
# 一单的卡片：同事随口说了一句，或者问这一单的情况，就发给他。{text} 是下面三句里的一句。
job-card: |-
  地点：{ticket.place}
  问题：{summary}
  {text}
  现在：{ticket.status}
job-card-title: 编号 {ticket.number}（{ticket.title}）是这样的：
job-card-asked: 编号 {ticket.number}（{ticket.title}）的情况在下面。这句话要问居民，就回复“转给居民{number}”。
job-card-number: 电话：{phone}（要完整号码，问我就行）
job-card-number-sent: 电话：{phone}（完整号码另发一条给您）
job-card-no-number: 居民没留电话。要捎话，就说“告诉住户”加上要说的话。
job-card-ended: 已办结
work-number: 编号 {ticket.number}（{ticket.place}）的电话：{phone} {name}
job-undone: 好的，编号 {ticket.number}（{ticket.title}）的办结撤销了，还在您手上，我这就告诉居民。
job-not-undone: 编号 {ticket.number}（{ticket.title}）现在不能撤销办结。还没办好的话，请找办公室重新打开。
job-escalate-reason: 办不了，请上一级安排
job-escalated: 编号 {ticket.number}（{ticket.title}，{ticket.place}）报给{ticket.office}了，没有结单，由他们接着安排。我这就告诉居民。
job-not-escalated: 编号 {ticket.number}（{ticket.title}）现在没法再往上报，请直接找办公室商量。
work-returned: |-
  编号 {ticket.number}（{ticket.title}，{ticket.place}）居民说没办好，已经请原来的师傅再去看，请您留意。
  原话：{note}
work-taken: 编号 {ticket.number}（{ticket.title}，{ticket.place}）已转给{ticket.office}，您不用办了。
work-taken-urgent: 编号 {ticket.number}（{ticket.title}，{ticket.place}）{staff.name}已经接单，您不用办了。
work-passed-on: 编号 {ticket.number}（{ticket.title}，{ticket.place}）不在您手上了，转给了{ticket.office}，正在等人接单。
work-gone-up: 编号 {ticket.number}（{ticket.title}，{ticket.place}）已经从物业上报到{ticket.office}，请您过问一下。
work-passed-on-urgent: 编号 {ticket.number}（{ticket.title}，{ticket.place}）还没有人接，正在叫{ticket.office}的人。您能去或者已经在办，请马上告诉派单员。
work-relocated: 地点改了：编号 {ticket.number}（{ticket.title}）现在是{ticket.place}{text}。下一步最晚{due}。
work-place-renamed: 编号 {ticket.number}（{ticket.title}）的地点现在写作{ticket.place}，还是原来那个地方。
work-deadline-changed: 编号 {ticket.number}（{ticket.title}，{ticket.place}）的时限改了：{ticket.status}，下一步最晚{due}。
work-postponed: "{staff.name}改了编号 {ticket.number}（{ticket.title}，{ticket.place}）的时间{text}，下一步最晚{due}。居民还没有在微信里同意，请留意。"
work-resolved: "编号 {ticket.number}（{ticket.title}，{ticket.place}）{staff.name}替您办结了，记在您名下：{note}"
work-withdrawn: 编号 {ticket.number}（{ticket.title}，{ticket.place}）{ticket.status}，您不用办了。
work-merged: 编号 {ticket.number}（{ticket.title}，{ticket.place}）不在您手上了，并到工单 {number} 一起办，事情还没完。那一单也是您的，就请接着办。
work-mentioned: "{staff.name}在编号 {ticket.number}（{ticket.title}，{ticket.place}）里提到您：{note}"
work-referral-answered: "{name}答复了编号 {ticket.number}（{ticket.title}），请到工单上看。"
work-referral-done: "{name}说编号 {ticket.number}（{ticket.title}）办好了。请核实一下，没问题就办结。"
work-voice: 有居民发来语音，机器人听不懂，可能有急事。请尽快到收件箱里听一下。
# 加在给办单人的消息后面。链接是本人专用的，不用登录。
job-page: <a href="{page}">点这里看照片、打电话、办单</a>
# 加在企业微信里要回答的消息后面：那里的回复没有人看。
wecom-answer: 请到社区公众号里回复，在这里回复我们收不到。
wecom-test: 这是{name}发的测试消息。以后派单和提醒会发到这里。
# label- 开头的加在模板消息第一个 thing 字段前面，说明发生了什么。字段最多 20 个字，请写短。
# detail- 开头的代替 thing 字段里的 {ticket.status}。保密的工单和急事不写 {note}，那一栏还是状态。
label-registered: 替您登记了：
label-dispatched: 派人了：
label-dispatched-to-office: 派给单位了：
label-accepted: 有人接单了：
label-in-progress: 开始办了：
label-progress: 有新进展：
detail-progress: "{note}"
label-staff-message: 有话跟您说：
detail-staff-message: "{note}"
label-deadline-changed: 时限改了：
detail-deadline-changed: 下一步最晚{due}
label-waiting-resident: 在等您回话：
detail-waiting-resident: "{note}"
label-waiting-parts: 在等配件：
detail-waiting-parts: "{note}"
label-waiting-office: 在等别的单位：
detail-waiting-office: "{note}"
label-waiting-contractor: 在等外面的师傅：
detail-waiting-contractor: "{note}"
label-escalated: 超时了，已上报：
label-still-unaccepted: 还没人接，在催：
label-still-unresolved: 还没办好，在催：
label-passed-up: 转给上一级了：
label-resolved: 办好了：
label-explained: 跟您说明原因：
detail-explained: "{note}"
label-survey-again: 办得怎么样？
label-unconfirmed: 没等到您确认：
detail-unconfirmed: 没办好就回复“没修好”
label-still-fixed: 回访，现在还好吗？
detail-still-fixed: 又坏了就回复“又坏了”
label-reopened: 又接着办了：
label-resolution-undone: 点错了，还没办完：
label-withdrawn: 撤回了：
detail-withdrawn: "{note}"
label-relocated: 地点改了：
label-place-renamed: 地点换了写法：
label-merged: 合到一起办：
label-merge-undone: 改回单独办：
label-carried-on: 照常办，请记编号：
label-work-offered: 派给您：
label-work-today: 改成当天办：
label-work-no-danger: 没有危险了：
label-work-reminder: 快到时间：
label-work-overdue: 已经超时：
label-work-urged: 居民在催：
label-work-added: 居民补充：
label-work-resumed: 可以接着办：
label-work-unassigned: 还没人接：
label-work-taken: 已转走，不用办：
label-work-passed-on: 转走了，等人接：
label-work-alerted: 有急事：
label-work-estate-unknown: 小区还不明：
label-work-estate-presumed: 小区待核对：
label-work-estate-possible: 可能在您处：
label-work-estate-own: 在您的小区：
label-work-estate-other: 在别处，不用去：
label-work-gone-up: 已上报：
label-work-relocated: 地点改了：
label-work-deadline-changed: 时限改了：
label-work-postponed: 上门改期了：
label-work-resolved: 已替您办结：
label-work-withdrawn: 已结束，不用办：
label-work-merged: 合到一起办：
label-work-mentioned: 同事提到您：
label-work-returned: 居民说没办好：
label-work-rating-comment: 居民评价：
label-work-unfollowed: 一位邻居撤回：
label-work-merged-in: 并进来一单：
label-work-unmerged: 分出去一单：
label-work-place-renamed: 地点换了写法：
label-work-referral-answered: 外单位答复了：
label-work-referral-done: 外单位说办好了：
label-visit-again: 上次没人应：
label-visit-overdue: 还没有消息：
label-visit-remark: 有新情况：
label-duty-vacant: 正在找人替：
label-duty-still-vacant: 请您安排人：
label-duty-unconfirmed: 值班的没回话：
label-poll-ended: 投票截止了：
label-negotiation-attention: 请主持人看：
label-negotiation-share-waiting: 有事想问您：
merged: 编号 {ticket.number}（{ticket.title}）和另一单说的是同一件事，已经合到一起办，有进展照样告诉您。
merge-undone: 对不起，编号 {ticket.number}（{ticket.title}）和另一单不是一件事，还是单独给您办，由{staff.name}负责。现在是：{note}。
reply: "{staff.name}：{text}"
hand-back: 工作人员先说到这里。我是小板凳，有事继续跟我说就行。
test-message: 这是{name}发的测试消息。您看到它，说明公众号已经接通了。
page: <a href="{page}">点这里看进度</a>
unreadable: 您刚才发的消息没有收全，麻烦再发一次。
voice-received: 语音收到了。我还听不懂，已经转给工作人员听。有危险别等，马上打 119、110 或 120。
too-fast: 您发得太快，我一条一条看不过来。请等半分钟，把事情写在一条里再发给我。
busy: 您的话已经记下，并转给了工作人员，他们会尽快回复您。系统现在有故障，有危险请马上打 119、110 或 120。
status-opened: 已登记，等待派单
status-dispatched: 已派单，等待接单
status-accepted: 已接单
status-in-progress: 处理中
status-waiting: 等待中
status-resolved: 已办结，等您评价
# 给同事和公开数据看的，不请他们评价。
status-resolved-plain: 已办结
status-fixed: 已解决
status-explained: 已说明原因
status-unconfirmed: 已结束，未确认
status-withdrawn: 已撤回
status-merged: 已并入另一单
# 一张单办到哪一步。{title} 是哪样东西或者哪类事，{ticket.status} 是上面的一句，接着下面 until- 开头的一句。
ticket-line: "{place}的{title}是{time}登记的，目前{ticket.status}"
ticket-line-no-place: "{title}是{time}登记的，目前{ticket.status}"
until-accepted: ，{ticket.office}最晚{due}接单{next}
until-resolved: ，{ticket.office}最晚{due}办好{next}
until-continued: ，{ticket.office}最晚{due}接着办
until-next: ，过时报{next}
level-building: 楼栋
level-compound: 小区
level-community: 社区
level-street: 街道
answer-unclear: |-
  {title}
  没听准您选哪一个，还没有记。请回个数字：
  {options}
  要是您说的是别的事，回复“别的事”，我另外办。
numbered-menu: |-
  {text}
  点不了没关系，回个数字就行：
  {options}
# held 开头的只用于不能主动发消息的公众号（没有认证的）：消息先留着，跟下一次回复一起送到。
held: 【{time}】{text}
held-ai-made: 【{time}，内容由 AI 生成】{text}
held-picture: <a href="{page}">有一张照片，点这里看</a>
held-more: 还有 {count} 条，回复“消息”接着看。
held-more-after-answer: （后面还有 {count} 条。先回这一条，或者回复“消息”跳过。）
held-none: 现在没有新消息。有事直接跟我说就行。
held-slow: 收到了，正在办。请过半分钟回复“消息”看结果。有危险请马上打 119、110 或 120。
held-requested: 查看了新消息
held-words: 消息/新消息/看消息/查消息/查看消息/有消息吗/有新消息吗/留言/看留言
# 小板凳答应以后再告诉居民的话，一行一句。公众号不能主动发消息时，/ 左边的换成右边的，再加上 promise-on-request。
# 不能发模板消息时，原话不动，加上 promise-for-two-days。自己写的对话里有这样的话，请加在这里，或者单写一句并标上 as: promise。
promises: |-
  有进展我告诉您/有进展我给您留言
  有进展我也告诉您/有进展我也给您留言
  有进展也会告诉您/有进展也会给您留言
  有进展就告诉您/有进展就给您留言
  有进展照样告诉您/有进展照样给您留言
  接了单我马上告诉您/接了单我给您留言
  接了单我告诉您/接了单我给您留言
  确认了我告诉您/确认了我给您留言
  有消息马上告诉您/有消息我给您留言
  有空位我告诉您/有空位我给您留言
  有人接了告诉您/有人接了给您留言
  都确认，我告诉您/都确认，我给您留言
  在这里回复您/在这里给您留言
  尽快回复您/尽快给您留言
  都在这里告诉您/都给您留言
  答复会发到这里/答复会留在这里
  请他们答复您/请他们给您留言
  再答复您/再给您留言
  有合适的事先问您/有合适的事先给您留言
  给您办、回复您/给您办、给您留言
  前一天我提醒您/前一天我给您留言
  到时我提醒您/到时我给您留言
promise-on-request: 这个公众号不能主动给您发消息。想看留言，请回复“消息”。
promise-for-two-days: 两天没消息就回复“查进度”。
# 问了两遍还没听准，就不再问。
answer-skipped: 这句话我没听准，没有当成您的回答记下。想好了随时告诉我。
answer-unchanged: |-
  {title}
  您刚才选的还算数。想改，请回个数字：
  {options}
  要是您说的是别的事，回复“别的事”，我另外办。
resolved-with-photo: 已经处理好了，拍了现场照片
picture-moved: 刚才发的照片，我改放到这件事里了。
# 发来的是视频时，/ 左边的换成右边的，一行一句。自己写的对话里有这样的话，也请加在这里。
video-phrases: |-
  照片收到了/视频收到了
  照片记到/视频记到
  照片没有记上/视频没有记上
  照片存/视频存
  刚才发的照片/刚才发的视频
reported-by-neighbour: 邻居报的
ticket-not-found: 没有找到编号 {number}。请再看一下数字，或者回复“查进度”看您登记的所有事情。
open311-created: 已转给{ticket.office}，最晚{due}接单
not-saved: 抱歉，刚才没有记下来，麻烦您过一会儿再发一次。有危险请马上打 119、110 或 120。
kept: 您的消息已经存下，不用再发。系统现在不太顺畅，一恢复就给您办、回复您。有危险请马上打 119、110 或 120。
danger-kept: 系统现在不太顺畅，这条消息还没能登记。已经存下了，一恢复就登记、叫人。请别等，一定先打电话。
# robot- 开头的发到工作群（群机器人）。
robot-outage: 【紧急】有居民求助，系统不通，还没登记，请马上去看：{text}
robot-outage-more: 【紧急】刚才求助的居民又说：{text}
system-slow: 现在系统有点慢。过几分钟还没收到回复的话，麻烦您再发一次。有危险请马上打 119、110 或 120。
command-outdated: 这条消息说的事已经结束，或者办法改了，刚才这一条没有记上。回复“议题”“活动”看看现在的；要找工作人员，回复“人工”。
support-noted: 记下了，您赞成议题 {number}。召集人看得到。
proposal-withdrawn: 好的，议题 {number} 撤回了。
proposal-withdrawn-reason: 提议的人撤回了。
action-item-added: 交办了：{text}
action-item-refused: 议题 {number} 现在不能这样交办：它还没有议定、正在开会或表决，或者不归您管。请到议题页面的“决定”里看看。
volunteers-asked: 问了 {count} 位志愿者。有人答应，就记到工单 {number} 上。
volunteers-none: 没有登记过会“{text}”的志愿者，或者都问过了。换个词再试试，例如：请能人 {number} 家电。
volunteers-refused: 编号 {number} 不能请志愿者：没有这一单、已经结束、是急事，或者不归您办。
works-unwatched: 好的，不再请您去看了。谢谢您之前帮忙。
works-check-good: 监督施工“{title}”，{text}：没问题
works-check-bad: 监督施工“{title}”，{text}：有问题
works-check-noted: 记下了。谢谢您替大家去看。
works-check-reported: 登记好了，编号 {number}，请{name}去查。看到了什么问题，可以接着跟我说。
answer-not-meant: 好的，这句话另外办。
mine: |-
  您最近的记录：
  {list}
  <a href="{page}">点这里看全部</a>
mine-reported: 反映：编号 {title}
mine-nothing: 还没有您的记录。有事直接跟我说；回复“议题”“活动”看看大家在做什么。
# 公众号不能在网页里认出居民时，“我的记录”用这两条，链接就是登录。
mine-with-login: |-
  您最近的记录：
  {list}
  <a href="{page}">点这里看全部</a>（半小时内有效，请不要转给别人）
mine-nothing-with-login: |-
  还没有您的记录。有事直接跟我说；回复“议题”“活动”看看大家在做什么。
  <a href="{page}">点这里打开网页</a>（半小时内有效，请不要转给别人）
subscribe: <a href="{page}">点这里选您想收到的通知</a>
subscribe-unavailable: 这个公众号没有可以订阅的通知。回复“活动”“议题”看看最近有什么，回复“查进度”看您的事。

# 一条回复里第二次说到同一张单、同一个单位时，换成这两个词。
same-ticket: 这一单
same-office: 他们
# 居民要改的没有改成。这时不说脚本里的“改好了”，说这几句。
place-unchanged: 编号 {ticket.number}（{ticket.title}）登记的地点就是{ticket.place}，没有改。您的话记上了，{ticket.office}看得到。
place-final: 编号 {ticket.number}（{ticket.title}）已经办结，地点没有改。您的话记上了；还有问题就回复“没修好”。
category-unchanged: 编号 {ticket.number} 的类别没有改，还是“{ticket.title}”。您的话记上了，请{ticket.office}核对。
correction-noted: 明白了，您的话记到编号 {ticket.number}（{ticket.title}）上了，请{ticket.office}核对。
ticket-unchanged: 编号 {ticket.number}（{ticket.title}）现在不能这样办，没有改动。回复“进度”看现在的情况，回复“人工”找工作人员。
# 居民生气，又没有对得上的工单。
apology: 对不起，让您费心了。
# 工作人员更正了理解以后，放在新的答复前面。
corrected: 您说的“{text}”，工作人员看过了，请以下面的答复为准。
contact-saved: 记下了，工作人员联系您的时候用。
contact-noted: 记下了，也写在编号 {ticket.number} 上了，办事的人看得到。
# “4单元也是”另开一张单，单上这样写。
also-there: "{text}（同编号 {ticket.number}）"
no-danger: 编号 {ticket.number} 不按紧急情况办了，{ticket.office}最晚{due}接单。
no-danger-where: 编号 {ticket.number} 不按紧急情况办了，{ticket.office}最晚{due}接单。这件事在哪里？告诉我，我补上。

# 下面每一行是一个固定的说法，用 / 隔开，一字不差就直接办；别的说法由模型判断。
not-meant-words: 别的事/是别的事/另外的事/我说的是别的事/我问的是别的事/不是我说的是别的事/报修/我要报修
activity-list-words: 活动/报名/报个名/我要报名/我想报名/参加活动/有什么活动/有啥活动/最近有什么活动
duty-list-words: 轮值报名/我要报名轮值/我想参加轮值
works-list-words: 施工/施工通知/施工信息
cannot-come-words: 我去不了了/我来不了了/我不去了/去不了/去不了了/来不了/来不了了/不去了/不参加了/取消报名/换班/请假
sign-in-words: 签到/签个到/到了/我到了/我们到了/我来了
duty-roster-words: 我的班/轮值/轮值表/值班表/排班表/谁值班
duty-leave-words: 退出轮值/退出值班/我要退出轮值
meeting-open-words: 开会/开会了/开始开会
poll-list-words: 投票/表决/问卷/填问卷/我要投票/改票/重新投票
topic-list-words: 议题/议事/看议题/投票结果
mediation-list-words: 协商/我的协商/我的调解/协商进度/调解进度
volunteer-offer-words: 志愿者报名/能人报名/报名志愿者/我想当志愿者
volunteer-leave-words: 退出志愿者/退出能人
volunteer-list-words: 志愿任务/志愿服务
subscribe-words: 订阅/订阅通知/接收通知/我要订阅/开通知
my-record-words: 我的记录/我的参与/我的报名/我的投票/我的提议/我的议题
