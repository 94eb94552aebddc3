# 关注公众号时的问候。
dialog: welcome
title: 欢迎
purpose: 关注时说清楚能做什么。
owner: 社区服务中心
on: subscribe
steps:
  - say: |-
      您好，我是{community.name}的小板凳，家门口的事跟我说就行。
      灯不亮、车位被占、水管漏了、邻居太吵，直接告诉我在哪里、怎么了，比如“3号楼2单元楼道灯坏了”。
      回复“查进度”看办到哪一步，回复“人工”找工作人员，回复“隐私”看您的信息怎么用。
  - when: home == ""
    then:
      - say: 回复“换地址”告诉我您住哪里，以后报修就不用再说了。
    otherwise:
      - say: 记下了，您住在{home}。以后报修不用再说地址；要是不对，回复“换地址”。
  - say: You can also write in English.
