# The sample month. All people and events are invented, and the texts are model-written.
# Each entry is one case. Its keys are its steps, in order; docs/reference/data-formats.md lists them. Cases may stand in any order.
# The README's tour needs 赵师傅 without open jobs, and no lighting report or outage in building 3.
stories:
  # The month before, with which the figures compare.
  - { ago: 291h24m, from: 高先生, home: 2号楼3单元 202, says: "2号楼楼下草地上好多狗屎，遛狗的也不捡", accept: office, wait: 4h, fixed: 提醒了养狗的几家, rates: [4, 没有] }
  - { ago: 290h21m, from: 郭阿姨, home: 4号楼3单元 701, says: "4号楼3单元一楼大厅的灯一直闪", accept: 赵师傅, fixed: 换了灯管 }
  - { ago: 288h36m, from: 廖女士, home: 4号楼4单元 201, says: "4号楼楼下的树枝太长，该修剪了", accept: 钱师傅, wait: 4h, fixed: 修剪好了, rates: [4, 没有] }
  - { ago: 287h3m, from: 石先生, home: 5号楼4单元 102, says: "5号楼4单元楼道墙上贴满了小广告", accept: 钱师傅, wait: 4h, fixed: 小广告铲干净了 }
  - { ago: 285h50m, from: 田女士, home: 4号楼3单元 902, says: "4号楼楼下有车乱停，进出很不方便", accept: 赵师傅, wait: 3h, fixed: 联系车主挪走了, rates: [5, 没有] }
  - { ago: 283h56m, from: 柴先生, home: 4号楼3单元 301, says: "4号楼3单元楼梯扶手松了", accept: 赵师傅, wait: 3h, fixed: 扶手加固好了 }
  - { ago: 282h46m, from: 丁大爷, home: 7号楼2单元 101, says: "7号楼2单元楼道窗户关不上", accept: 赵师傅, wait: 2h, fixed: 换了合页 }
  - { ago: 281h31m, from: 石大爷, home: 10号楼3单元 702, says: "10号楼3单元电梯运行的时候有异响", accept: 钱师傅, fixed: 维保上了油, rates: [3, 没有] }
  - { ago: 279h27m, from: 盛先生, home: 12号楼3单元 501, says: "12号楼3单元的信报箱门掉了", accept: 赵师傅, wait: 3h, fixed: 换了合页 }
  - { ago: 277h58m, from: 凌先生, home: 11号楼1单元 102, says: "11号楼1单元门口的台阶裂了", accept: 赵师傅, fixed: 补好了 }
  - { ago: 276h33m, from: 岳女士, home: 1号楼3单元 201, says: "1号楼3单元楼道好几天没人打扫了", accept: 钱师傅, fixed: 已经打扫, rates: [4, 没有] }
  - { ago: 275h18m, from: 卞阿姨, home: 7号楼4单元 202, says: "7号楼4单元一楼大厅的灯一直闪", accept: 钱师傅, fixed: 换了灯管 }
  - { ago: 273h48m, from: 童大爷, home: 7号楼3单元 601, says: "7号楼3单元楼梯扶手松了", accept: 赵师傅, fixed: 扶手加固好了, rates: [3, 没有] }
  - { ago: 272h0m, from: 崔大爷, home: 4号楼1单元 402, says: "4号楼1单元六楼的楼道灯不亮了", accept: 钱师傅, wait: 4h, fixed: 换了灯泡, rates: [5, 没有] }
  - { ago: 270h56m, from: 裘阿姨, home: 12号楼4单元 201, says: "12号楼4单元电梯里的风扇不转了", accept: 钱师傅, fixed: 换了风扇 }
  - { ago: 269h21m, from: 胡女士, home: 4号楼4单元 701, says: "4号楼门前的地砖翘起来了", accept: 赵师傅, fixed: 重新铺好了, rates: [4, 没有] }
  - { ago: 267h59m, from: 甄大爷, home: 12号楼2单元 601, says: "12号楼2单元电梯运行的时候有异响", accept: 赵师傅, fixed: 维保上了油 }
  - { ago: 266h12m, from: 刁阿姨, home: 2号楼2单元 102, says: "2号楼2单元楼梯扶手松了", accept: 赵师傅, wait: 4h, fixed: 扶手加固好了, rates: [3, 没有] }
  - { ago: 264h38m, from: 田先生, home: 10号楼4单元 101, says: "10号楼楼下有车乱停，进出很不方便", accept: 钱师傅, wait: 3h, fixed: 联系车主挪走了 }
  - { ago: 263h25m, from: 翟大爷, home: 11号楼4单元 201, says: "11号楼4单元电梯运行的时候有异响", accept: 钱师傅, fixed: 维保上了油, rates: [5, 没有] }
  - { ago: 261h45m, from: 陆阿姨, home: 4号楼2单元 301, says: "4号楼2单元门口的垃圾桶满了没人清", accept: 钱师傅, wait: 3h, fixed: 已经清运, rates: [5, 没有] }
  - { ago: 260h15m, from: 裘女士, home: 2号楼1单元 701, says: "2号楼1单元的灭火器过期了", accept: 钱师傅, fixed: 换了新的 }
  - { ago: 258h43m, from: 晏女士, home: 5号楼2单元 201, says: "5号楼门前的地砖翘起来了", accept: 钱师傅, wait: 2h, fixed: 重新铺好了, rates: [4, 没有] }
  - { ago: 257h27m, from: 贺女士, home: 2号楼4单元 901, says: "2号楼4单元的监控摄像头坏了", accept: 赵师傅, fixed: 换了电源, rates: [4, 没有] }
  - { ago: 255h54m, from: 岳大爷, home: 6号楼4单元 302, says: "6号楼4单元电梯运行的时候有异响", accept: 钱师傅, fixed: 维保上了油, rates: [5, 没有] }
  - { ago: 254h19m, from: 柯大爷, home: 10号楼3单元 402, says: "10号楼3单元的灭火器过期了", accept: 钱师傅, fixed: 换了新的, rates: [4, 没有] }
  - { ago: 252h39m, from: 廖大爷, home: 11号楼1单元 401, says: "11号楼1单元门口的垃圾桶满了没人清", accept: 赵师傅, fixed: 已经清运, rates: [4, 没有] }
  - { ago: 251h36m, from: 解大爷, home: 1号楼3单元 502, says: "1号楼楼下的树枝太长，该修剪了", accept: 赵师傅, wait: 4h, fixed: 修剪好了 }
  - { ago: 249h59m, from: 段阿姨, home: 12号楼4单元 802, says: "12号楼4单元门口的垃圾桶满了没人清", accept: 赵师傅, wait: 3h, fixed: 已经清运, rates: [3, 没有] }
  - { ago: 248h34m, from: 高阿姨, home: 9号楼4单元 201, says: "9号楼4单元一楼大厅的灯一直闪", accept: 钱师傅, fixed: 换了灯管, rates: [5, 没有] }
  - { ago: 246h39m, from: 莫大爷, home: 12号楼2单元 102, says: "12号楼后面草坪的杂草老高了，没人修剪", accept: 钱师傅, fixed: 杂草清理完了, rates: [3, 没有] }
  - { ago: 245h26m, from: 江大爷, home: 7号楼4单元 202, says: "7号楼4单元电梯里的风扇不转了", accept: 赵师傅, fixed: 换了风扇, rates: [4, 没有] }
  - { ago: 244h17m, from: 贺大爷, home: 12号楼3单元 202, says: "12号楼3单元门禁刷卡没反应", accept: 赵师傅, wait: 3h, fixed: 换了读卡器, rates: [5, 没有] }
  - { ago: 242h28m, from: 刁女士, home: 7号楼2单元 401, says: "7号楼2单元的监控摄像头坏了", accept: 钱师傅, fixed: 换了电源, rates: [5, 没有] }
  - { ago: 241h4m, from: 崔女士, home: 12号楼1单元 101, says: "12号楼1单元水压太小", accept: 赵师傅, wait: 3h, fixed: 清洗了滤网, rates: [3, 没有] }
  - { ago: 239h31m, from: 邓大爷, home: 10号楼4单元 501, says: "10号楼4单元楼道墙上贴满了小广告", accept: 赵师傅, fixed: 小广告铲干净了 }
  - { ago: 238h2m, from: 岳先生, home: 10号楼2单元 701, says: "10号楼2单元四楼的楼道灯不亮了", accept: 钱师傅, fixed: 换了灯泡 }
  - { ago: 236h33m, from: 侯先生, home: 12号楼4单元 102, says: "12号楼楼下有车乱停，进出很不方便", accept: 钱师傅, fixed: 联系车主挪走了, rates: [4, 没有] }
  - { ago: 235h22m, from: 卢大爷, home: 10号楼1单元 501, says: "10号楼1单元的信报箱门掉了", accept: 赵师傅, wait: 4h, fixed: 换了合页 }
  - { ago: 233h16m, from: 龙女士, home: 6号楼4单元 301, says: "6号楼4单元门禁刷卡没反应", accept: 赵师傅, fixed: 换了读卡器, rates: [5, 没有] }
  - { ago: 231h47m, from: 柴阿姨, home: 6号楼4单元 502, says: "6号楼楼下的长椅坏了", accept: 赵师傅, fixed: 换了木板, rates: [3, 没有] }
  - { ago: 230h39m, from: 虞阿姨, home: 6号楼3单元 302, says: "6号楼楼下有车乱停，进出很不方便", accept: 钱师傅, wait: 4h, fixed: 联系车主挪走了, rates: [4, 没有] }
  - { ago: 229h12m, from: 裘先生, home: 4号楼2单元 902, says: "4号楼2单元的信报箱门掉了", accept: 钱师傅, fixed: 换了合页, rates: [5, 没有] }
  - { ago: 227h56m, from: 夏先生, home: 10号楼2单元 901, says: "10号楼2单元电梯按钮按了没反应", accept: 钱师傅, wait: 2h, fixed: 维保换了按钮, rates: [3, 没有] }
  - { ago: 225h50m, from: 段女士, home: 2号楼3单元 901, says: "2号楼3单元楼道好几天没人打扫了", accept: 钱师傅, fixed: 已经打扫, rates: [3, 没有] }
  - { ago: 224h58m, from: 管阿姨, home: 10号楼2单元 102, says: "10号楼楼下的树枝太长，该修剪了", accept: 赵师傅, fixed: 修剪好了 }
  - { ago: 222h53m, from: 甄阿姨, home: 2号楼4单元 901, says: "2号楼4单元门口的台阶裂了", accept: 赵师傅, wait: 3h, fixed: 补好了, rates: [3, 没有] }
  - { ago: 221h34m, from: 江阿姨, home: 2号楼4单元 202, says: "2号楼4单元电梯按钮按了没反应", accept: 钱师傅, fixed: 维保换了按钮 }
  - { ago: 220h3m, from: 莫先生, home: 7号楼3单元 701, says: "7号楼后面草坪的杂草老高了，没人修剪", accept: 钱师傅, fixed: 杂草清理完了 }
  - { ago: 218h48m, from: 柴女士, home: 8号楼1单元 302, says: "8号楼后面草坪的杂草老高了，没人修剪", accept: 赵师傅, wait: 2h, fixed: 杂草清理完了 }
  - { ago: 217h15m, from: 虞大爷, home: 7号楼2单元 102, says: "7号楼2单元二楼的楼道灯不亮了", accept: 钱师傅, wait: 3h, fixed: 换了灯泡 }
  - { ago: 215h27m, from: 解阿姨, home: 11号楼3单元 601, says: "11号楼3单元的信报箱门掉了", accept: 钱师傅, wait: 2h, fixed: 换了合页 }
  - { ago: 213h56m, from: 蔡大爷, home: 7号楼1单元 301, says: "7号楼1单元的单元门关不上", accept: 赵师傅, fixed: 调了闭门器, rates: [3, 没有] }
  - { ago: 212h51m, from: 童先生, home: 12号楼1单元 701, says: "12号楼楼下草地上好多狗屎，遛狗的也不捡", accept: office, fixed: 提醒了养狗的几家, rates: [5, 没有] }
  - { ago: 211h27m, from: 卢阿姨, home: 6号楼3单元 501, says: "6号楼3单元电梯按钮按了没反应", accept: 赵师傅, wait: 3h, fixed: 维保换了按钮, rates: [4, 没有] }
  - { ago: 209h59m, from: 樊女士, home: 5号楼3单元 902, says: "5号楼3单元楼道好几天没人打扫了", accept: 钱师傅, fixed: 已经打扫, rates: [5, 没有] }
  - { ago: 208h27m, from: 胡先生, home: 11号楼1单元 202, says: "11号楼楼下的树枝太长，该修剪了", accept: 赵师傅, wait: 4h, fixed: 修剪好了, rates: [5, 没有] }
  - { ago: 206h48m, from: 郭先生, home: 8号楼3单元 101, says: "8号楼3单元六楼的楼道灯不亮了", accept: 赵师傅, fixed: 换了灯泡 }
  - { ago: 205h36m, from: 江女士, home: 11号楼3单元 802, says: "11号楼3单元水压太小", accept: 赵师傅, wait: 4h, fixed: 清洗了滤网 }
  - { ago: 204h3m, from: 管女士, home: 4号楼4单元 802, says: "4号楼4单元电梯里的风扇不转了", accept: 钱师傅, wait: 4h, fixed: 换了风扇 }
  - { ago: 202h11m, from: 徐先生, home: 7号楼2单元 701, says: "7号楼2单元楼道墙上贴满了小广告", accept: 赵师傅, wait: 3h, fixed: 小广告铲干净了, rates: [4, 没有] }
  - { ago: 200h56m, from: 卢先生, home: 9号楼1单元 802, says: "9号楼1单元电梯里的风扇不转了", accept: 钱师傅, wait: 3h, fixed: 换了风扇, rates: [5, 没有] }
  - { ago: 199h21m, from: 夏大爷, home: 1号楼2单元 101, says: "1号楼2单元楼上装修，中午还在打电钻", accept: office, wait: 2h, fixed: 说好了中午不施工, rates: [3, 没有] }
  - { ago: 197h57m, from: 高大爷, home: 7号楼4单元 201, says: "7号楼门前的地砖翘起来了", accept: 赵师傅, wait: 4h, fixed: 重新铺好了 }
  - { ago: 196h2m, from: 龙先生, home: 6号楼1单元 802, says: "6号楼1单元楼道好几天没人打扫了", accept: 赵师傅, fixed: 已经打扫, rates: [4, 没有] }
  - { ago: 195h6m, from: 夏女士, home: 6号楼3单元 502, says: "6号楼3单元五楼的楼道灯不亮了", accept: 赵师傅, wait: 3h, fixed: 换了灯泡 }
  - { ago: 193h36m, from: 廖阿姨, home: 11号楼3单元 902, says: "11号楼楼下的长椅坏了", accept: 钱师傅, wait: 2h, fixed: 换了木板, rates: [3, 没有] }
  - { ago: 191h56m, from: 缪阿姨, home: 5号楼3单元 402, says: "5号楼3单元的灭火器过期了", accept: 赵师傅, wait: 2h, fixed: 换了新的, rates: [5, 没有] }
  - { ago: 190h15m, from: 陆先生, home: 2号楼3单元 201, says: "2号楼3单元水压太小", accept: 钱师傅, fixed: 清洗了滤网, rates: [3, 没有] }
  - { ago: 188h53m, from: 钟大爷, home: 8号楼3单元 802, says: "8号楼3单元的单元门关不上", accept: 钱师傅, wait: 3h, fixed: 调了闭门器, rates: [3, 没有] }
  - { ago: 187h11m, from: 龙阿姨, home: 12号楼4单元 602, says: "12号楼4单元电梯按钮按了没反应", accept: 赵师傅, wait: 3h, fixed: 维保换了按钮, rates: [3, 没有] }
  - { ago: 185h56m, from: 梅先生, home: 6号楼2单元 801, says: "6号楼2单元楼上装修，中午还在打电钻", accept: office, fixed: 说好了中午不施工 }
  - { ago: 184h41m, from: 辛女士, home: 12号楼4单元 901, says: "12号楼楼下的长椅坏了", accept: 钱师傅, fixed: 换了木板, rates: [5, 没有] }
  - { ago: 183h13m, from: 侯阿姨, home: 5号楼3单元 402, says: "5号楼3单元门禁刷卡没反应", accept: 赵师傅, wait: 2h, fixed: 换了读卡器, rates: [5, 没有] }
  - { ago: 181h41m, from: 靳大爷, home: 1号楼3单元 602, says: "1号楼3单元一楼大厅的灯一直闪", accept: 钱师傅, wait: 4h, fixed: 换了灯管 }
  - { ago: 179h48m, from: 晏阿姨, home: 9号楼3单元 502, says: "9号楼楼下草地上好多狗屎，遛狗的也不捡", accept: office, fixed: 提醒了养狗的几家, rates: [3, 没有] }
  - { ago: 178h22m, from: 颜先生, home: 5号楼4单元 201, says: "5号楼4单元门口的垃圾桶满了没人清", accept: 钱师傅, fixed: 已经清运, rates: [5, 没有] }
  - { ago: 177h4m, from: 邓阿姨, home: 7号楼1单元 901, says: "7号楼1单元楼上装修，中午还在打电钻", accept: office, fixed: 说好了中午不施工, rates: [3, 没有] }
  - { ago: 175h40m, from: 樊大爷, home: 8号楼4单元 201, says: "8号楼4单元楼上装修，中午还在打电钻", accept: office, fixed: 说好了中午不施工 }
  - { ago: 173h50m, from: 骆先生, home: 6号楼4单元 402, says: "6号楼4单元的单元门关不上", accept: 钱师傅, wait: 4h, fixed: 调了闭门器, rates: [4, 没有] }
  - { ago: 172h23m, from: 晏先生, home: 1号楼2单元 102, says: "1号楼2单元六楼的楼道灯不亮了", accept: 赵师傅, wait: 2h, fixed: 换了灯泡, rates: [4, 没有] }
  - { ago: 170h58m, from: 晏大爷, home: 11号楼4单元 702, says: "11号楼4单元楼道好几天没人打扫了", accept: 钱师傅, wait: 2h, fixed: 已经打扫, rates: [5, 没有] }
  - { ago: 169h33m, from: 霍先生, home: 11号楼4单元 601, says: "11号楼门前的地砖翘起来了", accept: 赵师傅, wait: 2h, fixed: 重新铺好了, rates: [3, 没有] }
  - { ago: 167h49m, from: 谭阿姨, home: 11号楼4单元 302, says: "11号楼4单元的单元门关不上", accept: 赵师傅, fixed: 调了闭门器 }
  - { ago: 166h44m, from: 谭大爷, home: 2号楼3单元 502, says: "2号楼3单元楼道窗户关不上", accept: 钱师傅, fixed: 换了合页, rates: [4, 没有] }
  - { ago: 164h59m, from: 卞先生, home: 8号楼1单元 602, says: "8号楼1单元楼道窗户关不上", accept: 钱师傅, wait: 2h, fixed: 换了合页, rates: [3, 没有] }
  - { ago: 163h43m, from: 隋大爷, home: 10号楼1单元 301, says: "10号楼1单元门口的垃圾桶满了没人清", accept: 钱师傅, wait: 2h, fixed: 已经清运, rates: [4, 没有] }
  - { ago: 162h14m, from: 陆大爷, home: 5号楼3单元 302, says: "5号楼3单元二楼的楼道灯不亮了", accept: 钱师傅, wait: 2h, fixed: 换了灯泡, rates: [4, 没有] }
  - { ago: 160h15m, from: 侯女士, home: 11号楼2单元 702, says: "11号楼2单元四楼的楼道灯不亮了", accept: 赵师傅, wait: 4h, fixed: 换了灯泡 }
  - { ago: 159h8m, from: 卞女士, home: 10号楼2单元 701, says: "10号楼2单元楼道窗户关不上", accept: 赵师傅, fixed: 换了合页 }
  - { ago: 157h51m, from: 卢女士, home: 6号楼3单元 101, says: "6号楼3单元一楼大厅的灯一直闪", accept: 赵师傅, wait: 4h, fixed: 换了灯管, rates: [5, 没有] }
  - { ago: 156h13m, from: 龙大爷, home: 12号楼3单元 302, says: "12号楼3单元楼梯扶手松了", accept: 赵师傅, fixed: 扶手加固好了, rates: [3, 没有] }
  - { ago: 154h35m, from: 邱大爷, home: 12号楼3单元 401, says: "12号楼3单元的监控摄像头坏了", accept: 钱师傅, wait: 3h, fixed: 换了电源, rates: [3, 没有] }
  - { ago: 152h55m, from: 邱阿姨, home: 8号楼2单元 701, says: "8号楼2单元门禁刷卡没反应", accept: 钱师傅, fixed: 换了读卡器, rates: [5, 没有] }
  - { ago: 151h35m, from: 颜阿姨, home: 12号楼4单元 202, says: "12号楼4单元六楼的楼道灯不亮了", accept: 钱师傅, fixed: 换了灯泡, rates: [4, 没有] }
  - { ago: 150h22m, from: 霍阿姨, home: 1号楼3单元 801, says: "1号楼3单元门口的台阶裂了", accept: 赵师傅, wait: 3h, fixed: 补好了 }

  # The present month.
  - ago: 146h
    from: 王阿姨
    home: 1号楼2单元 301
    says: 1号楼2单元三楼的楼道灯不亮了，晚上下楼看不清
    accept: 赵师傅
    fixed: 换了声控灯，试过能亮
    rates: [5, 赵师傅来得真快]

  - ago: 145h4m
    from: 李先生
    home: 6号楼1单元 802
    says: 6号楼1单元电梯按钮按了没反应，8楼那个
    accept: 赵师傅
    fixed: 维保换了8楼的按钮
    rates: [5, 没有]
    volunteer: 退休电工，会修小家电

  - ago: 144h31m
    from: 张大爷
    home: 2号楼3单元 101
    says: 中心广场晚上跳舞的音响太吵了，九点多还不停
    accept: office
    fixed: 和舞蹈队谈过，答应把音量调小
    rates: [4, 没有]

  - ago: 143h8m
    from: 吴女士
    home: 7号楼2单元 502
    says: 7号楼2单元门口的垃圾桶满了两天没人清
    accept: 赵师傅
    fixed: 已清运，桶也冲洗了

  - ago: 142h26m
    from: 郑先生
    home: 9号楼1单元 1102
    says: 充电棚的充电桩坏了，扫码充不上电
    accept: 赵师傅
    fixed: 重启了控制箱，能充了
    rates: [4, 没有]

  - ago: 141h59m
    from: 冯阿姨
    home: 5号楼1单元 202
    says: 5号楼楼下有人遛狗不牵绳
    accept: 马爱华
    fixed: 找到狗主人，答应以后牵绳

  - ago: 140h35m
    from: 小陈
    home: 4号楼3单元 601
    says: [单元门的闭门器坏了，门关不上, 4号楼3单元]
    accept: 赵师傅
    fixed: 换了闭门器
    rates: [5, 没有]

  - ago: 137h42m
    from: 褚师母
    home: 8号楼2单元 401
    says: 8号楼楼下的树枝太长，把窗户都挡住了
    accept: 钱师傅
    fixed: 树枝修剪好了
    rates: [5, 屋里亮堂多了]

  - ago: 135h10m
    from: 卫先生
    home: 10号楼1单元 903
    says: 西门有车乱停，进出很不方便
    accept: 赵师傅
    fixed: 联系车主挪走了

  - ago: 132h43m
    from: 蒋女士
    home: 2号楼1单元 703
    says: 2号楼1单元楼上装修，中午还在打电钻
    accept: 刘建国
    fixed: 上门说了装修时间，中午不再施工
    rates: [5, 没有]

  - ago: 131h50m
    from: 沈大哥
    home: 11号楼2单元 302
    says: 11号楼门前的地砖翘起来好几块
    accept: 赵师傅
    fixed: 重新铺了六块地砖

  - ago: 130h2m
    from: 韩阿姨
    home: 12号楼1单元 102
    says: 12号楼1单元下水道堵了，有臭味
    accept: 赵师傅
    fixed: 管道疏通了
    rates: [5, 没有]

  - ago: 129h
    from: 杨老师
    home: 3号楼1单元 402
    says: 健身园的漫步机螺丝松了，踩上去直晃
    accept: 赵师傅
    fixed: 紧了螺丝，上了油

  - ago: 128h15m
    from: 朱女士
    home: 6号楼3单元 1201
    says: 6号楼3单元门禁坏了，刷卡没反应
    accept: 赵师傅
    fixed: 换了读卡器
    rates: [4, 没有]

  - ago: 127h41m
    from: 秦先生
    home: 1号楼4单元 602
    says: 1号楼4单元楼道好几天没人打扫了
    accept: 赵师傅
    fixed: 已经打扫，保洁排班也调了
    rates: [3, 扫得还行，就是来得太慢]

  - ago: 126h49m
    from: 尤奶奶
    home: 5号楼2单元 101
    says: 花廊的长椅断了一根木条
    accept: 赵师傅
    fixed: 木条换好了
    rates: [5, 又能坐着聊天了]

  - ago: 123h55m
    from: 许先生
    home: 9号楼3单元 701
    says: 9号楼3单元水压太小，热水器打不着
    accept: 赵师傅
    fixed: 清洗了减压阀的滤网
    rates: [5, 没有]

  - ago: 121h17m
    from: 何女士
    home: 7号楼4单元 803
    says: 7号楼4单元楼顶有人私自搭了个阳光房
    accept: office
    explained: 已转街道城管，他们会上门认定
    rates: [3, 没有]

  - ago: 118h43m
    from: 吕先生
    home: 4号楼1单元 502
    says: 4号楼1单元电梯运行的时候有异响
    accept: 赵师傅
    fixed: 维保调整了导靴

  - ago: 116h11m
    from: 施阿姨
    home: 2号楼2单元 201
    says: 2号楼2单元对门把鞋柜摆到我家门口，说了几次还跟我吵
    accept: 刘建国
    fixed: 两家坐下谈了，鞋柜搬回屋里

  - ago: 115h22m
    from: 张大爷
    topic: [广场舞晚上跳到几点, 跳舞的想多跳一会儿，靠广场的住户想早点休息。请大家定个时间。, 张大爷]
    poll: [广场舞晚上几点结束？, 八点, 八点半, 九点]
    votes: [4, 13, 3]
    decide: 广场舞每晚八点半结束，音响背对住宅楼摆放。

  - ago: 114h14m
    from: 孔先生
    home: 10号楼2单元 1001
    says: 10号楼2单元一楼大厅的灯一直闪
    accept: 赵师傅
    fixed: 换了灯管
    rates: [5, 没有]

  - ago: 112h11m
    from: 曹女士
    home: 8号楼1单元 603
    says: 南门的快递柜屏幕坏了，取不了件
    accept: 钱师傅
    fixed: 厂家来换了屏幕
    rates: [4, 没有]

  - ago: 109h50m
    from: 严大爷
    home: 11号楼1单元 201
    says: 11号楼后面草坪的杂草老高了，没人修剪
    accept: 赵师傅
    fixed: 杂草清理完了

  - ago: 107h8m
    from: 华女士
    home: 12号楼3单元 902
    says: 12号楼3单元的楼道灯坏了，九楼
    accept: 赵师傅
    fixed: 拧紧了灯头
    rates: [2, 亮了一会儿就灭了]
    reply: 对不起，我们请师傅再去一趟，把整个灯换掉。
    then:
      accept: 钱师傅
      fixed: 灯座老化，整个换新了
      rates: [5, 没有]
      called: 打电话问过，灯一直亮着

  - ago: 104h22m
    from: 金先生
    home: 6号楼2单元 402
    says: 地下车库的车位线都磨没了，看不清
    accept: 赵师傅
    wait: 16h
    then:
      accept: office
      fixed: 社区催了施工队，车位线重新划好了
      rates: [3, 等了一个多星期才画好]

  - ago: 103h52m
    from: 魏阿姨
    home: 1号楼1单元 102
    says: 1号楼楼下草地上好多狗屎，遛狗的也不捡
    accept: 周桂芳
    fixed: 提醒了养狗的几家，装了拾便袋盒

  - ago: 101h52m
    from: 陶先生
    home: 9号楼2单元 503
    says: 9号楼楼下有辆车停在人行道上
    withdraw: 居民来电话说车已经开走了

  - ago: 99h42m
    from: 姜女士
    home: 7号楼1单元 1101
    says: 充电棚的充电桩又坏了，扫码充不上电
    accept: 赵师傅
    fixed: 空开跳了，已经合上
    rates: [4, 没有]

  - ago: 98h
    from: 戚先生
    home: 5号楼3单元 802
    says: 5号楼3单元楼上半夜拖椅子，吵得睡不着
    accept: 马爱华
    fixed: 楼上给桌椅贴了脚垫
    rates: [5, 没有]

  - ago: 97h14m
    from: 谢阿姨
    home: 4号楼2单元 301
    says: 4号楼2单元楼梯扶手松了
    accept: 赵师傅
    fixed: 扶手焊牢了
    rates: [5, 上下楼踏实了]

  - ago: 95h38m
    from: 邹先生
    home: 10号楼3单元 602
    says: 西门路面有个坑，骑车颠得厉害
    accept: 赵师傅
    fixed: 坑补平了

  - ago: 95h7m
    from: 柏女士
    home: 8号楼3单元 1002
    says: 8号楼3单元电梯里的风扇不转了
    accept: 赵师傅
    fixed: 换了风扇电机

  - ago: 92h11m
    from: 窦大爷
    home: 2号楼4单元 102
    says: 2号楼旁边堆了一堆装修垃圾没人清
    accept: 赵师傅
    fixed: 装修垃圾运走了
    rates: [4, 没有]

  - ago: 89h27m
    from: 章女士
    home: 3号楼3单元 701
    says: 物业前台的电话老是没人接，服务太差了
    accept: office
    fixed: 物业加了一个人值班，忙时转手机
    rates: [4, 没有]

  - ago: 87h38m
    from: 苏先生
    home: 11号楼3单元 801
    says: 11号楼3单元的监控摄像头坏了
    accept: 赵师傅
    fixed: 换了电源，画面恢复

  - ago: 86h31m
    from: 潘阿姨
    home: 12号楼2单元 401
    says: [路灯不亮了, 12号楼楼下]
    accept: 赵师傅
    fixed: 换了灯头

  - ago: 83h40m
    from: 葛先生
    home: 6号楼4单元 901
    says: 6号楼4单元电梯困人了，有人被关在里面
    accept: 赵师傅
    fixed: 人已平安出来，维保换了门锁触点
    rates: [5, 没有]

  - ago: 81h47m
    from: 范女士
    home: 1号楼3单元 502
    says: 中心广场的滑梯掉漆生锈了
    accept: 钱师傅
    fixed: 除了锈，重新刷了漆
    rates: [5, 没有]

  - ago: 79h
    from: 彭先生
    home: 9号楼4单元 302
    says: 9号楼4单元门口的雨水井堵了，排水很慢
    accept: 赵师傅
    fixed: 清掉了井里的淤泥
    rates: [4, 没有]

  - ago: 76h19m
    from: 鲁阿姨
    home: 5号楼4单元 201
    says: 5号楼后面的绿化带被人种上菜了
    accept: 赵师傅
    fixed: 劝住户清掉了，补种了麦冬

  - ago: 74h36m
    from: 韦先生
    home: 7号楼3单元 602
    says: 南门停车道闸识别不了车牌，不抬杆
    accept: 赵师傅
    fixed: 擦了镜头，重新校准

  - ago: 73h10m
    from: 苗女士
    home: 4号楼4单元 1102
    says: 4号楼4单元楼道墙上贴满了小广告
    accept: 赵师傅
    fixed: 小广告铲干净了
    rates: [5, 没有]

  - ago: 71h12m
    from: 方大爷
    home: 10号楼4单元 101
    says: 10号楼4单元的信报箱门掉了
    accept: 赵师傅
    fixed: 换了合页
    rates: [4, 没有]

  - ago: 69h43m
    from: 俞女士
    home: 2号楼1单元 902
    says: 2号楼1单元有家的狗从早叫到晚
    accept: 刘建国
    fixed: 主人白天把狗送到父母家了

  - ago: 69h
    from: 任先生
    home: 8号楼4单元 702
    says: 8号楼4单元我家厨房水龙头滴水
    accept: 赵师傅
    fixed: 换了阀芯
    rates: [5, 师傅很客气]

  - ago: 67h52m
    from: 袁阿姨
    home: 11号楼4单元 302
    says: 表扬一下11号楼的保洁大姐，楼道扫得真干净
    accept: office
    fixed: 已经转告本人，谢谢您

  - ago: 65h18m
    from: 柳先生
    home: 12号楼4单元 1201
    says: 12号楼4单元电梯显示屏不显示楼层了
    accept: 赵师傅
    fixed: 换了显示板
    rates: [5, 没有]

  - ago: 64h55m
    from: 鲍女士
    home: 6号楼1单元 303
    says: 地下车库的车位不够，晚上回来没地方停
    accept: office
    explained: 车库已经租满，给您登记了排队
    rates: [3, 排队要排到什么时候]

  - ago: 64h32m
    from: 史先生
    home: 1号楼2单元 801
    says: 1号楼2单元的灭火器过期了
    accept: 钱师傅
    fixed: 整个单元的灭火器都换新了
    rates: [5, 没有]

  - ago: 62h29m
    from: 唐阿姨
    home: 9号楼1单元 201
    says: 9号楼1单元楼道窗户关不上
    accept: 赵师傅
    fixed: 换了窗把手

  - ago: 61h26m
    from: 费先生
    home: 10号楼1单元 502
    says: 充电棚的充电桩坏了好几个，扫码充不上电
    accept: 赵师傅
    fixed: 换了两个插座模块
    rates: [3, 没有]

  - ago: 59h39m
    from: 薛女士
    home: 5号楼1单元 1001
    says: 5号楼1单元十楼的声控灯不亮
    accept: 赵师傅
    fixed: 换了声控开关

  - ago: 58h3m
    from: 雷先生
    home: 7号楼2单元 901
    says: 7号楼2单元的自来水发黄
    accept: 赵师傅
    fixed: 水箱进水管锈了，先冲洗，再安排换管
    rates: [4, 没有]

  - ago: 56h49m
    from: 贺阿姨
    home: 4号楼1单元 102
    says: 4号楼1单元门口的垃圾投放点味道太大了
    accept: 赵师傅
    fixed: 冲洗消毒了，以后每天冲两次
    rates: [5, 没有]

  - ago: 53h42m
    from: 倪先生
    home: 3号楼4单元 602
    says: 3号楼4单元隔壁晚上十一点还在弹钢琴，太吵了
    accept: 陈秀英
    fixed: 说好了九点以后不练琴

  - ago: 52h53m
    from: 汤女士
    home: 8号楼1单元 401
    says: 花廊旁边有两棵树枯死了
    accept: 钱师傅
    wait: 16h
    then:
      accept: office
      fixed: 请园林队移走了枯树，补种了桂花

  - ago: 51h27m
    outage: [更换水箱进水管，请提前存水。来水后先放一会儿再用。, 7号楼, 8号楼]
    restored: true

  - ago: 50h37m
    from: 殷大爷
    home: 2号楼3单元 301
    says: 2号楼楼下的乒乓球台网架坏了
    accept: 赵师傅
    fixed: 换了网架
    rates: [5, 没有]

  - ago: 48h33m
    from: 罗女士
    home: 11号楼1单元 702
    says: 11号楼1单元电梯门关得特别慢
    accept: 赵师傅
    note: 已经约了电梯维保
    fixed: 清理了门槽和光幕
    rates: [5, 没有]

  - ago: 47h31m
    from: 毕先生
    home: 12号楼1单元 803
    says: 12号楼楼下电动车乱停，路都不好走了
    accept: 赵师傅
    fixed: 车摆整齐了，划了停车区

  - ago: 46h14m
    from: 郝阿姨
    home: 6号楼2单元 201
    says: 6号楼门口的井盖松了，车一压就响
    accept: 赵师傅
    fixed: 加了橡胶垫圈
    rates: [5, 没有]

  - ago: 43h51m
    from: 安女士
    home: 1号楼1单元 901
    says: 1号楼1单元楼上晾衣服老往我家滴水，跟她说还吵起来了
    accept: 周桂芳
    fixed: 楼上答应甩干了再晾
    rates: [4, 没有]

  - ago: 42h41m
    from: 常先生
    home: 9号楼2单元 1202
    says: 9号楼2单元的门禁对讲没声音
    accept: 赵师傅
    fixed: 重新接了线

  - ago: 40h50m
    from: 于阿姨
    home: 10号楼2单元 302
    says: 10号楼2单元门口扔了个旧沙发没人清理
    accept: 赵师傅
    fixed: 运到大件堆放点了

  - ago: 37h59m
    from: 傅先生
    home: 4号楼2单元 801
    says: 4号楼2单元的楼道灯白天也一直亮着
    accept: 赵师傅
    fixed: 换了光控开关
    rates: [5, 没有]

  - ago: 37h27m
    from: 齐女士
    home: 7号楼1单元 402
    says: 7号楼1单元的单元门把手掉了
    accept: 钱师傅
    parts: 同型号的把手要订货
    wait: 6h
    fixed: 新把手装好了
    rates: [4, 没有]

  - ago: 37h1m
    from: 康先生
    home: 5号楼2单元 703
    says: 5号楼2单元电梯的年检标志过期了
    accept: 赵师傅
    fixed: 已经年检过，新标志贴上了

  - ago: 36h6m
    from: 伍阿姨
    home: 8号楼2单元 102
    says: 8号楼楼下流浪猫太多了
    accept: office
    fixed: 联系了志愿者，做绝育和领养

  - ago: 33h40m
    from: 余先生
    home: 2号楼2单元 1101
    says: 2号楼2单元水表不走了
    accept: 赵师傅
    explained: 水表归自来水公司换，已替您报修
    rates: [4, 没有]

  - ago: 31h39m
    from: 顾女士
    home: 11号楼2单元 601
    says: 充电棚的充电桩又坏了，充不上电
    accept: 赵师傅
    fixed: 线路带不动，先停用了两个口
    rates: [3, 师傅态度不错，就是等得有点久]

  - ago: 30h43m
    from: 孟大爷
    home: 12号楼2单元 101
    says: 南门的公告栏门锁坏了
    accept: 赵师傅
    fixed: 换了锁
    rates: [5, 没有]

  - ago: 29h31m
    from: 黄女士
    home: 6号楼3单元 502
    says: 6号楼前面的灌木长虫了，叶子都被吃光了
    accept: 赵师傅
    fixed: 打过药了，下周再打一遍
    rates: [5, 没有]

  - ago: 28h45m
    from: 穆先生
    home: 1号楼4单元 1002
    says: 1号楼4单元电梯刷卡没反应
    withdraw: 居民来电话说是拿错卡了

  - ago: 27h11m
    from: 萧阿姨
    home: 9号楼3单元 301
    says: 9号楼3单元楼道里有蟑螂，卫生太差了
    accept: 赵师傅
    fixed: 整个单元消杀了一遍
    rates: [4, 没有]

  - ago: 26h49m
    from: 尹先生
    home: 10号楼3单元 1101
    says: 物业的公共收益一直不公示，我要投诉物业
    accept: office
    note: 已经请物业整理账目，业委会核对后张贴
    wait: 12h
    fixed: 账目贴在南门公告栏了
    rates: [4, 没有]

  - ago: 24h34m
    from: 姚女士
    home: 4号楼3单元 402
    says: 4号楼门前的路沿石碎了一段
    accept: 赵师傅
    fixed: 换了三块路沿石
    rates: [5, 没有]

  - ago: 21h44m
    from: 邵先生
    home: 7号楼4单元 301
    says: 7号楼4单元三楼走廊灯坏了
    accept: 赵师傅
    fixed: 换了灯泡
    rates: [5, 没有]

  - ago: 18h45m
    from: 汪阿姨
    home: 5号楼3单元 102
    says: 5号楼楼下的晾衣架歪了
    accept: 钱师傅
    fixed: 扶正了，底座浇了水泥
    rates: [5, 谢谢钱师傅]

  - ago: 16h24m
    from: 祁先生
    home: 8号楼3单元 501
    says: 8号楼3单元卫生间下水很慢，管道堵了
    accept: 赵师傅
    fixed: 主管疏通了
    rates: [4, 没有]

  - ago: 13h24m
    from: 毛女士
    home: 2号楼4单元 802
    says: 2号楼4单元楼上小孩晚上跑来跑去，太吵了
    accept: 刘建国
    fixed: 楼上铺了地垫
    rates: [5, 没有]

  - ago: 13h5m
    from: 米先生
    home: 11号楼3单元 402
    says: 11号楼3单元电梯按钮掉了一个
    accept: 赵师傅
    fixed: 按钮装好了
    rates: [5, 没有]

  - ago: 12h1m
    from: 贝阿姨
    home: 12号楼3单元 202
    says: 中心广场地上好多烟头纸屑没人扫
    accept: 赵师傅
    fixed: 扫干净了，加了两个果皮箱
    rates: [5, 没有]

  - ago: 21h
    from: 戴先生
    home: 6号楼4单元 102
    says: 6号楼4单元一楼有人私自搭建棚子，占了公共地方
    accept: office
    note: 已上门告知，等街道城管来认定

  - ago: 12h
    from: 宋女士
    home: 9号楼4单元 801
    says: 充电棚的充电桩又坏了，扫码还是充不上电
    accept: 钱师傅
    parts: 主板烧了，已经向厂家订货

  - ago: 10h
    from: 郑先生
    topic: [充电棚的充电桩要不要换新, 充电桩一个月坏了五次，师傅说线路带不动。换新的钱从公共收益里出。, 郑先生, 姜女士, 费先生, 顾女士, 宋女士]
    poll: [充电桩怎么办？, 全部换新, 先换一半, 继续修着用]
    votes: [23, 11, 4]

  - ago: 8h
    from: 庞大爷
    home: 10号楼4单元 201
    says: 花廊的柱子掉漆了，能不能刷一下
    accept: 钱师傅
    start: 已经打磨，等底漆干

  - ago: 7h
    from: 熊女士
    home: 1号楼3单元 702
    says: 1号楼3单元邻居把杂物堆在我家门口，为这事吵了好几回
    accept: 周桂芳
    note: 约了两家到板凳会上聊聊

  - ago: 6h
    from: 纪先生
    home: 4号楼4单元 601
    says: 4号楼4单元的楼道窗户把手断了
    accept: 钱师傅
    parts: 把手已经下单，到货就装

  - ago: 5h
    from: 舒阿姨
    home: 7号楼3单元 201
    says: 7号楼门口的树枝太低了，该修剪了
    accept: 钱师傅
    wait: 5h
    fixed: 低处的树枝都锯掉了

  - ago: 4h30m
    from: 屈先生
    home: 8号楼4单元 1101
    says: 西门有辆僵尸车停了半年了
    accept: office
    reply: 已经查到车主，他答应这周来挪。

  - ago: 3h40m
    from: 项女士
    home: 5号楼4单元 902
    says: 5号楼4单元楼上每天一大早跳绳，太吵了
    accept: 马爱华

  - ago: 2h50m
    from: 祝先生
    home: 12号楼4单元 502
    says: 12号楼4单元门口的草坪秃了一大片
    accept: 钱师傅
    start: 土翻好了，正在铺草皮

  - ago: 2h30m
    from: 董阿姨
    home: 12号楼4单元 301
    says: 12号楼楼下的绿化没人养护，都露黄土了
    merge: 祝先生

  - ago: 1h50m
    from: 梁女士
    home: 2号楼2单元 602
    says: 2号楼楼下有人遛大狗不牵绳
    accept: 刘建国

  - ago: 1h20m
    from: 杜先生
    home: 11号楼4单元 1002
    says: 11号楼4单元的门禁对讲听不清
    accept: 钱师傅

  - just: 3h20m
    from: 阮女士
    home: 10号楼1单元 701
    says: 10号楼1单元七楼的楼道灯不亮了
    accept: 赵师傅
    fixed: 换了灯泡

  - just: 1h10m
    from: 蓝阿姨
    home: 6号楼2单元 902
    says: [电梯按钮不灵，要按好几下, 6号楼2单元]
    accept: 钱师傅
    reply: 钱师傅已经约了电梯维保，修好就告诉您。

  - just: 35m
    from: 季先生
    home: 9号楼1单元 602
    says: 小区里手机信号太差了，9号楼1单元电话都打不出去

  - just: 12m
    from: 贾女士
    home: 4号楼1单元 903
    says: 4号楼1单元门口垃圾桶满了，都堆到地上了
    dispatch: 钱师傅

  - just: 50m
    from: Emma
    home: 8号楼2单元 501
    says: The kitchen tap is dripping in building 8, unit 2, room 501
    accept: 钱师傅
    reply: Mr Qian will bring a new washer. Please leave the valve half closed until then.

  - ago: 40h
    from: Daniel
    home: 7号楼1单元 802
    says: "The lift in building 7, unit 1 makes a loud noise"
    accept: 钱师傅
    fixed: We have greased the guide rails.
    rates: [5]

  - ago: 11h
    from: 邬先生
    home: 9号楼3单元 302
    says: 9号楼3单元门口的台阶裂了一块

  - just: 25m
    from: 米阿姨
    home: 5号楼3单元 201
    says: [转人工, 有件事想当面跟你们说说]

  - ago: 14h
    activity: [周末便民服务日, 中心广场, 免费磨刀、量血压、修小家电。]
    sign-ups: 9

  - just: 1m
    visit: [佟奶奶, 幸福里2号楼1单元101, 刘建国, 独居，耳背，敲门请多等一会儿, 本人当面同意]
