# 邻里纠纷：矛盾不上交，先听清楚，再问要不要调解。
dialog: neighbour-dispute
title: 邻里纠纷
purpose: 让调解员知道是什么矛盾、愿不愿意坐下来谈；不传话，不评理。
owner: 人民调解委员会
start: [邻里纠纷, 调解]
about: [纠纷, 调解, 邻居]
# 这类工单默认保密：只能查看的账号和 Webhook 看不到内容和房号。
english examples: [my neighbour keeps insulting me, had a big argument with next door, need a mediator for me and downstairs, roommate refuses to pay her share]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 您家在几号楼几单元？

  - ticket: open
    summary: "{request} {detail}"

  - say: 登记好了，编号 {ticket.number}。{ticket.office}会先了解情况，不会告诉对方是谁反映的。想请调解员和双方一起谈谈，就回复“人工”告诉工作人员。
