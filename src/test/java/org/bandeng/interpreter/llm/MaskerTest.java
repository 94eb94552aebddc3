package org.bandeng.interpreter.llm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaskerTest {

    private final Masker masker = new Masker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            6号楼2单元灯坏了，我叫李桂芳13800138000 | <p1>灯坏了，我叫<name1><phone1>
            三栋二单元五零一漏水 | <p1>漏水
            不是3号楼，是5号楼，3号楼没事 | 不是<p1>，是<p2>，<p1>没事
            我住3-2-501 | 我住<p1>
            ３号楼５０１室 | <p1>
            九號樓一單元的燈壞了 | <p1>的燈壞了
            👍３棟２單元５０１漏水 | 👍<p1>漏水
            玖號樓貳單元伍零壹漏水 | <p1>漏水
            ⑫号楼②单元漏水 | <p1>漏水
            ⼋号楼⼆单元漏水 | <p1>漏水
            我叫張國華，電話１３８００１３８０００ | 我叫<name1>，電話<phone1>
            滬Ａ１２３４５堵在東門 | <plate1>堵在東門
            我的微信號xiaoli | 我的微信號<account1>
            5楼502家的狗 | <p1>家的狗
            我是501的 | 我是<number1>的
            楼上501天天半夜吵 | 楼上<number1>天天半夜吵
            建设路18号门口 | 建设路<p1>
            京A12345堵在东门 | <plate1>堵在东门
            身份证11010519491231002X | 身份证<identity1>
            卡号6222 0212 3456 7890 123 | 卡号<number1>
            他微信是liqiang_88，我的微信号xiaoli | 他微信是<account1>，我的微信号<account2>
            发到li@example.com或者加wxid_a1b2c3 | 发到<account1>或者加<account2>
            """)
    void personalDataIsReplacedAndPutBack(String text, String masked) {
        assertThat(masker.mask(text)).startsWith(masked);
        assertThat(masker.unmask(masker.mask(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"120打了", "再不来我打12345", "收了我300块", "每月 200 元", "下午3点到5点在家", "一栋楼都停电了", "给5分"})
    void wordsThatIdentifyNobodyStay(String text) {
        assertThat(masker.mask(text)).isEqualTo(text);
    }

    @Test
    void aLongTextIsMaskedToItsEnd() {
        assertThat(masker.mask("灯坏了。".repeat(300) + "我叫李桂芳")).endsWith("我叫<name1>");
        assertThat(masker.mask("灯坏了".repeat(300) + "我叫李桂芳")).endsWith("…");
    }

    @Test
    void aNameIsMaskedInEveryTextOfARequest() {
        List<String> texts = List.of("门口写着李桂芳三个字", "我叫李桂芳", "快递单上李桂芳那件");

        assertThat(masker.throughout(() -> texts.stream().map(masker::mask).toList()))
                .containsExactly("门口写着<name1>三个字", "我叫<name1>", "快递单上<name1>那件");
    }

    @Test
    void aStoredNameIsMaskedUnlessItIsASurname() {
        assertThat(new Masker("小满").mask("小满家的灯坏了")).isEqualTo("<name1>家的灯坏了");
        assertThat(new Masker("马").mask("马桶堵了")).isEqualTo("马桶堵了");
    }

    @Test
    void aStoredNameIsMaskedInEitherScript() {
        assertThat(new Masker("小满").mask("小滿家的燈壞了")).isEqualTo("<name1>家的燈壞了");
        assertThat(new Masker("小滿").mask("小满家的灯坏了")).isEqualTo("<name1>家的灯坏了");
    }

    @Test
    void aTicketNumberGetsItsAlias() {
        masker.alias("1013", "t1");

        assertThat(masker.mask("1013怎么样了，1013多久能好")).isEqualTo("<t1>怎么样了，<t1>多久能好");
    }
}
