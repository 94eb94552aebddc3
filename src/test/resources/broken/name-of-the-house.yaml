# 8: is reserved
dialog: name-of-the-house
title: 试试
purpose: 试试
owner: 测试
start: [试试name-of-the-house]
steps:
  - ask: request
    text: 怎么了？
  - say: 好
