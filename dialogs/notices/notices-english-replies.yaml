# 机器人的回话译成英文。english-X 是通知 X 的译文，行数要一样。没有译文的话照发中文，后面跟一句 english-untranslated。
english-untranslated: Part of this reply is only in Chinese. Press and hold it to translate it, or write "person" for our staff.
english-page: <a href="{page}">Tap here to see progress</a>
english-unreadable: Your last message did not arrive in full. Please send it again.
english-too-fast: Your messages are coming too fast for me to read. Please wait half a minute, then send it all in one message.
english-busy: Your message is saved and has gone to our staff, who are asked to answer as soon as they can. Our system has a fault just now. If anybody is in danger, call 119 (fire), 120 (ambulance) or 110 (police) now.
english-answer-unclear: |-
  {title}
  I could not tell which one you chose, so nothing is recorded yet. Please reply with a number:
  {options}
  If you meant something else, write "new problem" and I will deal with it separately.
english-numbered-menu: |-
  {text}
  If you cannot tap, just reply with a number:
  {options}
english-answer-skipped: I was not sure what you meant, so I have not recorded it as your answer. Tell me whenever you have decided.
english-answer-unchanged: |-
  {title}
  Your earlier choice still stands. To change it, reply with a number:
  {options}
  If you meant something else, write "new problem" and I will deal with it separately.
english-picture-moved: I have moved the photo you just sent to this report.
english-reported-by-neighbour: reported by a neighbour
english-ticket-not-found: I cannot find ticket {number}. Please check the number, or write "status" to see all your tickets.
english-not-saved: Sorry, that was not saved. Please send it again in a little while. If anybody is in danger, call 119 (fire), 120 (ambulance) or 110 (police) now.
english-kept: Your message is saved, so there is no need to send it again. Our system is having trouble, and will deal with it as soon as it recovers. If anybody is in danger, call 119 (fire), 120 (ambulance) or 110 (police) now.
english-danger-kept: 'Our system is having trouble, so this message is not registered yet. It is saved, and we will register it and alert our staff as soon as the system recovers. Do not wait: be sure to phone first.'
english-system-slow: Our system is a little slow just now. If you have no reply in a few minutes, please send your message again. If anybody is in danger, call 119 (fire), 120 (ambulance) or 110 (police) now.
english-command-outdated: That matter has ended or the arrangements have changed, so your last message was not recorded. To reach our staff, write "person".
english-answer-not-meant: OK. I will deal with that separately.
english-same-ticket: this ticket
english-same-office: our staff
english-place-unchanged: The place on ticket {ticket.number} ({ticket.title}) is already {ticket.place}, so nothing has changed. I have noted your message, and our staff can read it.
english-place-final: Ticket {ticket.number} ({ticket.title}) is already finished, so the place has not changed. I have noted your message. If the problem remains, write "not fixed".
english-category-unchanged: The category of ticket {ticket.number} has not changed, and is still "{ticket.title}". I have noted your message and asked our staff to check.
english-correction-noted: I see. I have added your message to ticket {ticket.number} ({ticket.title}) and asked our staff to check.
english-ticket-unchanged: That cannot be done for ticket {ticket.number} ({ticket.title}) just now, so nothing has changed. Write "status" to see how it stands, or "person" for our staff.
english-apology: I am sorry for the trouble.
english-corrected: Our staff have read your message "{text}". Please go by the answer below.
english-contact-saved: Noted, for when our staff need to contact you.
english-contact-noted: Noted, and added to ticket {ticket.number}, where the people handling it can see it.
english-no-danger: Ticket {ticket.number} is no longer treated as an emergency. Our staff should accept it by {due}.
english-no-danger-where: Ticket {ticket.number} is no longer treated as an emergency. Our staff should accept it by {due}. Where is the problem? Tell me and I will add it.
english-document-answer: |-
  {text}
  (Source: {note})
  Still need help? Write "person" to ask our staff.
english-anger-passed-on: I am sorry that we have upset you. I have passed your words to our staff, who will reply here.
english-rest-passed-on: I have passed the rest of your question to our staff, who will reply here.
english-generated-from: '{note}, summarised by AI'
english-follow-up-unknown: I do not know about that.
english-side-answer: '{text} (Source: {note})'
english-question-when: I cannot say what time they will come until somebody accepts the ticket.
english-question-registered: Everything registered has a ticket number. Write "status" to check at any time.
english-question-with-report: Your question goes on the ticket too, for the people handling it to answer.
english-question-with-report:cost: I cannot be sure about the cost. Your question goes on the ticket too, for the people handling it to answer.
english-question-with-report:privacy: Other residents cannot see who reported it. Only staff can.
english-question-with-report:notify: Once it is registered, write "status" for news at any time.
english-question-on-ticket: I have added that to ticket {ticket.number} and asked our staff to answer you.
english-answer-bot: I am an automatic assistant, not a real person. Our staff deal with what I register. To reach them, write "person".
english-answer-who-may-report: Yes. Owners, tenants and their families can all report here. Just tell me what is wrong and where.
english-answer-telephone: The phone number of {name} is {phone}.
english-answer-address: The address of {name} is {text}.
english-answer-hours: 'Opening hours of {name}: {text}.'
english-answer-hours:open: 'Right now {name} is open. Opening hours: {text}.'
english-answer-hours:closed: 'Right now {name} is closed. It next opens {time}. Opening hours: {text}.'
english-answer-hours:today-off: Today {name} is closed. It next opens {time}.
english-answer-hours:today-over: For today, {name} has already closed. It next opens {time}.
english-answer-hours:day: On that day ({time}), {name} is open. The hours are {text}.
english-answer-hours:day-off: On that day ({time}), {name} is closed.
english-answer-hours:holiday: From {time} to {text}, {name} is closed for the holiday.
english-answer-hours:unknown: 'Usual opening hours of {name}: {text}. Holiday arrangements apply on that day ({time}), so I cannot be sure it is open.'
english-office-community: the community office
english-office-property: the property management office
english-fact-source: local information for this estate
english-fact-source-of: local information from {name}
english-source-of: '{name}, {note}'
english-erasure-passed-on: Personal information is deleted by our staff, after they have checked the request.
english-ask-place-again: I still need the place. Where is it? Give the building and unit, or anything nearby.
english-ask-again: 'I need to ask you again:'
english-place-missing: The exact place is still missing. Tell me and I will add it.
english-ask-place: Where exactly is it? Tell me and I will add it.
english-ask-building: Which building and unit is it? Tell me and I will add it.
english-ask-unit: Which unit is it? Tell me and I will add it.
english-ask-room: What is the room number? Tell me and I will add it.
english-ask-flat: Which building, unit and room is it? Tell me and I will add it.
english-ask-estate: Which estate is it in? Tell me and I will add it.
english-ask-estate-among: Which estate is it in? It could be {list}.
english-estate-missing: I do not know the estate yet, so our dispatchers have it. Tell me the name of the estate and I will add it.
english-go-ahead: Hello, please go ahead.
english-greeting-with-ticket: Hello, I am here. If there is anything else, just tell me.
english-office-telephone: To ask directly, you can call {name} on {phone}.
english-repeat-answer: 'The same as just now:'
english-repeat-receipt: I have this message too.
english-repeat-noted: Got it, that is noted as well.
english-passed-on-brief: I have passed your message to our staff.
english-received: Got it. If there is anything else, just tell me.
english-withdraw-ask: Ticket {ticket.number} ({ticket.title}) is registered and still in hand, and I have noted your message. Do you want to cancel it, so that nobody is sent? Write "yes" to cancel, or "no" to keep it.
english-withdraw-ask-again: Ticket {ticket.number} ({ticket.title}) is still in hand. Cancel it, so that nobody is sent? Write "yes" to cancel, or "no" to keep it.
english-withdraw-ask:enquiry: So you no longer need an answer to ticket {ticket.number}? Write "yes" to cancel it, or "no" if you still want an answer.
english-withdraw-ask-again:enquiry: Do you want to cancel your question, ticket {ticket.number}? Write "yes" to cancel it, or "no" if you still want an answer.
english-withdraw-done:enquiry: OK. Your question, ticket {ticket.number}, is cancelled. Ask me any time.
english-withdraw-which: |-
  These are all still in hand. Do you want to cancel one, so that nobody is sent? Reply with the number in front of it, or write "no" to keep them all.
  {list}
english-withdraw-denied: OK. It is not cancelled, and we will carry on. Write "status" for news.
english-withdraw-done: OK. Ticket {ticket.number} is cancelled, and nobody will be sent. If that was a mistake, write "restore" within 24 hours.
english-withdraw-too-late: Ticket {ticket.number} cannot be cancelled now. Write "status" to see how it stands.
english-abandon-ask: Your report ({title}) is not registered yet. Do you want to drop it? Write "yes" to drop it, or "no" to carry on.
english-abandon-denied: OK. Let us carry on with your report.
english-solved-ask: I have added your message to ticket {ticket.number} ({ticket.title}). Is the problem solved? Write "yes" if it is, or "no" if not yet.
english-solved-ask-again: Is ticket {ticket.number} ({ticket.title}) solved? Write "yes" if it is, or "no" if not yet.
english-solved-which: |-
  These are all still in hand. Is one of them solved? Reply with the number in front of it, or write "no" if none is.
  {list}
english-solved-denied: OK. It is not solved yet, so we will carry on. Write "status" for news.
english-restore-ask: Ticket {ticket.number} ({ticket.title}) has been cancelled. If you still need it, write "yes" and I will restore it now. If you meant something else, write "no".
english-restore-ask-again: Shall I restore ticket {ticket.number} ({ticket.title}), so that work carries on? Write "yes" to restore it, or "no" if you meant something else.
english-restored: OK. Ticket {ticket.number} ({ticket.title}) is restored, and we will carry on. Our staff should accept it by {due}. Write "status" for news.
english-restore-too-late: Ticket {ticket.number} ({ticket.title}) was cancelled over 24 hours ago, so I cannot restore it. Tell me what is wrong and where, and I will register it again. Or write "person" to ask our staff to restore it.
english-restore-nothing: There is no cancelled ticket to restore. Write "status" to see your tickets.
english-today-ask: Do you need somebody today? Write "yes" and I will make it a same-day job, or "no" if it can wait.
english-today-ask-again: Shall I make ticket {ticket.number} a job for today? Write "yes", or "no" if it can wait.
english-today-denied: OK. We will keep to the original time. Write "status" for news.
english-relocate-ask: Change the place of ticket {ticket.number} ({ticket.title}) to {place}? Write "yes" to change it, or "no" to keep it.
english-relocate-ask-again: Shall I move ticket {ticket.number} to {place}? Write "yes" to change it, or "no" to keep it.
english-relocate-denied: OK. The place stays the same. If there is another problem there, just tell me what is wrong and where.
english-move-away-ask: Have you moved out of our community? If so, write "yes" and I will delete your address and stop the notices. If you still live here, write "no".
english-move-away-passed-on: I have passed your message to our staff.
english-move-away-done: OK. Your address is deleted, and you will get no more community notices, water or power cut notices, or polls. Write "status" for news of what you reported. If you move back, just give your address, such as "I live in building 3, unit 2, room 501". All the best.
english-move-away-denied: OK. Your address and notices stay the same. If you have changed building, give your new address, such as "I live in building 3, unit 2, room 501".
english-move-away-unanswered: I was not sure what you meant, so your address and notices stay the same for now. To reach our staff, write "person".
english-phone-saved: I have noted your phone number, {phone}. We will use it if we need to call you.
english-phone-noted: I have noted your phone number, {phone}. The people handling ticket {ticket.number} can see it.
english-danger-ask: If there is danger, call {phone} now. If there is a fire or gas leak, get out first. Is anybody in danger now? Write "yes" and I will alert our staff at once, or "no" if not.
english-danger-ask-crisis: If you or somebody near you is feeling very low, you can talk to the emotional support helpline on {phone}. If a life is at risk, call 120 (ambulance) or 110 (police). Are you or anybody near you in danger now? Write "yes" and I will alert our staff at once, or "no" if not.
english-still-danger-ask: 'Just to check: is anybody in danger now? Please write "yes" or "no".'
english-still-danger-ask-again: Is anybody in danger now? If so, write "yes". If not, write just the word "no".
english-still-danger-denied: OK. I am glad nobody is in danger.
english-danger-denied: OK. I am glad nobody is in danger.
english-danger-denied-crisis: OK. Thank you for telling me. If you ever feel low, you need not bear it alone. You can call the emotional support helpline on {phone}, or write "person" to talk to us.
english-danger-numbers: 119 (fire), 120 (ambulance) or 110 (police)
english-unanswered: I was not sure what you meant, so what is registered stays the same and goes ahead as usual. To reach our staff, write "person".
english-still-danger-unanswered: This is still treated as an emergency. If there really is no danger any more, write "no".
english-danger-unanswered: If there is danger, call {phone} now. To reach our staff, write "person".
english-danger-unanswered-crisis: If you feel low, you need not bear it alone. You can call the emotional support helpline on {phone}, or write "person" to talk to us. If a life is at risk, call 120 (ambulance) or 110 (police).
english-repair-place-ask: What should the place of ticket {ticket.number} ({ticket.title}) be? For example, "building 5, unit 1" or "east gate".
english-repair-place-missing: Where should the repairer go? Please give the building and unit, such as "building 5, unit 1, room 501".
english-repair-category-ask: Ticket {ticket.number} is being handled as "{ticket.title}". What is it really about? A few words are enough, such as "The door entry is broken".
english-today-unattended: If it is urgent, call {phone}. Nobody is on duty to take this today. Ticket {ticket.number} now has priority, and should be accepted by {due}.
english-today-unattended-no-phone: Nobody is on duty to take this today. If it is urgent, please contact {ticket.office} directly. Ticket {ticket.number} now has priority, and should be accepted by {due}.
english-repair-which: |-
  Which one do you mean? Just reply with the number in front of it.
  {list}
english-repair-ask-again: Ticket {ticket.number} ({ticket.title}) has not been changed yet. Please tell me what it should say, or write "no" to leave it.
english-repair-denied: OK. Nothing is changed, and it goes ahead as before.
english-repair-place-unknown: I do not recognise that place, so I have not changed it yet. I have added your message to ticket {ticket.number}, where our staff can read it.
english-repair-nothing: You have no open tickets. To report something new, just tell me what is wrong and where.
english-repair-not-found: None of your open tickets has that number. Write "status" to see the numbers.
english-parking-plate: number plate {text}
english-parking-bay: parking space {text}
english-parking-charger: charger {text}
english-parking-noted: 'Added to ticket {ticket.number}: {list}. The people handling it can see this.'
english-tickets-merged: OK. It is one problem. Ticket {number} is now part of ticket {ticket.number} ({ticket.title}), and our staff will carry on with it.
english-no-retaliation: I know this is upsetting, but please do not do that. If it led to a clash, you could be the one held responsible.
english-survey-declined: OK, I will not ask you about this result again. Sorry to have bothered you. Write any time you need us.
english-noted-again: I have noted that too.
english-join-offer: |-
  A neighbour has reported something similar:
  {note}
  If it is the same problem, write "join", and I will put the two tickets together.
english-join-done: Your ticket {number} is now part of ticket {ticket.number}. I will still tell you of any progress.
english-join-impossible: I cannot put it together with a neighbour's ticket now. Ticket {ticket.number} goes ahead by itself.
english-other-matter-offer: If this is a different problem, write "new problem".
english-category-replaced: It is now handled as "{title}", and should be accepted by {due}.
english-support-with-staff: I am here. Our staff can read your messages, but may not have been able to answer yet. You can go on and say anything you like.
english-helpline-crisis: You can call the emotional support helpline on {phone} now. If a life is at risk, call 120 (ambulance) or 110 (police).
english-helpline-brief: 'Emotional support helpline: {phone}.'
english-emergency-ambulance: Call 120 for an ambulance.
english-emergency-ambulance-called: If anybody is hurt or ill, tell the emergency operator that too.
english-emergency-escape: If smoke, fire or gas reaches you, stop hiding and get out, keeping away from the attacker. Do not light a flame or touch any switch.
english-emergency-once-safe: 'Give first aid only once you are safe:'
english-helpline-called: Keep your phone line free, and do as the emergency operator says.
english-emergency-unsure: If you are unsure about anything, ask the emergency operator.
english-emergency-night-phone: Our duty phone is {phone}.
english-emergency-no-consent: 'OK. '
english-emergency-where: Where is it? Give the building and unit.
english-voice-heard: 'I have now made out your earlier voice message: "{text}".'
english-voice-received-brief: I cannot understand voice messages yet, so I have passed it to our staff to listen to.
english-emergency-place: The place I have noted is {ticket.place}.
english-emergency-estate: Which estate is it in?
english-estate-check: I have noted {place}. Is that right? If not, tell me the estate.
english-withdrawn-for-you: OK. Ticket {ticket.number} ({ticket.title}) is cancelled, and nobody will be sent for it. Neighbours reported this too, and their report goes ahead separately. If that was a mistake, write "restore" within 24 hours.
english-unfollowed: OK. Your part is cancelled, and you no longer follow ticket {ticket.number} ({ticket.title}). Your neighbour's report goes ahead as usual.
english-place-shared: Ticket {ticket.number} ({ticket.title}) was reported by a neighbour, so the place has not changed. I have noted your message. If your problem is somewhere else, tell me what is wrong and where, and I will register it separately.
english-appointment-proposed-reply: |-
  OK. I have added the time you would like, {text}, to ticket {ticket.number} ({ticket.title}). Our staff still have to confirm it. Write "status" for news.
  Until then, the agreed time of {summary} still stands.
english-appointment-agreed-reply: |-
  The visit for ticket {ticket.number} ({ticket.title}) is agreed for {summary}. To change the time, just tell me.
  This ticket should now be done by {deadline}.
english-appointment-declined-reply: |-
  OK. That time will not be booked, and I have noted this on ticket {ticket.number} ({ticket.title}).
  The agreed time of {summary} still stands.
  When would suit you? Give me a time and I will ask for you.
english-appointment-kept-reply: OK. The visit for ticket {ticket.number} ({ticket.title}) is still {summary}. I have added your message to the ticket too.
english-appointment-cancelled-reply: |-
  OK. This visit is cancelled. Ticket {ticket.number} ({ticket.title}) stays open, so tell me when would suit you. If you no longer need it, write "cancel".
  This ticket should now be done by {deadline}.
english-appointment-standing: Ticket {ticket.number} ({ticket.title}){text}.
english-appointment-unchanged: |-
  I have added your message to ticket {ticket.number} ({ticket.title}), where the people handling it can see it.
  I have not changed the agreed time of {summary}.
  To change it, just give me the new time.
english-appointment-confirm-change: The visit for ticket {ticket.number} ({ticket.title}) was agreed for {summary}. Change it to {text}?
english-appointment-which: |-
  Which one do you mean? Please send your last message again with the ticket number at the end:
  {list}
english-appointment-outdated: That time has already been answered, changed or passed, so your last reply was not recorded. To arrange a time, just tell me.
english-appointment-line: ', visit agreed for {text}'
english-appointment-line-resident: ', visit suggested by the resident for {text}, not yet agreed'
english-appointment-line-staff: ', visit suggested by the repairer for {text}, not yet agreed'
english-outage-everywhere: the whole community
english-outage-line: |-
  {place}: {title}, {time}.
  {summary}
english-outage-answer: |-
  There is a notice: {list}
  {text}
  If your problem does not match the notice, tell me what is wrong and where, and I will register it.
english-outage-explained: |-
  Sorry for the trouble. There is a notice: {list}
  {text}
  Write "status" for news. I have not registered this for now. If only your home is affected, or there is another fault, tell me what is wrong and where, and I will register it.
english-outage-mention: |-
  There is a notice: {list}
  {text}
english-outage-document: |-
  {summary}
  (Source: {note})
  If things at your home do not match this, tell me what is wrong and where, and I will register it.
english-outage-document-mention: '{summary} (Source: {note})'
english-outage-none: There is no {title} notice at the moment, but I may not know of a sudden fault. If it is already off, tell me what is wrong and where, and I will register it.
english-outage-none-there: There is no {title} notice for {place} at the moment, but I may not know of a sudden fault. If it is already off, tell me what is wrong and where, and I will register it.
english-outage-unannounced: There is no {title} notice for this place at the moment, so I will register it as a fault.
english-outage-register: OK.
english-outage-list: 'There is a notice: {list}'
english-outage-list-empty: There are no notices of water cuts, power cuts or the like near your home at the moment. If something is already off, just tell me and I will register it.
english-outage-list-empty-there: There are no notices of water cuts, power cuts or the like for {place} at the moment. If something is already off, just tell me and I will register it.
english-outage-water-title: water cut
english-outage-water-advice: Please turn the taps off, so that nothing floods when the water comes back.
english-outage-power-title: power cut
english-outage-power-advice: Do not use the lift around the time of the power cut. If anybody is trapped in a lift, call 119 at once. If somebody at home depends on an oxygen machine or ventilator, tell the community office at once, and if they are in danger call 120 (ambulance) first.
english-outage-lift-title: lift shutdown
english-outage-lift-advice: If anybody is trapped in the lift, call the rescue number in the lift or 119 at once. If the stairs are difficult for you, please tell the community office.
english-outage-gas-title: gas cut
english-outage-gas-advice: Please turn off the cooker and the gas valve. If you smell gas, do not switch on a light or light a flame. Open the windows, turn off the main valve, then go outside and call the gas company.
english-outage-heating-title: heating cut
english-outage-heating-advice: Please keep warm, and do not burn charcoal indoors for heat. If an older or ill person at home cannot cope with the cold, please tell the community office.
english-tap-outdated: That button no longer works, and nothing has changed. Just tell me what you need.

# 时间里的词：中文/英文。从上往下换。
english-terms: |-
  周一/Mon
  周二/Tue
  周三/Wed
  周四/Thu
  周五/Fri
  周六/Sat
  周日/Sun
  每天/daily
  今天/today
  明天/tomorrow
  后天/in two days
  至/to
  到/to
  、/,
  ，/,
  ；/;

# 脚本里的话，一行一句：中文原样照抄，连同 {变量}，后面写 => 和英文。英文写 - 就是这一行不发。改了脚本里的话，这里也要改。
english-lines: |-
  电梯故障 => lift
  是几号楼几单元的电梯？ => Which building and unit is the lift in?
  您的邻居已经报过了： => A neighbour has already reported this:
  是同一件事的话，要一起关注吗？有进展也会告诉您。 => If it is the same problem, would you like to follow it too? You can then write "status" for news.
  好的，编号 {ticket.number} 有进展我也告诉您。 => OK. You are following ticket {ticket.number}. Write "status" for news.
  充电问题 => charging
  具体情况 => details
  具体是什么情况？ => What exactly is the problem?
  在什么位置？比如“3号楼2单元”“充电棚”“地下车库”。 => Where is it? For example, "building 3, unit 2", "charging shed" or "underground garage".
  车牌 {ticket.plate} 记下了。 => I have noted the number plate {ticket.plate}.
  桩号 {ticket.charger} 记下了。 => I have noted charger {ticket.charger}.
  桩上有编号的话发给我，师傅好找。 => If the charger has a number, please send it to help the repairer find it.
  方便的话，把那辆车的车牌发给我，好找车主。 => If you can, send me that car's number plate to help us find the owner.
  公共设施 => shared facilities
  在什么位置？ => Where is it?
  入户维修 => repair in your flat
  家里哪样东西坏了？ => What is broken in your flat?
  您家在几号楼几单元几室？ => Which building, unit and room do you live in?
  绿化 => trees and plants
  在什么位置？说最近的楼号就行。 => Where is it? The nearest building number is enough.
  违建占道 => illegal building or obstruction
  照明报修 => lighting
  是几号楼几单元，还是小区哪个位置？ => Which building and unit is it, or where on the estate?
  记得旁边的车位号的话发给我，师傅好找。 => If you remember the number of the nearest parking space, please send it to help the repairer find the spot.
  邻里纠纷 => neighbour dispute
  您家在几号楼几单元？ => Which building and unit do you live in?
  登记好了，编号 {ticket.number}。{ticket.office}会先了解情况，不会告诉对方是谁反映的。想请调解员和双方一起谈谈，就回复“人工”告诉工作人员。 => Registered as ticket {ticket.number}. Our staff will look into it first, and will not tell the other side who reported it. If you would like a mediator to talk with both sides, write "person" to tell our staff.
  噪音扰民 => noise
  声音是从哪里来的？说楼号单元，或者附近是什么地方。 => Where is the noise coming from? Give the building and unit, or somewhere nearby.
  其他事项 => other matter
  补充 => extra details
  停车问题 => parking
  在什么位置？比如“3号楼楼下”“东门”“地下车库”。 => Where is it? For example, "outside building 3", "east gate" or "underground garage".
  方便的话，把车位号和那辆车的车牌发给我。 => If you can, send me the parking space number and that car's number plate.
  方便的话，把车位号也发给我。 => If you can, send me the parking space number too.
  宠物问题 => pets
  在什么位置，或者是几号楼的？ => Where is it, or which building is it from?
  政策咨询 => policy question
  问题 => question
  您想问什么？一句话就行，比如“居住证怎么办”。 => What would you like to ask? One sentence is enough, such as "How do I get a residence permit?"
  （依据：{answer.source}） => (Source: {answer.source})
  没解决？回复“人工”，工作人员答复您。 => Still need help? Write "person" to ask our staff.
  这件事我也登记了，编号 {ticket.number}。 => I have also registered this as ticket {ticket.number}.
  这个问题我请{ticket.office}核实后答复您，编号 {ticket.number}，答复会发到这里。 => I have asked our staff to check this and answer you: ticket {ticket.number}. Write "status" for news.
  表扬与建议 => praise or suggestion
  具体内容 => details
  谢谢您！具体是什么事？ => Thank you! What is it about?
  收到了，编号 {ticket.number}。您的话我一定带到，谢谢您！ => Received as ticket {ticket.number}. I will be sure to pass on your words. Thank you!
  物业服务与收费 => property management
  道路井盖下水 => roads and drains
  在什么位置？家里的说楼号、单元和房号，外面的说最近的楼号就行。 => Where is it? If at home, give the building, unit and room. If outside, the nearest building number is enough.
  环境卫生 => cleaning and rubbish
  在什么位置？比如“3号楼2单元”“东门垃圾站”。 => Where is it? For example, "building 3, unit 2" or "the bins at the east gate".
  安防与消防 => security and fire safety
  门禁、对讲 => door entry or intercom
  其他 => other
  水电气暖 => water and utilities
  在几号楼几单元几室？公共地方就说大概位置。 => Which building, unit and room is it? For a shared area, say roughly where.
  居民在生气 => complaint
  让您生气了，对不起。哪件事没办好，告诉我在哪里、怎么了，我马上登记；想直接找工作人员，回复“人工”。 => I am sorry we have upset you. Tell me what went wrong and where, and I will register it now. To reach our staff directly, write "person".
  广告 => advertising
  这里是居民服务号，不发广告。小区里的事，可以直接告诉我在哪里、怎么了。 => This account is a service for residents and carries no adverts. For anything on the estate, just tell me what is wrong and where.
  回到机器人 => return to the assistant
  我在呢，您接着说就行。 => I am here. Please go on.
  没有危险了 => all-clear
  记到编号 {ticket.number} 了，值班人员会再跟您确认一下。 => Added to ticket {ticket.number}. Our duty staff will check with you again.
  取消 => cancellation
  好的，现在没有正在登记的事。 => OK. Nothing is being registered at the moment.
  好的，{cancelled}不登记了。以后有需要随时告诉我。 => OK. I will not register that report ({cancelled}). Write any time you need us.
  好的，这件先放下。以前登记过的、投过的票都还在，有事随时告诉我。 => OK. We will leave this for now. Your earlier tickets and votes are still there. Write any time you need us.
  闲聊 => chat
  我是社区的机器人，在呢。小区里哪里不方便，直接告诉我在哪里、怎么了就行。 => I am the community's automatic assistant, and I am here. For any problem on the estate, just tell me what is wrong and where.
  急单登记好了 => urgent ticket
  正在发消息叫{ticket.office}的人马上来，编号 {ticket.number}。 => I am messaging our staff to come at once: ticket {ticket.number}.
  编号 {ticket.number}，现在没有能直接叫到的人。值班电话 {office.night_phone}。 => This is ticket {ticket.number}. I cannot reach anybody directly right now. Our duty phone is {office.night_phone}.
  编号 {ticket.number}，现在没有能直接叫到的人，我们接着找。 => This is ticket {ticket.number}. I cannot reach anybody directly right now. We keep trying.
  还在危险里 => ongoing emergency
  {place}，记到编号 {ticket.number} 上了。 => Added to ticket {ticket.number}: {place}.
  社区还没有叫到人，值班电话 {office.night_phone}。 => We have not reached anybody yet. Our duty phone is {office.night_phone}.
  您的话记下了。社区还没有叫到人，我们接着找。 => I have noted your message. We have not reached anybody yet, and keep trying.
  已经替您催了{ticket.office}。 => I have chased our staff for you.
  我在听，您的话工作人员也看得到。 => I am listening, and our staff can read your messages too.
  谢谢您还愿意跟我说，想说什么都可以接着说。 => Thank you for still talking to me. You can go on and say anything you like.
  我听到了。不管是什么事，您都没有给我们添麻烦。 => I hear you. Whatever it is, you are no trouble to us.
  您的话{ticket.office}看得到。 => Our staff can read your message.
  紧急情况 => emergency
  在哪里？说楼号单元。 => Where is it? Give the building and unit.
  地点还没记上，知道了马上告诉我。 => I do not have the place yet. Tell me as soon as you know.
  没听明白 => unclear message
  您请说，具体是什么情况，在哪里？ => Please go ahead. What exactly is wrong, and where?
  先保命 => first aid
  刚才说的 => follow-up
  撤回以后就不派人了。 => Once it is cancelled, nobody will be sent.
  您说的是哪一件？都不是就回复“都不是”。 => Which one do you mean? If none of them, write "no".
  好的。要报新的事，告诉我在哪里、怎么了就行。 => OK. To report something new, just tell me what is wrong and where.
  编号 {ticket.number}（{ticket.title}）已经撤回了。还要处理的话，跟我说“恢复”就行。 => Ticket {ticket.number} ({ticket.title}) has been cancelled. If you still need it, write "restore".
  对不起，给您添堵了。您的话记到编号 {ticket.number}（{ticket.title}）上，也标给工作人员了，请他们专门看一下再答复您。 => I am sorry for the upset. I have added your message to ticket {ticket.number} ({ticket.title}) and flagged it, asking our staff to look into it and answer you.
  现在的情况：{ticket.line} => As things stand: {ticket.line}
  明白，这个不能等。编号 {ticket.number}（{ticket.title}）改成当天要办的事了，{ticket.office}最晚{ticket.due}要有下一步。 => I understand, this cannot wait. Ticket {ticket.number} ({ticket.title}) is now a same-day job. Our staff should take the next step by {ticket.due}.
  各小区不一样。您问的是哪个小区？ => That depends on the estate. Which estate do you mean?
  请说一下小区的名字，我好给您查。 => Please tell me the name of the estate, so that I can look it up.
  着急的话，请直接打电话 {office.night_phone}。 => If it is urgent, please call {office.night_phone}.
  改好了，编号 {ticket.number} 按“{ticket.title}”办，由{ticket.office}负责。 => Changed. Ticket {ticket.number} is now handled as "{ticket.title}", by {ticket.office}.
  照片收到了，已加到编号 {ticket.number}（{ticket.title}）。 => I have added your photo to ticket {ticket.number} ({ticket.title}).
  好的，编号 {ticket.number}（{ticket.title}）撤回了，不派人来。要是撤错了，24 小时内跟我说“恢复”就行。 => OK. Ticket {ticket.number} ({ticket.title}) is cancelled, and nobody will be sent. If that was a mistake, write "restore" within 24 hours.
  编号 {ticket.number}（{ticket.title}）已经撤不回来了。您的话记下了，{ticket.office}看得到。 => Ticket {ticket.number} ({ticket.title}) can no longer be cancelled. I have noted your message, and our staff can read it.
  改好了，编号 {ticket.number}（{ticket.title}）的地点是{place}。 => Changed. The place for ticket {ticket.number} ({ticket.title}) is {place}.
  太好了，编号 {ticket.number}（{ticket.title}）办好了就好。 => Lovely, I am glad ticket {ticket.number} ({ticket.title}) is sorted.
  太好了！我告诉{ticket.office}，编号 {ticket.number}（{ticket.title}）核实后办结。 => Lovely! I will tell our staff, who will check and then close ticket {ticket.number} ({ticket.title}).
  要不要重新打开 => whether to reopen
  是编号 {ticket.number}（{ticket.title}）没弄好吗？回复“是”，我马上重新打开，请他们再来。还没看的话，看过再告诉我。 => Is ticket {ticket.number} ({ticket.title}) not fixed? Write "yes" and I will reopen it now and ask them to come again. If you have not looked yet, tell me once you have.
  对不起，让您又费心了。编号 {ticket.number} 已经重新打开，{ticket.office}会再来处理。 => I am sorry for the extra trouble. Ticket {ticket.number} is open again, and our staff will come back to deal with it.
  好的。是别的事的话，告诉我在哪里、怎么了就行。 => OK. If it is something else, just tell me what is wrong and where.
  知道您着急，我已经替您催了{ticket.office}。 => I know it is pressing. I have reminded our staff.
  让您久等了，我已经替您催了{ticket.office}。 => Sorry to keep you waiting. I have chased our staff for you.
  {ticket.line}。 => {ticket.line}
  着急就回复“人工”。 => If it is urgent, write "person".
  好的，您说的时间已经记到编号 {ticket.number}（{ticket.title}），{ticket.office}安排的时候看得到。 => OK. I have added the time you gave to ticket {ticket.number} ({ticket.title}). Our staff can see it when they plan the work.
  这个要问{ticket.office}，我把您的问题记到编号 {ticket.number} 上了，请他们答复您。 => That is a question for our staff. I have added it to ticket {ticket.number} and asked them to answer you.
  明白，您不想让对方知道。这句话写在编号 {ticket.number} 上了，办事的人看得到。 => I understand you do not want the other side to know. That is written on ticket {ticket.number}, where the people handling it can see it.
  好的，已经记到编号 {ticket.number}。 => OK. Added to ticket {ticket.number}.
  好的，已经记到编号 {ticket.number}（{ticket.title}），{ticket.office}能看到。 => OK. Added to ticket {ticket.number} ({ticket.title}), where our staff can see it.
  要是说的别的事，告诉我在哪里、怎么了就行。 => If you meant something else, just tell me what is wrong and where.
  问候 => greeting
  您好，我在。有事直接说在哪里、怎么了就行，比如“3号楼2单元楼道灯坏了”。 => Hello, I am here. Just tell me what is wrong and where, such as "The stair light in building 3, unit 2 is broken".
  帮助 => help
  您可以这样用我： => Here is how I can help:
  · 报修、反映问题：直接说，比如“3号楼2单元楼道灯坏了” => · To report a problem: just tell me, such as "The stair light in building 3, unit 2 is broken"
  · 看办到哪一步：回复“查进度”，或者回复编号 => · To check progress: write "status", or the ticket number
  · 大家的事：回复“议题”“活动”，或者说“我提议……” => -
  · 登记或更换住址：回复“换地址” => · To set or change your address: write, for example, "I live in building 3, unit 2, room 501"
  · 找工作人员：回复“人工” => · To reach our staff: write "person"
  · 说错了：直接说“不对，是3单元”，或者回复“上一步” => · To correct a mistake: just say "No, I meant unit 3", or write "back"
  · 不想登记了：回复“取消” => · To stop a report: write "cancel"
  登记住址 => home address
  好的，您住几号楼几单元？比如“3号楼2单元501”。 => OK. Which building and unit do you live in? For example, "I live in building 3, unit 2, room 501".
  记下了，您住在{place}。以后报修不用再说地址，搬家了告诉我一声。 => Noted, you live in {place}. You need not give your address again when you report a problem. Let me know if you move.
  人工 => staff help
  已经帮您转给工作人员，看到后会在这里回复您。您可以先把事情写下来。想让我继续登记，回复“机器人”。 => I have passed you to our staff and asked them to answer here. You can write down your question now.
  现在不是上班时间，工作人员{office.next}上班。有危险请马上打 119、110 或 120。 => The office is closed now. Our staff are back {office.next}. If anybody is in danger, call 119 (fire), 120 (ambulance) or 110 (police) now.
  好的，我们重新来。 => OK. Let us start again.
  说不清也没关系，回复“人工”，工作人员会来帮您。 => It is fine if it is hard to explain. Write "person" and our staff will help you.
  我请工作人员直接联系您，您说的都记下了，看到后会在这里回复您。 => I have noted all you said, and asked our staff to contact you directly and answer here.
  您说的是哪里？ => Which place do you mean?
  {place}的几单元？不在楼里的话，说一下大概位置就行。 => Which unit of {place}? If it is not indoors, just say roughly where.
  {place}的哪里？请说楼号和单元号，比如“3号楼2单元”；不在楼里就说大概位置。 => Where in {place}? Please give the building and unit, such as "building 3, unit 2". If it is not indoors, say roughly where.
  您说了不止一件事，咱们一件一件来。 => You mentioned more than one thing. Let us take them one at a time.
  回复“是”就登记；哪里不对，直接告诉我。 => Write "yes" to register it. If anything is wrong, just tell me.
  好的，哪里要改？回复数字，或者直接说对的。 => OK. What needs changing? Reply with the number, or just give the right answer.
  好的，{label}改成“{value}”。 => OK. I have changed the {label} to "{value}".
  好的，{label}重新说一下。 => OK. Please give the {label} again.
  这已经是第一个问题了。 => This is already the first question.
  刚才的已经登记了，要改请回复“人工”告诉工作人员。 => That is already registered. To change it, write "person" to tell our staff.
  {title}我也记下了，先把这件说完。 => I have noted the other matter ({title}) too. Let us finish this one first.
  您刚才还说：“{words}”。 => You also said: "{words}".
  （您上次没说完的{title}还留着，回复“继续”就接着来。） => (Your unfinished report ({title}) is still here. Write "continue" to carry on.)
  好的，接着说{title}。 => OK. Let us carry on with your report ({title}).
  没有说到一半的事。哪里不方便，直接跟我说就行。 => There is nothing unfinished. If anything is wrong, just tell me.
  您刚才说的{title}还差一点就登记好了： => Your report ({title}) is not quite registered yet:
  地点按您住的{place}登记。要是不对，直接告诉我在哪里。 => I have used your home address, {place}. If that is wrong, just tell me where it is.
  记下了。 => Noted.
  照片收到了。 => I have your photo.
  抱歉，刚才那件事我没接上，麻烦您再说一遍。 => Sorry, I lost track of that. Please tell me again.
  麻烦您用文字说一下。 => Please put it in writing.
  打几个字就行。 => A few typed words are enough.
  抱歉，我还是没看懂。 => Sorry, I still do not understand.
  没关系，回复前面的数字就行。 => No problem. Just reply with the number in front.
  请回复选项前面的数字，比如“1”。 => Please reply with the number of your choice, such as "1".
  抱歉，我还是没听懂是哪一个。 => Sorry, I still cannot tell which one you mean.
  回复“是”或者“不是”就行。 => Just write "yes" or "no".
  是的话回复 1，不是回复 2。 => Reply 1 for yes, or 2 for no.
  抱歉，我还是没听懂。 => Sorry, I still do not understand.
  和邻居报的是同一件事，回复“是”，不用再登记；不是，回复“不是”，我单独给您登记。 => If it is the same problem as your neighbour's, write "yes", and there is no need to register it again. If not, write "no" and I will register yours separately.
  同一件事回复 1，另一件事回复 2。 => Reply 1 for the same problem, or 2 for a different one.
  请回复一个数字。 => Please reply with a number.
  只要一个数字就行，大概也可以。 => Just one number is enough. A rough one is fine.
  抱歉，我还是没看懂数字。 => Sorry, I still cannot make out the number.
  这个号码好像不对，请再发一遍，手机号是 11 位。 => That number does not look right. Please send it again. A mobile number has 11 digits.
  请只发电话号码。 => Please send only the phone number.
  抱歉，号码我还是没认出来。 => Sorry, I still cannot make out the phone number.
  什么时间？比如“明天下午三点”。 => What time? For example, "tomorrow at 3 pm".
  说个大概也行，比如“周六上午”。 => A rough time is fine, such as "Saturday morning".
  抱歉，时间我还是没听懂。 => Sorry, I still do not understand the time.
  我还没找到是哪里。请说楼号和单元号，比如“3号楼2单元”；不在楼里就说个大概位置。 => I have not found the place yet. Please give the building and unit, such as "building 3, unit 2". If it is not indoors, say roughly where.
  说最近的楼号也行。 => The nearest building number is fine too.
  抱歉，地方我还是没听懂。 => Sorry, I still do not understand where it is.
  请发一张照片，或者回复“没有”。 => Please send a photo, or write "no".
  点聊天框右边的“＋”就能发照片；没有就回复“没有”。 => Tap "+" to the right of the chat box to send a photo. If you have none, write "no".
  抱歉，我只等一张照片。 => Sorry, I am only waiting for a photo.
  请点“＋”里的“位置”发给我，或者打字说在哪里。 => Please tap "+" and send me the "Location", or type where it is.
  打几个字说在哪里就行。 => Just type a few words to say where it is.
  抱歉，位置我还是没看懂。 => Sorry, I still do not understand the location.
  请回复 1 到 5 的数字，5 是非常满意。 => Please reply with a number from 1 to 5, where 5 is very satisfied.
  一个数字就行，比如“5”。 => One number is enough, such as "5".
  抱歉，我还是没看懂分数。 => Sorry, I still do not understand the score.
  隐私说明 => privacy notice
  您发来的内容只用来办您的事，社区工作人员和办这件事的人看得到。 => What you send is used only to deal with your matter. Community staff and the people handling it can see it.
  社区如果接了大模型，您的文字会先遮住姓名、电话、门牌再交给它，用来听懂您的话、照社区的资料回答问题、把回复说得更贴切、帮工作人员起草回复和概括对话。 => If the community uses a large AI model, names, phone numbers and door numbers are masked before your text goes to it. It is used to understand you, answer questions from the community's documents, word replies, and help staff draft replies and summarise conversations.
  如果接了语音识别，录音会交给它转成文字。 => If speech recognition is in use, recordings are sent to it to be turned into text.
  想查看或删除自己的信息，请回复“人工”。 => To see or delete your information, write "person".
  查进度 => status
  您在这里还没有登记过事情。告诉我在哪里、怎么了，我马上登记。 => You have no tickets here yet. Tell me what is wrong and where, and I will register it now.
  您登记的事情： => Your tickets:
  登记好了 => registration
  着急请打 {office.night_phone}，今天没人能接单了。 => If it is urgent, call {office.night_phone}. Nobody is on duty to take this today.
  今天没人能接单了，着急请直接联系{ticket.office}。 => Nobody is on duty to take this today. If it is urgent, please contact {ticket.office} directly.
  登记好了，编号 {ticket.number}（{about}）。{ticket.office}最晚{ticket.due}接单。 => Registered as ticket {ticket.number} ({about}). Our staff should accept it by {ticket.due}.
  登记好了，编号 {ticket.number}（{about}）。已经通知人了，{ticket.office}最晚{ticket.due}接单。 => Registered as ticket {ticket.number} ({about}). Our staff have been told, and should accept it by {ticket.due}.
  登记好了，编号 {ticket.number}（{about}）。{ticket.office}最晚应在{ticket.due}接单。 => Registered as ticket {ticket.number} ({about}). Our staff should accept it by {ticket.due}.
  着急的话，请直接去找他们。 => If it is urgent, please go and see them directly.
  有进展我告诉您。 => Write "status" for news.
  有照片直接发来就行。 => If you have a photo, just send it.
  师傅可能要进屋，方便的话发个电话号码给我。 => The repairer may need to come in. If you can, please send me a phone number.
  收到照片 => photo
  照片收到了。这是哪里、怎么了？跟我说一声，我来登记。 => I have your photo. Tell me what is wrong and where, and I will register it.
  满意度 => rating
  请给这次打个分：回复 1 到 5 的数字，5 是非常满意。 => How did we do? Reply with a number from 1 to 5, where 5 is very satisfied.
  请回复 1 到 5 的数字，5 是非常满意，1 是非常不满意。 => Please reply with a number from 1 to 5, where 5 is very satisfied and 1 is very dissatisfied.
  对不起，编号 {ticket.number} 没让您满意。已经重新打开，往上报了一级，请工作人员来跟进。 => I am sorry you are not happy with ticket {ticket.number}. It is open again and has gone up one level, for our staff to follow up.
  对不起，编号 {ticket.number} 没让您满意。您的意见记下了，请工作人员来跟进。 => I am sorry you are not happy with ticket {ticket.number}. I have noted your view and asked our staff to follow up.
  哪里没办好？说一句，工作人员会看到；不想说就回复“没有”。 => What went wrong? Tell me briefly and our staff will see it. If you would rather not say, write "no".
  记下了，工作人员会尽快联系您。 => Noted. Our staff are asked to contact you as soon as they can.
  谢谢您给编号 {ticket.number} 打了 {score} 分。还有什么想说的吗？没有就回复“没有”。 => Thank you for giving ticket {ticket.number} a score of {score}. Is there anything to add? If not, write "no".
  3 分记下了。这次没让您完全满意，抱歉。要是还没办好，回复“没修好”，我请他们再来。 => I have noted your score of 3. Sorry you were not fully satisfied. If the problem remains, write "not fixed" and I will ask them to come again.
  {score} 分和您的话都记下了，工作人员看得到。谢谢您，祝您生活顺心。 => I have noted your score of {score} and your comment, and our staff can see them. Thank you, and all the best.
  {score} 分记下了。谢谢您，祝您生活顺心。 => I have noted your score of {score}. Thank you, and all the best.
  道谢 => thanks
  不客气，有事随时找我。 => You are welcome. Write any time you need us.
  好的，有事随时找我。 => OK. Write any time you need us.
  查编号 => ticket look-up
  问这张单 => ticket question
  登记上了，{ticket.line}。 => Yes, it is registered. {ticket.line}
  让您久等了，这件事已经过了时限，我替您催了{ticket.office}。{ticket.line}。 => Sorry to keep you waiting. This is overdue, and I have chased our staff for you. {ticket.line}
  编号 {ticket.number}（{ticket.title}）{ticket.office}最晚{ticket.due}接单，最晚{ticket.done}办好。接了单我马上告诉您。 => Our staff should accept ticket {ticket.number} ({ticket.title}) by {ticket.due}, and finish it by {ticket.done}. Write "status" for news.
  编号 {ticket.number}（{ticket.title}）{ticket.assignee}已经接单了，最晚{ticket.done}办好。具体几点到我还不知道，有消息马上告诉您。 => Ticket {ticket.number} ({ticket.title}) has been accepted by {ticket.assignee}, and should be done by {ticket.done}. I do not know yet what time they will come. Write "status" for news.
  有进展、办好了，我都在这里告诉您，您也可以随时回复“进度”查看。这句话也记到编号 {ticket.number} 上了。 => Write "status" for news at any time. I have added your message to ticket {ticket.number} too.
  别的居民看不到是谁反映的，只有工作人员看得到。您的顾虑我也记到编号 {ticket.number} 上了。 => Other residents cannot see who reported it. Only staff can. I have added your concern to ticket {ticket.number} too.
  费用我说不准，已记到编号 {ticket.number} 上，请{ticket.office}答复您。 => I cannot be sure about the cost. I have added your question to ticket {ticket.number} and asked our staff to answer you.
  家里用不用留人，要问{ticket.office}。您的问题记到编号 {ticket.number} 上了，请他们答复您。 => Whether somebody needs to be at home is a question for our staff. I have added it to ticket {ticket.number} and asked them to answer you.
  编号 {ticket.number}（{ticket.title}）由{ticket.office}负责，谁来办，接了单我告诉您。您问的我也记到单上了，请他们答复您。 => Ticket {ticket.number} ({ticket.title}) is with {ticket.office}. Who will do it is known once it is accepted. I have added your question to the ticket and asked them to answer you. Write "status" for news.
  编号 {ticket.number}（{ticket.title}）是{ticket.office}的{ticket.assignee}在办。您问的我记到单上了，请他们答复您。 => Ticket {ticket.number} ({ticket.title}) is being handled by {ticket.assignee} of {ticket.office}. I have added your question to the ticket and asked them to answer you.
  看不了的消息 => unreadable message
  这种消息我还看不懂。麻烦您打几个字，或者拍张照片；找工作人员请回复“人工”。 => I cannot read this kind of message yet. Please type a few words or send a photo. To reach our staff, write "person".
  听不懂的语音 => voice message
  方便的话，请打几个字回答。 => If you can, please type your answer.
  哪一类 => category
  想快一点，可以打几个字，或者回复数字： => To speed things up, type a few words or reply with a number:
  灯不亮 => light not working
  停车 => parking
  充电 => charging
  噪音 => noise
  都不是，请工作人员听 => none of these, ask staff to listen
  请回复 1 到 6 中的一个数字；回复“6”，我请工作人员来听。 => Please reply with a number from 1 to 6. Reply "6" and I will ask our staff to listen.
  好的，工作人员听到后会在这里回复您。 => OK. I have asked our staff to listen and answer you here.
  等待人工 => wait for staff
  您的话工作人员都能看到，看到后会在这里回复您。 => Our staff can read all your messages, and are asked to answer you here.
  上下楼请打着手电，扶好扶手。 => Please use a torch on the stairs and hold the handrail.
  天黑尽量走有灯的路。 => After dark, keep to lit paths where you can.
  别碰它，也别从下面走。 => Do not touch it or walk under it.
  先别自己动那辆车。 => Please do not move that vehicle yourself for now.
  先别自己硬挪，免得碰坏、碰伤。 => Please do not force it out of the way yourself, in case of damage or injury.
  方便的话拍张照片发来。 => If you can, please send a photo.
  别跟车抢行，也别用手抬杆。 => Do not rush through behind another car or lift the barrier by hand.
  先别用也别碰，冒烟起火马上打 119。 => Do not use or touch it for now. If there is smoke or fire, call 119 at once.
  别自己去拔线或剪线。 => Do not unplug or cut the cable yourself.
  别自己动手，冒烟起火马上打 119。 => Do not deal with it yourself. If there is smoke or fire, call 119 at once.
  要是有人困在里面，马上告诉我。 => If anybody is trapped inside, tell me at once.
  查好之前先别坐这部电梯。 => Do not use this lift until it has been checked.
  别用手或身体挡门、扒门。 => Do not block or force the doors with your hands or body.
  请把水龙头关好，免得来水时跑水。 => Please turn the taps off, so that nothing floods when the water comes back.
  查清之前先别喝这个水。 => Do not drink the water until it has been checked.
  能关水阀就先关上，别碰沾了水的电器和插座。 => Turn off the water valve if you can. Do not touch wet appliances or sockets.
  别自己拆电表箱。 => Do not open up the meter box yourself.
  别碰那里的电线和插座，冒烟起火马上打 119。 => Do not touch the wires or sockets there. If there is smoke or fire, call 119 at once.
  先关好灶具的阀门；闻到燃气味别动火，到屋外打电话。 => First turn off the cooker's gas valve. If you smell gas, light no flame, and go outside to phone.
  别动火、别开关电器，开窗关阀，到屋外打燃气公司电话。 => Do not light a flame or switch anything electrical on or off. Open the windows, turn off the valve, and call the gas company from outside.
  别自己放暖气里的水。 => Do not drain water from the heating yourself.
  水可能很烫，别用手堵。 => The water may be very hot. Do not try to stop it with your hands.
  请绕开走，也提醒老人和孩子。 => Please walk round it, and warn older people and children.
  通好之前先别往下水道放水。 => Do not run water down the drain until it is cleared.
  请绕开走，别接触污水。 => Please walk round it, and do not touch the sewage.
  人和车都别靠近。 => Keep people and vehicles away from it.
  尽量绕开走，当心滑倒。 => Walk round it if you can, and take care not to slip.
  离远一点，别自己捅或抓。 => Keep well away. Do not poke or try to catch anything yourself.
  请绕开走，别用手捡。 => Please walk round it, and do not pick anything up by hand.
  冒烟起火马上打 119。 => If there is smoke or fire, call 119 at once.
  别硬撬门。 => Do not force the door.
  别从下面走，也别在下面停车。 => Do not walk or park under it.
  别自己上前。正在发生或者丢了东西，请打 110。 => Do not approach anybody yourself. If it is happening now or something has been stolen, call 110 (police).
  先别靠近，也提醒老人和孩子。 => Keep away for now, and warn older people and children.
  别进施工的地方，也别和对方争。 => Do not go into the work area or argue with the people there.
  离它远一点。被咬伤抓伤，用肥皂水冲 15 分钟，马上就医。 => Keep well away from it. If bitten or scratched, wash with soap and running water for 15 minutes and see a doctor at once.
  公共部位的维修不收钱。 => Repairs in shared areas are free of charge.
  不用留人，师傅不进屋。 => Nobody needs to be at home. The repairer will not come in.
  编号 {number} {title}（{place}）{text} => ticket {number} ({title}, {place}) {text}
  {position}. 编号 {number} {title}（{place}）{text} => {position}. Ticket {number} ({title}, {place}) {text}
  编号 {number} {line} => {line}
  You can also write in English. What is wrong, and where? => -
  You can also write in English what is wrong and where. In an emergency, call 119 (fire), 120 (ambulance) or 110 (police). => In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
  社区 => the community office
