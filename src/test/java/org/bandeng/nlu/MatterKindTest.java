package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatterKindTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼2单元楼道灯坏了一个月了，物业也不管 | JOB
            再不来修我就去社区投诉 | JOB
            隔壁说我占了他的地方，天天骂人 | JOB
            我妈坐轮椅，电梯坏了下不了楼 | JOB
            低保怎么申请 | JOB
            小区电梯经常故障。业主多次向物业反映，至今没有解决，请有关部门督促整改。 | JOB
            举报开发商违规销售人防车位 | JOB
            我车位又让人占了 一年交那么多管理费你们干啥吃的 | JOB
            三块钱都这么费劲 服了 | JOB
            一天到黑就晓得收钱 啥子屁事都不干 水小得跟猫尿一样 热水器都打不燃 11号楼2单元1603 | JOB
            经理 | JOB
            the guard took my money | JOB
            物业费我已经交过了怎么又发催缴单 | BILL
            我们七月份才收的房，物业费从一月开始算了 | BILL
            管家非逼着我先打五星好评才肯派人 | ACCUSATION
            修是修了，可他把我买的铜阀门掉包成旧的，新的揣走了 | ACCUSATION
            一年交那么多管理费你们干啥吃的 保安收了钱就把我车位给别人停 | ACCUSATION
            三块钱的东西硬收我五十 还不给票 服了 | ACCUSATION
            你们物业就知道收钱 | ACCUSATION
            我老伴得了癌症，家里没收入了 | PERSONAL
            前夫一年没给抚养费了，我该找哪里 | PERSONAL
            """)
    void tellsTheCompanysBusinessFromPrivateWords(String words, MatterKind kind) {
        assertThat(MatterKind.of(words, new TextAnalyses())).isEqualTo(kind);
    }
}
