# 看望独居的邻居时，对去的人和打电话的人说的话。一行里的空都没有内容，这一行就不发。
# 空：{name} 称呼、{place} 住处、{phone} 电话、{text} 家里人、{note} 要留意的、{staff.name} 微信联系不上的同事。
visit-door-options: |-
  见到人了/挺好的/人挺好/人没事/一切都好/都挺好
  没人应/没人
visit-phone-options: |-
  打通了/通了/接了
  没打通/没通/没接
visit-asked: |-
  今天请去看看{name}（{place}）。
  电话：{phone}
  留意：{note}
  去过了告诉我“见到人了”还是“没人应”。人要是不舒服，先打 120。
visit-waiting: |-
  {name}家没人应，记下了。两个小时后我再请您去一次。
  也可以先打个电话：{phone}
  闻到煤气味：别按门铃、别开灯，退到楼外打 119；听见呼救打 120 和 110。见到了就说“见到人了”。
  核实了是住院或者去别处住，回复“暂停看望”。
visit-again: |-
  请再去看一次{name}（{place}），还不能确定人没事。
  留意：{note}
  去过了告诉我“见到人了”还是“没人应”。人要是不舒服，先打 120。
visit-passed-on: |-
  记下了，还没有见到{name}，接下来由负责的同事打电话。您方便就先在门口等一等，觉得不对马上打 110。
  微信发不到{staff.name}那里，请您现在就给{staff.name}打电话！
visit-call: |-
  今天还没有人见到{name}（{place}），请在一小时内打电话。
  电话：{phone}
  家里人：{text}
  打完告诉我本人“打通了”还是“没打通”。人要是不舒服，先打 120。
  核实了是住院或者去别处住，回复“暂停看望”。
# 该打电话的时候，没听出同事说的是打通了还是没打通。
visit-call-unclear: |-
  记下了。{name}本人的电话打通了吗？请回复“打通了”“没打通”或者“还没打”。{count} 分钟内没有回音，我就开紧急工单。
  电话：{phone}
  家里人：{text}
  核实了是住院或者去别处住，回复“暂停看望”。
  微信发不到{staff.name}那里，请您现在就给{staff.name}打电话！
visit-overdue: |-
  {name}（{place}）到现在还没有消息，请马上打电话。
  电话：{phone}
  家里人：{text}
  打完告诉我本人“打通了”还是“没打通”。人要是不舒服，先打 120。
visit-alarm: |-
  {name}（{place}）联系不上。请马上上门，叫上物业和民警（110）。
  微信发不到{staff.name}那里，请您现在就给{staff.name}打电话！
  家里人：{text}
  闻到煤气味：别按门铃、别开灯，退到楼外打 119；人倒了打 120。见到了就说“见到人了”。
visit-well: |-
  {name}联系上了，这次不用再上门、打电话了。人要是不舒服，先打 120，再告诉社区。
  微信发不到{staff.name}那里，请您转告一声。
visit-remark: |-
  看望{name}（{place}）的同事说：{summary}
  {next}
  电话：{phone}
  核实了是住院或者去别处住，回复“暂停看望”。
# 对负责打电话的同事说，填在 {next} 里。
visit-remark-call: 请在一小时内给本人打电话，打完告诉我“打通了”还是“没打通”。
visit-remarks: |-
  {list}
  {text}
visit-remark-whose: |-
  您说的是哪一位？请带上称呼再说一遍，我好转给一起负责的同事。人要是不舒服，先打 120。
  {list}
visit-remark-noted: |-
  {name}的情况我转给一起负责的同事。人要是不舒服，先打 120。确定没事了，再告诉我“见到人了”。
  {next}
  核实了是住院或者去别处住，回复“暂停看望”。
  微信发不到{staff.name}那里，请您现在就给{staff.name}打电话！
visit-fault: "{name}家要修的，我另外登记。"
visit-fault-told: |-
  看望{name}的同事说：{summary}
  要修的我另外登记。话里要是还说到人不舒服，请您问一声。
  电话：{phone}
# {due} 是恢复的日子。一起负责的同事也会收到。
visit-paused: |-
  {name}的看望暂停了，{due}起自动恢复，这之前不用上门、打电话。
  原因：{summary}
  要改日子，例如说“暂停看望 {name} 一个月”；人回来了，说“恢复看望 {name}”。
  微信发不到{staff.name}那里，请您转告一声。
visit-resumed: |-
  {name}的看望恢复了，下一次是{due}。
  微信发不到{staff.name}那里，请您转告一声。
visit-pause-whose: |-
  您说的是哪一位？请带上称呼再说一遍，例如“{text}”。
  {list}
visit-pause-refused: 还没有暂停：一次最多停 {count} 天，恢复的日子要在今天以后。例如说“暂停看望 {name} 两周”。
visit-orphaned: 看望 {number} 过了时间还没有消息，负责的同事：{name}。请马上联系他们；都不在岗的，请管理员打开“看望”页面接手。
# 联系不上时，收件箱里的那件急事。别的同事也看得到，所以没有称呼和住处；这里的 {name} 是负责的两位同事。
visit-ticket-title: 独居居民联系不上
visit-ticket-place: 住处在看望名单里
visit-ticket: 一位独居的居民联系不上，要马上上门。是谁、住哪儿，请问{name}；都已离岗的，请管理员在“看望”页面接手。见到人以后在看望里记下，这一单会自动办结。
visit-ticket-result: 已经联系上本人。
visit-ticket-paused: 已经核实本人的去向，不用上门。
visit-which: |-
  您说的是哪一位？
  {options}
# 没到看望的日子，去的人说好几天没见到人，又没说是谁。
visit-missed: |-
  您说的是哪一位？请回复称呼；说的是别的事，回复“不是”。
  {list}
  {count} 分钟内没有回音，每一位都要打电话问一问。人要是不舒服，先打 120。
visit-missed-nobody: 好的，不用给他们打电话。
visit-none: 现在没有要您看望的，或者这一次已经有结果了。
