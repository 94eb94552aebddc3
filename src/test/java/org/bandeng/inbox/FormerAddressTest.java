package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerAddressTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            松风苑3号楼2单元, 3号楼2单元楼道灯坏了, 松风苑5号楼楼道灯坏了
            松风苑3号楼2单元, 松风苑三栋二单元一直漏水, 松风苑5号楼一直漏水
            松风苑3号楼2单元501, 3-2-501漏水3-4天了, 松风苑5号楼漏水3-4天了
            松风苑3号楼, 我住13号楼，3号楼2个灯不亮, 我住13号楼，松风苑5号楼2个灯不亮
            松风苑东门, 东门的灯坏了, 松风苑5号楼的灯坏了
            松风苑3号楼, 松风苑的灯坏了3天, 松风苑的灯坏了3天
            """)
    void theCorrectedAddressIsReplaced(String former, String words, String title) {
        assertThat(new FormerAddress(former, List.of("松风苑", "东门")).replaceIn(words, "松风苑5号楼"))
                .isEqualTo(title);
    }
}
