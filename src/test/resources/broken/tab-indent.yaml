# 9: or a tab
dialog: tab-indent
title: 试试
purpose: 试试
owner: 测试
start: [试试tab-indent]
steps:
  - ask: what
	text: 怎么了？
