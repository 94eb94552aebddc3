stories:
  - case: 问好
    turns:
      - resident: 在吗
        bot:
          - 您好，我在。有事直接说在哪里、怎么了就行，比如“3号楼2单元楼道灯坏了”。

  - case: 也许不会中文
    turns:
      - resident: hello
        bot: [/您好/, /write in English/]
