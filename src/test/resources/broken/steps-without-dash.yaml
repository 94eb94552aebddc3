# 8: needs "- "
dialog: steps-without-dash
title: 试试
purpose: 试试
owner: 测试
start: [试试steps-without-dash]
steps:
    say: 您好
