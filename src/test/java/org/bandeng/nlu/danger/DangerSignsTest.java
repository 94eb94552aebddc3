package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signs of danger, and the words around them that take their force. */
class DangerSignsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            家里电暖器着火                   | fire
            家里没人着火了                   | fire
            灶打不着火，一打就起火了          | fire
            廚房著火了                      | fire
            没着火，就是一直冒烟              | fire
            My kitchen is on fire           | fire
            屋里有煤气味                     | gas
            我妈困在电梯里                   | lift
            他没有呼吸了                     | injury
            开关着火了                       | fire?
            Fire in building 3!             | fire
            楼道有股糊味                     | fire?
            地暖热得跟着火似的                | fire?
            楼道跟着火似的 全是烟             | fire
            车棚着火了 跟放炮似的             | fire
            是不是着火了                     | fire?
            上个月楼下起火                   | fire?
            非得烧起来才管？                 | fire?
            昨晚开始有燃气味                 | gas?
            这电梯慢得我都想跳楼了            | suicide?
            作业辅导得我想跳楼                | suicide?
            我想自杀                        | suicide
            我要跳楼                        | suicide
            我难受得想自杀                   | suicide
            烦得我想跳楼，我要自杀            | suicide
            气得我想跳楼，楼下有人打架         | crime
            物业办公室有人动粗                | crime
            物业办公室有人动手                | crime
            保安对业主动粗                   | crime
            救护车进不来，南门被私家车堵死了，病人等着呢 | injury
            我要送孩子去急诊，车被堵住了       | injury
            消防车被车挡住进不来 东门          | fire?
            上次救护车都进不来                | injury?
            客厅电视机着火                   | fire
            电视里说有个小区着火              | fire?
            楼道摄像头冒烟                   | fire
            油烟机冒烟了                     | fire
            晚上回家一股煤气味                | gas
            烧烤店着火                       | fire
            烧烤店冒浓烟                     | fire?
            There is smoke in the hallway   | fire
            孩子抽风了                       | injury
            老伴突然浑身抽搐                  | injury
            孙女放学到现在没到家              | missing
            我爸早上出门到现在还没回来         | missing
            奶奶又走丢了                     | missing
            孩子不见了 后来找到了             | missing?
            电梯又抽风了                     | -
            孩子没有抽风                     | -
            万一孩子走丢了谁负责              | -
            孩子的书包不见了                  | -
            奶奶的猫走丢了                   | -
            我妈丢了钥匙                     | -
            我妈家水管漏了，物业找不到人       | -
            孩子发烧，没有抽搐                | -
            师傅到现在没回来                  | -
            消防车道被石墩挡着                | -
            马桶堵住了，我下午去医院           | -
            1120到现在没人管，车还堵着         | -
            电表有人动手脚                   | -
            一直没有人动手                   | -
            煤气灶打不着火                   | -
            煤气费在哪里交                   | -
            有人在楼道抽烟                   | -
            没有着火                        | -
            没闻到煤气味                     | -
            万一着火消防车进不来              | -
            大家一起火锅                     | -
            we need a fire extinguisher     | -
            https://example.org/zhaohuo     | -
            """)
    void findsOnlySignsThatAreStated(String message, String expected) {
        assertThat(DangerSigns.in(message)
                        .map(sign -> sign.kind() + (sign.doubtful() ? "?" : ""))
                        .orElse("-"))
                .isEqualTo(expected);
    }
}
