# 报修：问清在哪里、怎么了，开一张工单。# 后面是说明，居民看不到。
dialog: NAME  # 和文件名一样，不要改
title: SUBJECT报修
purpose: 让师傅知道哪里的SUBJECT出了什么问题。
owner: 社区服务中心
about: [SUBJECT]  # 话里有这个词就用这份脚本；要三个字以上
examples:  # 居民会怎么开口，一行一句，越多越好
  - 我要报修SUBJECT
  - SUBJECT用不了了，请来看看
steps:  # 一步一步往下走；居民已经说过的不会再问
  - ask: place
    accept: place
    if needed: true
    text: 是哪里的SUBJECT？

  - choose: fault
    label: 什么情况
    text: 是什么情况？
    options:  # label 给居民看，words 是别的说法
      broken: { label: 用不了, words: [坏了, 没反应] }
      damaged: { label: 有破损, words: [破了, 裂了, 松了] }
      other: { label: 别的情况 }

  - ticket: open
    summary: "{fault}：{request}"  # 师傅看到的；{request} 是居民的第一句话

  - call: registered  # 告诉居民编号和期限
