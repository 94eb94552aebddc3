# 同事扫了邀请条上的二维码。打字发“绑定 邀请码”的回话在 conversation/invited.yaml。
link-scanned: |-
  {name}，欢迎您。以后派给您的单会发到这里，点一下就能接单。
  回复“我的任务”看手上要办的，办完回复“办结”。
link-scanned-again: 这个微信已经绑定了{name}，不用再绑。回复“我的任务”看手上要办的。
link-scan-failed: 这张邀请码不能用了：可能过期了、用过了，或者换了新的。请跟社区再要一张。
