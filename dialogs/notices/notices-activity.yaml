# 活动、轮值、施工里说的话。一行里的空都没有内容，这一行就不发。
# 都能用的空：{number} 编号、{title} 名称、{summary} 说明、{time} 时间、{place} 地点。
# -options 结尾的是可以点的答案，一行一个，顺序不能改；/ 后面是居民可能打的别的说法。
activity-invitation: |-
  {title}：{time}，{place}。
  {summary}
  愿意参加，就说一声“我参加”。
activity-sign-up-options: |-
  我参加/报名/我来/我去/算我一个/加我一个/我捐
  不参加/不去/不来/去不了/没空/没时间
activity-slots: |-
  {title}：{time}，{place}。
  {summary}
  {options}
  想要哪一项，回个数字或者直接说。
# 还没报名的居民说了别的话：转给组织的人，再把项目列一遍。
activity-noted-slots: |-
  您的话记在“{title}”下面了，工作人员看得到。还没有给您报名，想报的话请回个数字：
  {options}
activity-signed-up: |-
  报上了：{title} {text}
  {time}，{place}。去不了就跟我说一声。
  给您留了 {count} 个名额。人数不对就告诉我，例如“一共三位”。
  也记下了：{note}
activity-signed-up-several: |-
  报上了：{title} {text}
  {time}，{place}。去不了就跟我说一声。
  给您留了 {count} 个名额。人数不对就告诉我，例如“一共三位”。
  名额不够，还有 {next} 位在候补，有空位我告诉您。
  也记下了：{note}
activity-waiting: |-
  {title} {text} 已经满了，您排在候补第 {count} 位，有空位我告诉您。
  您一共 {next} 位，都在候补。
activity-moved-up: |-
  有人让出了名额，您排上了：{title} {text}，{time}，{place}。去不了就跟我说一声。
  您现在一共有 {count} 个名额。
activity-declined: 好的，没关系。
activity-over: “{title}”现在不能报名了。回复“活动”看还有哪些。
activity-reminder: 提醒您：{title}，{time}，{place}。您能来吗？
activity-reminder-options: |-
  能来/能去/好/好的/收到/知道了/准时到/一定到
  去不了/来不了/没空
activity-see-you: 好的，到时见。到了跟我说一声“我到了”。
activity-cancel: |-
  您哪一个去不了？回个数字就行。
  {options}
activity-signed-off: “{title}”的报名取消了，谢谢您告诉我。又能来了就回复“活动”。
activity-slot-given-up: “{title}”的{text}给您取消了，别的项目照旧。
# 居民说到自己报的活动、值的班：话转给组织的人，名额不动，问一句再取消。
activity-absent: 您的话转给组织的人了。“{title}”{text}（{time}）您是去不了了吗？去不了请回复“是”，照常去请回复“不是”。
activity-absent-options: |-
  去不了/是/是的/是啊/对/对的/嗯/嗯嗯/好/好的/不去了/取消/取消吧
  照常去/不是/不对/不/照常/照旧/还去/能去/不取消
activity-noted: |-
  您的话转给“{title}”组织的人了，要答复会在这里回您。
  您的安排没有动：{text} {time}，{place}。去不了的话，回复“去不了”。
activity-noted-options: |-
  去不了/不去了/来不了/取消
  照常去/照常/照旧/还去/能去
activity-unchanged: 好的，“{title}”照旧，没有改动。
activity-arrived: 您是到“{title}”现场了吗？到了请回复“是”，我给您签到。
activity-arrived-options: |-
  到了/是/是的/对/嗯
  还没到/不是/还没/没有
# 没有改的那一行不发。
activity-changed: |-
  “{title}”有改动，请留意：
  时间改到{text}。
  地点改到{note}。
  现在是：{time}，{place}。去不了就跟我说一声。
activity-signed-in: 签到了，欢迎您来{title}。
activity-not-now: 这个活动现在不在签到的时间。
activity-rating: 谢谢您来{title}。这次怎么样？回复 1 到 5 的数字，5 是非常满意。
activity-rated: "{count} 分，记下了，谢谢您。"
activity-list: |-
  您想看哪一个？回个数字就行。
  {options}
activity-none: 我这里现在没有您家附近的安排。想问某一件，直接说，我请工作人员答复。
activity-none-without-home: 还不知道您住在哪里。告诉我“我住3号楼2单元501”，再问一次，我看看附近有没有。
activity-home-needed: “{title}”：{time}，{place}。想参加，请先告诉我您住哪里，例如“我住3号楼2单元501”，再回复“活动”。
activity-elsewhere: “{title}”这次请的是别处的住户，不好意思。回复“活动”看您家附近有哪些。
activity-progress: “{title}”（{time}）有新消息：{note}
activity-done: “{title}”结束了：{note}
activity-cancelled: “{title}”（{time}）取消了，很抱歉。原因：{note}

duty-invitation: |-
  “{title}”请邻居们轮流照看：{time}，{place}。
  {summary}
  {options}
  您每周哪天方便？直接说就行，哪次有事可以换班。
duty-joined: |-
  谢谢您！“{title}”每{text} {time} 是您的班，前一天我提醒您。有事去不了就跟我说，我找人替。
  值班表上先写“{name}”。怎么称呼您？
duty-name: 好的，值班表上写“{name}”。
duty-reminder: |-
  提醒您值班：{title}，{time}，{place}。
  {summary}
  您能去吗？去不了我就找人替。
duty-reminder-options: |-
  能去/好/好的/收到/知道了/没问题/准时到/我去/签到/我到了
  去不了/换班/请假/没空/有事/取消/取消报名
duty-confirmed: 好的，{time}“{title}”由您值班，在{place}。辛苦您。
duty-given-up: 好的，{time}的班我去问问别的邻居，有人接了告诉您。以后每周的班不变；不想再值了就说“退出轮值”。
duty-swap: “{title}”{time}还没有人值班，在{place}。您能替一次吗？
duty-swap-options: |-
  我来/我来替/我去/我替她/我替他/我接/接班/好/好的/能/没问题/我有空
  不方便/去不了/没空/不行/有事
duty-replaced: “{title}”{time}的班由{name}接了。
duty-vacant: “{title}”{time}没有人值班，正在问别的邻居。
duty-still-vacant: “{title}”{time}还是没有人值班，请您安排人去{place}开门。
duty-unconfirmed: “{title}”{time}是{name}的班，提醒了还没有回话，请您留意{place}有没有人开门。
duty-roster: |-
  “{title}”值班表（{time}）：
  {list}
  {due}还没有人，您能替就说“我来”。
  哪天去不了，说上日子，例如“下周三去不了”。
duty-nobody: 还没有人
duty-member-left: "{name}退出了“{title}”每{text}的班，这一天空出来了，请您另找一位。"
duty-leave-confirm: |-
  “{title}”每{text}的班，您以后都不值了，对吗？
  每{note}的班照旧。
  对请回复“是”，不对请回复“不是”。您的话我也转给组织的人了。
duty-leave-confirm-options: |-
  不值了/是/是的/是啊/对/对的/嗯/嗯嗯/好/好的/退出
  还值/不是/不对/不/照旧/照常
duty-days-left: 好的，“{title}”每{text}的班不排您了，每{note}照旧。
duty-left: 好的，您退出轮值了。谢谢您这段时间的照看。

# {name}：发通知的人所在的单位；没填单位的，用 unnamed-sender。
unnamed-sender: 社区
announcement: |-
  {name}通知（{time} 发布）：
  {text}
# {summary}：眼下停水、停电这类通知，没有就不发这一行。
announcement-list: |-
  {summary}
  最近的通知：
  {list}
announcement-line: 【{time}】{text}
announcement-none: 最近没有新通知。回复“活动”“议题”，看看大家在做什么。
announcement-none-without-home: 最近没有发给全社区的通知。告诉我您住哪栋楼，楼里的通知也能看到。
announcement-confirm: 您是想停掉社区通知和活动邀请吗？
announcement-confirm-options: |-
  停掉/是/是的/对/对的/嗯/停/停了/停发/关掉/关了/不收/不收了/不要了/别发了/不要发了/退订
  照常收/照常/收/要收/还要收/继续收/不停/别停/不是/不对/不
announcement-stopped: 好的，社区通知和活动、投票的邀请不再发给您。您自己报的事有了进展，还有停水停电、施工和紧急情况，照样会发。想再收，回复“恢复通知”。
announcement-resumed: 好的，社区通知和邀请照常发给您。回复“通知”，可以看最近的。
announcement-list-words: 公告/最近有什么通知
announcement-stop-words: 退订/关闭通知/别再给我发通知了
announcement-resume-words: 恢复通知

# 居民接着通知或者活动说话。通知里写了的，用 notice-quoted 答；别的转给发通知的人（notice-remark）。
activity-facts: |-
  {title}：{time}，{place}。
  {summary}
  {note}
notice-quoted: |-
  通知里是这么说的：
  {text}
notice-asked: |-
  通知里是这么说的：
  {text}
  里面没写到的，我请工作人员答复您。
notice-noted: 您的话记在“{title}”下面了，工作人员看得到。
notice-remark: |-
  居民说到“{title}”：{note}
  {page}

works-announced: |-
  施工提醒：{title}，在{place}，{time}。
  {summary}
  可能有噪音的时间：{text}。
  影响到您了，直接跟我说就行。
works-linked: |-
  编号 {ticket.number} 可能和“{title}”（{time}）有关，我记到一起了，有进展就告诉您。
  说好的施工时间是{text}。
works-complaint: |-
  有居民反映“{title}”（{place}）：{text}
  反映的时候不在说好的施工时间（{note}）里。
  请施工方注意。
works-inspection-title: 监督施工
works-inspection: 请到{place}看看“{title}”做得怎么样，拍一张照片。

mine-signed-up: 报名：{title}
# 模板消息里加在标题前面。
label-activity-invitation: 有活动：
label-duty-invitation: 请邻居轮值：
label-activity-reminder: 快开始了：
label-activity-moved-up: 您排上了：
label-activity-changed: 有改动：
label-activity-progress: 有新消息：
label-activity-done: 结束了：
label-activity-cancelled: 取消了：
label-duty-reminder: 该您值班了：
label-duty-swap: 能替一次吗？
label-duty-replaced: 有人接班：
label-works-announced: 施工提醒：
label-works-complaint: 有居民反映：
label-activity-slots: 请您选一项：
label-works-linked: 可能和施工有关：
