package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** The rules that keep politeness and anger from being taken for a wish or a report. */
record ToneRules(Turn turn, Situation situation, Clause said, Decision decision) {

    static final Command DISSUASION = new GeneralCommand.Inform("no-retaliation");

    /** Keeps 好的 from urging a ticket or ending a chat with staff, and 谢谢 from setting a score. */
    Decision politeness() {
        if (!(decision instanceof Decision.Confirm)
                && decision.meant().only() instanceof FollowUpCommand.Urge urge
                && closes(urge.ticket())) {
            return Decision.of(new FollowUpCommand.Comment(urge.ticket(), "detail", urge.words()));
        }
        // A new report would wait behind the question for a score, perhaps for ever.
        return decision.map(this::withoutGuess)
                .flatMap(command ->
                        command instanceof FollowUpCommand.Rate rate && rate.score() == 0 && turn.startsReport()
                                ? Stream.empty()
                                : Stream.of(command));
    }

    /** The words accept the receipt that the bot has just given, or close the story with a plea: 请尽快清理，谢谢. */
    boolean closes(KnownTicket ticket) {
        return ticket.changed().compareTo(KnownTicket.ONE_TALK) <= 0
                && ((said.first().isYes() && !said.has(Cue.HURRY))
                        || (turn.isInStory() && said.has(Cue.THANKS) && !said.has(Cue.URGING)));
    }

    private Command withoutGuess(Command command) {
        if (command instanceof FollowUpCommand.Rate rate
                && !rate.stated()
                && rate.ticket().surveyed() != null
                && said.has(Cue.THANKS)) {
            return rate.withoutScore();
        }
        return turn.withStaff() && command instanceof GeneralCommand.ReturnToBot && !said.has(Cue.HAND_BACK)
                ? new GeneralCommand.MessageToStaff()
                : command;
    }

    /** Asks what happened if an angry message names no problem, and advises against a threatened revenge. */
    Decision anger() {
        Command only = turn.isChosen() ? null : decision.only();
        if (only != null && isGrumble(only)) {
            return decision.withCommands(List.of(new GeneralCommand.Complain(said.words())));
        }
        if (only != null && answersAfterGrumble(only)) {
            // The answer alone chooses the category, and more bare anger is no answer.
            return Problems.concreteIn(said).stream()
                    .findFirst()
                    .map(Clause.Problem::script)
                    .or(() -> said.possibleCategories()
                            .findFirst()
                            .filter(script -> script.isConcrete() && said.mayBeReport()))
                    .map(script -> turn.reports().start(script, said.words()))
                    .or(() -> Optional.of(new GeneralCommand.Complain(said.words()))
                            .filter(more -> more.isBare() && said.isAnger() && !said.has(Cue.SERVICE)))
                    .map(command -> decision.withCommands(List.of(command)))
                    .orElse(decision);
        }
        return said.has(Cue.RETALIATION)
                        && !decision.commands().isEmpty()
                        && decision.all(FollowUpCommand.class::isInstance)
                ? decision.withFirst(DISSUASION)
                : decision;
    }

    private boolean answersAfterGrumble(Command command) {
        boolean lacksCategory =
                command.is(DialogCommand.Answer.class, DialogCommand.AddDetail.class, GeneralCommand.Complain.class)
                        || (command instanceof DialogCommand.Start start && isInPassing(start.request()));
        return lacksCategory
                && situation.isAskedBy("not-understood")
                && said.read(situation.vagueOpening()).mayBeAnger();
    }

    private boolean isGrumble(Command command) {
        return said.length() <= GeneralCommand.Complain.LONGEST_GRUMBLE
                && !said.place().named()
                && !said.has(Cue.SERVICE)
                && !turn.isAsked()
                && !turn.withStaff()
                && opensComplaint(command)
                && Problems.concreteIn(said).isEmpty();
    }

    private boolean opensComplaint(Command command) {
        if (command instanceof GeneralCommand.Ask) {
            return !said.isQuestion()
                    && situation.asked().isEmpty()
                    && situation.openTicketWithin(KnownTicket.ONE_TALK).isEmpty()
                    && !said.hasFaqEntry()
                    && said.mayBeAnger();
        }
        return command instanceof GeneralCommand.Complain complaint
                ? isInPassing(complaint.words()) && said.mayBeAnger()
                : command instanceof DialogCommand.Start start && isInPassing(start.request()) && said.isAnger();
    }

    private boolean isInPassing(Input.Words words) {
        return words.analysis().further().isEmpty()
                && situation.isScript(words.script(), script -> script.head().inPassing());
    }
}
