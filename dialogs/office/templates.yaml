# 客服消息发不出去时（居民超过 48 小时没说话），用哪些模板消息、订阅通知告诉居民。
# template：公众平台“模板消息”或“订阅通知”里的模板 ID；sandbox- 开头的只在试用模式里有效，接真公众号时换成自己的。
# channel：template（模板消息）或 subscribe（订阅通知，居民在“接收通知”页面上同意；一次性的同意一次发一条，长期的一直有效）。
# for：能告诉居民的事，notices.yaml 里的名字。fields：照抄公众平台上的字段名，右边写内容。
# 模板消息只发本人的事、施工停水和险情，乱发会被封。活动、投票、开会的邀请不走模板消息：订阅了的发订阅通知，别的等居民下次来说话再发。
# 几种通知共用一个模板时，notices.yaml 里 label- 开头的话会加在第一个 thing 字段前面，例如“居民在催：”。
progress:
  template: sandbox-progress
  channel: template
  for: [registered, dispatched, dispatched-to-office, accepted, in-progress, progress, staff-message, deadline-changed, waiting-resident, waiting-parts, waiting-office, escalated, passed-up, resolved, explained, survey-again, unconfirmed, still-fixed, reopened, withdrawn]
  fields:
    character_string1: "{ticket.number}"
    thing2: "{ticket.title}"
    thing3: "{ticket.status}"
    time4: "{time}"

appointment:
  template: sandbox-progress
  channel: template
  for: [appointment-proposed, appointment-agreed, appointment-declined, appointment-cancelled, appointment-reassigned, appointment-reminder]
  fields:
    character_string1: "{ticket.number}"
    thing2: "{ticket.title}"
    thing3: 上门时间，回复“查进度”查看
    time4: "{time}"

resolved:
  template: sandbox-resolved
  channel: subscribe
  for: [resolved]
  fields:
    character_string1: "{ticket.number}"
    thing2: "{ticket.title}"
    thing3: "{note}"

# 邀请只能用订阅通知。请在公众平台选一个长期订阅的模板，居民同意一次就行。
invitation:
  template: sandbox-invitation
  channel: subscribe
  for: [activity-invitation, duty-invitation]
  fields:
    thing1: "{title}"
    thing2: 请您参加，回复“活动”查看

topic-invitation:
  template: sandbox-invitation
  channel: subscribe
  for: [topic-meeting, poll-single, poll-multiple]
  fields:
    thing1: "{title}"
    thing2: 想听您的意见，点开查看

# 紧急的通知没有自己的模板时用这一个。对方回一句话，完整的内容马上送到。只能用 {time}。
urgent:
  template: sandbox-urgent
  channel: template
  for: [urgent]
  fields:
    thing1: 急：社区有要紧的消息给您
    thing2: 请马上在这里回一句话查看
    time3: "{time}"

# 居民发来语音、机器人听不懂时告诉派单员。可以和 urgent 用同一个模板。
voice:
  template: sandbox-urgent
  channel: template
  for: [work-voice]
  fields:
    thing1: 有居民发来语音，可能有急事
    thing2: 请尽快到收件箱里听
    time3: "{time}"

# 请车主挪车。可以和 urgent 用同一个模板。
move-car:
  template: sandbox-move-car
  channel: template
  for: [move-car]
  fields:
    thing1: 您家尾号{text}的车可能挡着别人了
    thing2: 麻烦您尽快挪一下，谢谢
    time3: "{time}"

work:
  template: sandbox-work
  channel: template
  for: [work-offered, work-today, work-no-danger, work-reminder, work-overdue, work-urged, work-added, work-resumed, work-unassigned, work-taken, work-withdrawn, work-appointment-proposed, work-appointment-agreed, work-appointment-declined, work-appointment-cancelled, work-appointment-reminder, work-mentioned]
  fields:
    character_string1: "{ticket.number}"
    thing2: "{ticket.title}"
    thing3: "{ticket.place}"
    time4: "{time}"

topic:
  template: sandbox-topic
  channel: template
  for: [topic-decided, topic-carried-out, topic-done, topic-dropped, topic-declined, topic-adviser, topic-note, poll-ended]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 有新消息，点开或者回复“议题”

negotiation:
  template: sandbox-topic
  channel: template
  for: [negotiation-invited, negotiation-meeting, negotiation-offer-shared, negotiation-terms, negotiation-agreed, negotiation-failed, negotiation-follow-up, negotiation-attention, negotiation-note]
  fields:
    character_string1: "{number}"
    thing2: 您参加的协商有消息
    thing3: 点开或者回复“协商”

referral:
  template: sandbox-topic
  channel: template
  for: [work-referral-answered, work-referral-done]
  fields:
    character_string1: "{ticket.number}"
    thing2: "{ticket.title}"
    thing3: 外单位有答复，请看工单

activity-reminder:
  template: sandbox-activity
  channel: template
  for: [activity-reminder, activity-moved-up, activity-changed, duty-reminder]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "请您来：{time}"

activity-news:
  template: sandbox-activity
  channel: template
  for: [activity-progress, activity-done]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "{note}"

activity-cancelled:
  template: sandbox-activity
  channel: template
  for: [activity-cancelled]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 取消了，很抱歉

duty-swap:
  template: sandbox-activity
  channel: template
  for: [duty-swap]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 请您替一次班，回复“值班表”

duty-vacant:
  template: sandbox-activity
  channel: template
  for: [duty-vacant, duty-still-vacant, duty-unconfirmed]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "可能没人值班：{time}"

duty-replaced:
  template: sandbox-activity
  channel: template
  for: [duty-replaced]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "有人接班了：{time}"

works:
  template: sandbox-activity
  channel: template
  for: [works-announced]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 要施工了，回复“施工”查看

outage:
  template: sandbox-activity
  channel: template
  for: [outage-announced, outage-changed]
  fields:
    character_string1: "{number}"
    thing2: "{title}：{place}"
    thing3: "{next}"

outage-restored:
  template: sandbox-activity
  channel: template
  for: [outage-restored, outage-over]
  fields:
    character_string1: "{number}"
    thing2: "{title}：{place}"
    thing3: 应已恢复，没恢复请回复“{title}了”

outage-cancelled:
  template: sandbox-activity
  channel: template
  for: [outage-cancelled]
  fields:
    character_string1: "{number}"
    thing2: "{title}：{place}"
    thing3: 这条通知取消了

works-complaint:
  template: sandbox-activity
  channel: template
  for: [works-complaint]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "居民反映：{text}"

volunteer:
  template: sandbox-volunteer
  channel: template
  for: [volunteer-request, volunteer-task]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 请您帮忙，回复“志愿任务”

volunteer-news:
  template: sandbox-volunteer
  channel: template
  for: [volunteer-news]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: "{note}"

volunteer-coming:
  template: sandbox-volunteer
  channel: template
  for: [volunteer-coming]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 志愿者已知道地点，会来帮忙

volunteer-not-coming:
  template: sandbox-volunteer
  channel: template
  for: [volunteer-not-coming]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 志愿者来不了，工作人员接着办

volunteer-thanks:
  template: sandbox-volunteer
  channel: template
  for: [volunteer-thanks, volunteer-thanked]
  fields:
    character_string1: "{number}"
    thing2: "{title}"
    thing3: 已经结束，谢谢您帮忙

# 没有下面前三个模板就不能登记看望：同事两天没说话，警报就发不出去。
visit:
  template: sandbox-visit
  channel: template
  for: [visit-asked, visit-again]
  fields:
    character_string1: "{number}"
    thing2: 今天请去看望一位邻居
    thing3: 回复“看望”查看

visit-call:
  template: sandbox-visit
  channel: template
  for: [visit-call, visit-overdue, visit-remark]
  fields:
    character_string1: "{number}"
    thing2: 请马上给一位邻居打电话
    thing3: 回复“看望”查看

visit-alarm:
  template: sandbox-visit
  channel: template
  for: [visit-alarm]
  fields:
    character_string1: "{number}"
    thing2: 急：请马上上门看一位邻居
    thing3: 回复“看望”查看

visit-well:
  template: sandbox-visit
  channel: template
  for: [visit-well]
  fields:
    character_string1: "{number}"
    thing2: 人联系上了，不用再跑
    thing3: 谢谢您

visit-orphaned:
  template: sandbox-visit
  channel: template
  for: [visit-orphaned]
  fields:
    character_string1: "{number}"
    thing2: 有一次看望过了时间没有消息
    thing3: 请马上联系负责的同事
