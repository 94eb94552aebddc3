stories:
  - case: 问候祝福
    turns:
      - resident: 祝大家中秋快乐
        bot:
          - 我是社区的机器人，在呢。小区里哪里不方便，直接告诉我在哪里、怎么了就行。

  - case: 拿不准是不是闲聊，就交给工作人员，别的事照常办
    turns:
      - resident: 我心里好害怕
        does: [HandOver]
        bot:
          - 这句话我没看明白，已经记下，转给工作人员了，有需要他们会在这里回复您。有危险别等，马上打电话：急救 120，火警 119，报警 110。
      - resident: 楼道灯不亮了
        bot:
          - 是几号楼几单元，还是小区哪个位置？

  - case: 说到老人孩子，不当闲聊
    turns:
      - resident: 我妈不吃了
        does: [HandOver]
        bot:
          - 这句话我没看明白，已经记下，转给工作人员了，有需要他们会在这里回复您。有危险别等，马上打电话：急救 120，火警 119，报警 110。

  - case: 不是中文也不是英文，再用英文说一遍
    turns:
      - resident: Mon voisin fait trop de bruit
        does: [HandOver]
        bot:
          - 这句话我没看明白，已经记下，转给工作人员了，有需要他们会在这里回复您。有危险别等，马上打电话：急救 120，火警 119，报警 110。
          - "I did not understand that, so I have passed your message to our staff. They will reply here if needed. If anybody is in danger, do not wait: call 119 (fire), 120 (ambulance) or 110 (police)."
