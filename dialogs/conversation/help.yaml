# 帮助。
dialog: help
title: 帮助
purpose: 告诉居民能做什么。
owner: 社区服务中心
on: help
start: [帮助, 菜单, 功能, 怎么用, 你能做什么, 你会什么, 你会做什么, 你能干啥, 那你能干啥, 你能干什么, 你会干啥, help, "?"]
interrupts: true
steps:
  - say: |-
      您可以这样用我：
      · 报修、反映问题：直接说，比如“3号楼2单元楼道灯坏了”
      · 看办到哪一步：回复“查进度”，或者回复编号
      · 大家的事：回复“议题”“活动”，或者说“我提议……”
      · 登记或更换住址：回复“换地址”
      · 找工作人员：回复“人工”
      · 说错了：直接说“不对，是3单元”，或者回复“上一步”
      · 不想登记了：回复“取消”
  - when: request.matches("^[A-Za-z]")
    then:
      - say: You can also write in English what is wrong and where. In an emergency, call 119 (fire), 120 (ambulance) or 110 (police).
