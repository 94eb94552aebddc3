package org.bandeng.conversation;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.state.LockedConversations;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Stores and answers a transcript that arrives after its turn. If the conversation has gone on, only a danger or a new report is acted
 * on, and staff read the rest.
 */
@Component
@RequiredArgsConstructor
class LateTranscriptHandler {

    private static final int QUOTED_LENGTH = 20;

    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final LockedConversations conversations;
    private final PendingTranscripts pending;
    private final MessageContexts contexts;
    private final TurnPlanner planner;
    private final MessageHandler handler;
    private final HeldUpdates heldUpdates;
    private final Outbox outbox;
    private final TurnRepository turns;

    /** Fails if it must be tried again. */
    Mono<Void> handle(PendingTranscripts.Due due, String words) {
        return residents
                .find(due.resident())
                .filter(resident -> !resident.isErased())
                .flatMap(resident -> conversations.withoutMessage(
                        resident,
                        "transcript|" + UUID.randomUUID(),
                        (present, state) -> contextOf(present, state, due, words)
                                .flatMap(context -> inTurn(context, due, words))
                                .defaultIfEmpty(state)))
                .flatMap(done -> done
                        ? Mono.empty()
                        : Mono.error(new IllegalStateException("A later turn of this resident came first")));
    }

    private Mono<MessageContext> contextOf(
            Resident resident, StoredConversation state, PendingTranscripts.Due due, String words) {
        return staff.findByResident(resident.id())
                .hasElement()
                .map(colleague -> new InboundMessageWriter.Subjects(true, colleague, null))
                .flatMap(subjects -> contexts.of(
                        resident,
                        state,
                        new InboundMessage.Content.Voice(due.narrow(), words),
                        due.message(),
                        due.media(),
                        subjects))
                .publishOn(Schedulers.parallel());
    }

    private Mono<StoredConversation> inTurn(MessageContext given, PendingTranscripts.Due due, String transcript) {
        String text = ((InboundMessage.Content.Text) given.content()).text();
        LateWords words = new LateWords(text, given.isEmergency(MessageText.normalize(text)));
        boolean confirmsDanger =
                LateWords.confirmsDanger(text, given.before(), given.release().notices())
                        && due.question().equals(LateWords.openQuestion(given.before()));
        // A vote or a statement is sealed only as the answer to its question.
        if (due.confidential() && !words.alarming() && !confirmsDanger) {
            return Mono.empty();
        }
        return pending.complete(due, transcript)
                .filter(first -> first)
                .flatMap(first -> pending.isLatest(due))
                .flatMap(latest -> {
                    MessageContext context =
                            given.isAskedBy("voice") ? given.with(given.before().withoutTop()) : given;
                    return (latest || confirmsDanger) && words.fit(due.question(), context.before())
                            ? answerAsTyped(withBot(context, due))
                            : answerApart(context, words);
                })
                // The dialog history has this message already.
                .delayUntil(result -> turns.store(
                        given, TurnResult.silent(result.after()).withInterpretation(result.interpretation())))
                .map(TurnResult::after);
    }

    /** If only the recording has fetched staff, the bot goes on until they write. */
    private static MessageContext withBot(MessageContext context, PendingTranscripts.Due due) {
        Instant since = context.resident().withStaffSince();
        return since == null || since.isBefore(due.at())
                ? context
                : context.with(context.before().withPassedOnAt(since));
    }

    private Mono<TurnResult> answerAsTyped(MessageContext context) {
        return planner.plan(context, false).flatMap(plan -> carryOut(plan, context));
    }

    /** A yes to an open question about danger must still raise the alarm after a report. */
    private Mono<TurnResult> answerApart(MessageContext context, LateWords words) {
        return planner.getTexts().planApart(context, words).flatMap(plan -> {
            if (words.alarming() || LateWords.isDanger(plan)) {
                return carryOut(plan, context);
            }
            return LateWords.isNewReport(plan, context.dialogState())
                    ? carryOut(plan, context).map(result -> withDangerQuestion(result, context))
                    : Mono.empty();
        });
    }

    private static TurnResult withDangerQuestion(TurnResult result, MessageContext context) {
        return LateWords.dangerQuestion(context.before())
                .map(asked -> result.withState(result.after().withConfirmation(asked)))
                .orElse(result);
    }

    private Mono<TurnResult> carryOut(Plan plan, MessageContext context) {
        return handler.carryOut(plan, context)
                .delayUntil(result -> result.reply().isEmpty() ? Mono.empty() : push(result, plan, context));
    }

    /** First aid comes first, and needs no preface. */
    private Mono<Void> push(TurnResult result, Plan plan, MessageContext context) {
        boolean urgent =
                LateWords.isDanger(plan) || result.parts().stream().anyMatch(part -> part.is(ReplyPart.Kind.DANGER));
        Map<String, String> facts = Map.of("text", Excerpt.of(plan.text(), QUOTED_LENGTH));
        TurnResult told = urgent || plan.english() ? result : result.precededBy(context.render("voice-heard", facts));
        OutgoingMessage reply = OutgoingMessage.reply(
                context.sender(),
                told.composedBy(heldUpdates.composer()).reply(),
                told.choices(),
                context.messageId(),
                Duration.ZERO);
        return outbox.put(urgent ? reply.urgent() : reply).then();
    }
}
