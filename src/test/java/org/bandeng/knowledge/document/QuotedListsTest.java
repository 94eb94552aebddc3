package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.knowledge.reader.DocumentReader;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A list is quoted with all its items, and with nothing else. ⏎ is a line break, → a tab. */
class QuotedListsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "提交材料：1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "提交材料:1.身份证⏎2.房产证⏎3.申请书",
                "提交材料：1、身份证；2、房产证；⏎3、申请书。",
                "提交材料：1、1寸照片和身份证；⏎2、房产证；⏎3、申请书。",
                "提交材料：１．身份证⏎２．房产证⏎３．申请书",
                "提交材料：（1）身份证⏎（2）房产证⏎（3）申请书",
                "提交材料：1）身份证，⏎2）房产证，⏎3）申请书。",
                "提交材料：【1】身份证⏎【2】房产证⏎【3】申请书",
                "提交材料①身份证⏎②房产证⏎③申请书",
                "提交材料：⑴身份证⏎⑵房产证⏎⑶申请书",
                "提交材料：⒈身份证⏎⒉房产证⏎⒊申请书",
                "提交材料：一、身份证⏎二、房产证⏎三、申请书",
                "提交材料：（一）身份证；⏎（二）房产证；⏎（三）申请书。",
                "提交材料如下：（一）身份证；⏎（二）房产证；⏎（三）申请书。",
                "提交材料：一是身份证；⏎二是房产证；⏎三是申请书。",
                "提交材料：第一，身份证。⏎第二，房产证。⏎第三，申请书。",
                "提交材料：a. 身份证⏎b. 房产证⏎c. 申请书",
                "提交材料：(i) 身份证⏎(ii) 房产证⏎(iii) 申请书",
                "提交材料：• 身份证⏎• 房产证⏎• 申请书",
                "提交材料：身份证；⏎房产证；⏎申请书。",
                "提交材料：⏎身份证；⏎房产证；⏎申请书。",
                "提交材料 1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "请提交以下材料。1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "二、提交材料：1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "1. 提交材料：（1）身份证；⏎（2）房产证；⏎（3）申请书。",
                "1. 提交材料：1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "提交材料：1.→身份证；⏎2.→房产证；⏎3.→申请书。",
                "提交材料：⏎1.→身份证；⏎2.→房产证；⏎3.→申请书。",
                "提交材料：1. 身份证；⏎→2. 房产证；⏎→3. 申请书。",
                "提交材料：1.　身份证；⏎　　　　　2.　房产证；⏎　　　　　3.　申请书。",
                "提交材料：1. 身份证⏎（带原件）⏎2. 房产证⏎3. 申请书",
                "提交材料：1. 身份证；⏎2. 下列之一：⏎（1）房产证；⏎（2）购房合同；⏎3. 申请书。",
                "提交材料：1. 身份证；⏎2. 房产证；⏎3. 申请书（工本费2元）。",
                "请携带：1. 身份证；⏎2. 房产证；⏎3. 申请书（工本费2元）。",
                "提交材料：1.2寸照片、身份证；⏎2.房产证；⏎3.申请书。",
                "提交材料：⏎1.2寸照片、身份证；⏎2.房产证；⏎3.申请书。",
                "提交材料：1.身份证；⏎2.1寸照片；⏎3.房产证；⏎4.申请书。",
                "提交材料：1.身份证⏎2.房产证⏎3.1寸照片和申请书",
                "提交材料：1. 身份证；⏎2. 房产证。没有的可以交⏎租房合同；⏎3. 申请书。",
                "事项→材料⏎居住证→1. 身份证；⏎2. 房产证；⏎3. 申请书。",
                "<p>提交材料：1. 身份证；<br>2. 房产证；<br>3. 申请书。</p>",
                "<p>提交材料：1. 身份证；</p><ol start=2><li>房产证；<li>申请书。</ol>"
            })
    void quotesEveryItem(String list) {
        for (String question : List.of("办居住证要什么材料", "我想办个居住证，得带啥")) {
            assertThat(answer(list + (list.startsWith("<") ? "<p>" : "⏎") + "咨询电话：86541200", question))
                    .contains("身份证", "房产证", "申请书")
                    .doesNotContain("86541200");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1、停水楼栋：1、3号楼；⏎2、停水期间请储水。",
                "办理时间：周一、周三上午⏎二、请提前预约。",
                "1. 材料：1. 身份证；⏎2. 地点：服务站。",
                "详见价目表（附件1）的说明。⏎（2）请提前预约。",
                "- 时间：周一上午；⏎- 请提前预约。"
            })
    void aNumberWithinALineIsNoList(String text) {
        assertThat(Passages.of("通知", text.replace('⏎', '\n')))
                .extracting(Passage::text)
                .containsExactly(text.split("⏎", -1));
    }

    @Test
    void eachPriceOfAListIsQuotedAlone() {
        assertThat(answer("收费标准：1. 换锁40元；⏎2. 疏通马桶80元。", "通马桶多少钱"))
                .contains("80元")
                .doesNotContain("40元");
    }

    @Test
    void aLongListIsQuotedWholeOrNotAtAll() {
        String item = ". 本人名下而且在有效期以内的证件，窗口核对以后当场退还；⏎";
        List<String> items =
                IntStream.rangeClosed(1, 20).mapToObj(number -> number + item).toList();

        assertThat(answer("提交材料：" + String.join("", items.subList(0, 10)), "居住证要什么材料")
                        .lines())
                .hasSize(11);
        assertThat(answer("提交材料：" + String.join("", items), "居住证要什么材料")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "序号→材料名称→份数⏎1→居住证申请表→1⏎2→身份证→1⏎3→租赁合同→1⏎4→一寸照片→2",
                "序号→材料→要求⏎1→居住证申请表→原件⏎2→身份证→复印件⏎3→租赁合同→签字⏎4→一寸照片→白底",
                "序号→材料⏎1→居住证申请表⏎2→身份证⏎3→租赁合同⏎4→一寸照片",
                "序号→材料名称⏎1→居住证申请表⏎2→身份证⏎3→租赁合同⏎4→一寸照片",
                "一、所需材料⏎名称→材料形式→备注⏎居住证申请表→原件→窗口领取⏎身份证→复印件→⏎租赁合同→纸质→⏎一寸照片→纸质→⏎二、地点⏎老年卡窗口旁边。"
            })
    void aTableOfPapersIsQuotedWhole(String table) {
        assertThat(answer(table, "居住证要什么材料"))
                .contains("申请表", "身份证", "租赁合同", "一寸照片")
                .doesNotContain("老年卡");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "事项→材料名称→份数⏎居住证→申请表→1⏎居住证→身份证→1⏎居住证→租赁合同→1⏎居住证→一寸照片→2⏎老年卡→户口簿→1",
                "事项→所需材料⏎居住证→申请表⏎→身份证⏎→租赁合同⏎→一寸照片⏎老年卡→户口簿",
                "事项→办理时限→所需材料⏎居住证申领→15天→申请表、身份证、租赁合同、一寸照片⏎老年卡→当天→户口簿"
            })
    void aTableOfServicesGivesAllPapersOfOne(String table) {
        assertThat(answer("办事指南", table, "居住证要什么材料"))
                .contains("申请表", "身份证", "租赁合同", "一寸照片")
                .doesNotContain("老年卡");
    }

    @Test
    void aTableThatIsTooLongIsNotQuoted() {
        String rows = IntStream.rangeClosed(2, 30)
                .mapToObj(number -> number + "→第" + number + "份证明→窗口核对以后当场退还，请勿折叠⏎")
                .collect(Collectors.joining());

        assertThat(answer("序号→材料名称→备注⏎1→身份证→原件⏎" + rows, "居住证要什么材料")).isEmpty();
    }

    @Test
    void aFigureWithAnUnreadableSignIsNotQuoted() {
        assertThat(answer("地下车位每月2\ue00060元。", "地下车位多少钱")).isEmpty();
        assertThat(answer("地下车位每月□60元。", "地下车位多少钱")).isEmpty();
        assertThat(answer("□地下车位每月260元。", "地下车位多少钱")).contains("260元");
    }

    private static String answer(String document, String question) {
        return answer("居住证办理指南", document, question);
    }

    private static String answer(String title, String document, String question) {
        String text = DocumentReader.read(document.replace('⏎', '\n').replace('→', '\t'));
        return new PassageIndex(Passages.of(title, text))
                .find(question)
                .map(Passage::quotation)
                .orElse("");
    }
}
