# 3: is not closed
dialog: open-bracket
title: [没有合上
purpose: 试试
