package org.bandeng.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.nlu.question.Faq;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfficeAnswersTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    private final Map<String, String> settings = new HashMap<>();
    private final OfficeSettings office = new OfficeSettings(name -> settings.getOrDefault(name, ""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-24T10:00 | 今天上班吗 | 社区今天11月24日（周二）上班，时间是 9:00–12:00、14:00–17:30。
            2026-11-24T19:00 | 今天上班吗 | 社区今天已经下班了，明天9:00上班。
            2026-10-02T10:00 | 今天上班吗 | 社区今天不上班，10月8日9:00上班。
            2026-09-19T10:00 | 明天上班吗 | 社区明天9月20日（周日）上班，时间是 9:00–12:00、14:00–17:30。
            2026-11-24T10:00 | 礼拜天开门不 | 社区11月29日（周日）不上班。
            2026-11-24T10:00 | 过年放假吗 | 社区2月5日（周五）到2月13日（周六）放假。
            2026-11-24T13:00 | 现在有人上班吗 | 社区现在没人上班，今天14:00上班。
            """)
    void theCalendarAnswersForTheDay(LocalDateTime now, String question, String answer) {
        settings.put(OfficeSettings.HOURS_CONFIRMED, "true");

        assertThat(new OfficeAnswers(office, RELEASE, now)
                        .to(question)
                        .orElseThrow()
                        .text())
                .startsWith(answer);
    }

    @Test
    void theOtherOfficesHolidaysAreNotGuessed() {
        settings.put("bandeng.facts.property-hours", "工作日 8:00-17:00，周六 9:00-12:00");

        assertThat(answer("物业周六上班吗").orElseThrow()).endsWith("上班，时间是 9:00–12:00。");
        assertThat(answer("物业元旦上班吗").orElseThrow()).endsWith("我说不准。");
    }

    @ParameterizedTest
    @CsvSource({"community, 社区电话多少, 物业电话多少", "both, 社区电话多少, 物业电话多少", "property, 物业电话多少, 社区电话多少"})
    void theTelephoneSettingIsTheSpeakers(String speaker, String own, String other) {
        settings.putAll(Map.of(OfficeFacts.SPEAKER, speaker, OfficeSettings.PHONE, "65550123"));

        assertThat(answer(own)).hasValue(own.substring(0, 2) + "的电话：65550123。");
        assertThat(answer("你们电话多少")).isEqualTo(answer(own));
        assertThat(answer(other)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"bandeng.community.speaker, property", "bandeng.community.name, 桂花苑物业"})
    void eachOfficeKeepsItsDetailsWhenTheSpeakerChanges(String setting, String value) {
        settings.put(OfficeSettings.PHONE, "65550123");
        settings.put("bandeng.facts.property-phone", "65550456");
        settings.put("bandeng.facts.property-hours", "每天 7:00-19:00");
        String week = RELEASE.calendar().formatWeeklyHours();

        settings.putAll(office.facts().keepingDetails(Map.of(setting, value, OfficeSettings.PHONE, "65550123"), week));

        assertThat(answer("社区电话多少").orElseThrow()).contains("65550123");
        assertThat(answer("物业电话多少").orElseThrow()).contains("65550456");
        assertThat(office.phone()).isEqualTo("65550456");
        assertThat(answer("社区几点上班").orElseThrow()).contains(week);
        assertThat(answer("物业几点上班").orElseThrow()).contains("7:00–19:00");
    }

    @Test
    void theFirstChoiceOfASpeakerKeepsTheOnlyNumber() {
        settings.put(OfficeSettings.PHONE, "65550123");
        Map<String, String> form = Map.of(OfficeFacts.SPEAKER, "property", OfficeSettings.PHONE, "65550123");

        settings.putAll(office.facts().keepingDetails(form, ""));

        assertThat(answer("物业电话多少")).hasValue("物业的电话：65550123。");
        assertThat(answer("社区电话多少")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "桂花苑物业电话多少, true",
        "顺便问哈物业电话多少, true",
        "供热管理处电话多少, false",
        "投诉物业打什么电话, false",
        "地下车位一个月多少钱, true",
        "我刚搬来 桂花苑物业费多少钱在哪交, true",
        "车库遥控器多少钱, false",
        "车库遥控器丢了 多少钱, false",
        "车位管理费多少, false",
        "医院停车多少钱, false"
    })
    void aFactAnswersOnlyIfNoOtherSubjectIsLeft(String question, boolean answered) {
        settings.putAll(Map.of(OfficeFacts.WITH_EXAMPLES, "true", OfficeSettings.NAME, "桂花苑社区"));

        assertThat(answer(question).isPresent()).isEqualTo(answered);
    }

    @ParameterizedTest
    @EnumSource
    void onlyANewSandboxHasExamples(Fact fact) {
        assertThat(office.facts().get(fact)).isEmpty();
        settings.put(OfficeFacts.WITH_EXAMPLES, "true");
        assertThat(office.facts().get(fact)).isNotEmpty();
        settings.put("bandeng.wechat.app-id", "wx5823bf96d3bd56c7");
        assertThat(office.facts().get(fact)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"今天上班吗", "社区在哪", "物业的电话是多少", "物业费在哪交"})
    void nothingIsAnsweredUntilItIsEntered(String question) {
        assertThat(answer(question)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业费多少钱一平", "物业几点上班", "居委会在哪里", "不管我物业费就不交了"})
    void noPackagedEntryStandsInForTheOffice(String question) {
        assertThat(RELEASE.faq().entries())
                .allSatisfy(entry -> assertThat(packaged(entry, question)).isEmpty());
    }

    @Test
    void thePropertyOfficeSendsNobodyToItself() {
        Faq.Entry bulky = RELEASE.understanding().findFaqEntry("大件垃圾怎么扔").orElseThrow();
        assertThat(packaged(bulky, "大件垃圾怎么扔").orElseThrow()).startsWith("请先问物业");

        settings.put(OfficeFacts.SPEAKER, "property");

        assertThat(packaged(bulky, "大件垃圾怎么扔")).isEmpty();
        assertThat(RELEASE.faq().entries())
                .noneMatch(entry -> packaged(entry, "怎么办").orElse("").contains("问物业"));
    }

    @Test
    void aRewrittenEntryIsTheOfficesOwnWord() {
        Faq.Entry rewritten = new Faq.Entry(List.of("物业费多少"), "每平方米 2.6 元。", "物业合同");

        assertThat(packaged(rewritten, "物业费多少钱")).hasValue("每平方米 2.6 元。");
    }

    private Optional<String> packaged(Faq.Entry entry, String question) {
        return new PackagedAnswers(office.facts()).fit(entry, question).map(Faq.Entry::answer);
    }

    private Optional<String> answer(String question) {
        return new OfficeAnswers(office, RELEASE, LocalDateTime.parse("2026-11-24T10:00"))
                .to(question)
                .map(FoundAnswer::text);
    }
}
