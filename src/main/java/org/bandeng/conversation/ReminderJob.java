package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.handler.SilenceHandler;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.state.LockedConversations;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.data.DueJob;
import org.bandeng.dialog.DialogAction;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the turns for questions that stay unanswered. What does not become a ticket by them is left to staff. */
@Component
@RequiredArgsConstructor
@Slf4j
class ReminderJob {

    private static final int BATCH_SIZE = 20;
    private static final Duration LEASE = Duration.ofMinutes(2);

    private final PendingQuestions pendingQuestions;
    private final ResidentRepository residents;
    private final LockedConversations conversations;
    private final MessageContexts contexts;
    private final MessageHandler handler;
    private final HeldUpdates heldUpdates;
    private final TurnRepository turns;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    @DueJob
    Mono<Void> remind() {
        return Flux.defer(() -> pendingQuestions.claimDue(BATCH_SIZE, LEASE))
                .concatMap(this::remind)
                .then();
    }

    private Mono<Void> remind(PendingQuestions.Due due) {
        return residents
                .find(due.resident())
                .flatMap(resident -> conversations.withoutMessage(
                        resident,
                        "silence|%d|%b".formatted(due.message(), due.last()),
                        (present, state) -> present.isErased() ? Mono.empty() : remind(present, state, due)))
                .then(pendingQuestions.delete(due))
                .onErrorResume(problem -> {
                    log.warn("A resident could not be reminded, trying again", problem);
                    return Mono.empty();
                });
    }

    private Mono<StoredConversation> remind(Resident resident, StoredConversation state, PendingQuestions.Due due) {
        if (state.pendingMessageId() != due.message()) {
            // If the question is still pending, Redis has lost its report.
            return pendingQuestions
                    .originOf(due)
                    .filter(origin -> dialogs.scripts()
                            .named(origin.dialog())
                            .filter(script -> script.opensTicket() && !script.isForEvent("emergency"))
                            .isPresent())
                    .flatMap(origin -> leaveToStaff(residents.handOver(resident.id(), origin.began()), state))
                    .defaultIfEmpty(state);
        }
        return contexts.of(
                        resident,
                        state,
                        new InboundMessage.Content.Silent("silence"),
                        0,
                        null,
                        InboundMessageWriter.Subjects.NONE)
                .flatMap(context -> handler.handleSilence(context, due.last())
                        .flatMap(result -> SilenceHandler.leavesWordsUnread(result, context)
                                ? pendingQuestions
                                        .originOf(due)
                                        .map(PendingQuestions.Origin::began)
                                        .defaultIfEmpty(clock.instant())
                                        .flatMap(began -> leaveToStaff(handOver(context, began), result.after()))
                                        .map(result::withState)
                                : Mono.just(result))
                        // A reminder that cannot be pushed would arrive only with the answer that it asks for.
                        .map(result -> heldUpdates.onlyReplies() && !result.did(DialogAction.OpenTicket.class)
                                ? result.withoutReply()
                                : result.composedBy(heldUpdates.composer()))
                        .delayUntil(result -> turns.storePushed(context, result)))
                .map(TurnResult::after);
    }

    /** The resident has not asked for a person, so the bot goes on answering. */
    private Mono<StoredConversation> leaveToStaff(Mono<Void> handover, StoredConversation state) {
        return handover.thenReturn(state.withPassedOnAt(clock.instant()));
    }

    /** The row waits since the resident's words. Those that were passed on beside a question are no more of a report for getting no answer. */
    private Mono<Void> handOver(MessageContext context, Instant since) {
        boolean passedOn = context.before().passedOnAt() != null
                && context.dialogState().queued().isEmpty()
                && context.isAskedBy("not-understood");
        return passedOn ? residents.passOn(context.sender()) : residents.handOver(context.sender(), since);
    }
}
