# 给写英文的居民的话。english-X 代替名叫 X 的通知；工单的通知在这里没有的，用 english-update。
# {title}：类别和地点。{text}：下面 english-status- 的一句。{note}：工作人员写的话，不翻译。空着的一行不发。
english-line: Ticket {ticket.number} ({title}) {text}.
english-update: |-
  Ticket {ticket.number} ({title}) {text}.
  Note: {note}
english-dispatched: Ticket {ticket.number} ({title}) has gone to {staff.name}, who should accept it by {due}.
english-accepted: Ticket {ticket.number} ({title}) has been accepted by {staff.name}. It should be done by {due}.
english-escalated: Sorry, ticket {ticket.number} ({title}) is late. It has gone to a higher office, which should accept it by {due}.
english-still-unaccepted: Sorry, nobody has accepted ticket {ticket.number} ({title}) yet. We keep asking.
english-still-unresolved: Sorry, ticket {ticket.number} ({title}) is overdue. We keep asking.
english-staff-message: "{staff.name} writes about ticket {ticket.number}: {note}"
english-waiting-resident: "Ticket {ticket.number} ({title}) is waiting for your reply: {note}"
english-explained: "We are sorry, ticket {ticket.number} ({title}) ends without a repair. The reason: {note}"
english-still-fixed: Is ticket {ticket.number} ({title}) still fixed? If the problem is back, write "not fixed".
english-survey: How did we do? Reply 1 to 5 (5 is best), or "not fixed".
english-rating-words: Very dissatisfied/Dissatisfied/Neutral/Satisfied/Very satisfied
english-emergency-unaccepted: |-
  Sorry, none of our staff has taken ticket {ticket.number} yet. We keep trying, but do not wait for us.
  Our duty phone is {phone}.
english-passed-on: I have asked our staff to read this. In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
english-passed-on-too: Our staff will read it and answer you here if needed.
english-with-staff: Our staff can read this. In an emergency, do not wait for them, but call 119 (fire), 120 (ambulance) or 110 (police).
english-passed-to-staff: Our staff can read this, and will answer here.
english-still-with-staff: We have your messages. Our staff have not been able to answer yet.
english-still-waiting: Your earlier message is still waiting for our staff. They will answer here.
english-hand-back: This is the assistant again. Write any time you need us.
english-voice-received: I cannot understand voice messages, so our staff will listen to it. Please also type it. In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).

english-status-opened: is registered. Our staff should accept it by {due}
english-status-dispatched: is registered. Our staff should accept it by {due}
english-status-accepted: has been accepted. It should be done by {due}
english-status-in-progress: is being worked on. It should be done by {due}
english-status-waiting: is on hold until {due} at the latest
english-status-resolved: is resolved
english-status-fixed: is fixed and closed
english-status-explained: was closed without a repair
english-status-unconfirmed: is closed. If the problem remains, write "not fixed"
english-status-withdrawn: has been withdrawn
english-status-merged: is now handled together with another report of the same problem

# 脚本名/英文叫法。没写的就用脚本名。
english-titles: |-
  elevator/lift
  ev-charging/charging
  home-repair/repair in your flat
  water-power-gas-heating/water and utilities
  property-mgmt/property management
  security-fire/security and fire safety
  road-drainage/roads and drains
  policy-question/question
  illegal-building/unauthorised building work
# “小区和楼栋”里的名字或别名/英文叫法/别的英文叫法。从上往下，第一条合适的算数。
english-places: |-
  充电棚/charging shed/charging shelter/bike shed/ebike shed/bike shelter/bicycle shed/scooter shed/charging area/scooter charging station/bike charging station/shed/bike charging/ebike charging/ebike shelter
  地下车库/underground garage/garage/underground parking/underground car park/underground carpark/basement parking/basement car park/basement carpark/parking basement
  东门/east gate/E gate/east entrance/east exit/eastgate/eastern gate/eastern entrance
  西门/west gate/W gate/west entrance/west exit/westgate/western gate/western entrance
  南门/south gate/S gate/south entrance/south exit/southgate/southern gate/southern entrance
  北门/north gate/N gate/north entrance/north exit/northgate/northern gate/northern entrance
  正门/main gate/front gate/main entrance
  中心广场/central square/main square/the square/big square/public square/middle square/center square/centre square/plaza
  健身园/fitness area/fitness park/fitness corner/fitness equipment/fitness/workout/exercise park/gym/workout area/gym equipment/outdoor gym/exercise area/exercise equipment/exercise machines
  花廊/pergola/arcade/trellis/covered walkway/flower corridor
  地下车库/underground garage/underground/car park/carpark
  游乐场/playground
  篮球场/basketball court

# 说的是楼的哪一处：中文/英文说法。在楼外的不问单元；说是别处的，不用上一单的地点。
english-spots: |-
  楼道/stairs/stairwell/staircase/stairway/hallway/corridor/landing/lobby
  旁边/outside/in front of/behind/near/next to/beside/between/opposite/entrance of/by building/by block/by bldg/by the/path/road/fire lane/lawn/pavement/sidewalk/garden/parked
  别的地方/another building/other building/different building/another block/other block/another unit/other unit/somewhere else/elsewhere

# 报了危险以后每条回话的第一句，是模型照 emergency-cards.yaml 写的，没有医生、消防员看过。{phone} 是心理援助热线。
english-danger-general: "Call now: 119 (fire), 120 (ambulance) or 110 (police). Get to a safe place and take no risks."
# 只写了 SOS 的人也许不懂英文。
english-danger-unsure: 有危险马上打电话：急救 120，火警 119，报警 110。请告诉我在哪里、怎么了。
english-danger-fire: Call 119 now. Get out and stay out, do not use the lift, and put no water on oil or electrics. If smoke blocks the way, shut the door and call from a window.
english-danger-gas: Get everybody outside, then call 119 from there. Do not touch any switch, light a flame or go back in.
english-danger-carbon-monoxide: Get everybody into the open air and call 120 now. Do not go back in.
english-danger-live-wire: Call 119 now, and 120 if somebody is hurt. Keep away from the wires and any water, and touch nobody until the power is off.
english-danger-violence: Call 110 now, and 120 if somebody is hurt. Get away or lock yourself in, and do not confront anybody.
english-danger-collapse: Call 119 now, and 120 if somebody is hurt. Keep well away, and do not dig or pull anybody out.
english-danger-well: Call 119 and 120 now. Nobody must climb down, not even on a rope.
english-danger-cardiac-arrest: Call 120 now, on speaker. If they do not respond and are not breathing normally, lay them flat and push hard on the centre of the chest, twice a second, without stopping.
english-danger-drowning: Call 120 and 119 now. Stay out of the water and off the ice; hold out a pole or throw a rope.
english-danger-lift: Press the alarm button and call 110 now. Do not force the doors or climb out.
english-danger-smoke-in-lift: Call 119 now. In the lift, press the alarm, stay low and cover your nose and mouth. Do not force the doors or light a flame. Outside it, keep out of the smoke.
english-danger-flood: Call 119 now if anybody is trapped. Take the stairs to a higher floor, and keep away from the water, the garage and anything electric.
english-danger-height: Call 110 and 119 now. Do not shout, grab them or climb out after them.
english-danger-poisoning: Call 120 now, even if all seems well. Do not force vomiting or give anything to drink.
english-danger-self-harm: Thank you for telling me. Nobody should be alone with this, so ask somebody to come. Call the helpline {phone}, or 120 or 110 now if a life is at risk.
english-danger-choking: Call 120 now. If they cannot cough, lean them forward and strike firmly between the shoulder blades; if they stop responding, push hard and fast on the chest.
english-danger-burn: Call 120 now. Get away from the heat. Cool the burn under running water for 20 minutes, and put nothing on it.
english-danger-wound: Call 120 now. Press firmly on any bleeding except an eye, and do not move the person unless the spot is unsafe.
english-danger-maternal-bleeding: Call 120 now. The mother should lie on her left side and keep warm. Use a pad, put nothing inside, and pull on nothing. Press only on a wound elsewhere.
english-danger-illness: Call 120 now. No food, drink or driving. If somebody does not respond and is not breathing normally, push hard and fast on the centre of their chest.
english-danger-missing: Call 110 now; there is no need to wait 24 hours. Leave one adult where they were last seen.
english-standing: "If you have not done so yet: {text}"
english-afterwards: If it starts again or you are unsure, keep away and call 119 (fire), 120 (ambulance) or 110 (police).
english-helpline: Nobody should be alone with this. The helpline is {phone}.
# 现场危险，又有人伤了、病了：跟在现场那一句后面。
english-ambulance: Call 120 too.
english-first-aid-cardiac-arrest: If you safely can, push hard and fast on the chest if they are not breathing normally.
english-first-aid-choking: If you safely can, strike between the shoulder blades if they cannot cough.
english-first-aid-poisoning: Do not force vomiting or give anything to drink.
english-first-aid-burn: If you safely can, cool the burn under running water for 20 minutes.
english-first-aid-wound: If you safely can, press firmly on any bleeding except an eye.
english-first-aid-maternal-bleeding: In a safe spot, the mother should lie on her left side and keep warm.
english-first-aid-illness: If you safely can, push hard on the chest only if they neither respond nor breathe normally.

# 下面是认得的英文说法，用 / 隔开，不分大小写；长的写在前面。
# 看得出是英文的词。和拼音一样的（a、you、he、can）不要写。
english-common-words: the/is/are/was/were/been/has/have/my/our/it/it's/I/I'm/we/there/this/that/and/of/to/in/on/at/for/with/from/not/please/what/what's/when/where/how/why/does/do/can't/don't/doesn't/isn't/will/be/ticket/tickets/yet
# 整句话只有这些词才算。english-exact-X-words 和中文的 X-words 作用一样。
english-exact-yes-words: yes/yeah/yep/y/yes please/correct/confirm/that's right
english-exact-withdraw-words: cancel/cancel it/cancel ticket/cancel the ticket/cancel my ticket/please cancel/please cancel it/please cancel ticket/withdraw/withdraw it/withdraw ticket
english-exact-abandon-words: cancel/cancel it/drop it
english-exact-solved-words: fixed/it's fixed/it is fixed/solved/all good/close it
english-exact-restore-words: restore/restore it/restore ticket/undo
english-exact-all-words: both/all/all of them/both of them
english-exact-danger-words: help/emergency/it's an emergency/please help/hurry
english-exact-no-danger-words: no/nope/no danger/not an emergency/no emergency/it's not an emergency/nobody is hurt/no one is hurt/nobody is in danger/no one is in danger/everyone is fine/everyone is safe/false alarm/I'm fine/we're fine
english-exact-join-words: join
english-exact-other-matter-words: new problem/another problem/different problem/new issue/separate issue/separate problem/a separate problem/it's a separate problem/it's a different problem/new report
# 只有这些词的话不改语言，也不登记。
english-courtesy-words: thank you/very much/so much/a lot/got it/no problem/good morning/good afternoon/good evening/good night/well done/good job/great job/for your help/for the help/see you/I see/ok/okay/thanks/thx/cheers/very/good/great/nice/fine/perfect/cool/sure/yes/no/bye/goodbye/hello/hi/hey/help
# 只说这些词，是打招呼。
english-greeting-words: hello/hi/hey/help/good morning/good afternoon/good evening
# 只有这些词的话还没说是什么事。
english-opening-words: excuse me/is anyone there/anyone there/are you there/in English/I/I'd/we/would/like/want/need/have/to/a/an/the/report/repair/problem/issue/question/something/can/could/do/you/me/speak/English/please/there/get/check/any/is
english-status-words: any news/any updates/any update/an update/what's happening/what is happening/what's going on with/how long/when will/when is someone/when are you/when can/is it fixed/is it done/has it been fixed/is anyone coming/is someone coming/still waiting/my tickets/my ticket/my report/my request/status/progress/update/news
english-person-words: real person/to a person/with a person/talk to someone/talk to somebody/speak to someone/speak to somebody/speak with someone/talk with someone/talk to staff/speak to staff/member of staff/staff member/to the manager/to a manager/a human/customer service/live agent
# 只说这些词，也是找人。
english-staff-words: person/human/staff/agent/operator/manager/talk/connect/contact/transfer
english-not-fixed-words: not fixed/isn't fixed/wasn't fixed/not been fixed/not repaired/not solved/not resolved/still broken/still not/still no/still doesn't/still does not/still isn't/still dark/still out/still off/still leaking/still leaks/still dripping/still flickering/still there/still blocked/broken again/broke again/leaking again/out again/not working again/stopped working again/nobody came/no one came
# 不想评价。
english-no-rating-words: don't want to rate/do not want to rate/don't want to give a rating/rather not rate/won't rate/not going to rate/not rating/no rating/no survey/no more surveys/stop asking/don't ask/do not ask/stop messaging/leave me alone
# 和一个数字连在一起，是评分。
english-score-words: out of 5/I'd give/I give/I rate/stars/star/points/score/rating/it/you/a
# 问到地点时，是说和上一单同一个地方。
english-same-place-words: same place/same address/same building/same location
# 说有东西坏了。
english-fault-words: broken/broke/not working/isn't working/doesn't work/does not work/not work/don't work/won't/stopped/out of order/out of service/is out/are out/leak/leaks/leaking/dripping/blocked/blocking/clogged/stuck/dead/damaged/flickering/overflowing/parked/no water/no hot water/no power/no light/no heating
english-new-words: separate problem/new problem/another problem/different problem/new issue/another issue/separate issue/different issue/new report/new ticket/another thing
english-also-words: also/broken too/out too/as well/same problem/same thing/same in/another/by the way
english-correction-words: I meant/I mean/correction/wrong building/wrong unit/wrong address/my mistake/typo/not building/not in building/not unit/not room
english-address-words: building/block/bldg/unit/room/flat/apartment/floor/east/west/south/north/gate/underground/garage/central/square/it's/it/is/in/at/the/no/not/sorry/oops/actually/should be
# 没说地点时，用登记的住址。
english-home-words: my place/my house/my flat/my apartment/my home/my room/my kitchen/my bathroom/my toilet/my sink/my tap/my shower/my radiator/my ceiling/my socket/my bedroom/my balcony/my door/my building/our flat/our apartment/our kitchen/our bathroom/our building/at home
# “当天办”的单子之外，有这些词的也当天办。
english-today-words: burst/flooded/flooding/gushing/pouring/sewage/no water/no power/no electricity/no heating/power cut/power outage/blackout/pitch dark/pitch black/completely dark/all the lights/fire lane/fire exit/blocking my car/blocked in/in my parking/in my spot/in my space/through the ceiling/from the ceiling/exposed wire/exposed wires/wheelchair/locked out/heating is not working/heating is off/heating is broken/radiators are cold
# 也许有人有危险：有这些词的话不当闲聊。
english-worry-words: urgent/urgently/trapped/can't get out/cannot get out/hissing/rotten eggs/falling/melting/melted/swollen/knife/fight/fighting/threatening/threatened/bitten/bit/attacked/something is wrong/something wrong/wrong with my/my father/my mother/dad/mum/mom/grandma/grandpa/son/daughter/baby/child/toddler/fuse box/emergency/danger/dangerous/hurry/help me/help us/scared/hurt/injured/pain/sick/dizzy/blood/breathing/fell/fallen/smoke/burning/burnt/gas/shock/wire/wires/police/doctor/hospital/oxygen/screaming/die/dying
