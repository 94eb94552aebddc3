# 问答：先问想了解什么，再分别回答，不开工单。# 后面是说明，居民看不到。
dialog: NAME  # 和文件名一样，不要改
title: SUBJECT咨询
purpose: 回答居民关于SUBJECT的问题。
owner: 社区服务中心
about: [SUBJECT]  # 话里有这个词就用这份脚本；要三个字以上
examples:  # 居民会怎么开口，一行一句，越多越好
  - 我想了解一下SUBJECT
  - 请介绍一下SUBJECT
steps:  # 一步一步往下走；居民已经说过的不会再问
  - choose: wanted
    label: 想了解什么
    text: 您想了解SUBJECT的哪方面？
    options:  # label 给居民看，words 是别的说法
      time: { label: 时间地点, words: [几点, 什么时候, 在哪] }
      price: { label: 费用, words: [多少钱, 收费, 免费] }
      other: { label: 别的问题 }

  - when: wanted == "time"
    then:
      - say: 【请填写时间和地点】
      - end:

  - when: wanted == "price"
    then:
      - say: 【请填写费用】
      - end:

  - say: 我请工作人员来答复您，您可以先把问题写下来。
  - hand over:
