package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.OutageOffer;

/** The rules that choose among a message's readings. */
record ReadingRules(Turn turn, Readings readings) {

    /** Commands under which a report would reach nobody who repairs it. */
    private static final Class<?>[] HIDING = {
        FollowUpCommand.Comment.class,
        FollowUpCommand.Schedule.class,
        GeneralCommand.SetHome.class,
        GeneralCommand.MessageToStaff.class,
        GeneralCommand.Feature.class
    };

    ReadingRules(Turn turn) {
        this(turn, turn.readings());
    }

    Readings aboutNamedTicket() {
        return turn.message().namedTicket(turn.situation()).map(readings::about).orElse(readings);
    }

    /** A feature that waits for free text gets it before any guess, because it may be confidential. */
    Readings withAwaitedText() {
        List<Interpretation> awaited = turn.situation().questions().stream()
                .flatMap(question -> question instanceof OpenQuestion.OfFeature asked
                                && asked.question().takesText()
                                && asked.recency() != OpenQuestion.Recency.EARLIER
                        ? Stream.of(Interpretation.exact(GeneralCommand.AnswerFeature.inWords(
                                asked, turn.said().text())))
                        : Stream.empty())
                .toList();
        if (!turn.first() || awaited.isEmpty() || !turn.message().alarm().isEmpty()) {
            return readings;
        }
        List<Interpretation> all = new ArrayList<>(readings.all());
        all.addAll(
                (int) all.stream()
                        .takeWhile(each -> each.isExact() || overridesAwaitedText(each))
                        .count(),
                awaited);
        return new Readings(all);
    }

    private static boolean overridesAwaitedText(Interpretation guess) {
        Label label = guess.labels().get(0);
        return guess.probability() >= Thresholds.SURE
                && (label.verb() == Verb.FEATURE || label.kind().equals("thanks"));
    }

    /** The offer is no question to insist on. Words that do not take it are read as if it had not been made. */
    Turn withOutageOffer() {
        Readings rest = readings;
        while (rest.best().filter(best -> OutageOffer.answers(best, false)).isPresent()) {
            rest = rest.withoutBest();
        }
        return rest.best().filter(best -> OutageOffer.answers(best, true)).isEmpty()
                ? turn.reading(rest)
                : turn.withTakesOffer(true)
                        .reading(new Readings(rest.all().stream()
                                .map(new OutageOffer(turn.situation(), turn.message())::withReport)
                                .toList()));
    }

    /** Without a ticket to note them on, the words beside an address would reach nobody. */
    Turn asReport() {
        if (turn.decision().all(command -> command.is(HIDING)) && readings.ofReport() >= Thresholds.MAYBE_REPORT) {
            return turn.reading(readings.preferring(readings.labelled(Label::isReport)));
        }
        return turn.withDecision(turn.decision()
                .map(command -> command instanceof GeneralCommand.SetHome home
                                && home.ticket().isEmpty()
                        ? turn.reports().problemIn(home.words()).orElse(command)
                        : command));
    }

    /** One ticket loses no words, while a needless second one sends somebody out for nothing. */
    Readings unsplit() {
        return readings.best().filter(best -> reports(best) > 1).isPresent()
                        && readings.where(reading -> reports(reading) > 1).total() < Thresholds.TO_SPLIT
                ? readings.preferring(readings.where(reading -> reports(reading) == 1))
                : readings;
    }

    private static long reports(Interpretation reading) {
        return reading.labels().stream().filter(Label::isReport).count();
    }

    /** Chooses the reading that makes a report, or the ticket of a remark, a matter for today, if that is likely enough. */
    Readings forToday() {
        List<Label> labels = readings.best().map(Interpretation::labels).orElse(List.of());
        if (labels.size() != 1) {
            return readings;
        }
        Label only = labels.get(0);
        if (only.name().equals(Verb.START.wireName())) {
            Readings today = readings.labelled(Label::isReport)
                    .labelled(label -> label.kind().equals("today") || label.isOutage());
            return today.total() >= Thresholds.MAYBE_TODAY * readings.ofReport()
                    ? readings.preferring(today)
                    : readings;
        }
        Readings raised = readings.labelled(
                label -> label.verb() == Verb.RAISE_PRIORITY && label.target().equals(only.target()));
        return (only.verb() == Verb.COMMENT || only.verb() == Verb.URGE)
                        && raised.total() >= new ThresholdRule(turn).toRaise()
                ? readings.preferring(raised)
                : readings;
    }
}
