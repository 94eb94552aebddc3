stories:
  - case: 别的脚本都不管的事
    turns:
      - resident: 建议公交公司在东门加一站
        opens:
          category: other
          place: 幸福里东门
          summary: 建议公交公司在东门加一站
        bot:
          - "登记好了，编号 1013（其他事项，幸福里东门）。幸福里物业服务中心最晚明天12:00接单，有进展我告诉您。"
