# 没听明白：请居民说说具体情况；还是听不出是哪类事，就照原话登记给人看，不让人白说。
dialog: fallback
title: 没听明白
purpose: 没听懂时请居民说说在哪里、怎么了；还听不懂就照原话交给工作人员。
owner: 社区服务中心
on: not-understood
steps:
  - ask: detail
    label: 具体情况
    sentence: true
    text: 您请说，具体是什么情况，在哪里？
  - hear: place
    accept: place
    home: false
  - call: other
