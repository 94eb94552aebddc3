package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.reader.DocumentReader;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
import org.bandeng.nlu.passage.SampleQuestions;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A figure is quoted whole, for its own thing and with all that changes it, or not at all. ⏎ is a line break, → a tab. */
@Tag(Tags.SLOW)
class WholeQuotationsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            地下车位租金为每月2⏎60元 @ 地下车位多少钱 @ 地下车位租金为每月260元
            地下车位租金为每月2⏎- 1 -⏎60元，按季缴纳。 @ 地下车位租金多少 @ 地下车位租金为每月260元，按季缴纳。
            住宅物业费每平方米2.⏎35元。 @ 物业费多少钱 @ 住宅物业费每平方米2.35元。
            住宅物业费每平方米2⏎.35元。 @ 物业费多少钱 @ 住宅物业费每平方米2.35元。
            装修押金2000⏎元，验收后退还。 @ 装修押金多少 @ 装修押金2000元，验收后退还。
            装修押金为⏎2000元。 @ 装修押金多少 @ 装修押金为2000元。
            地下车位每月260元⏎/个，按季缴纳。 @ 地下车位多少钱 @ 地下车位每月260元/个，按季缴纳。
            地下车位每月260元⏎（不含管理费50元） @ 地下车位多少钱 @ 地下车位每月260元⏎（不含管理费50元）
            停水时间为1月1⏎5日9:⏎30至17:00。 @ 什么时候停水 @ 停水时间为1月15日9:30至17:00。
            维修电话8654⏎1200。 @ 维修电话多少 @ 维修电话86541200。
            维修电话86541200⏎1月1日起启用 @ 维修电话多少 @ 维修电话86541200
            维修电话6555010⏎2、其他事项 @ 维修电话多少 @ 维修电话6555010
            地下车位每月200⏎7月1日起调整为260元。 @ 地下车位多少钱 @ 地下车位每月200⏎7月1日起调整为260元。
            维修电话86541200⏎2026年12月1日 @ 维修电话多少 @ 维修电话86541200
            经业主大会表决通过，从明年开始本小区地下车⏎位每月260元。 @ 地下车位多少钱 @ 经业主大会表决通过，从明年开始本小区地下车位每月260元。
            """)
    void joinsWrappedLines(String document, String question, String quotation) {
        assertThat(answer(document, question)).isEqualTo(quotation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            项目→收费⏎更换角阀→⏎疏通马桶→80元
            项目→收费⏎换锁→40元⏎更换角阀⏎疏通马桶→80元
            序号→项目→收费⏎1→更换角阀→⏎2→疏通马桶→80元
            序号→项目→收费⏎1→更换角阀→/⏎2→疏通马桶→80元⏎3→更换角阀软管→30元
            换锁→40元⏎更换角阀→⏎疏通马桶→80元
            更换角阀⏎疏通马桶 80元
            更换角阀⏎疏通马桶：80元
            更换角阀⏎疏通马桶⏎80元
            更换角阀⏎项目：疏通马桶；收费：80元
            收费如下：⏎1. 更换角阀⏎2. 疏通马桶 80元
            人工费→项目⏎80→疏通马桶⏎→更换角阀
            备注→收费→项目⏎户内→80→疏通马桶⏎自备→→更换角阀
            收费→项目→备注⏎80→疏通马桶→户内⏎→更换角阀→户内
            项目 收费⏎更换角阀⏎疏通马桶80元
            项目→收费⏎更换角阀→⏎疏通马桶80元
            项目  收费⏎更换角阀⏎疏通马桶  80元
            项目→收费→备注⏎疏通马桶→80元→不含更换角阀
            项目→收费→备注⏎疏通马桶→80元→可顺带更换角阀
            <table><tr><td>项目<td>收费<tr><td>更换角阀<td><tr><td>疏通马桶<td>80元</table>
            """)
    void anItemWithoutAPriceGetsNone(String document) {
        assertThat(answer(document, "更换角阀多少钱")).isEmpty();
        assertThat(answer(document, "角阀多少钱")).isEmpty();
        assertThat(answer(document, "通马桶多少钱")).contains("80元").doesNotContainPattern("角阀.*马桶");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            项目→收费⏎疏通马桶→"80元⏎拆马桶另加100元"⏎换锁→40元
            项目→收费⏎疏通马桶→80元⏎拆马桶另加100元⏎换锁→40元
            项目→收费⏎换锁→40元⏎疏通马桶→80元⏎拆马桶另加100元
            项目→收费→备注⏎疏通马桶→80元⏎拆马桶另加100元→限户内⏎换锁→40元→
            项目→收费⏎疏通马桶→80元⏎→拆马桶另加100元⏎换锁→40元
            项目  收费⏎疏通马桶  80元⏎拆马桶另加100元⏎换锁  40元
            疏通马桶 80元⏎拆马桶另加100元⏎换锁 40元
            |项目|收费|⏎|疏通马桶|80元<br>拆马桶另加100元|
            <table><tr><td>项目<td>收费<tr><td>疏通马桶<td><p>80元<p>拆马桶另加100元</table>
            项目→收费⏎疏通马桶→80元⏎换锁→40元⏎注：以上价格在夜间另加100元。
            """)
    void quotesTheWholeCell(String document) {
        assertThat(answer(document, "疏通马桶多少钱")).contains("80元", "另加100元").doesNotContain("40元");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            地下车位原来每月200元。⏎自7月1日起调整为每月260元。
            地下车位每月200元。⏎因成本上涨，经业主大会表决，7月起每月260元。
            地下车位每月200元。⏎请按时缴纳。⏎经研究决定，现调整为每月260元。
            地下车位原来每月200元。⏎请大家理解。⏎每月260元的标准7月执行。
            地下车位去年每月200元。⏎今年每月260元。
            一、现行标准⏎地下车位每月200元。⏎二、调整后的标准⏎每月260元。
            项目→收费⏎地下车位→200元⏎地面车位→100元⏎地下的从7月起涨到260元。
            项目→原价→现价⏎地下车位→200→260
            地下车位每月200元。⏎其中子母车位每月260元。
            """)
    void anOldPriceNeverStandsAlone(String document) {
        assertThat(answer(document, "地下车位多少钱")).contains("260元");
    }

    @Test
    void quotesACancellationOrANewDate() {
        assertThat(answer("义诊时间为5月6日。\n地点在广场。\n因下雨，推迟到5月9日。", "义诊是哪天")).contains("5月9日");
        assertThat(answer("门禁卡每张20元。\n请妥善保管。\n上述收费已经取消。", "门禁卡多少钱")).contains("取消");
        assertThat(answer("地下车位原来每月200元。", "地下车位多少钱")).isEmpty();
    }

    @Test
    void aFigureStaysWithItsOwnEntry() {
        String gates = "1、东2门：80个车位\n开放时间：9:00-17:00\n2、西2门：50个车位\n开放时间：7:00-21:00";

        assertThat(answer(gates, "西2门几点开放")).contains("7:00-21:00").doesNotContain("9:00");
        assertThat(answer(gates, "东9门几点开放")).isEmpty();
        assertThat(answer("游泳会员可免费停车。", "游泳多少钱")).isEmpty();
        assertThat(answer("电动车充电费每小时1元。", "电费多少钱")).isEmpty();
    }

    @Test
    void twoDocumentsThatDisagreeGiveNoPrice() {
        PassageIndex index = new PassageIndex(
                Stream.of(Passages.of("收费表", "收费标准\n项目：地下车位；收费：200元"), Passages.of("调价通知", "车位租金调整为每月260元。"))
                        .flatMap(List::stream)
                        .toList());

        assertThat(index.find("地下车位多少钱")).isEmpty();
        assertThat(DocumentAnswers.quotation(index, Enquiry.of("地下车位多少钱", ""))).contains(FoundAnswer.REJECTED);
        assertThat(index.search("我老公晚上回来，地下车位多少钱").disputed()).isTrue();
    }

    @Test
    void aFormerPriceGoesToStaff() {
        assertThat(index("地下车位原来每月200元。").search("地下车位多少钱").disputed()).isTrue();
        assertThat(index("原标准：⏎项目→收费⏎地下车位→200").search("地下车位多少钱").disputed()).isTrue();
        assertThat(index("地下车位原来每月200元。").search("换锁多少钱").disputed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"自7月1日起上调10%", "调整为260/月", "7月起打八折。", "自7月1日起调整为每月260元"})
    void quotesAChangeInAnyForm(String change) {
        assertThat(answer("地下车位每月200元。⏎" + change + "⏎请按时缴纳。", "地下车位多少钱")).contains(change);
        assertThat(answer("项目→收费⏎地下车位→200⏎地面车位→90⏎" + change, "地下车位多少钱")).contains(change);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            一、车位（单位：元/月）⏎项目→收费⏎地下车位→200⏎二、维修⏎项目→收费⏎疏通马桶→80 @ 通马桶多少钱 @ 二、维修⏎疏通马桶80元。
            单位：元/月⏎类别→收费⏎地下车位→200⏎项目→人工费⏎疏通马桶→80 @ 通马桶多少钱 @ 疏通马桶人工费80元。
            单位：元/月⏎项目→收费⏎一、东区⏎车棚→20⏎二、西区⏎储藏室→80 @ 储藏室多少钱 @ 二、西区⏎储藏室每月80元。
            装修管理费⏎垃圾清运费 300元 @ 装修管理费多少钱 @ ''
            空调维修⏎疏通马桶 80元 @ 修空调多少钱 @ ''
            项目→收费⏎拆浴霸、排风扇→25 @ 清洗排风扇多少钱 @ ''
            项目→收费⏎拆浴霸、排风扇→25 @ 装排风扇多少钱 @ ''
            类别|气价构成|合计价⏎购气价|配气价⏎民用气|2.1|0.6|2.7⏎锅炉气|3.1|3.7 @ 锅炉气多少钱 @ ''
            类别|气价构成|合计价⏎购气价|配气价⏎民用气|2.1|0.6|2.7 @ 民用气是多少 @ ''
            项目|收费|备注⏎人工费|材料费⏎换锁|30|45 @ 换锁多少钱 @ 换锁人工费30元，材料费45元。
            项目|人工费|材料费⏎换锁|30|45⏎换灯|8 @ 换灯多少钱 @ ''
            场地|时段|收费⏎网球|白天|30⏎夜间|50 @ 晚上打网球多少钱 @ 网球时段是夜间，50元。
            序号|项目|参考价格及计费方式⏎1|换锁|30元⏎换纱窗|45元 @ 换纱窗多少钱 @ 换纱窗45元。
            """)
    void aPriceKeepsItsItemColumnAndUnit(String document, String question, String quotation) {
        assertThat(answer(document, question)).isEqualTo(quotation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            70-79周岁助餐补贴每月40元。⏎80-89周岁助餐补贴每月60元。 @ 我爸八十二了助餐补贴多少 @ 80-89周岁助餐补贴每月60元。
            70-79周岁助餐补贴每月40元。 @ 65岁助餐补贴多少 @ ''
            项目→收费⏎更换纱窗→45 @ 蚊子太多了，换个纱窗多少钱 @ 更换纱窗45元。
            项目→收费⏎更换纱窗→45 @ 玻璃裂了，换一块多少钱 @ ''
            空置的住宅物业费每平方米1元。 @ 房子没人住物业费多少钱 @ 空置的住宅物业费每平方米1元。
            项目→收费⏎擦纱窗→5 @ 换纱窗多少钱 @ ''
            地下车位每月200元。 @ 买个车位多少钱 @ ''
            燃气每户每月30元。 @ 燃气开户多少钱 @ ''
            充电桩限200-400瓦。 @ 充电桩电话多少 @ ''
            场馆→备注⏎图书室→二楼⏎舞蹈房→须预约 @ 图书室要预约吗 @ ''
            报名时间：3月1日。开学后不退费。 @ 几号开学 @ ''
            装修须先登记。 @ 周末能装修吗 @ ''
            为方便居民,现将有关事项通知如下:⏎磨刀每把3元。 @ 磨刀多少钱 @ 磨刀每把3元。
            """)
    void understandsEverydaySpeechButNoUnknownThing(String document, String question, String quotation) {
        assertThat(answer(document, question)).isEqualTo(quotation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            收费项目→收费标准→计费单位⏎地下车位→200→元/月 @ 地下车位多少钱 @ 地下车位每月200元。
            名称→材料费⏎五孔插座→6⏎三孔插座→5 @ 五孔插座多少钱 @ 五孔插座材料费6元。
            名称→材料费⏎五孔插座→6⏎三孔插座→5 @ 换个五孔插座材料费多少 @ 五孔插座材料费6元。
            名称 材料费⏎五孔插座 6⏎16A插座 12 @ 五孔插座怎么收费 @ 五孔插座材料费6元。
            材料费⏎五孔插座 6⏎16A插座 12 @ 五孔插座多少钱 @ 材料费⏎五孔插座6元。
            名称 材料费 人工费⏎五孔插座 6⏎灯泡 3 5 @ 五孔插座多少钱 @ ''
            名称→单位→材料费→人工费⏎五孔插座→个→6→10 @ 五孔插座多少钱 @ 五孔插座材料费每个6元，人工费每个10元。
            名称→规格→单价⏎角阀→DN15→20 @ 角阀多少钱 @ 角阀 DN15：20元。
            名称→数量→单位→金额⏎灯泡→10→个→60 @ 灯泡多少钱 @ 灯泡数量是10，单位是个，60元。
            项目→标准（元/㎡·月）⏎物业服务费→1.8 @ 物业费多少钱 @ 物业服务费每㎡每月1.8元。
            项目→收费⏎→（元/月）⏎地下车位→200 @ 地下车位多少钱 @ 地下车位每月200元。
            人工费→项目⏎80→疏通马桶 @ 疏通马桶多少钱 @ 疏通马桶人工费80元。
            游泳票⏎上午场 15元⏎健身票⏎上午场 10元 @ 游泳票多少钱 @ 游泳票⏎上午场 15元
            单位：万元⏎项目→价格⏎产权车位→12 @ 产权车位多少钱 @ 产权车位12万元。
            项目→收费→项目→收费⏎换锁→40→换灯泡→5 @ 换灯泡多少钱 @ 换灯泡5元。
            项目→收费⏎换锁→40元⏎换锁芯→同上 @ 换锁芯多少钱 @ 换锁芯40元。
            项目→收费⏎疏通⻢桶→80元⏎换⻔锁→40元 @ 疏通马桶多少钱 @ 疏通马桶80元。
            项目→收费⏎更换⽔⻰头→20元 @ 换水龙头多少钱 @ 更换水龙头20元。
            场馆→开放时间⏎图书室→9:00-17:00 @ 图书室几点开门 @ 图书室开放时间是9:00-17:00。
            """)
    void saysARowAsASentence(String document, String question, String quotation) {
        assertThat(answer(document, question)).isEqualTo(quotation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            项目,收费⏎换锁,40⏎换纱窗,45 @ 换纱窗45元。
            项目；单位；收费⏎换锁；把；⏎换纱窗；扇；45 @ 换纱窗每扇45元。
            项目，收费，备注⏎换纱窗，45元，含纱网，限户内 @ 换纱窗45元，含纱网，限户内。
            项目,收费⏎换纱窗,⏎换锁,40 @ ''
            项目,收费,备注⏎换纱窗,1,200 @ ''
            项目,收费⏎换纱窗,"1,200" @ 换纱窗1,200元。
            项目,人工费,材料费⏎换纱窗,45 @ ''
            项目⏎收费⏎备注⏎换锁⏎40⏎换纱窗⏎45⏎含纱网 @ 换纱窗45元，含纱网。
            序号 |⏎项目 |⏎收费 |⏎1 |⏎换锁 |⏎40 |⏎2 |⏎换灯 |⏎3 |⏎换纱窗 |⏎45 | @ 换纱窗45元。
            项目⏎收费⏎1⏎换锁⏎40⏎2⏎换纱窗⏎3⏎换灯⏎8 @ ''
            项目⏎收费⏎换锁⏎40⏎换纱窗⏎换灯⏎8 @ ''
            """)
    void readsCellsPartedByCommasOrLineBreaks(String document, String quotation) {
        assertThat(answer(document, "换纱窗多少钱")).isEqualTo(quotation);
    }

    @Test
    void aRowIsForTheWorkOfItsSection() {
        String list = "# 维修价格⏎名称⏎单价⏎一、安装类⏎1⏎浴霸⏎70⏎2⏎吊扇⏎35⏎二、维修类⏎1⏎浴霸⏎25";

        assertThat(answer(list, "装浴霸多少钱")).contains("70元").doesNotContain("25元");
        assertThat(answer(list, "修浴霸多少钱")).contains("25元").doesNotContain("70元");
        assertThat(answer(list, "修吊扇多少钱")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"疏通马桶每次80元。", "疏通马桶收费80元，换锁每把40元。", "疏通马桶一次80元。"})
    void findsTheReportedThingInProse(String document) {
        assertThat(index(document).searchForReport("马桶堵了通一下多少钱", "cost").passage())
                .isPresent();
        assertThat(index(document).searchForReport("马桶漏水 多少钱", "cost").passage())
                .isEmpty();
    }

    @Test
    void anExceptionIsNotEverybodysPrice() {
        assertThat(answer("低保家庭的物业费每月20元。", "物业费多少钱")).isEmpty();
        assertThat(answer("低保家庭的物业费每月20元。", "低保物业费多少钱")).contains("20元");
        assertThat(answer("物业费每月90元，低保家庭20元。", "物业费多少钱")).contains("90元");
        assertThat(answer("项目|人工费|材料费⏎换锁|30|45⏎换纱窗|8⏎注：高层换纱窗另加15元。", "换纱窗多少钱")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"30分钟以内免费", "前半小时不收费", "免费停放30分钟"})
    void aTariffHasItsFreeStep(String free) {
        assertThat(answer("访客停车：⏎一、" + free + "⏎二、6小时以内4元", "访客停车5小时多少钱")).contains(free, "4元");
        assertThat(answer("访客停车：⏎一、" + free + "⏎二、6小时以内4元", "访客停车多少钱")).contains(free, "4元");
    }

    @Test
    void aHeadingStandsOnce() {
        assertThat(answer("# 游泳票⏎每张30元。下列时段另有票价：⏎1、早场15元；⏎2、夜场20元。", "游泳票多少钱"))
                .containsOnlyOnce("游泳票")
                .containsOnlyOnce("下列时段");
    }

    @Test
    void aSentenceThatIsTooLongIsNotCut() {
        assertThat(answer("地下车位" + "很".repeat(252) + "每月260元。", "地下车位多少钱")).endsWith("260元。");
        assertThat(answer("地下车位每月260元，" + "很".repeat(600) + "。", "地下车位多少钱")).isEmpty();
    }

    @Test
    void makesQuestionsFromRowsAndParagraphs() {
        assertThat(SampleQuestions.of(Passages.of("关于垃圾清运的通知", "项目：旧沙发；收费：50元\n装修垃圾每户300元。\n电话：86541200")))
                .containsExactly("旧沙发多少钱", "装修垃圾多少钱", "垃圾清运的电话是多少");
    }

    private static PassageIndex index(String document) {
        return new PassageIndex(Passages.of(
                "资料", DocumentReader.read(document.replace('⏎', '\n').replace('→', '\t'))));
    }

    private static String answer(String document, String question) {
        return index(document).find(question).map(Passage::quotation).orElse("").replace('\n', '⏎');
    }
}
