stories:
  - case: 只发来一个编号
    given:
      ticket.line: 编号 1013 照明报修（幸福里3号楼2单元，11月23日）：处理中
    turns:
      - resident: "1013"
        bot:
          - 编号 1013 照明报修（幸福里3号楼2单元，11月23日）：处理中
