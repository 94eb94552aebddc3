package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Confirmation.Kind;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.DeadlineProtest;

/**
 * Answers a protest against the deadline that the bot has just named. The ticket is raised, or the resident is asked whether somebody
 * should come today. The protest is never only urging, an appointment or a second ticket.
 */
record ProtestRule(Turn turn, Situation situation, Clause said, Decision decision) {

    private static final Class<?>[] STAYING = {
        FollowUpCommand.RaisePriority.class,
        FollowUpCommand.Complain.class,
        FollowUpCommand.Relocate.class,
        FollowUpCommand.Merge.class,
        FollowUpCommand.SameProblem.class
    };

    /** 明天不行 after a repairer's proposal is about that visit. */
    Decision apply() {
        if (turn.isChosen()) {
            return decision;
        }
        List<KnownTicket> named = PriorityChange.tickets(turn);
        Command only = decision.only();
        return (named.isEmpty() ? situation.reported() : named)
                .stream()
                        .filter(ticket -> ticket.isOpen() && !ticket.isAssigned() && ticket.isInTalk())
                        .findFirst()
                        .filter(ticket -> !ticket.urgent() && !ticket.visit().awaitsSender())
                        .filter(any -> (said.isChat()
                                        || !turn.isInStory()
                                        || decision.has(
                                                FollowUpCommand.RaisePriority.class,
                                                FollowUpCommand.Urge.class,
                                                FollowUpCommand.Complain.class))
                                && !decision.mayDecline()
                                && !decision.has(EmergencyCommand.class, GeneralCommand.Deny.class))
                        .filter(ticket -> said.protest() != DeadlineProtest.NONE
                                && (only == null || !isOtherMatter(only, ticket)))
                        .map(this::answered)
                        .orElse(decision);
    }

    private Decision answered(KnownTicket ticket) {
        List<Command> kept = decision.commands().stream()
                .filter(command -> staysBeside(command, ticket))
                .toList();
        Decision rest =
                decision.asks(Kind.DANGER, Kind.RELOCATE) ? decision.withCommands(kept) : new Decision.Execute(kept);
        // A deadline for today cannot get earlier, so the handler urges.
        if (ticket.today() ? kept.isEmpty() : said.protest() == DeadlineProtest.TODAY || !mayAsk(rest)) {
            return new PriorityChange(rest, ticket).raising(said.words());
        }
        return ticket.today()
                ? rest
                : new Decision.Confirm(kept, Confirmation.of(Kind.TODAY, List.of(ticket.number()), said.text()));
    }

    private boolean isOtherMatter(Command command, KnownTicket ticket) {
        if (command instanceof DialogCommand.Start start) {
            return namesOtherMatter(start.request(), ticket)
                    || (turn.startsReport(start)
                            && Problems.concreteIn(said.read(start.request())).stream()
                                    .anyMatch(this::isNew));
        }
        if (command instanceof GeneralCommand.Ask ask) {
            return namesOtherMatter(ask.question(), ticket);
        }
        return command instanceof DialogCommand.Answer answer
                && situation.isTakingReport()
                && answer.words().place().named();
    }

    /** 臭死了 and 灯都不亮 only say why the ticket cannot wait. */
    private boolean isNew(Clause.Problem problem) {
        Clause words = problem.clause();
        return situation.reported().stream().filter(KnownTicket::isOpen).allMatch(problem::differsFrom)
                && (words.namesSubject(problem.script()) || (!words.has(Cue.CONSEQUENCE) && words.isSureReport()));
    }

    private boolean namesOtherMatter(Input.Words words, KnownTicket ticket) {
        return (words.place().isOne() && ticket.isApartFrom(words.place()))
                || (turn.reports().problemIn(words).orElse(null) instanceof DialogCommand.Start other
                        && !other.script().equals(ticket.script()));
    }

    /** Facts, anger, a request for a person and another matter still count. The other readings were the protest, misread. */
    private boolean staysBeside(Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand about) {
            return !about.ticket().equals(ticket)
                    || about.is(STAYING)
                    || about.reply().equals("category")
                    || (about instanceof FollowUpCommand.AskAbout
                            && (ticket.today() || !about.reply().equals("when")));
        }
        return command.is(GeneralCommand.RequestPerson.class, GeneralCommand.SetContact.class)
                || command.equals(ToneRules.DISSUASION)
                || (command instanceof GeneralCommand.AnswerQuestions asked && asked.isAboutOffice())
                || isOtherMatter(command, ticket);
    }

    /** A resident can answer only one question, and none while they wait for staff. */
    private boolean mayAsk(Decision rest) {
        return rest instanceof Decision.Execute
                && !situation.isTakingReport()
                && !turn.withStaff()
                && situation.confirmation(Kind.TODAY).isEmpty()
                && !rest.has(
                        FollowUpCommand.RaisePriority.class,
                        DialogCommand.Start.class,
                        GeneralCommand.RequestPerson.class);
    }
}
