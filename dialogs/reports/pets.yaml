# 宠物：不拴绳、粪便、吵叫、流浪动物。
dialog: pets
title: 宠物问题
purpose: 让社区知道在哪里、是什么情况，有没有咬人的危险。
owner: 社区服务中心
start: [宠物, 养狗]
about: [狗, 猫, 宠物]
spreads: [流浪]
english examples: [a dog just bit me, my son got scratched by a feral cat, big dog lunging at everyone who passes, pack of strays wont let me past]
steps:
  - when: vague
    then:
      - ask: detail
        label: 具体情况
        text: 具体是什么情况？

  - ask: place
    accept: place
    if needed: true
    text: 在什么位置，或者是几号楼的？

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
