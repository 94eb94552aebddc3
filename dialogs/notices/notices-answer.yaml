# 居民问事的时候说的话。{text}：从社区资料里找到的回答；{note}：资料的标题。
document-answer: |-
  {text}
  （依据：{note}）
  没解决？回复“人工”，工作人员答复您。
generated-from: "{note}，由 AI 整理"
# 大模型改写过的回复，要让居民知道。
reworded: "{text}（由 AI 整理）"
# 告诉大模型一张单的时限。它只能照这句话的意思说。
done-by: 最晚{time}办好
follow-up-unknown: 这一点我不清楚。

# 报事的时候顺口问的话。side-answer：有现成答案；question-with-report：写进这一单；question-on-ticket：记到已有的单上。
side-answer: "{text}（依据：{note}）"
question-when: 几点能到我还说不准，要等有人接了单。
question-registered: 登记好的事都有编号，回复“进度”随时能查。
question-with-report: 您问的一起写在单上，请办事的人答复您。
question-with-report:cost: 费用我说不准，您问的一起写在单上，请办事的人答复您。
question-with-report:privacy: 别的居民看不到是谁反映的，只有工作人员看得到。
question-with-report:notify: 登记以后，回复“进度”随时能查到办得怎么样了。
question-on-ticket: 已经记到编号 {ticket.number} 上，请工作人员答复您。

# 程序自己答得上的。{name}：社区或者物业；{text}：地址或者上班时间；{time}：下一次上班，或者问到的那一天。
answer-bot: 我是自动助手，不是真人。登记的事由工作人员来办，想找人就回复“人工”。
answer-who-may-report: 可以，业主、租户和家里人都能在这里报，告诉我在哪里、怎么了就行。
answer-telephone: "{name}的电话：{phone}。"
answer-address: "{name}的地址：{text}。"
answer-hours: "{name}的办公时间：{text}。"
answer-hours:open: "{name}现在有人上班。办公时间：{text}。"
answer-hours:closed: "{name}现在没人上班，{time}上班。办公时间：{text}。"
answer-hours:today-off: "{name}今天不上班，{time}上班。"
answer-hours:today-over: "{name}今天已经下班了，{time}上班。"
answer-hours:day: "{name}{time}上班，时间是 {text}。"
answer-hours:day-off: "{name}{time}不上班。"
answer-hours:holiday: "{name}{time}到{text}放假。"
answer-hours:unknown: "{name}平时的办公时间：{text}。{time}赶上节假日安排，上不上班我说不准。"
office-community: 社区
office-property: 物业
# “开张清单”里填的常问的事，出处写这个。
fact-source: 本小区便民信息
# 某个小区或者某个单位自己填的事、自己传的资料。
fact-source-of: "{name}便民信息"
source-of: "{name}，{note}"
erasure-passed-on: 删除个人信息要由工作人员核实后办理。

# 同一个问题不用原话连问两遍：问地点换成 ask-place-again，别的问题前面加 ask-again。
ask-place-again: 还差个地点：这件事在哪里？说楼号单元，或者附近有什么都行。
ask-again: 还得再问您一下：
# 问过地点没得到回答，就先登记，再加上这句。
place-missing: 还差具体地点，告诉我就能补上。
# 已经登记了，可办事的人还找不到地方。只是顺口一问，不等回答。
ask-place: 具体在哪里？告诉我就能补上。
ask-building: 是几号楼几单元？告诉我就能补上。
ask-unit: 是几单元？告诉我就能补上。
ask-room: 房号是多少？告诉我就能补上。
ask-flat: 是几号楼几单元几室？告诉我就能补上。
# 有几个小区，又不知道是哪一个的时候。
ask-estate: 是哪个小区？告诉我就能补上。
ask-estate-among: 是哪个小区：{list}？
estate-missing: 还不知道是哪个小区，先交给派单员了。告诉我小区名就能补上。
# 居民只写了称呼或者自我介绍。
go-ahead: 您好，您请讲。
# 有事还没办完的居民打招呼：这一句后面接着说那件事办到哪一步。
greeting-with-ticket: 您好，我在。有别的事直接说就行。
# 居民要找人，或者连着两次只听到“记下了”。{name} 是管这件事的单位；一个号码只说一次，没填号码就不说。
office-telephone: 想直接问，可以打{name}的电话：{phone}。
# 不用原话连回两遍。再问一遍的，前面加 repeat-answer；别的加 repeat-receipt；“这句也记上了”换成 repeat-noted。
repeat-answer: 和刚才一样：
repeat-receipt: 这条也收到了。
repeat-noted: 收到，一起记下了。

# 哪一类都不像的话，交给工作人员看。居民写的不是中文时，再加上英文的那句。
passed-on: 这句话我没看明白，已经记下，转给工作人员了，有需要他们会在这里回复您。有危险别等，马上打电话：急救 120，火警 119，报警 110。
# 同一条回复里还要问有没有危险时，电话在那句里说。
passed-on-brief: 您的话已经转给工作人员。
# 居民说了家人生病之类的难处，登记以后加上这句。
passed-on-personal: 也转给工作人员了。要是有人情况不好，别等我们，马上打 120。
# 居民问了几件事，大模型只答上了一部分。
rest-passed-on: 没答上的那一点，已经转给工作人员，看到后会在这里答复您。
# 居民接连生气，问了也没说是什么事。
anger-passed-on: 让您生气了，对不起。您的话转给工作人员了，看到后会在这里答复您。
# 拿不准居民要办什么，话记到单上以后加上这句。
passed-on-too: 也转给工作人员了。
passed-on-english: "I did not understand that, so I have passed your message to our staff. They will reply here if needed. If anybody is in danger, do not wait: call 119 (fire), 120 (ambulance) or 110 (police)."
# 不是中文的话报了危险，在急救话术后面加上这句。
alarm-english: "Get to safety and call now: 119 (fire), 120 (ambulance) or 110 (police). Our staff can read what you write here. Please tell them your building, unit and flat."

# 工作人员回过话以后，居民又说了话。第一句用 passed-to-staff；再来问，或者等了十分钟，用 still-with-staff。
passed-to-staff: 收到，您这句话工作人员看得到。
still-with-staff: 您的话都收到了，工作人员还没来得及回，看到后会在这里答复您。
# 还在等人工的居民查进度。
still-waiting: 您之前的留言还在等工作人员回复，看到后会在这里答复您。
# 脚本什么都没说的时候。
received: 收到了。还有别的事，直接告诉我就行。

# 居民要找人工，上班时间等了一个小时还没有人回，告诉派单员。
work-person-requested: 有居民要找人工，从 {time} 等到现在，还没有人回。请到收件箱里看“等待人工”。
label-work-person-requested: 有居民在等人工，请到收件箱回复
