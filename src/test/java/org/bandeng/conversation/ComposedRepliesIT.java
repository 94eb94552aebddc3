package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bandeng.TownStories;
import org.bandeng.community.OpenId;
import org.bandeng.community.Owners;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.handler.CommandExecutor;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Carries out each reading of a message on a real ticket, rolls it back, and holds the reply against what happened. */
@Tag(Tags.SLOW)
class ComposedRepliesIT extends TownStories {

    private static final List<String> MESSAGES = List.of("搞错了 是6号楼1单元", "就是5号楼2单元呀", "其实是门禁坏了 来人要钱吗", "还是黑的 等不了了");

    /** What must have become of the ticket for the bot to say these words. */
    private static final Map<String, BiPredicate<Ticket, Ticket>> CLAIMS = Map.of(
            "的地点是", (before, after) -> !before.placeText().equals(after.placeText()),
            "改好了",
                    (before, after) -> !before.placeText().equals(after.placeText())
                            || !before.category().equals(after.category()),
            "更正了", (before, after) -> !before.category().equals(after.category()),
            "改成当天要办的事了", (before, after) -> !before.isForToday() && after.isForToday(),
            "已经重新打开",
                    (before, after) ->
                            !before.status().isOpen() && after.status().isOpen(),
            "撤回了", (before, after) -> after.status() == TicketStatus.WITHDRAWN,
            "核实后办结", (before, after) -> after.status().isOpen(),
            "催了", (before, after) -> after.status().isOpen() && after.version() > before.version(),
            "记到", (before, after) -> after.version() > before.version(),
            "话记上了", (before, after) -> after.version() > before.version());

    private final TestResident resident = TestResident.of(program);

    private record Turn(List<ReplyPart> lines, Ticket after) {
        String reply() {
            return ReplyComposer.join(lines);
        }
    }

    @ParameterizedTest
    @CsvSource({"''", "ACCEPT", "ACCEPT RESOLVE", "WITHDRAW"})
    void everyReadingGetsAShortTrueReply(String actions) {
        TicketNumber number = resident.reports("5号楼2单元楼道灯不亮");
        Stream.of(actions.split(" "))
                .filter(action -> !action.isEmpty())
                .forEach(action -> wangFang.does(TicketAction.valueOf(action), number, "看过了"));
        Ticket before = ticket(number);
        SoftAssertions softly = new SoftAssertions();
        for (String text : MESSAGES) {
            MessageContext context = context(text);
            Situation situation =
                    program.bean(SituationLoader.class).load(context).block();
            Message message = context.read(text, "");
            for (Interpretation reading : singlyAndInPairs(new ForcedReadings(situation, message))) {
                Turn turn = rolledBack(Plan.of(situation, message, List.of(reading)), context, number);
                check(
                        softly,
                        before,
                        turn,
                        text + " as "
                                + reading.labels().stream()
                                        .map(label -> label.name())
                                        .toList() + ": " + turn.reply());
            }
        }
        softly.assertAll();
    }

    @Test
    void twoReportsShareOneReceipt() {
        String reply = resident.says("5号楼2单元楼道灯不亮，另外东门的垃圾桶满了没人收");

        assertThat(count("编号 ", reply)).as(reply).isEqualTo(2);
        assertThat(reply).containsOnlyOnce("登记好了").containsOnlyOnce("有进展").endsWith(">不是这类事</a>");
    }

    @Test
    void aCorrectionThatChangesNothingSaysSo() {
        TicketNumber number = resident.reports("5号楼2单元楼道灯不亮");

        assertThat(resident.says("说错了，是5号楼2单元")).doesNotContain("改好了");
        assertThat(resident.says("说错了，是5号楼1单元")).contains("改好了", "5号楼1单元");
        assertThat(ticket(number).placeText()).endsWith("5号楼1单元");
    }

    @ParameterizedTest
    @CsvSource({"没修好", "哪里修好了 楼道还是黑的", "亮了一晚上 今天又不亮了"})
    void aClearRelapseReopensWithoutAQuestion(String words) {
        TicketNumber number = resident.reports("5号楼2单元楼道灯不亮");
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.does(TicketAction.RESOLVE, number, "换了灯泡");

        assertThat(resident.says(words)).contains("已经重新打开");
        assertThat(ticket(number).status().isOpen()).isTrue();
    }

    private static void check(SoftAssertions softly, Ticket before, Turn turn, String description) {
        List<ReplyPart.Kind> kinds = turn.lines().stream().map(ReplyPart::kind).toList();
        softly.assertThat(kinds).as(description).isSorted();
        softly.assertThat(kinds)
                .as(description)
                .filteredOn(ReplyPart.Kind.QUESTION::equals)
                .hasSizeLessThan(2);
        if (kinds.contains(ReplyPart.Kind.DANGER)) {
            return;
        }
        String reply = turn.reply();
        softly.assertThat(count("编号 " + before.number(), reply)).as(description).isLessThan(2);
        softly.assertThat(count(turn.after().office(), reply)).as(description).isLessThan(2);
        softly.assertThat(ReplyComposer.length(turn.lines()))
                .as(description)
                .isLessThanOrEqualTo(ReplyComposer.ORDINARY_LENGTH);
        CLAIMS.forEach(
                (words, happened) -> softly.assertThat(!reply.contains(words) || happened.test(before, turn.after()))
                        .as(words + " in " + description)
                        .isTrue());
    }

    private static long count(String words, String reply) {
        return Pattern.compile(Pattern.quote(words)).matcher(reply).results().count();
    }

    /** A message may be read as two commands about its ticket, whose replies then meet. */
    private static List<Interpretation> singlyAndInPairs(ForcedReadings forced) {
        List<Interpretation> sure = forced.readings().stream()
                .filter(reading -> reading.probability() == 1)
                .toList();
        List<Interpretation> followUps = sure.stream()
                .filter(reading -> reading.commands().stream().allMatch(FollowUpCommand.class::isInstance))
                .toList();
        List<Interpretation> all = new ArrayList<>(sure);
        for (int i = 0; i < followUps.size() / 2; i++) {
            Interpretation one = followUps.get(i);
            Interpretation other = followUps.get(followUps.size() - 1 - i);
            all.add(new Interpretation(
                    Stream.concat(one.commands().stream(), other.commands().stream())
                            .toList(),
                    1,
                    Stream.concat(one.labels().stream(), other.labels().stream())
                            .toList()));
        }
        return all;
    }

    private static Turn rolledBack(Plan plan, MessageContext context, TicketNumber number) {
        ReplyComposer composer = new ReplyComposer(context.release().notices(), PushRights.ANY_TIME);
        Mono<Turn> turn = program.bean(CommandExecutor.class)
                .execute(plan, context)
                .zipWhen(
                        result -> program.bean(TicketRepository.class).byNumber(number),
                        (result, after) -> new Turn(result.composedBy(composer).parts(), after));
        return Objects.requireNonNull(program.bean(TransactionalOperator.class)
                .execute(transaction -> {
                    transaction.setRollbackOnly();
                    return turn;
                })
                .blockLast());
    }

    private MessageContext context(String text) {
        Arrival arrival = program.bean(ArrivalSource.class)
                .lookUp(new InboundMessage(
                        new OpenId(resident.openId()),
                        "",
                        "unsent",
                        clock.instant(),
                        MessagingWindow.MESSAGE,
                        new InboundMessage.Content.Text(text, "")))
                .block();
        DialogRelease release = program.bean(PublishedDialogs.class).release();
        MessageReader reader = new MessageReader(
                release.understanding(),
                program.bean(PlaceRepository.class).directory().block(),
                null,
                LocalDateTime.now(clock));
        long lastMessage = ((Number)
                        program.rows("select max(id) as id from message").get(0).get("id"))
                .longValue();
        return new MessageContext(
                arrival.sender(),
                StoredConversation.EMPTY,
                new InboundMessage.Content.Text(text, ""),
                lastMessage,
                null,
                arrival.subjects(),
                release,
                reader,
                Owners.of(new PlaceDirectory(List.of())),
                MessageContext.Understood.NOTHING);
    }
}
