stories:
  - case: 一句话说全
    turns:
      - resident: 东门保安态度太差
        opens:
          category: "property-mgmt"
          place: 幸福里东门
          summary: 东门保安态度太差
        bot:
          - "登记好了，编号 1013（物业服务与收费，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"

  - case: 只说物业
    turns:
      - resident: 物业的事
        bot:
          - 具体是什么情况？
      - resident: 楼道一年没粉刷了
        opens:
          category: "property-mgmt"
          place: 幸福里
          summary: 物业的事 楼道一年没粉刷了
        bot:
          - "登记好了，编号 1013（物业服务与收费，幸福里）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"
