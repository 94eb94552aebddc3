# Words that show danger to life, whatever the model says. Keep the list short: the model finds all other emergencies.

# By kind of emergency, with the number to call.
signs:
  fire:
    call: "119"
    words: [着火, 著火, 起火, 失火, 发生火灾, 烧起来, 燒起來, 燃起来, 烧着了, 冒烟, 冒煙, 冒黑烟, 浓烟, 濃煙, 糊味, 焦味, zhaohuo, fire,
      there is smoke, there's smoke, smell smoke, full of smoke, filled with smoke, thick smoke, black smoke, heavy smoke, lot of smoke, lots of smoke, much smoke, smoke everywhere, smoke coming, smoke is coming, smoke pouring]
  gas:
    call: "119"
    words: [煤气味, 煤氣味, 燃气味, 然气味, 瓦斯味, 煤气漏, 燃气漏, 然气漏, 漏煤气, 漏燃气, 煤气泄, 煤氣洩, 燃气泄, 然气泄, 煤气中毒, 一氧化碳中毒, gas leak, smell gas]
  lift:
    call: "110"
    words: [困在电梯, 困在電梯, 关在电梯, 被困电梯, 电梯困人, 電梯困人, stuck in the elevator, stuck in the lift, trapped in the elevator, trapped in the lift]
  injury:
    call: "120"
    words: [没有呼吸, 沒有呼吸, 没呼吸, 不呼吸, 停止呼吸, 呼吸停了, 没有心跳, 没心跳, 不省人事, not breathing,
      全身抽搐, 浑身抽搐, 四肢抽搐, 口吐白沫, 癫痫发作, 癫痫犯了, 犯癫痫, 羊癫疯犯, 犯羊癫疯, 羊角风犯, 犯羊角风, 高热惊厥, having a seizure]
  suicide:
    # For a witness. Somebody who may harm themselves gets the office's crisis-number.
    call: "110"
    words: [想自杀, 要自杀, 去自杀, 准备自杀, 打算自杀, 想自殺, 要自殺, 想轻生, 要轻生, 想自尽, 要自尽, 寻短见, 想自残, 要自残, 想跳楼, 要跳楼, 想上吊, 要上吊, 想割腕, 要割腕,
      结束自己的生命, 结束我的生命, 了结自己, 想伤害自己, 自杀的念头, 自杀的想法, kill myself]
  crime:
    call: "110"
    words: [有人打架, 有人在打架, 有人打人, 有人在打人, 有人斗殴, 打群架, 动粗, 有人动手, 有人行凶]
  missing:
    call: "110"
    words: [有人走失, 有人失踪, son is missing, daughter is missing, child is missing, kid is missing, mother is missing, father is missing]
  help:
    call: "119"
    words: [有人被困, 人被困住, 困在车里, 困在车内, jiuming]

# These are signs only if they are said of one of the "people": directly after them ("next") or anywhere behind them ("later").
# The "adverbs" are skipped.
personal:
  people: [外孙女, 孙女儿, 小孩子, 小朋友, 孩子, 小孩, 娃娃, 娃儿, 娃, 宝宝, 婴儿, 孙子, 孙女, 外孙, 儿子, 女儿, 闺女, 男孩, 女孩, 个仔,
    老爷子, 老头子, 老太太, 老婆子, 老人家, 老人, 老伴儿, 老伴, 老头, 爷爷, 奶奶, 外公, 外婆, 姥爷, 姥姥, 公公, 婆婆, 岳父, 岳母, 父亲, 母亲, 爸爸, 妈妈, 我爸, 我妈, 俺爹, 俺娘, 大爷, 大妈]
  adverbs: [突然, 忽然, 刚刚, 刚才, 一转眼, 一直, 已经, 正在, 开始, 发高烧, 发烧, 高烧, 烧得, 烧到, 仍然, 还是, 又, 也, 都, 还, 就, 刚, 仍, " "]
  next:
    injury: [抽风, 扯风, 在抽风, 抽起来, 抽过去, 抽了过去, 抽筋翻白眼]
    missing: [不见了, 不见啦, 不见咗, 唔见咗, 找不到了, 找不着了, 找不见了, 没影了, 走丢, 跑丢, 走失, 走散, 失踪, 失联]
  later:
    injury: [抽搐, 惊厥]
    missing: [现在没到家, 现在没回家, 现在没回来, 现在没有到家, 现在没有回家, 现在没有回来, 这会儿没到家, 这会儿没回, 至今未归, 一夜没回, 一夜未归, 一晚上没回, 一宿没回, 小时没回家, 小时了没回, 天黑了没回]

# Everyday words that contain a sign or overlap with one.
everyday: [打不着火, 点不着火, 打不起火, 点不起火, 打着火, 憋着火, 压着火, 着火锅, 起火锅, 着火车, 着火气, 冒烟花, 气得冒烟, 气冒烟, 嗓子冒烟, 嗓子都冒烟, 发烧起来, 暖气烧起来,
  打架子鼓, 动手脚, 动手术, 动手修, 动手做, 动手挖, 动手拆, 动手清, 动手扫, 动粗口, 跳楼价, 跳楼机, 上吊顶, 上吊灯, 上吊车, 上吊篮, 没有呼吸机, 没呼吸机, 没有呼吸困难, 没有呼吸道, fire extinguisher, fire door, fire drill, fire lane, fire exit, fire hydrant, fire safety, firework, firecracker, fired]

# These make a sign a figure of speech, so the bot asks: 慢得我都想跳楼. They do not if the message has an earnest word.
figures: [得想, 得我想, 得我都想, 得都想, 得人想, 得人都想, 得让人想, 得我真想, 得真想, 得我直想, 得直想, 得我快想, 的我想, 的我都想, 到想, 到我想, 到我都想, 到让人想, 简直想,
  着火似的, 着火了似的, 着火一样, 着火了一样, 起火似的, 起火一样, 失火似的, 失火一样, 烧起来似的, 烧起来一样, 烧着了似的, 烧着了一样]
earnest: [觉得, 感到, 真的, 难受, 难过, 痛, 疼, 病, 绝望, 抑郁, 崩溃, 哭, 活得, 活的, 活到, 活着, 想活, 活不, 逼, 打得, 打的, 打到, 欺负, 压得, 压力, 债, 楼顶, 天台, 窗台, 药, 刀, 绳, 遗书,
  是烟, 有烟, 多烟, 的烟, 大烟, 浓烟, 着烟, 烟味, 烟大, 烟很, 黑烟, 白烟, 呛, 火光, 火苗, 火星, 通红]

# Directly before a sign, these say that it is absent.
denials: [没, 没有, 沒, 沒有, 未, 不是, 不, 无, 没闻到, 没有闻到, 没看到, 没有看到, 没看见, 没有看见, 没见, 闻不到, "no ", "not ", "not on ", "not a "]

# Earlier in the same clause, these say that it has not happened.
conditions: [万一, 要是, 如果, 一旦, 假如, 假设, 若, 防止, 预防, 以防, 以免, 避免, 容易, 极易, "if "]

# A clause is hearsay if it has a word of "news", or one of "elsewhere" and one of "past". An enquiry with signs only in such clauses
# gets no question about danger, unless it has a word of "here".
hearsay:
  news: [新闻里, 新闻上, 新闻说, 新闻报, 报道, 网上说, 网上看]
  elsewhere: [隔壁小区, 别的小区, 其他小区, 对面小区, 附近小区, 旁边小区, 有个小区, 外地]
  past: [昨, 前天, 前几天, 前两天, 前阵, 上周, 上个, 上次, 去年]
  here: [也, 现在, 正在, 还在, 好像, 一样, 这样, 闻到, 闻着, 味, 响, 烫, 晕, 有烟, 怎么办, 咋办]

# Anywhere in the message, these leave open whether it is happening now. The bot then asks.
doubts: [是不是, 有没有, 会不会, 吗, 怕, 担心, 隐患, 差点, 非得, 非要, 才管, 演习, 演练, 新闻, 电视里, 电视上, 电视剧, 电视说, 看电视, 听说, 以为, 上次, 上回, 上周, 上个, 昨, 前天, 前几天, 前两天, 去年, 以前, 之前, 那天, 那次, 曾经, 过后, 灭了, 扑灭, 没事,
  修好, 出来了, 找到了, 找着了, 找回, 天天, 每天, 经常, 长期, 总是, 老是, 保险, 赔, 谢谢, 感谢,
  请问, 咨询, 建议, 投诉, 反映, 申请, 像, 其实, 错了, 虚惊, 做梦, 梦见, 梦到, 梦里, 个梦, 噩梦, 哪, 咋, 多少, 多长, 的事, 那事, 刚才说, 哈哈,
  # These can be read in two ways: 开关|着火, but 关着|火.
  关着火, 开着火, 看着火, 带着火, 窝着火, 点着火, 发起火, 一起火, 锅炉烧起来,
  # A burnt smell may be a cable or a dinner.
  糊味, 焦味]

# Longer words that contain a doubt or overlap with one, and doubt nothing.
not-doubts: [摄像, 录像, 佛像, 神像, 雕像, 画像, 音像, 保险丝, 保险盒, 保险柜, 保险箱, 保险杠, 保险开关, 油烟机, 天然气, 天花板, 天台, 次卧, 晚上回, 早上回, 马上回, 路上回, 过后门, 吗啡, 事务所,
  窜出来, 蹿出来, 冒出来, 喷出来, 烧出来, 飘出来, 涌出来, 漏出来, 没找到, 没找着]

# These smoke every day, so the bot asks, unless the message also has a word of "flames".
fumes: [烧烤, 烟囱, 油烟, 烧纸, 尾气]
flames: [着火, 著火, 起火, 失火, 火灾]
