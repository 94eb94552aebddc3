package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GistTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼2单元三楼的楼道灯坏了                                   | 幸福里3号楼2单元 | 灯   | 楼道灯坏了
            幸福里东门的路灯不亮了                                       | 幸福里东门       | 灯   | 路灯不亮了
            充电棚的充电桩又坏了                                         | 幸福里充电棚     | 桩   | 充电桩又坏了
            东门坏了                                                     | 幸福里东门       | 门   | 东门坏了
            3-2-501厨房漏水                                              | 幸福里3号楼      | 漏水 | 厨房漏水
            3号楼下有辆车堵着路                                          | 幸福里           | 车   | 3号楼下有辆车堵着路
            三号楼下有辆车堵着路                                         | 幸福里3号楼      | 车   | 楼下有辆车堵着路
            东门和2号楼的路灯都不亮                                      | 幸福里东门       | 灯   | 东门和2号楼的路灯都不亮
            打扰了，不好意思，单元门关不上了                             | 幸福里           | 门   | 单元门关不上了
            电梯坏了2-3天了                                              | 幸福里           | 电梯 | 电梯坏了2-3天了
            电梯按钮不灵，要按好几下                                     | 幸福里           | 电梯 | 电梯按钮不灵，要按好几下
            尊敬的领导：您好！我是这里的业主。垃圾半个月没人清运。恳请各位领导百忙之中过问 | 幸福里 | 垃圾 | 垃圾半个月没人清运
            从上个月开始我们这边靠近幼儿园的那一排房子前面的路灯全都不亮 | 幸福里           | 灯   | …近幼儿园的那一排房子前面的路灯全都不亮
            灯坏了，13812345678                                          | 幸福里           | 灯   | 灯坏了
            3号楼2单元                                                   | 幸福里3号楼2单元 | 灯   | ''
            ''                                                           | ''               | 灯   | ''
            The kitchen tap is dripping in building 8, unit 2, room 501  | 幸福里8号楼      | tap  | The kitchen tap is dripping
            """)
    void saysWhatIsWrongWithoutThePlace(String report, String place, String telling, String gist) {
        assertThat(Gist.of(report, place, passage -> passage.contains(telling) ? 0.9 : 0.01))
                .isEqualTo(gist);
    }
}
