stories:
  - case: 补照片的话
    known:
      ticket.number: "1013"
      ticket.office: 幸福里物业
    turns:
      - resident: 没有
        bot:
          - 我是社区的机器人，在呢。小区里哪里不方便，直接告诉我在哪里、怎么了就行。
