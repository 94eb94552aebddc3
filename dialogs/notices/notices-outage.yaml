# 停水、停电、停梯、停气、停暖的通知。一行里的空都没有内容，这一行就不发。
# {title} 停什么、{place} 范围、{time} 起止时间、{due} 结束时间、{summary} 说明、{text} 下面 -advice 里的提醒（海报上也印它）。
# {name} 发通知的单位。
outage-announced: |-
  {title}通知：{place}，{time}。
  {summary}
  {text}
  给您添麻烦了。
  发布单位：{name}
outage-changed: |-
  {title}通知有改动，请以这条为准：{place}，{time}。
  {summary}
  {text}
  发布单位：{name}
outage-restored: "{place}的{title}提前结束了。您那里要是还没恢复，回复“{title}了”，我来登记。"
outage-over: 按通知，{place}的{title}到{due}结束，现在应该恢复了。您那里要是还没恢复，回复“{title}了”，我来登记。
outage-cancelled: |-
  {place}{time}的{title}通知取消了。
  原因：{note}
# 提前发的通知，开始的时候再提醒一次；夜里开始的，头天晚上提醒。
outage-reminder: |-
  提醒您：{place}{title}，{time}。
  {summary}
  {text}
outage-excluded: "{title}通知有改动：范围改成{place}，不包括您家了。"
outage-elsewhere: 按您现在的住址，{place}的{title}不涉及您家。
# 一条通知结束了，居民家里还有另一条时发这个。{place}、{time} 是还有效的那条，{note} 是下面 outage-other- 开头的话。
outage-continues: |-
  请留意，这条{title}通知仍然有效：{place}，{time}。
  {summary}
  {note}
outage-other-ended: 另一条（{place}，{time}）已经结束。
outage-other-cancelled: |-
  取消的是另一条（{place}，{time}）。
  原因：{note}
outage-other-elsewhere: 另一条（{place}）不涉及您家。
# 居民还有别的通知时，加在每条消息后面。
outage-also: 另有一条{title}通知照旧：{place}，{time}。
# 加在模板消息的第一个 thing 字段前面。
label-outage-announced: 通知：
label-outage-changed: 有改动：
label-outage-restored: 提前结束：
label-outage-over: 应已恢复：
label-outage-cancelled: 取消了：
label-outage-reminder: 提醒：
label-outage-continues: 仍然有效：
label-outage-excluded: 不涉及您家了：
label-outage-elsewhere: 不涉及您家：
outage-everywhere: 全社区
outage-before: 改动以前：{place}，{time}

# 居民来问、来报的时候。{list} 是下面的 outage-line，一个通知一段。
outage-line: |-
  {place}{title}，{time}。
  {summary}
outage-answer: |-
  {name}有通知：{list}
  {text}
  您遇到的和通知对不上，回复“报修”，我来登记。
outage-explained: |-
  给您添麻烦了，{name}有通知：{list}
  {text}
  有消息马上告诉您。这次先不登记；要是只有您家这样，或者还有别的毛病，回复“报修”，我来登记。
outage-mention: |-
  {name}有通知：{list}
  {text}
# 没有发过通知，上传的资料里却写着。outage-question：拿这句话去查资料；{summary}：查到的话；{note}：资料的标题。
outage-question: 什么时候{title}
outage-document: |-
  {summary}
  （依据：{note}）
  要是您家的情况和这里写的对不上，回复“报修”，我来登记。
outage-document-mention: "{summary}（依据：{note}）"
outage-none: 社区眼下没有{title}通知，临时出的故障我不一定知道。要是已经停了，回复“报修”，我来登记。
outage-none-there: 社区眼下没有{place}的{title}通知，临时出的故障我不一定知道。要是已经停了，回复“报修”，我来登记。
outage-unannounced: 社区眼下没有这里的{title}通知，我先按故障登记。
outage-register-options: 报修/我要报修/要报修/登记/帮我登记/要登记/停了/已经停了/是停了/只有我家/就我家
outage-register: 好的。
outage-list-words: 通知/社区通知/有什么通知/停水通知/停电通知/停水停电通知/停气通知/停暖通知/停梯通知
outage-list: "{name}有通知：{list}"
outage-list-empty: 您家附近眼下没有停水、停电这类通知。要是已经停了，直接告诉我，我来登记。
outage-list-empty-there: 社区眼下没有{place}的停水、停电这类通知。要是已经停了，直接告诉我，我来登记。

# 每一样：-title 名称；-advice 提醒；-report 居民回复“报修”时替他登记的话（带着“请派人来”，通知就不会再拦一次）；-names 居民怎么说它停了；-things 怎么叫这样东西。
outage-water-title: 停水
outage-water-advice: 请关好水龙头，免得来水时跑水。
outage-water-report: 停水了，请派人来
outage-water-names: 停水/没水/没有水/断水/水停了/自来水停/候来水/几点来水/啥时来水/几时来水/没来水/能来水/恢复供水
outage-water-things: 水/龙头/自来水/供水
outage-power-title: 停电
outage-power-advice: 停电前后别坐电梯。有人困在电梯里，马上打 119。家里有人离不开制氧机、呼吸机，请马上告诉社区，有危险先打 120。
outage-power-report: 停电了，请派人来
outage-power-names: 停电/没电/没有电/断电/电停了/候来电/几点来电/啥时来电/几时来电/没来电/能来电/恢复供电
outage-power-things: 电/供电/送电
outage-lift-title: 电梯停运
outage-lift-advice: 要是有人困在电梯里，马上打电梯里的救援电话或者 119。上下楼有困难，请告诉社区。
outage-lift-report: 电梯停运了，请派人来
outage-lift-names: 停梯/电梯停/电梯停运/电梯坏/电梯不能用/电梯用不了/电梯什么时候/电梯啥时候/电梯几点
outage-lift-things: 电梯
outage-gas-title: 停气
outage-gas-advice: 请关好灶具和阀门。闻到燃气味，别开灯别打火，先开窗、关总阀，出门再打燃气公司电话。
outage-gas-report: 停气了，没有燃气，请派人来
outage-gas-names: 停气/没气/燃气停/天然气停/煤气停/恢复供气
outage-gas-things: 气/灶/燃气/天然气/煤气/供气
outage-heating-title: 停暖
outage-heating-advice: 请注意保暖，别在屋里烧炭取暖。家里有老人、病人受不了冷，请告诉社区。
outage-heating-report: 暖气停了，请派人来
outage-heating-names: 停暖/暖气停/没暖气/没有暖气/暖气不热/恢复供暖
outage-heating-things: 暖气/供暖
# 一句话里说了两栋楼，就照常登记：通知可能只管其中一栋。
outage-buildings: 号楼/栋/幢/座
# 一句话里除了地点和上面的说法，只有下面这些词，才只用通知答复。多说了一个别的词，就照常登记。
# 别加“人”“在”“里”“有”“是”“不”这类可能说到险情的字。
outage-fillers: >-
  我/我们/咱/咱们/俺/家/家里/小区/楼/号楼/栋/幢/座/单元/室/一/二/三/四/五/六/七/八/九/十/这/这边/整/
  你好/您好/请问/问一下/谢谢/怎么/咋/怎么回事/咋回事/为什么/为啥/是不是/有没有/会不会/停不停/还没/还不/要/会/能/又/也/都/还/才/突然/
  什么时候/啥时候/啥时/几点/几时/多久/多长时间/哪天/到/从/开始/结束/现在/今天/今晚/明天/后天/最近/
  停/来/恢复/修好/好/用/通知/的/了/吗/么/嘛/呢/啊/呀/吧/啦
