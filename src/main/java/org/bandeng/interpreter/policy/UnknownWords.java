package org.bandeng.interpreter.policy;

import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/** Brings words that fit nothing to a person. They may be a cry for help that no model has recognized. */
record UnknownWords(Turn turn, Clause said, Readings readings, Decision decision) {

    /** Fewer letters are a slip, or the first piece of a sentence. */
    private static final int FEWEST_LETTERS = 3;

    UnknownWords(Turn turn) {
        this(turn, turn.said(), turn.readings(), turn.decision());
    }

    Decision apply() {
        if (decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return turn.message().isForeign()
                    ? with(decision.commands().stream(), new GeneralCommand.Inform("alarm-english"))
                    : decision;
        }
        if (turn.isExact() || turn.withStaff() || turn.situation().isInDanger() || decision.mayDecline()) {
            return decision;
        }
        boolean answers =
                turn.isAsked() && !decision.has(DialogCommand.AddDetail.class, DialogCommand.RepeatQuestion.class);
        if (turn.message().isForeign() && !answers && !isLikely(Thresholds.TO_SPLIT)) {
            return with(decision.commands().stream().filter(SubjectRule::adds), new GeneralCommand.PassOn(true));
        }
        if (decision.asks(Confirmation.Kind.DANGER)) {
            // That question gives the numbers itself, and reaches staff if it stays unanswered.
            return decision.flatMap(
                    command -> turn.isSmallTalk(command) || fitsNothing(command) ? Stream.empty() : Stream.of(command));
        }
        return passedOn();
    }

    private Decision passedOn() {
        Command only = decision.only();
        if (only == null || turn.isAsked() || !fitsNothing(only) || isOpening()) {
            return decision;
        }
        // What may be a report still gets the question what has happened.
        return with(Stream.of(only).filter(any -> isLikely(Thresholds.MAYBE_REPORT)), new GeneralCommand.PassOn(false));
    }

    private boolean fitsNothing(Command command) {
        return command instanceof GeneralCommand.Unclear
                || isLastResort(command)
                || (command instanceof GeneralCommand.Complain complaint
                        && complaint.words().script().isEmpty()
                        && !said.mayBeAnger()
                        && readings.shareOf(label -> label.verb() == Verb.COMPLAIN) < Thresholds.TO_CHANGE);
    }

    private boolean isLikely(double asReport) {
        return readings.shareOf(Label::isReport) >= asReport;
    }

    /** The catch-all script takes any words, also those that nothing suggests to be a report. */
    private boolean isLastResort(Command command) {
        return turn.starts(
                        command,
                        script -> script.equals(turn.reports().catchAll().orElse(null)))
                && !isLikely(Thresholds.MAYBE_REPORT)
                && !said.isTaught();
    }

    /** 我想反映个问题 and a bare address announce a report, and need no more than "go ahead". */
    private boolean isOpening() {
        return said.length() < FEWEST_LETTERS
                || readings.shareOf(label -> label.verb() == Verb.UNCLEAR) >= Thresholds.SURE
                || turn.isSurelySmallTalk();
    }

    private Decision with(Stream<Command> kept, Command more) {
        return decision.withCommands(Stream.concat(Stream.of(more), kept).toList());
    }
}
