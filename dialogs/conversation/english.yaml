# 有这份脚本，居民写英文就用英文回；删掉它，英文就只转给工作人员。
# 英文的报修、追问走的也是别的那些脚本，译文在 notices-english-replies.yaml。
dialog: english
title: 英文
purpose: 不会中文的居民也能报修、查进度、找人、打分。
owner: 社区服务中心
on: english
start: [english, 英文]
steps:
  - say: Hello! Tell me what is wrong and where, such as "The light in building 3, unit 2 is broken". Write "status" for your tickets, or "person" for our staff.
  - say: In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
