package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.NotificationFiles;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.Priority;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every notice that can go out by template says on its card what has happened, also with the file of an earlier release. */
@Tag(Tags.SLOW)
class TemplateLabelsTest {

    private static final Path SHIPPED = Path.of("dialogs");
    private static final NotificationTexts TEXTS =
            DialogFiles.read(SHIPPED.toAbsolutePath()).notices();

    static Stream<Path> folders() throws IOException {
        try (Stream<Path> releases = Files.list(Path.of("src/test/resources/releases"))) {
            return Stream.concat(Stream.of(SHIPPED), releases.map(release -> release.resolve("dialogs")))
                    .filter(folder -> folder.equals(SHIPPED) || Files.exists(folder.resolve(MessageTemplates.FILE)))
                    .toList()
                    .stream();
        }
    }

    /** All notices get the same facts, so two cards can differ only in their own wording. */
    @ParameterizedTest
    @MethodSource("folders")
    void everyCardSaysWhatHasHappened(Path folder) {
        MessageTemplates templates = new MessageTemplates(folder, true);
        Map<String, String> noticesByCard = new HashMap<>();
        for (String notice : NotificationFiles.names()) {
            for (DeliveryRoute route : templates.routesFor(notice)) {
                List<String> card = card(templates, notice, route, Map.of());
                String label = TEXTS.wording().containsKey("label-" + notice)
                        ? TEXTS.render("label-" + notice, facts())
                        : headingOf(templates, notice);

                assertThat(label).as("label-" + notice).isNotEmpty();
                assertThat(card).as(notice).anyMatch(field -> field.startsWith(label));
                assertThat(noticesByCard.put(route + audienceOf(notice) + card, notice))
                        .as("the notice whose card reads like that of " + notice)
                        .isNull();
            }
        }
        assertThat(noticesByCard).containsValues("progress", "still-fixed", "work-offered");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deadline-changed | still-unaccepted  | 还没人接，在催：漏水;已接单
            deadline-changed | still-unresolved  | 还没办好，在催：漏水;已接单
            reopened         | resolution-undone | 点错了，还没办完：漏水;已接单
            relocated        | place-renamed     | 地点换了写法：漏水;已接单
            work-added       | work-returned     | 居民说没办好：漏水;3号楼
            work-taken       | work-taken-urgent | 已转走，不用办：漏水;3号楼
            """)
    void theLabelFollowsTheWording(String notice, String wording, String fields) {
        MessageTemplates templates = new MessageTemplates(SHIPPED, true);

        assertThat(card(
                        templates,
                        notice,
                        templates.routesFor(notice).get(0),
                        Map.of(NoticeTemplates.WORDING, wording)))
                .containsSequence(fields.split(";", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            progress    | true  | thing1: "{ticket.title}", thing2: "{ticket.status}"                   | 有新进展：漏水;阀门到了
            progress    | false | thing1: "{ticket.title}", thing2: "{ticket.status}"                   | 有新进展：漏水;已接单
            progress    | true  | thing1: "{ticket.title}", phrase2: "{ticket.status}"                  | 有新进展：漏水 阀门到了;已接单
            progress    | false | thing1: "{ticket.title}", phrase2: "{ticket.status}"                  | 有新进展：漏水;已接单
            progress    | true  | thing1: "{ticket.status}", thing2: "{note}"                           | 有新进展：已接单;阀门到了
            progress    | true  | 'const1: { value: "{ticket.status}", one of: [已接单] }'               | 已接单
            still-fixed | true  | thing1: "{ticket.title}", thing2: "{ticket.status}"                   | 回访，现在还好吗？漏水;又坏了就回复“又坏了”
            still-fixed | true  | thing1: "{ticket.title}"                                              | 回访，现在还好吗？漏水
            """)
    void theDetailGoesOnlyWhereItFitsAndMayBeRead(
            String notice, boolean quotable, String fields, String values, @TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve(MessageTemplates.FILE),
                "own: { template: OWN, channel: template, for: [%s], fields: { %s } }".formatted(notice, fields));
        MessageTemplates templates = new MessageTemplates(folder, false);
        Map<String, String> more = quotable ? Map.of(NoticeTemplates.QUOTABLE, "true") : Map.of();

        assertThat(card(templates, notice, templates.routesFor(notice).get(0), more))
                .containsExactly(values.split(";", -1));
    }

    /** A notice needs no label if its entry is made for it, and so its first text field begins with fixed words. */
    private static String headingOf(MessageTemplates templates, String notice) {
        return templates.usable().stream()
                .filter(entry -> entry.notices().get(0).equals(notice))
                .flatMap(entry -> entry.fields().stream())
                .filter(field -> field.kind() == TemplateField.Kind.THING)
                .map(field -> field.value().text().split("\\{", -1)[0])
                .findFirst()
                .orElse("");
    }

    private static String audienceOf(String notice) {
        return notice.startsWith("work-") ? "staff" : "resident";
    }

    private static Map<String, String> facts() {
        Map<String, String> facts = new HashMap<>();
        NotificationTexts.PLACEHOLDERS.forEach(name -> facts.put(name, "2"));
        facts.putAll(Map.of("ticket.title", "漏水", "ticket.status", "已接单", "ticket.place", "3号楼", "note", "阀门到了"));
        return facts;
    }

    private static List<String> card(
            MessageTemplates templates, String notice, DeliveryRoute route, Map<String, String> more) {
        Map<String, String> facts = facts();
        facts.putAll(more);
        PendingMessage message = new PendingMessage(
                7,
                new ResidentId(1),
                new OpenId("o-zhang"),
                notice,
                facts,
                "",
                Map.of(),
                null,
                false,
                false,
                "",
                1,
                Priority.NORMAL,
                false,
                false,
                false);
        return List.copyOf(templates
                .fill(TemplateLabels.addTo(message, TEXTS), route)
                .data()
                .values());
    }
}
