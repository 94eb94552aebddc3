package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.bandeng.community.importer.FileDirectory;
import org.bandeng.conversation.InputInterpreter;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Intent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

/** A reply must be matched to the right ticket. If several tickets fit, the resident is asked. */
class ReplyMatcherTest {

    private static final Instant NOW = Instant.parse("2026-11-24T02:00:00Z");
    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final InputInterpreter INTERPRETER =
            new InputInterpreter(RELEASE, FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    /** Texts that answer the pending question in situations with an open dialog. */
    private static final Set<String> ANSWERS = Set.of("2", "3", "5", "路灯", "东门", "3号楼2单元", "是的");

    private record Case(String situation, String expected, String words) {}

    @Test
    void noReplyIsMatchedWronglyAndFewAreMissed() throws IOException {
        List<Case> cases = cases();
        List<String> silentlyWrong = new ArrayList<>();
        List<String> missed = new ArrayList<>();
        for (Case each : cases) {
            String found = words(ReplyMatcher.decide(
                    each.words,
                    ReplyIntent.of(each.words, INTERPRETER.intent(each.words, false)),
                    situation(each.situation, each.words)));
            if (found.equals(each.expected)) {
                continue;
            }
            String line = "%s “%s”: expected %s, found %s".formatted(each.situation, each.words, each.expected, found);
            (found.startsWith("to ") ? silentlyWrong : missed).add(line);
        }

        assertThat(cases).hasSizeGreaterThanOrEqualTo(200);
        assertThat(silentlyWrong).isEmpty();
        assertThat(missed).hasSizeLessThanOrEqualTo(cases.size() * 2 / 100);
    }

    @Test
    void aPictureIsMatchedOnlyIfExactlyOneTicketFits() {
        assertThat(words(ReplyMatcher.decidePicture(situation("one-open", "")))).isEqualTo("to picture 1010");
        assertThat(words(ReplyMatcher.decidePicture(situation("two-open", "")))).isEqualTo("which picture");
        assertThat(words(ReplyMatcher.decidePicture(situation("none", "")))).isEqualTo("pass");
    }

    private static List<Case> cases() throws IOException {
        String file = new ClassPathResource("replies/replies.tsv").getContentAsString(StandardCharsets.UTF_8);
        return file.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t"))
                .flatMap(row -> Arrays.stream(row[2].split("\\|")).map(words -> new Case(row[0], row[1], words)))
                .toList();
    }

    private static String words(ReplyMatcher.Decision decision) {
        if (decision instanceof ReplyMatcher.Decision.Matched to) {
            return "to %s %s".formatted(to.kind().code(), to.ticket().number());
        }
        return decision instanceof ReplyMatcher.Decision.Ambiguous which
                ? "which " + which.kind().code()
                : "pass";
    }

    private static ReplyMatcher.Situation situation(String name, String words) {
        List<RecentTicket> recent =
                switch (name) {
                    case "one-open", "dialog" -> List.of(lamp(TicketStatus.DISPATCHED, 1, null));
                    case "two-open", "listed" ->
                        List.of(car(TicketStatus.ACCEPTED, 2, null), lamp(TicketStatus.DISPATCHED, 1, null));
                    case "open-and-old" ->
                        List.of(lamp(TicketStatus.DISPATCHED, 1, null), car(TicketStatus.ACCEPTED, 120, null));
                    case "survey" -> List.of(lamp(TicketStatus.RESOLVED, 1, 1));
                    case "dialog-then-survey" -> List.of(lamp(TicketStatus.RESOLVED, 0, 0));
                    case "two-surveys" -> List.of(lamp(TicketStatus.RESOLVED, 1, 1), car(TicketStatus.RESOLVED, 3, 3));
                    case "survey-and-open" ->
                        List.of(car(TicketStatus.ACCEPTED, 1, null), lamp(TicketStatus.RESOLVED, 2, 2));
                    case "closed" -> List.of(lamp(TicketStatus.CLOSED, 240, null));
                    case "long-ago" -> List.of(lamp(TicketStatus.CLOSED, 24 * 90, null));
                    default -> List.of();
                };
        boolean dialog = name.startsWith("dialog");
        return new ReplyMatcher.Situation(
                recent,
                dialog ? NOW.minus(Duration.ofMinutes(10)) : null,
                dialog && ANSWERS.contains(words),
                name.equals("listed") ? List.of("1029", "1010") : List.of(),
                RELEASE.scripts().startedBy(words).isPresent()
                        || INTERPRETER.intent(words, false).kind() != Intent.ADD
                                && RELEASE.scripts()
                                        .named(INTERPRETER
                                                .interpret(words, "", ConversationState.EMPTY)
                                                .analysis()
                                                .script())
                                        .filter(Script::opensTicket)
                                        .isPresent(),
                NOW);
    }

    private static RecentTicket lamp(TicketStatus status, int told, @Nullable Integer surveyed) {
        return ticket("1010", "lighting", "幸福里3号楼2单元", status, told, surveyed);
    }

    private static RecentTicket car(TicketStatus status, int told, @Nullable Integer surveyed) {
        return ticket("1029", "parking", "幸福里东门", status, told, surveyed);
    }

    private static RecentTicket ticket(
            String number, String dialog, String place, TicketStatus status, int told, @Nullable Integer surveyed) {
        List<String> about =
                RELEASE.scripts().named(dialog).orElseThrow().head().about();
        return new RecentTicket(
                new TicketNumber(Long.parseLong(number)),
                RELEASE.scripts().named(dialog).orElseThrow().title(),
                about,
                dialog.equals("lighting") ? "楼道灯不亮" : "车位被人占了",
                place,
                null,
                true,
                status,
                NOW.minus(Duration.ofHours(told)),
                NOW.minus(Duration.ofHours(told)),
                surveyed == null ? null : NOW.minus(Duration.ofHours(surveyed)));
    }
}
