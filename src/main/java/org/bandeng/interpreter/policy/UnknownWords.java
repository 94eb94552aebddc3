package org.bandeng.interpreter.policy;

import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.BarePlace;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.MatterKind;

/** Brings words that fit nothing to a person. They may be a cry for help that no model has recognized. */
record UnknownWords(Turn turn, Situation situation, Clause said, Decision decision) {

    /** Fewer letters are a slip, or the first piece of a sentence. */
    private static final int FEWEST_LETTERS = 3;

    Decision apply() {
        boolean foreign = turn.message().isForeign();
        if (decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return foreign ? decision.withFirst(new GeneralCommand.Inform("alarm-english")) : decision;
        }
        if (turn.message().isEnglish()
                && turn.message().mayTellOfHarm()
                && decision.has(GeneralCommand.MessageToStaff.class)) {
            return Decision.of(new GeneralCommand.Inform("english-with-staff"));
        }
        if (turn.isExact() || turn.withStaff() || situation.isInDanger() || decision.mayDecline()) {
            return decision;
        }
        if (asksBesideAnswer()) {
            return decision.withLast(GeneralCommand.PassOn.BESIDE_NOTE);
        }
        return foreign && isUnread() ? inEnglishToo() : inChinese();
    }

    /** An answer keeps only the place, so a person reads an English question that no command has taken up. */
    private boolean asksBesideAnswer() {
        return turn.message().isEnglish()
                && decision.only() instanceof DialogCommand.Answer
                && said.parts().size() > 1
                && said.isQuestion();
    }

    private boolean isUnread() {
        boolean answers =
                turn.isAsked() && !decision.has(DialogCommand.AddDetail.class, DialogCommand.RepeatQuestion.class);
        return !answers && !isLikely(Thresholds.TO_ACT);
    }

    private Decision inEnglishToo() {
        return with(
                passOn(),
                Stream.concat(
                        Stream.of(new GeneralCommand.Inform("passed-on-english")),
                        decision.commands().stream().filter(Command::addsWords)));
    }

    private Decision inChinese() {
        if (decision.asks(Confirmation.Kind.DANGER)) {
            // A no ends that question, and the words must still reach somebody then.
            return decision.flatMap(command -> turn.isSmallTalk(command) ? Stream.empty() : Stream.of(command))
                    .map(command -> fitsNothing(command) && !turn.isAsked() ? passOn() : command);
        }
        if (mayHideHarm()) {
            return decision.withFirst(passOn());
        }
        if (mayBeCryForHelp()) {
            return decision.withLast(new GeneralCommand.PassOn("passed-on-personal"));
        }
        Command only = decision.only();
        if (only instanceof GeneralCommand.Ask && mayBeNoQuestion()) {
            return decision.withLast(GeneralCommand.PassOn.BESIDE_NOTE);
        }
        if (only == null || turn.isAsked() || !fitsNothing(only) || isOpening()) {
            return decision;
        }
        // What may be a report still gets the question what has happened.
        return with(passOn(), Stream.of(only).filter(any -> isLikely(Thresholds.MAYBE_REPORT) || said.statesFault()));
    }

    /** The English detector has learned from fewer examples, so there a note or a vague report with such words gets a reader too. */
    private boolean mayHideHarm() {
        boolean english = turn.message().isEnglish();
        return (turn.isAside() || english)
                && turn.message().mayTellOfHarm()
                && decision.any(command ->
                        command.addsWords() || (english && turn.startsReport(command) && !said.statesFault()));
    }

    /** Words about an illness that ask for nothing get a ticket, but a person must not wait for its deadline to read them. */
    private boolean mayBeCryForHelp() {
        return turn.startsReport()
                && (turn.isAside() || !isLikely(Thresholds.MAYBE_REPORT))
                && turn.message().mayTellOfHarm()
                && Secrecy.kindOf(said) == MatterKind.PERSONAL;
    }

    /** A standard answer would end the matter, although the words may only resemble its question: 东西又坏了. */
    private boolean mayBeNoQuestion() {
        return !turn.isAsked()
                && !turn.isChosen()
                && !said.isQuestion()
                && QuestionReader.isKnown(said)
                && (said.statesFault()
                        || turn.readings().shareOf(label -> label.verb() == Verb.ASK) < Thresholds.TO_ACT);
    }

    /** The question about danger gives the numbers to call itself. */
    private Command passOn() {
        return new GeneralCommand.PassOn(decision.asks(Confirmation.Kind.DANGER) ? "passed-on-brief" : "passed-on");
    }

    private boolean fitsNothing(Command command) {
        return command instanceof GeneralCommand.Unclear
                || isLastResort(command)
                || (command instanceof GeneralCommand.Complain complaint
                        && complaint.words().script().isEmpty()
                        && !said.mayBeAnger()
                        && turn.readings().shareOf(label -> label.verb() == Verb.COMPLAIN) < Thresholds.LIKELY);
    }

    private boolean isLikely(double asReport) {
        return turn.readings().shareOf(Label::isReport) >= asReport;
    }

    /** The catch-all script takes any words, also those that nothing suggests to be a report. */
    private boolean isLastResort(Command command) {
        return turn.starts(
                        command,
                        script -> script.equals(turn.reports().catchAll().orElse(null)))
                && !isLikely(Thresholds.MAYBE_REPORT)
                && !said.isTaught()
                && Secrecy.kindOf(said) != MatterKind.PERSONAL;
    }

    /** 我想反映个问题 and a bare address announce a report, and need no more than "go ahead". */
    private boolean isOpening() {
        return said.length() < FEWEST_LETTERS
                || turn.readings().shareOf(UnknownWords::opens) >= Thresholds.SURE
                || turn.isSurelySmallTalk()
                || BarePlace.isAllOf(said);
    }

    /** Whoever says who they are often says where they live, so the model wavers between an opening and an address. */
    private static boolean opens(Label label) {
        return label.verb() == Verb.UNCLEAR
                ? !label.isAside()
                : label.verb() == Verb.SET_HOME && label.kind().isEmpty();
    }

    private Decision with(Command first, Stream<Command> others) {
        return decision.withCommands(Stream.concat(Stream.of(first), others).toList());
    }
}
