package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.OutageOffer;

/** The rules that choose among a message's readings. */
record ReadingRules(Turn turn, Readings readings) {

    /** Commands under which a report would reach nobody who repairs it. */
    private static final Class<?>[] HIDING = {
        FollowUpCommand.Comment.class,
        FollowUpCommand.Schedule.class,
        GeneralCommand.Ask.class,
        GeneralCommand.SetHome.class,
        GeneralCommand.MessageToStaff.class,
        GeneralCommand.Feature.class
    };

    private static final double MAYBE_ENQUIRY = 0.2;

    ReadingRules(Turn turn) {
        this(turn, turn.readings());
    }

    Readings aboutNamedTicket() {
        return turn.message().namedTicket(turn.situation()).map(readings::about).orElse(readings);
    }

    /** A feature that waits for free text gets it before any guess, because it may be confidential. */
    Readings withAwaitedText() {
        List<Interpretation> awaited = turn.situation()
                .featureQuestions()
                .filter(asked -> asked.question().takesText() && asked.recency() != OpenQuestion.Recency.EARLIER)
                .map(asked -> Interpretation.exact(
                        GeneralCommand.AnswerFeature.inWords(asked, turn.said().text())))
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
        if (turn.isChosen()) {
            return turn;
        }
        if (turn.decision().all(command -> command.is(HIDING)) && readings.ofReport() >= Thresholds.MAYBE_REPORT) {
            return turn.reading(readings.preferring(readings.labelled(Label::isReport)));
        }
        if (mayBeEnquiry()) {
            return readAs(Verb.ASK, "", Thresholds.TO_ACT);
        }
        boolean outage = statesOutage();
        if (outage || statesGrievance()) {
            double probability = new Sentences(turn.said()).first().probability(Label::isReport);
            return readAs(Verb.START, outage ? "outage" : "", Math.max(Thresholds.MAYBE_REPORT, probability));
        }
        return turn.withDecision(turn.decision()
                .map(command -> command instanceof GeneralCommand.SetHome home
                                && home.ticket().isEmpty()
                        ? turn.reports().problemIn(home.words()).orElse(command)
                        : command));
    }

    private Turn readAs(Verb verb, String kind, double probability) {
        return turn.reading(new Readings(new CommandBuilder(turn.situation(), turn.message())
                .build(List.of(new Label(verb, kind, "", turn.said().text())), probability).stream()
                        .toList()));
    }

    /** A question that sounds like private talk may still be for the office: 港澳通行证怎么签注. */
    private boolean mayBeEnquiry() {
        return turn.isAside()
                && turn.subject() == null
                && turn.said().isQuestion()
                && (readings.probabilityOf(Verb.ASK) >= MAYBE_ENQUIRY
                        || turn.said()
                                .sureCategory()
                                .filter(Script::answersQuestions)
                                .isPresent());
    }

    /** Words that say what is wrong are never only an enquiry. A long text is a report if its first sentence is one, and a letter always. */
    private boolean statesGrievance() {
        Sentences sentences = new Sentences(turn.said());
        return turn.decision()
                        .all(command -> command.is(
                                GeneralCommand.Ask.class,
                                GeneralCommand.Complain.class,
                                GeneralCommand.Unclear.class,
                                GeneralCommand.SetHome.class,
                                GeneralCommand.ListTickets.class))
                && !turn.isInStory()
                && (sentences.opening().isPresent()
                        || sentences.isLetter()
                        || (readings.shareOf(Label::isSalutation) >= Thresholds.MAYBE_REPORT
                                && sentences.goBeyondSalutation()));
    }

    /** 整个小区停水了，不知道为啥 asks something too, but has said first that the water is off. */
    private boolean statesOutage() {
        Clause first = turn.said().first();
        return turn.decision().only() instanceof GeneralCommand.Ask
                && readings.shareOf(Label::isOutage) >= Thresholds.LIKELY
                && turn.said().parts().size() > 1
                && first.statesFault()
                && !first.isQuestion()
                && first.isSureReport();
    }

    /** Marks a report for today if that is likely enough. A story is judged by its first sentence, as it is when it comes in pieces. */
    Decision forToday() {
        if (!(turn.decision().only() instanceof DialogCommand.Start start)
                || start.requests().size() > 1
                || !turn.startsReport()) {
            return turn.decision();
        }
        Predicate<Label> today = label -> label.isReport() && (label.kind().equals("today") || label.isOutage());
        double whole = readings.labelled(today).total();
        // A story about fees, a monopoly or the like has nothing to repair today, however one of its clauses sounds.
        double needed = turn.starts(start, Script::isConcrete) ? Thresholds.MAYBE_TODAY : Thresholds.IN_STORY;
        boolean pressing = new Sentences(turn.said())
                .opening()
                .map(first -> whole >= Thresholds.IN_STORY
                        || first.probability(today) >= needed * first.probability(Label::isReport))
                .orElse(start.request().today() || whole > Thresholds.MAYBE_TODAY * readings.ofReport());
        return Decision.of(new DialogCommand.Start(start.request().forToday(pressing), start.replaces()));
    }
}
