package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.SubjectChangeDetector;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.FollowUpIntent;
import org.bandeng.nlu.Intent;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Handles a resident who objects to a withdrawal in their own words, so that the objection opens no new ticket. */
@Component
@RequiredArgsConstructor
class WithdrawalObjections {

    /** Within this time, any text without a subject of its own may be an objection. */
    private static final Duration OBJECTION_WINDOW = Duration.ofMinutes(10);

    private final TicketConfirmations confirmations;
    private final DialogRunner dialogs;
    private final Clock clock;

    /** Restores the ticket that was just withdrawn, or offers to, if the text may object to the withdrawal. */
    Optional<Mono<TurnResult>> answer(
            MessageContext context, Input.Words input, Optional<Script> command, List<RecentTicket> all) {
        Instant now = clock.instant();
        RecentTicket last =
                all.stream().max(Comparator.comparing(RecentTicket::changedAt)).orElse(null);
        if (last == null
                || !last.own()
                || last.status() != TicketStatus.WITHDRAWN
                || last.changedAt().isBefore(now.minus(ReplyMatcher.REPLY_WINDOW))
                || context.isInDialog()
                || command.isPresent()
                || !input.analysis().alarm().isEmpty()) {
            return Optional.empty();
        }
        if (WithdrawalParser.takesBack(input.text(), rest -> isAnotherReport(context, input, rest, last))) {
            return Optional.of(
                    last.changedAt().plus(Ticket.RESTORE_WINDOW).isAfter(now)
                            ? confirmations.restore(context, WithdrawalCommands.lastWithdrawn(all))
                            : reportAgain(context, last));
        }
        return last.changedAt().isAfter(now.minus(OBJECTION_WINDOW)) && mayObject(context, input, last)
                ? Optional.of(confirmations.ask(
                        context,
                        Confirmation.Kind.RESTORE,
                        input.text(),
                        List.of(last.number().toString())))
                : Optional.empty();
    }

    private static boolean isAnotherReport(
            MessageContext context, Input.Words input, String rest, RecentTicket earlier) {
        boolean reports = context.release().understanding().followUp(rest).kind() == FollowUpIntent.REPORT
                && new SubjectChangeDetector(context.release())
                        .isAnotherProblem(rest, earlier.words(), earlier.title());
        return reports || input.analysis().place().named();
    }

    /** Returns whether the text names no other place and no other kind of problem, and is no thanks or question. */
    private static boolean mayObject(MessageContext context, Input.Words input, RecentTicket withdrawn) {
        Intent intent = context.interpreter().intent(input.text(), false).kind();
        boolean otherSubject = context.release()
                .scripts()
                .named(input.analysis().script())
                .filter(script -> script.answersQuestions()
                        ? context.release()
                                .understanding()
                                .findFaqEntry(input.text())
                                .isPresent()
                        : !script.title().equals(withdrawn.title()) && isAbout(script, input.text(), intent))
                .isPresent();
        return !input.analysis().place().named()
                && !otherSubject
                && !SubjectChangeDetector.hasConnective(input.text())
                && !EnumSet.of(Intent.THANKS, Intent.PERSON, Intent.DONE).contains(intent);
    }

    private static boolean isAbout(Script script, String text, Intent intent) {
        List<String> keywords = script.head().about();
        boolean specific =
                script.opensTicket() && !keywords.isEmpty() && !script.head().inPassing();
        return keywords.stream().anyMatch(text::contains) || (specific && intent == Intent.REPORT);
    }

    /** Registers the words of a withdrawn ticket again, at its place, when it is too late to restore it. */
    private Mono<TurnResult> reportAgain(MessageContext context, RecentTicket withdrawn) {
        return dialogs.runTurn(
                context,
                withdrawn.locate(context.interpreter().interpret(withdrawn.words(), "", context.dialogState())));
    }
}
