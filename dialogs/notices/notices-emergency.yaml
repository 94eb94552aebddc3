# 转了人工，工作人员有几分钟没说话了。
support-with-staff: 我在。您的话工作人员看得到，可能一时没顾上回，想说什么都可以接着说。
# 心理援助热线。本地另有号码，就改这里。
crisis-number: "12356"
helpline-crisis: 心理援助热线 {phone} 现在就可以打；有生命危险请打 120 或 110。
# 跟在急救卡后面的话：卡上没有热线，却有人想轻生；卡上没有 120，却有人伤了、病了。
helpline-brief: 心理援助 {phone}。
emergency-ambulance: 叫急救打 120。
emergency-ambulance-called: 有人伤了、病了，也要告诉接警的人。
# 又有人行凶，又有烟火、煤气：一张卡叫人躲，一张叫人走。
emergency-escape: 烟火、煤气到了身边就别再躲，避开对方逃，别点火、别碰开关。
# 现场危险，再提醒急救时放在前面。
emergency-once-safe: 安全了再急救：
# 居民刚说打过 119、120 或 110。
helpline-called: 电话保持畅通，照接警的人说的做。
# 居民说的事卡上没有，回话又不长，就加一句。
emergency-unsure: 拿不准的事，问接警的人。
# emergency-unreached 和 emergency-unaccepted 里的这一句不发，换成急救卡的话，别的话照发。
emergency-numbers: 请别等，有危险马上打电话：着火 119，急救 120，报警 110。
emergency-night-phone: 值班电话 {phone}。
# 有警报时，哪句话也不用这几个字开头，免得像是同意了居民的打算。
emergency-no-consent: 好的，
# 有警报时用的短说法。
emergency-where: 在哪里？说楼号单元。
voice-heard: 您之前的语音听清了：“{text}”。
voice-received-brief: 语音我还听不懂，已经转给工作人员听。
# 原有的一单成了急事，居民又说了更细的地点。
emergency-place: 地点记的是{ticket.place}。
# 有几个小区的时候：不知道是哪一个就问；按住址猜的，请居民核对。
emergency-estate: 是哪个小区？
estate-check: 地点记的是{place}，对吗？不对就告诉我是哪个小区。
estate-denied-words: 不是/不是的/不对/不对的/错了/不是这个小区/不在这个小区/no/wrong
# 想轻生的人说没事，机器人不追问；他自己说了这些话，别的事才照常办。警报还是只有工作人员能解除。
all-clear-words: 没有危险/没危险/没有危险了/没危险了
