# 其他：别的脚本都不管的事，也不能没人管。
dialog: other
title: 其他事项
purpose: 什么都不是的事也登记下来，请社区看过再分派。
owner: 社区服务中心
start: [其他, 其他问题]
in passing: true
english examples: [lost my passport somewhere yesterday, taxi driver overcharged me, i got scammed by an online seller, need someone to interpret at the bank]
steps:
  - hear: detail
    label: 补充

  - hear: place
    accept: place
    home: false

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
