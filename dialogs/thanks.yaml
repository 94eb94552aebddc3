# 道谢、告别。
dialog: thanks
title: 道谢
purpose: 道谢、告别要有回应。
owner: 社区服务中心
on: thanks
start: [谢谢, 谢谢你, 谢谢您, 谢谢了, 多谢, 感谢, 辛苦了, 好的谢谢, 再见, 拜拜, 好的, 好, 嗯, 嗯嗯, 收到, 知道了]
steps:
  - say: 不客气，有事随时找我。
