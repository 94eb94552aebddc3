package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.routing.Routing;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator changes the office's settings in forms: preview, save, undo. */
@Tag(Tags.SLOW)
class SettingsIT extends TownStories {

    /** Sends the form as a browser does, with some fields changed. */
    private Document send(Document page, Map<String, String> typed) throws Exception {
        FormElement form = page.expectForm("#settings");
        form.select("button").remove();
        HttpResponse<String> answer = clerk.postForm(
                form.attr("action"),
                Stream.concat(
                                form.formData().stream()
                                        .filter(each -> !typed.containsKey(each.key()))
                                        .map(each -> Map.entry(
                                                each.key(),
                                                form.select("textarea[name='" + each.key() + "']").stream()
                                                        .map(Element::wholeText)
                                                        .findFirst()
                                                        .orElse(each.value()))),
                                typed.entrySet().stream())
                        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&")));
        return answer.statusCode() == 303
                ? page(answer.headers().firstValue("location").orElseThrow())
                : Jsoup.parse(answer.body());
    }

    private Document save(Document preview) throws Exception {
        Document saved = send(preview, Map.of("save", "true"));
        assertThat(saved.text()).contains("保存了");
        return saved;
    }

    private void undo(Document saved) throws Exception {
        save(page(saved.select("#undo").attr("href")));
    }

    private static DialogRelease release() {
        return program.bean(PublishedDialogs.class).release();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void hoursAndHolidaysChangeOnlyAfterThePreview() throws Exception {
        BusinessCalendar before = release().calendar();
        Document form = page("/inbox/hours");
        String emptyRow = "holidays."
                + form.select("[name~=^holidays.\\d+.from][value^=20]").size();
        Document preview = send(
                form,
                Map.of(
                        "week.6.hours",
                        "9：00到11：00",
                        emptyRow + ".from",
                        "2030-12-31",
                        emptyRow + ".until",
                        "2031年1月2日"));
        assertThat(preview.select("#changes ins").eachText())
                .hasSize(2)
                .first()
                .asString()
                .contains("9:00-11:00");
        assertThat(release().calendar()).isEqualTo(before);

        Document saved = save(preview);
        assertThat(release().calendar().hoursOn(LocalDate.of(2031, 1, 2))).isEmpty();
        assertThat(send(preview, Map.of("save", "true")).text()).contains("别人刚刚改过");
        undo(saved);
        assertThat(release().calendar()).isEqualTo(before);
    }

    @Test
    void aNewRoutingRuleTakesEffect() throws Exception {
        Routing before = release().config(Routing.class);
        Document saved = save(send(
                page("/inbox/routing"),
                Map.of("routes.4.for", "lighting", "routes.4.level", "community", "levels.2.accept", "3小时")));
        assertThat(TestResident.of(program).says("1号楼3单元楼道灯坏了")).contains("社区服务中心");
        undo(saved);
        assertThat(release().config(Routing.class)).isEqualTo(before);
    }

    @Test
    void theGridStoresOnlyTheChangedRow() throws Exception {
        Document form = page("/inbox/rules");
        String row =
                form.expectFirst("#table-trades [value=lighting]").attr("name").replace("kind", "");
        assertThat(send(form, Map.of(row + "people", "陈秀")).text()).contains("没有“陈秀”");

        Document saved = save(send(form, Map.of(row + "titles", "", row + "people", "陈秀英")));
        assertThat(release().config(Routing.class).trades()).isEqualTo(Map.of("lighting", List.of("陈秀英")));
        TestResident.of(program).says("5号楼1单元楼道灯坏了");
        assertThat(program.value("select assignee_id from ticket order by id desc limit 1"))
                .hasToString(staffId("陈秀英"));
        undo(saved);
        assertThat(release().config(Routing.class).trades()).isEmpty();
    }

    @Test
    void theListForTodayTakesANewRowAndSwitchesOneOff() throws Exception {
        Document form = page("/inbox/today");
        String lift = form.expectFirst("[value=lift-stopped]").attr("name").replace(".id", "");
        String added = "today." + release().understanding().todayList().rows().size();
        Map<String, String> row = Map.of(added + ".name", "快递柜打不开", added + ".examples", "快递柜打不开");
        Document refused = send(form, row);
        assertThat(refused.text()).contains("“快递柜打不开”至少要写 3 句");

        Document preview = send(
                refused,
                Map.of(
                        lift + ".when", "never",
                        added + ".advice", "先别硬撬柜门。",
                        added + ".examples", "快递柜打不开\n快递柜坏了取不了件\n丰巢柜门不弹开"));
        assertThat(preview.select("#changes ins")).hasSize(2);
        Document saved = save(preview);
        assertThat(TestResident.of(program).says("东门的快递柜死活打不开了")).contains("已经通知人了", "先别硬撬柜门。");
        assertThat(release().cannotWait("电梯停了", FileDirectory.demo(), LocalDate.of(2026, 7, 1)))
                .isFalse();
        undo(saved);
        assertThat(release().cannotWait("快递柜打不开", FileDirectory.demo(), LocalDate.of(2026, 7, 1)))
                .isFalse();
    }

    @Test
    void aCategorySelectedInTwoRoutingRulesIsRefused() throws Exception {
        assertThat(send(page("/inbox/routing"), Map.of("routes.3.for", "greening\npraise"))
                        .text())
                .contains("“绿化”在两条规则里都勾了");
    }

    @Test
    void anFaqAnswerIsGivenUntilItExpires() throws Exception {
        Document saved = save(send(
                page("/inbox/faq"), Map.of("faq.0.questions", "物业电话是多少\n物业前台电话", "faq.0.answer", "物业前台 0731-5550123")));
        assertThat(TestResident.of(program).says("物业前台的电话是多少")).contains("0731-5550123", "本社区");
        assertThat(TestResident.of(program).says("居委会电话是多少")).doesNotContain("5550123");
        save(send(saved, Map.of("faq.0.until", "2020-01-01")));
        assertThat(TestResident.of(program).says("物业前台的电话是多少"))
                .doesNotContain("5550123")
                .contains("编号");
    }

    @Test
    void aRejectedCannedAnswerKeepsItsTextAndADeletionCanBeUndone() throws Exception {
        assertThat(send(page("/inbox/answers"), Map.of("answers.3.title", "问好", "answers.3.content", "您好，{居民}"))
                        .text())
                .contains("回答里不能用", "您好，{居民}");
        Document saved = save(send(page("/inbox/answers"), Map.of("answers.0.delete", "on")));
        assertThat(program.rows("select 1 from canned_answer")).hasSize(2);
        undo(saved);
        assertThat(program.rows("select 1 from canned_answer")).hasSize(3);
    }
}
