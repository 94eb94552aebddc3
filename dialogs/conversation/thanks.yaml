# 道谢、告别。
dialog: thanks
title: 道谢
purpose: 道谢、告别要有回应。
owner: 社区服务中心
on: thanks
start: [谢谢, 谢谢你, 谢谢您, 谢谢了, 多谢, 感谢, 辛苦了, 好的谢谢, 再见, 拜拜, 好的, 好, 嗯, 嗯嗯, 收到, 知道了, ok, okay, thanks, thank you]
steps:
  - hear: tone
    options:
      thanks: { label: 道谢, words: [谢, 谢谢, 多谢, 感谢, 谢了, 辛苦, 麻烦, thanks, thank you] }
      other: { label: 其他 }
  - when: tone == "thanks"
    then:
      - say: 不客气，有事随时找我。
    otherwise:
      - say: 好的，有事随时找我。
