package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.EmergencyBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.RepairReader;
import org.bandeng.interpreter.reading.ReportBuilder;
import org.jspecify.annotations.Nullable;

/**
 * One reading of a message on its way through the rules.
 *
 * @param said the whole message
 * @param readings the chosen one first
 * @param first whether no reading has been tried before
 * @param takesOffer whether the message takes the offer of a ticket after an outage's notice
 * @param attempts what is tried before the decision; the handler of each may find that it does not apply
 */
@With
record Turn(
        Situation situation,
        Clause said,
        SubjectStack subjects,
        Readings readings,
        boolean first,
        boolean takesOffer,
        List<Decision> attempts,
        Decision decision) {

    private static final Set<String> SMALL_TALK = Set.of("chatter", "greeting", "thanks", "abuse", "advertising");

    static Turn of(Situation situation, Message message, List<Interpretation> readings) {
        return new Turn(
                        situation,
                        Clause.of(situation, message),
                        SubjectStack.of(situation, message),
                        new Readings(List.of()),
                        true,
                        false,
                        List.of(),
                        Decision.of())
                .reading(new Readings(readings));
    }

    /** The constructor of a rule, which takes the parts of a turn that most rules read. */
    interface View<T> {
        T of(Turn turn, Situation situation, Clause said, Decision decision);
    }

    <T> T as(View<T> rule) {
        return rule.of(this, situation, said, decision);
    }

    /** Begins with the commands of the first reading, as they are. */
    @SuppressWarnings("ReferenceEquality") // Comparing readings would build their commands.
    Turn reading(Readings chosen) {
        return chosen == readings
                ? this
                : withReadings(chosen)
                        .withDecision(new Decision.Execute(
                                chosen.best().map(Interpretation::commands).orElseGet(() -> List.of(safe()))));
    }

    /** Goes on to the reading that counts if the handler declines this one. */
    Turn next() {
        return withFirst(false).withAttempts(List.of()).reading(readings.withoutBest());
    }

    /** Tries these decisions before all others. */
    Turn attempting(List<Decision> first) {
        return withAttempts(Stream.concat(first.stream(), attempts.stream()).toList());
    }

    /** Returns the ordinary matter that the words go on with; null if there is none. */
    @Nullable Subject subject() {
        return subjects.matter().orElse(null);
    }

    Message message() {
        return said.message();
    }

    ReportBuilder reports() {
        return new ReportBuilder(situation, message());
    }

    boolean isExact() {
        return readings.best().filter(Interpretation::isExact).isPresent();
    }

    /** Returns whether the reading is the built-in model's. */
    boolean isGuess() {
        return !isExact() && !isChosen();
    }

    /** Returns whether a language model has chosen the reading. */
    boolean isChosen() {
        return readings.isChosen();
    }

    /** Returns whether the words are most probably about something else in life. */
    boolean isAside() {
        return readings.best()
                .filter(best -> best.labels().stream().anyMatch(Label::isAside))
                .isPresent();
    }

    /** Returns whether the sender goes on with their own report, or tells a new one at length. */
    boolean isInStory() {
        boolean continues = subject() instanceof Subject.OfTicket about
                ? !about.ours() && about.ticket().isOpen()
                : subject() instanceof Subject.OfReport report
                        && !report.ours()
                        && !report.asked().vague();
        return (continues && !said.beginsWith(Cue.CONNECTIVE)) || (!said.isChat() && startsReport());
    }

    /** Returns the probability that a guessed command needs. */
    double threshold() {
        return isInStory() ? Thresholds.IN_STORY : Thresholds.TO_ACT;
    }

    /** Returns whether the words are more than a command or a tap: 有人困在里面 answers a question, and is an emergency too. */
    boolean hasFreeWords() {
        Command exact = isExact() ? readings.all().get(0).commands().get(0) : null;
        return exact == null
                || ((exact instanceof DialogCommand.Answer || RepairReader.holdsFreeWords(exact))
                        && !situation.isAskedBy("work")
                        && message().tap().isEmpty());
    }

    boolean withStaff() {
        return subjects.has(Subject.Kind.CLERK);
    }

    /** Returns whether a script waits for an answer. */
    boolean isAsked() {
        return situation.dialogQuestion().isPresent();
    }

    boolean startsReport(Command command) {
        return command.startsReport(situation);
    }

    boolean startsReport() {
        return decision.any(this::startsReport);
    }

    /** Returns whether the command starts a script of this sort. */
    boolean starts(@Nullable Command command, Predicate<Script> sort) {
        return command instanceof DialogCommand.Start start && situation.isScript(start.script(), sort);
    }

    /** Returns whether the command only starts a stock reply. An office's own script is none, although it has the same label. */
    boolean isSmallTalk(Command command) {
        return starts(
                command,
                script -> SMALL_TALK.contains(script.name())
                        && !script.head().examples().contains(said.text()));
    }

    /** The model takes much that it does not know for chat, so beside a child, an elder or a hazard only thanks can be sure. */
    boolean isSurelySmallTalk() {
        double thanks =
                readings.shareOf(label -> label.isSmallTalk() && label.kind().equals("thanks"));
        double chat = message().mayTellOfHarm() ? 0 : readings.shareOf(Label::isSmallTalk) - thanks;
        // The chance of thanks must not make up for doubtful chat.
        return (thanks > chat ? thanks + chat : chat) >= Thresholds.SMALL_TALK;
    }

    /** Returns whether the words name a thing of the ticket's category. */
    boolean namesThingOf(Clause words, KnownTicket ticket) {
        return situation.isScript(ticket.script(), words::namesThing);
    }

    boolean isConcrete(KnownTicket ticket) {
        return situation.isScript(ticket.script(), Script::isConcrete);
    }

    /** Returns the command that brings the words to a person and changes nothing else. */
    Command safe() {
        Input.Words words = said.words();
        Situation.Emergency open = situation.emergency();
        if (open != null && !open.calledOff()) {
            return new EmergencyBuilder(situation, message()).update(open, "", false);
        }
        if (isAsked()) {
            return situation.isTakingReport() ? new DialogCommand.AddDetail(words) : new DialogCommand.Answer(words);
        }
        if (withStaff()) {
            return new GeneralCommand.MessageToStaff();
        }
        return situation.reported().stream()
                .filter(ticket ->
                        (ticket.isOpen() || ticket.surveyed() != null) && ticket.isToldWithin(KnownTicket.REPLY_WINDOW))
                .findFirst()
                .<Command>map(ticket -> FollowUpCommand.Comment.plain(ticket, words))
                .or(() -> said.isQuestion() && !said.isSureReport()
                        ? reports().ask(new Label(Verb.ASK, "", "", said.text()))
                        : Optional.empty())
                .orElseGet(() -> reports().report(words));
    }
}
