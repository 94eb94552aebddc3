package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.ProblemReader.Problem;
import org.bandeng.nlu.DeadlineProtest;

/**
 * Answers a protest against the deadline that the bot has just named. The ticket is raised, or the resident is asked whether somebody
 * should come today. The protest is never only urging, an appointment or a second ticket.
 */
record ProtestRules(Situation situation, Message message) {

    private static final Set<Class<?>> STAYING = Set.of(
            FollowUpCommand.RaisePriority.class,
            FollowUpCommand.Complain.class,
            FollowUpCommand.Relocate.class,
            FollowUpCommand.Merge.class,
            FollowUpCommand.SameProblem.class);

    Decision applyTo(Decision decision) {
        Optional<KnownTicket> subject = subject(decision).filter(any -> mayApply(decision));
        DeadlineProtest protest =
                subject.isEmpty() ? DeadlineProtest.NONE : DeadlineProtest.in(message.text(), message.analyses());
        if (protest == DeadlineProtest.NONE) {
            return decision;
        }
        KnownTicket ticket = subject.orElseThrow();
        return decision.commands().size() == 1
                        && isOtherMatter(decision.commands().get(0), ticket)
                ? decision
                : answered(protest, decision, ticket);
    }

    /** 臭死了 and 灯都不亮 say why the ticket cannot wait. */
    private static boolean isConsequence(Problem problem, ProblemReader problems) {
        return !ProblemReader.namesSubject(problem.words(), problem.script())
                && (problems.has("consequence", problem.words()) || !problems.isSureReport(problem.words()));
    }

    private boolean isNew(Problem problem) {
        return problem.isConcrete()
                && situation.reported().stream().filter(KnownTicket::isOpen).allMatch(problem::differsFrom);
    }

    private Decision answered(DeadlineProtest protest, Decision decision, KnownTicket ticket) {
        List<Command> kept = decision.commands().stream()
                .filter(command -> staysBeside(command, ticket))
                .toList();
        Decision rest = asks(Confirmation.Kind.DANGER, decision) || asks(Confirmation.Kind.RELOCATE, decision)
                ? decision.withCommands(kept)
                : new Decision.Execute(kept);
        if (ticket.today()) {
            // Its deadline cannot get earlier, so the handler urges.
            return kept.isEmpty() ? PriorityChange.raising(rest, ticket, message) : rest;
        }
        return protest == DeadlineProtest.TODAY || !mayAsk(rest)
                ? PriorityChange.raising(rest, ticket, message)
                : new Decision.Confirm(
                        kept, Confirmation.of(Confirmation.Kind.TODAY, List.of(ticket.number()), message.text()));
    }

    /** 明天不行 after a repairer's proposal is about that visit. */
    private Optional<KnownTicket> subject(Decision decision) {
        List<KnownTicket> named = PriorityChange.tickets(decision, situation);
        return (named.isEmpty() ? situation.reported() : named)
                .stream()
                        .filter(ticket -> ticket.isOpen() && !ticket.isAssigned())
                        .filter(ticket -> ticket.isToldWithin(CommandPolicy.ONE_TALK))
                        .findFirst()
                        .filter(ticket -> !ticket.urgent() && !ticket.visit().awaitsSender());
    }

    private static boolean mayApply(Decision decision) {
        return !decision.mayDecline()
                && decision.commands().stream().noneMatch(EmergencyCommand.class::isInstance)
                && decision.commands().stream().noneMatch(GeneralCommand.Deny.class::isInstance);
    }

    private boolean isOtherMatter(Command command, KnownTicket ticket) {
        if (command instanceof DialogCommand.Start start) {
            return namesOtherMatter(start.request(), ticket)
                    || (situation.startsReport(start) && namesNewProblem(start.request()));
        }
        if (command instanceof GeneralCommand.Ask ask) {
            return namesOtherMatter(ask.question(), ticket);
        }
        return command instanceof DialogCommand.Answer answer
                && situation.isTakingReport()
                && answer.words().analysis().place().named();
    }

    private boolean namesNewProblem(Input.Words words) {
        ProblemReader problems = new ProblemReader(situation, message);
        return problems.problemsIn(words.text()).stream()
                .anyMatch(problem -> isNew(problem) && !isConsequence(problem, problems));
    }

    private boolean namesOtherMatter(Input.Words words, KnownTicket ticket) {
        PlaceMatch place = words.analysis().place();
        boolean elsewhere = place.isOne()
                && !ticket.place().isEmpty()
                && !ticket.isAt(place.one().name());
        return elsewhere
                || (new ReportBuilder(situation, message).problemIn(words).orElse(null)
                                instanceof DialogCommand.Start other
                        && !other.script().equals(ticket.script()));
    }

    /** Facts, anger, a request for a person and another matter still count. The other readings were the protest, misread. */
    private boolean staysBeside(Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand about) {
            return !about.ticket().equals(ticket)
                    || STAYING.contains(about.getClass())
                    || (about instanceof FollowUpCommand.Recategorize other
                            && !other.script().isEmpty())
                    || (about instanceof FollowUpCommand.AskAbout
                            && (ticket.today() || !about.reply().equals("when")));
        }
        return command instanceof GeneralCommand.RequestPerson
                || command.equals(AngryWords.DISSUASION)
                || command instanceof GeneralCommand.SetContact
                || (command instanceof GeneralCommand.AnswerQuestions asked
                        && asked.questions().stream()
                                .anyMatch(question -> question.topic().isAboutOffice()))
                || isOtherMatter(command, ticket);
    }

    /** A resident can answer only one question, and none while they wait for staff. */
    private boolean mayAsk(Decision rest) {
        return rest instanceof Decision.Execute
                && !situation.isTakingReport()
                && !situation.sender().withStaff()
                && situation.confirmation(Confirmation.Kind.TODAY).isEmpty()
                && rest.commands().stream()
                        .noneMatch(command -> command instanceof FollowUpCommand.RaisePriority
                                || command instanceof DialogCommand.Start
                                || command instanceof GeneralCommand.RequestPerson);
    }

    private static boolean asks(Confirmation.Kind kind, Decision decision) {
        return decision instanceof Decision.Confirm confirm
                && confirm.question().kind() == kind;
    }
}
