package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClausesTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            灯坏了，门也坏了。; 灯坏了|门也坏了
            灯坏了 门也坏了; 灯坏了|门也坏了
            灯坏了、门也坏了; 灯坏了|门也坏了
            好了~谢谢; 好了|谢谢
            是.撤回; 是|撤回
            没…没法呼吸; 没…没法呼吸
            不同意~晚上太吵; 不同意|晚上太吵
            周一~周五都行; 周一~周五都行
            修好了？？链子还断着; 修好了？？|链子还断着
            要钱吗我没现金; 要钱吗|我没现金
            物业费、停车费多少钱; 物业费、停车费多少钱
            3号楼 2单元 501 漏水; 3号楼 2单元 501|漏水
            是 3号楼; 是|3号楼
            2~3点来; 2~3点来
            8:30到9：30都行; 8:30到9：30都行
            不是：3号楼; 不是：3号楼
            尊敬的物业：灯坏了; 尊敬的物业|灯坏了
            。。; 。。
            """)
    void aClauseEndsAtAPauseOutsideAListOrAnAddress(String text, String clauses) {
        assertThat(String.join("|", Clauses.of(text))).isEqualTo(clauses);
    }

    @Test
    void aDescriptionKeepsItsBlanks() {
        assertThat(Clauses.punctuated("活动中心 旁边，很黑")).containsExactly("活动中心 旁边", "很黑");
    }

    @Test
    void problemsMayStandInAList() {
        assertThat(Clauses.itemized("电梯异响、路灯不亮，快来")).containsExactly("电梯异响", "路灯不亮", "快来");
    }

    @Test
    void aLongRunOfMarksIsOneGap() {
        assertThat(Clauses.of("灯坏了" + "！ ".repeat(20_000) + "快来")).containsExactly("灯坏了", "快来");
    }
}
