# 表扬与建议。
dialog: praise
title: 表扬与建议
purpose: 把居民的好话和主意带到，表扬要转到本人。
owner: 社区服务中心
start: [表扬, 建议, 提建议]
about: [表扬, 建议]
in passing: true
english examples: [the east gate guard is so helpful, our cleaner does a fantastic job, shout out to the night security team, front desk lady was lovely today]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体内容
        text: 谢谢您！具体是什么事？

  - ticket: open
    summary: "{request} {detail}"

  - say: 收到了，编号 {ticket.number}。您的话我一定带到，谢谢您！
