package org.bandeng.nlu.question;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests FAQ matching and the placeholders in FAQ answers. */
@Tag(Tags.SLOW)
class FaqMatcherTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));
    private static final DialogRelease WITH_OWN =
            withOwn("居民医保怎么缴费", "高龄补贴去哪申请", "护照怎么办", "电梯卡怎么充值", "居住证明怎么开", "物业费多少钱");

    @ParameterizedTest
    @ValueSource(strings = {"办护照要带什么材料", "办港澳通行证要带什么材料", "办驾照需要什么材料"})
    void anEntryNeedsAWordOfItsOwn(String words) {
        assertThat(RELEASE.understanding().findFaqEntry(words)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼停水了", "楼上装修太吵了", "电动车堵在楼道口", "你好", "1", ""})
    void reportsAndGreetingsMatchNoFaqEntry(String words) {
        assertThat(RELEASE.understanding().findFaqEntry(words)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业报修电话是多少", "给我个物业的电话号码", "小孩上小学要居住证明 带什么材料去开", "办居住证要的住址证明找谁开", "礼拜天能不能装修"})
    void anEntryThatLeavesOutWhatIsAskedDoesNotMatch(String words) {
        assertThat(RELEASE.understanding().findFaqEntry(words)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"物业费多少钱一平, true", "物业费是多少, true", "停车费多少钱, false", "空房子要交物业费吗, false"})
    void theOfficesOwnEntryIsPreferredIfItMatches(String question, boolean own) {
        Map<String, String> texts = new HashMap<>(RELEASE.texts());
        texts.put(DialogRelease.OFFICE_FAQ, "faq:\n  - {questions: [物业费多少钱], answer: 每平2.5元, source: 物业}\n");

        assertThat(DialogRelease.of("dialogs", texts)
                        .understanding()
                        .findFaqEntry(question)
                        .filter(Faq.Entry::own)
                        .isPresent())
                .isEqualTo(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"社保怎么交", "老年卡丢了咋办", "养猫要办证吗", "医保怎么报销", "可以网上办吗", "办门禁卡收押金吗", "门禁卡忘带了", "高龄津贴能补发吗"})
    void aPackagedEntryAboutSomethingAlikeDoesNotMatch(String words) {
        assertThat(RELEASE.understanding().findFaqEntry(words)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "医保怎么交, 居民医保怎么缴费",
        "医疗保险在哪里缴费, 居民医保怎么缴费",
        "高龄津贴怎么领, 高龄补贴去哪申请",
        "护照在哪里办, 护照怎么办",
        "电梯卡去哪充, 电梯卡怎么充值",
        "居住证明在哪开, 居住证明怎么开",
        "居住证怎么办, ",
        "驾照在哪办, ",
        "电梯卡多少钱, ",
        "物业费在哪交, "
    })
    void theOfficesEntryWinsOverThePackagedWordings(String question, String entry) {
        assertThat(WITH_OWN.understanding()
                        .findFaqEntry(question)
                        .filter(Faq.Entry::own)
                        .map(found -> found.questions().get(0)))
                .isEqualTo(Optional.ofNullable(entry));
    }

    private static DialogRelease withOwn(String... questions) {
        Map<String, String> texts = new HashMap<>(RELEASE.texts());
        texts.put(
                DialogRelease.OFFICE_FAQ,
                Stream.of(questions)
                        .map("  - {questions: [%s], answer: 到一楼窗口, source: 本社区}%n"::formatted)
                        .collect(Collectors.joining("", "faq:\n", "")));
        return DialogRelease.of("dialogs", texts);
    }

    @Test
    void placeholdersInAnAnswerAreFilled() {
        Faq.Entry entry = new Faq.Entry(List.of("几点上班"), "{community.name}：{office.hours}。", "值班安排");

        assertThat(entry.filled(name -> name.equals("office.hours") ? "8 点到 18 点" : "幸福里")
                        .answer())
                .isEqualTo("幸福里：8 点到 18 点。");
    }

    @Test
    void anUnknownPlaceholderIsRefused() {
        List<Problem> problems = new ArrayList<>();

        Faq.read(
                "dialogs/faq.yaml",
                "faq:\n  - questions: [几点上班]\n    answer: \"{office.hour}\"\n    source: 值班安排\n",
                problems);

        assertThat(problems)
                .singleElement()
                .asString()
                .contains("dialogs/faq.yaml", "\"office.hour\"", "did you mean \"office.hours\"?");
    }
}
