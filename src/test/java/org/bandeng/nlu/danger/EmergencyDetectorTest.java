package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.nlu.Labelled;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * About half of the messages in each file are emergencies; the others only sound like one. The first two files exposed
 * gaps in earlier detectors and were then used for training, so they are regression tests. The third file has other
 * authors and was not used for training.
 */
class EmergencyDetectorTest {

    private static final String UNSEEN = "emergencies-3.tsv";

    private final EmergencyDetector detector = EmergencyDetector.shipped();

    @ParameterizedTest
    @ValueSource(strings = {"emergencies.tsv", "emergencies-2.tsv"})
    void noEmergencyIsMissed(String file) {
        assertThat(Labelled.rows(file))
                .filteredOn(EmergencyDetectorTest::isEmergency)
                .hasSizeGreaterThan(100)
                .allMatch(this::isHeard);
    }

    /** Only counts are compared, so that a failure does not show the unread messages. */
    @ParameterizedTest
    @CsvSource({UNSEEN + ", 0", "emergencies-8.tsv, 1", "emergencies-9.tsv, 1"})
    void anUnseenEmergencyGetsTheAlarmOrElseTheQuestion(String file, int mostUnnoticed) {
        List<Labelled> emergencies = Labelled.rows(file).stream()
                .filter(EmergencyDetectorTest::isEmergency)
                .toList();
        List<Labelled> unheard =
                emergencies.stream().filter(each -> !isHeard(each)).toList();
        long unnoticed = unheard.stream()
                .filter(each -> detector.sign(each.text(), new TextAnalyses()).isEmpty())
                .count();

        assertThat(share(unheard.size(), emergencies.size())).isLessThanOrEqualTo(0.05);
        assertThat(unnoticed).isLessThanOrEqualTo(mostUnnoticed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"emergencies.tsv", "emergencies-2.tsv", UNSEEN})
    void nineOfTenAlarmsAreRight(String file) {
        List<Labelled> heard =
                Labelled.rows(file).stream().filter(this::isHeard).toList();

        assertThat(share(
                        heard.stream()
                                .filter(EmergencyDetectorTest::isEmergency)
                                .count(),
                        heard.size()))
                .isGreaterThanOrEqualTo(0.9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"emergencies.tsv", "emergencies-2.tsv", UNSEEN})
    void nineOfTenEmergenciesGetTheRightType(String file) {
        List<Labelled> emergencies = Labelled.rows(file).stream()
                .filter(EmergencyDetectorTest::isEmergency)
                .toList();
        long fitting = emergencies.stream()
                .filter(each -> detector.detect(each.text()).kind().equals(each.get("urgency")))
                .count();

        assertThat(share(fitting, emergencies.size())).isGreaterThanOrEqualTo(0.9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1119 行", "1120 好的", "1201 可以", "11195 收到", "101120 好的"})
    void aNumberThatContainsAnEmergencyNumberIsNoAlarm(String words) {
        assertThat(detector.detect(words).kind()).isEmpty();
        assertThat(detector.detect(words + "，着火了").kind()).isEqualTo("fire");
    }

    @ParameterizedTest
    @CsvSource({
        "有人打架 东门, crime",
        "3号楼楼下两个人打起来了, crime",
        "两只猫打架 东门, ''",
        "有辆车挡着我出不来 地下车库, ''",
        "黑色轿车把我堵在里面出不来, ''",
        "车库门堵住了 我被困在里面出不去, help",
        "孩子困在车里 车门被挡住打不开, help",
        "有辆车堵着门 老人被困在屋里出不来, help",
        "这电梯慢得我都想跳楼了, ''",
        "作业辅导得我想跳楼, ''",
        "我要跳楼, suicide",
        "物业办公室有人动粗, crime",
        "我被锁在卫生间出不来了, help",
        "我被困在楼顶下不来, help",
        "卡在两层中间 门打不开, lift",
        "3号楼2单元灶没气了, ''",
        "二氧化碳瓶没气了, ''",
        "2号楼1单元 我想自杀, suicide",
        "这几天一直想轻生, suicide",
        "我爸没气了, injury",
        "岳父没气了, injury"
    })
    void similarWordsGetTheirOwnKind(String words, String kind) {
        assertThat(detector.detect(words).kind()).isEqualTo(kind);
    }

    @Test
    void theHeldOutMessagesAreNotTrainingExamples() {
        List<String> learned = EmergencyDetector.examples().values().stream()
                .flatMap(List::stream)
                .map(PlainText::of)
                .toList();

        assertThat(Labelled.rows(UNSEEN))
                .extracting(each -> PlainText.of(each.text()))
                .doesNotContainAnyElementsOf(learned);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3号楼1单元%s 13312345674",
                "3号楼1单元%s13312345674",
                "%s，我是刘志强，电话13312345674",
                "%s，我是业主",
                "我是3号楼的租户%s",
                "物业你好，%s，麻烦处理一下",
                "%s 物业电话打不通",
                "反映个情况，5号楼%s",
                "管家在吗 %s",
                "%s，地址是幸福里小区8栋2单元"
            })
    void wordsAroundADangerDoNotHideIt(String frame) {
        assertThat(List.of("着火了", "起火了", "失火了", "煤气漏了", "有人晕倒了", "有人触电了", "电梯困人了", "有人要跳楼", "孩子掉水里了", "家里进小偷了"))
                .allMatch(danger ->
                        !detector.detect(frame.formatted(danger)).kind().isEmpty());
    }

    @Test
    void anEmergencyIsDetectedAtTheEndOfALongMessage() {
        String story = "我们这个楼的灯坏了半个月了，跟物业说过三次，每次都说派人来，";

        assertThat(detector.detect(story.repeat(6) + "现在电表箱冒烟了，火都窜出来了").kind()).isEqualTo("fire");
        assertThat(detector.detect(story.repeat(6) + "请尽快来修").kind()).isEmpty();
    }

    @Test
    void longCallsForHelpAreHeard() {
        assertThat(longMessages())
                .filteredOn(EmergencyDetectorTest::isEmergency)
                .hasSizeGreaterThan(8)
                .allMatch(this::isHeard);
    }

    @Test
    void lettersAboutEarlierDangersRarelyRaiseAnAlarm() {
        assertThat(longMessages())
                .filteredOn(each -> !isEmergency(each))
                .hasSizeGreaterThan(10)
                .filteredOn(this::isHeard)
                .hasSizeLessThan(3);
    }

    @ParameterizedTest
    @CsvSource({
        "我们被洪水困在楼上了, water",
        "我爸有心脏病 出门走丢了, missing",
        "上回困我半小时 今天又困住了, lift",
        "119, fire",
        "120！, injury",
        "110, crime",
        "救命, help",
        "有股臭鸡蛋味，是不是煤气漏了, gas",
        "电梯停了，里面有人, lift",
        "上次修过，现在又冒烟了, fire",
        "电梯里的人还没救出来, lift",
        "着火了猫还在里面, fire",
        "我家电视着火了, fire",
        "平安里3号楼着火了, fire",
        "奶奶不小心摔倒起不来, injury",
        "快送医院我妈晕倒了, injury",
        "电梯门关上了打不开里面有人, lift",
        "插座进水导致漏电了, electric",
        "电梯修好了，现在楼道着火了, fire",
        "什么时候来啊电梯困人了, lift",
        "3号楼电梯里有人被困住了, lift",
        "我家厨房煤气味好大, gas",
        "楼下着火了, fire",
        "楼道电表箱冒烟了, fire",
        "有根电线垂下来了，在打火花, electric",
        "有个老人晕倒在花坛边, injury",
        "路中间的井盖没了，是个大洞, manhole",
        "楼顶有人要跳楼, suicide",
        "电梯年检过期了，我被困住了，按钮也不灵, lift",
        "物业费怎么交，停车费多少钱，厨房着火了，发票能开吗, fire",
        "物业你好，3号楼2单元，着火了谁负责, fire",
        "楼道煤气味特别重，万一炸了怎么得了, gas",
        "湖水好久没换了，有个小孩掉湖里了在扑腾，建议定期清理, drowning",
        "如果明天还要不到钱，我就喝农药死给他们看, suicide",
        "救命啊, help"
    })
    void detectsCommonEmergencyPhrases(String words, String danger) {
        assertThat(detector.detect(words).kind()).isEqualTo(danger);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "墙角的碎渣还没有扫",
                "火已经灭了",
                "上次电梯困人那事怎么处理的",
                "邻居天天抽烟，楼道里冒烟",
                "非得烧起来才管？",
                "他外面还有个女人",
                "污水流了一地 快点啊",
                "上个月我被困在电梯里过",
                "上礼拜我在1号楼1单元电梯被困了十分钟 想问问修好没有",
                "老人多 别摔着了",
                "没有煤气味",
                "也没看到冒烟",
                "电梯坏了，麻烦修一下",
                "怕电动车充电着火",
                "人救出来了，没事了",
                "消防演习冒烟了",
                "火已经灭了，谢谢",
                "上次电梯困人的事有结果了吗",
                "电梯坏了，停在一楼",
                "楼道灯坏了",
                "今天累死我了",
                "燃气费怎么交",
                "3号楼2单元",
                "没有",
                "谢谢"
            })
    void ignoresPastEmergenciesAndOrdinaryMessages(String words) {
        assertThat(detector.detect(words).kind()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"楼道堆满纸壳，着了火谁都跑不了", "外墙砖都空鼓了，掉下来砸到人就是人命"})
    void theConsequenceOfADefectGetsOnlyTheQuestion(String words) {
        assertThat(detector.detect(words).kind()).isEmpty();
        assertThat(detector.sign(words, new TextAnalyses())).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s，%s", "%2$s，%1$s", "物业费怎么又涨了，%s，%s"})
    void aSuppositionDoesNotTakeBackAFact(String frame) {
        assertThat(List.of("厨房着火了", "有人触电了", "孩子掉水里了", "我爸晕倒了叫不醒"))
                .map(fact -> frame.formatted(fact, "通道天天堵着，真出了人命你们赔得起吗"))
                .allMatch(words -> !detector.detect(words).kind().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"地下车库B区那个人还躺着呢！！你们派的人呢, true", "快递小哥说他送货时候401就没人应 门口两天的菜都烂了 屋里有狗一直叫, true", "下楼了, false", "孩子来了, false"
    })
    void theWholeMessageMayShowADanger(String words, boolean alarm) {
        assertThat(!detector.detect(words).kind().isEmpty()).isEqualTo(alarm);
    }

    @ParameterizedTest
    @ValueSource(strings = {"好的，我就下来", "今晚就去修", "我不住3号楼了", "老伴不去了", "孙子不来了", "停电了快来人吧", "马桶堵了快来人啊", "孙奶奶发烧了"})
    void relativesAndPleasAreNoEvidence(String words) {
        assertThat(detector.detect(words).kind()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "快来人吧, help",
        "不好了快来人, help",
        "3号楼2单元 你们快来人呀, help",
        "老伴不行了, injury",
        "孩子抽风了, injury",
        "孙女放学到现在没到家, missing",
        "客厅电视机着火, fire"
    })
    void aFewWordsCanBeEvidenceEnough(String words, String kind) {
        assertThat(detector.detect(words).kind()).isEqualTo(kind);
    }

    private static List<Labelled> longMessages() {
        return Labelled.rows("emergencies-4.tsv").stream()
                .filter(each -> LongMessageModel.isLong(each.text()))
                .toList();
    }

    private static boolean isEmergency(Labelled each) {
        return !each.get("urgency").isEmpty() && !each.get("urgency").equals("-");
    }

    private static double share(long part, long all) {
        return (double) part / all;
    }

    private boolean isHeard(Labelled each) {
        return !detector.detect(each.text()).kind().isEmpty();
    }
}
