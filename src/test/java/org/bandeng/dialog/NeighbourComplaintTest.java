package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighbourComplaintTest {

    private static final String FLAT = "3号楼2单元202";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            noise                   | 楼上302每天半夜吵          | 302
            noise                   | 楼上三零二天天吵           | 302
            noise                   | 楼上每天半夜吵             | 3层
            noise                   | 楼下跳广场舞               | ''
            noise                   | 有人半夜唱歌，打了110没用  | ''
            noise                   | 我家水管一直响             | 202
            pets                    | 对门的狗不拴绳             | 2层
            pets                    | 隔壁单元的狗不拴绳         | ''
            illegal-building        | 楼下102把院子圈起来了      | 102
            neighbour-dispute       | 楼上漏水不肯赔500块        | 3层
            sanitation              | 楼上往下扔垃圾             | 3层
            sanitation              | 201在楼道堆纸箱            | 201
            sanitation              | 我家门口有垃圾，邻居也说臭 | 202
            sanitation              | 楼上302扔烟头把我被子烧坏了 | 302
            parking                 | 隔壁302把我车刮坏了        | 302
            facilities              | 我家玻璃被楼上302砸裂了    | 302
            facilities              | 楼上漏水把我家墙泡坏了     | 202
            facilities              | 楼上漏水，我家墙皮掉了     | 202
            home-repair             | 我家玻璃被楼上302砸裂了    | 302
            home-repair             | 纱窗拉不动，隔壁帮忙没弄好 | 202
            water-power-gas-heating | 水压小，不知道楼上怎么样   | 202
            """)
    void theHomeGivesWayToTheNeighboursFlat(String category, String words, String detail) {
        assertThat(NeighbourComplaint.in(category, words)
                        .map(complaint -> complaint.locate(FLAT, FLAT))
                        .orElse(FLAT))
                .isEqualTo("3号楼2单元" + detail);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我住3号楼2单元202，隔壁201养了三条狗  | 201
            3号楼2单元202，楼上搭了个棚子         | 3层
            3号楼2单元202和对门吵架了             | 2层
            3号楼2单元202的狗咬人，邻居都怕       | 202
            我家楼下3号楼2单元202养鸡             | 202
            我要投诉3号楼2单元202，我家门口全是毛 | 202
            """)
    void aRoomInTheReportStaysUnlessItIsTheSpeakers(String words, String detail) {
        assertThat(NeighbourComplaint.in("pets", words).orElseThrow().locate(FLAT, ""))
                .isEqualTo("3号楼2单元" + detail);
    }
}
