package org.bandeng.conversation.wording;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.correction.StoredInterpretation;
import org.bandeng.conversation.emergency.HelplineReplies;
import org.bandeng.conversation.history.DialogTurn;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Step;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.llm.ModelGuard;
import org.bandeng.interpreter.policy.Decision;

/** A turn whose reply is ready. It decides whether a language model may read it, and reword the reply. Pure. */
public record FinishedTurn(Plan plan, TurnResult result, MessageContext context) {

    private static final Set<String> SMALL_TALK = Set.of("greeting", "thanks", "chatter", "abuse");

    /** The replies to these say who can see the resident's name. */
    private static final Set<String> ABOUT_PRIVACY = Set.of("anonymous", "privacy");

    /** A script that has done anything else gives a receipt. */
    private static final Set<String> MINOR_ACTIONS = Stream.of(
                    DialogAction.AddToTicket.class,
                    DialogAction.Urge.class,
                    DialogAction.FindTicket.class,
                    DialogAction.HandOver.class)
            .map(Class::getSimpleName)
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<ReplyPart.Kind> FIXED_KINDS =
            Set.of(ReplyPart.Kind.DANGER, ReplyPart.Kind.LEAD_IN, ReplyPart.Kind.QUESTION, ReplyPart.Kind.LINKS);

    /** Returns whether the message and its reply are about nothing that is withheld from a model. */
    public boolean isShareable() {
        Decision decision = result.decision();
        Situation situation = plan.situation();
        return decision != null
                && !plan.english()
                && !context.mayBeForStaff(situation)
                && !ModelGuard.withholds(situation, context.read(plan.text(), ""))
                && !ModelGuard.withholds(situation, decision)
                && !HelplineReplies.isCrisis(situation, context)
                && !ModelGuard.hasConfidentialDialog(result.after().dialogState(), context.scripts())
                && !decision.any(FinishedTurn::mayBeSecret)
                && !mayVote(decision)
                && ModelGuard.sensitiveTickets(situation).noneMatch(this::isSubject);
    }

    /** A feature's reply may tell of a vote or a mediation, and a list of a ticket that is not in the situation. */
    private static boolean mayBeSecret(Command command) {
        return command instanceof EmergencyCommand
                || command.is(
                        GeneralCommand.Feature.class,
                        GeneralCommand.AnswerFeature.class,
                        GeneralCommand.Work.class,
                        GeneralCommand.LinkAccount.class,
                        GeneralCommand.ListTickets.class,
                        GeneralCommand.LookUpTicket.class,
                        GeneralCommand.TapRating.class);
    }

    /** The first release took votes in scripts. */
    private boolean mayVote(Decision decision) {
        return Stream.concat(
                        context.dialogState().stack().stream().map(DialogFrame::dialog),
                        decision.each(DialogCommand.Start.class).map(DialogCommand.Start::script))
                .flatMap(name -> context.scripts().named(name).stream())
                .flatMap(script -> script.steps().stream())
                .anyMatch(Step.Bench.class::isInstance);
    }

    /** Returns whether the reply only notes, urges, passes on, greets or answers, and waits for nothing. */
    boolean mayBeReworded() {
        Decision decision = result.decision();
        StoredInterpretation read = result.interpretation();
        DialogTurn turn = result.turn();
        return decision instanceof Decision.Execute
                && read != null
                && read.shareable()
                && !read.exact()
                && decision.all(this::isMinor)
                // Other words could hide that nobody is working on the ticket.
                && decision.named().allMatch(KnownTicket::isOpen)
                && (turn == null || (MINOR_ACTIONS.containsAll(turn.actions()) && !hasAnnouncement(turn)))
                && result.after().dialogState().top() == null
                && result.after().confirmation() == null
                && result.choices().isEmpty()
                && result.parts().stream().noneMatch(part -> FIXED_KINDS.contains(part.kind()) || namesSource(part));
    }

    /** Returns the tickets that the reply is about. If there are none, it returns those that a company may read about anyway. */
    List<KnownTicket> ticketsToMention() {
        List<KnownTicket> reported = plan.situation().reported();
        List<KnownTicket> named = reported.stream().filter(this::isSubject).toList();
        return named.isEmpty()
                ? reported.stream().filter(KnownTicket::withCompany).toList()
                : named;
    }

    private boolean isSubject(KnownTicket ticket) {
        Decision decision = result.decision();
        return result.reply().contains(ticket.number())
                || (decision != null
                        && decision.named().map(KnownTicket::number).anyMatch(ticket.number()::equals));
    }

    private boolean isMinor(Command command) {
        return switch (command) {
            case FollowUpCommand.Comment _, FollowUpCommand.AskAbout _ ->
                !ABOUT_PRIVACY.contains(((FollowUpCommand) command).reply());
            case FollowUpCommand.Urge _,
                    FollowUpCommand.Complain _,
                    FollowUpCommand.ShowStatus _,
                    FollowUpCommand.Fixed _ -> true;
            // These only urge a ticket that is for today already, or still open.
            case FollowUpCommand.RaisePriority _, FollowUpCommand.NotFixed _ -> result.did(DialogAction.Urge.class);
            case GeneralCommand.AnswerQuestions _, GeneralCommand.PassOn _, GeneralCommand.RequestPerson _ -> true;
            case DialogCommand.Start start ->
                start.requests().stream().allMatch(request -> SMALL_TALK.contains(request.script()));
            default -> false;
        };
    }

    private boolean hasAnnouncement(DialogTurn turn) {
        return context.release()
                .announcements()
                .activeFor(turn.dialog(), false, context.reader().now())
                .findAny()
                .isPresent();
    }

    /** An answer from the office's knowledge is in a model's words already, or is a quotation. */
    private static boolean namesSource(ReplyPart part) {
        return part.values().containsKey("note");
    }
}
