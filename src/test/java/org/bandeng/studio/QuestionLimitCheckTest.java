package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Step;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.SearchSize;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/**
 * Starts at the questions of the shipped scripts and at every kind of confirmation. From there it follows every sequence of messages
 * and wrong guesses until nothing is asked any more, and counts the questions by itself.
 */
@Tag(Tags.SLOW)
class QuestionLimitCheckTest {

    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final LocalDateTime NOW = LocalDateTime.of(2026, 11, 24, 10, 0);
    private static final Input.Words UNCLEAR = Input.Words.of("嗯哼");

    private static final List<Candidate> TICKETS =
            List.of(new Candidate("1013", "照明报修"), new Candidate("1014", "环境卫生"));

    private final OfflineConversation bot = new OfflineConversation(RELEASE, FileDirectory.demo(), "幸福里社区");
    private final SimulatedTickets tickets =
            new SimulatedTickets(RELEASE, FileDirectory.demo(), "other", Map.of(), TICKETS);

    private final Set<String> asked = new TreeSet<>();
    private final Set<String> loops = new TreeSet<>();
    private final Set<List<Object>> seen = new HashSet<>();
    private List<KnownTicket> secondTicket = List.of();
    private UnaryOperator<StoredConversation> memory = UnaryOperator.identity();

    @Test
    void noQuestionIsAskedAThirdTime() {
        List<Start> starts = SearchSize.sample(10, scriptQuestions().toList());

        List<String> questions = exploreFrom(Stream.concat(starts.stream(), confirmations()));

        assertThat(loops).isEmpty();
        assertThat(asked).containsAll(questions);
    }

    @Test
    void findsTheLoopsOfABotThatDoesNotCount() {
        memory = state -> state.withAsked(List.of());

        exploreFrom(scriptQuestions()
                .filter(start -> start.question().startsWith("noise:"))
                .limit(1));

        assertThat(loops).contains("abandon", "withdraw").anyMatch(question -> question.startsWith("noise:"));
    }

    @Test
    void staffAreAskedWhichTicketIsMeant() {
        List<String> replies = urgeThreeTimes();

        assertThat(replies.subList(0, 2)).allMatch(reply -> reply.contains("哪一件"));
        assertThat(replies.get(2)).contains("工作人员直接联系您").doesNotContain("哪一件");
    }

    /** A question, and a turn that asks it for the first time. */
    private record Start(String question, Function<OfflineConversation.Surroundings, TurnResult> turn) {}

    private Stream<Start> scriptQuestions() {
        return RELEASE.scripts().all().stream()
                .flatMap(script -> IntStream.range(0, script.steps().size())
                        .filter(at -> script.steps().get(at) instanceof Step.Confirm
                                || (script.steps().get(at) instanceof Step.Ask ask
                                        && ask.question().isAsked()))
                        .mapToObj(at -> new Start(script.name() + ":" + at, around -> {
                            openAt(script, at);
                            return bot.handle(new Input.Command(Input.Command.Type.BACK, UNCLEAR), around);
                        })));
    }

    /** Going back from a dialog's first question asks that one. */
    private void openAt(Script script, int step) {
        DialogFrame frame = new DialogFrame(
                script.name(),
                script.revision(),
                false,
                step,
                0,
                0,
                Input.Words.of("那边又不对劲了"),
                script.opensTicket() ? Map.of() : Map.of("ticket.number", Answer.of("1013")),
                TICKETS,
                List.of(),
                0);
        bot.setState(bot.state().withDialogState(new ConversationState(List.of(frame), List.of(), List.of(), 0)));
    }

    private Stream<Start> confirmations() {
        return Stream.of(Confirmation.Kind.values())
                .map(kind -> new Start(kind.code(), around -> {
                    if (kind == Confirmation.Kind.ABANDON) {
                        bot.say("路灯坏了", "", around);
                    }
                    Confirmation question = new Confirmation(
                            kind, List.of("1013"), "那边又不对劲了", 0, kind == Confirmation.Kind.WORK ? "resolve" : "");
                    return guess(situation -> new GeneralCommand.AskAgain(question, question.tickets()))
                            .apply(around);
                }));
    }

    private List<String> exploreFrom(Stream<Start> starts) {
        play(around -> bot.say("3号楼2单元楼道灯坏了", "", around));
        // The simulator keeps one ticket, but the question which ticket is meant needs two.
        SimulatedTickets other = new SimulatedTickets(RELEASE, FileDirectory.demo(), "sanitation", Map.of(), TICKETS);
        DialogAction report = new DialogAction.OpenTicket("sanitation", "环境卫生", "垃圾桶满了", "垃圾桶满了", "", "", false, false);
        // Only the second ticket of a turn gets another number.
        other.outcome(report, NOW);
        other.outcome(report, NOW);
        secondTicket = other.at(NOW);
        DialogSimulator.Snapshot withTwoTickets =
                new DialogSimulator.Snapshot(StoredConversation.EMPTY, tickets.state());
        List<Start> all = starts.toList();
        all.forEach(start -> follow(withTwoTickets, start.turn(), Map.of()));
        return all.stream().map(Start::question).toList();
    }

    private void follow(
            DialogSimulator.Snapshot from,
            Function<OfflineConversation.Surroundings, TurnResult> turn,
            Map<String, Integer> before) {
        bot.setState(memory.apply(from.conversation()));
        tickets.setState(from.tickets());
        TurnResult result = play(turn);
        StoredConversation state = bot.state();
        DialogFrame top = state.dialogState().top();
        Confirmation confirmation = state.confirmation();
        if (top == null && confirmation == null) {
            return;
        }
        Map<String, Integer> times = new HashMap<>(before);
        if (result.parts().stream().anyMatch(part -> part.is(ReplyPart.Kind.QUESTION))) {
            // A picture leaves a confirmation open, and repeats the script's question.
            String question = confirmation != null && (top == null || result.interpretation() != null)
                    ? confirmation.kind().code()
                    : Objects.requireNonNull(top).dialog() + ":" + top.at();
            asked.add(question);
            if (times.merge(question, 1, Integer::sum) > 2) {
                loops.add(question);
                return;
            }
        }
        List<String> waiting = state.dialogState().stack().stream()
                .map(frame -> frame.dialog() + frame.at() + ":" + frame.tries())
                .toList();
        if (seen.add(List.of(waiting, confirmation == null ? "" : confirmation.kind(), times))) {
            DialogSimulator.Snapshot here = new DialogSimulator.Snapshot(state, tickets.state());
            messages().forEach(next -> follow(here, next, times));
        }
    }

    private List<Function<OfflineConversation.Surroundings, TurnResult>> messages() {
        List<Function<OfflineConversation.Surroundings, TurnResult>> all = new ArrayList<>();
        Stream.of("好的", "不是", "查进度").forEach(text -> all.add(around -> bot.say(text, "", around)));
        Stream.of(new Input.Picture("7"), new Input.Silence(false))
                .forEach(input -> all.add(around -> bot.handle(input, around)));
        Stream.of(
                        new DialogCommand.Answer(UNCLEAR),
                        new DialogCommand.AddDetail(UNCLEAR),
                        new DialogCommand.Correct(UNCLEAR),
                        new DialogCommand.Skip(UNCLEAR),
                        new DialogCommand.RepeatQuestion(UNCLEAR),
                        new DialogCommand.Cancel(UNCLEAR))
                .forEach(command -> all.add(guess(situation -> command)));
        all.add(guess(situation ->
                new FollowUpCommand.Withdraw(situation.ticket("1013").orElseThrow(), UNCLEAR)));
        return all;
    }

    /** Each doubtful urging begins the script anew, so its frame cannot count. */
    private List<String> urgeThreeTimes() {
        exploreFrom(Stream.empty());
        bot.setState(StoredConversation.EMPTY);
        Function<OfflineConversation.Surroundings, TurnResult> urging =
                guesses(situation -> situation.tickets().stream()
                        .<Command>map(ticket -> new FollowUpCommand.Urge(ticket, UNCLEAR))
                        .toList());
        return IntStream.range(0, 3).mapToObj(time -> play(urging).reply()).toList();
    }

    /** Returns a message that the model is wrongly sure of. */
    private Function<OfflineConversation.Surroundings, TurnResult> guess(Function<Situation, Command> command) {
        return guesses(situation -> List.of(command.apply(situation)));
    }

    /** Returns a message with equally probable readings. */
    private Function<OfflineConversation.Surroundings, TurnResult> guesses(
            Function<Situation, List<Command>> commands) {
        List<Label> labels = List.of(new Label(Verb.UNCLEAR, "", "", UNCLEAR.text()));
        return around -> bot.say(UNCLEAR.text(), "", around, (learned, situation, message, context, outside) -> {
            List<Command> all = commands.apply(situation);
            return Mono.just(all.stream()
                    .map(each -> new Interpretation(List.of(each), 1.0 / all.size(), labels))
                    .toList());
        });
    }

    private TurnResult play(Function<OfflineConversation.Surroundings, TurnResult> turn) {
        tickets.beginTurn();
        return turn.apply(new OfflineConversation.Surroundings(
                NOW,
                null,
                Stream.concat(tickets.at(NOW).stream(), secondTicket.stream()).toList(),
                false,
                action -> tickets.outcome(action, NOW),
                result -> {}));
    }
}
