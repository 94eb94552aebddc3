package org.bandeng.conversation;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageIntake.Taken;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.LockedConversation;
import org.bandeng.conversation.state.LockedConversations;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.conversation.wording.FinishedTurn;
import org.bandeng.conversation.wording.ReplyWording;
import org.bandeng.data.UnitsOfWork;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Processes and answers residents' messages, once each and in order. The methods follow a message from top to bottom. */
@Service
@RequiredArgsConstructor
public class ConversationService {

    private final LockedConversations conversations;
    private final MessageIntake intake;
    private final UnitsOfWork units;
    private final ArrivalSource arrivals;
    private final MessageContexts contexts;
    private final TurnPlanner planner;
    private final InboundMessageWriter messages;
    private final MessageHandler handler;
    private final HeldUpdates heldUpdates;
    private final ReplyWording wording;
    private final TurnRepository turns;
    private final TurnAdmission admission;
    private final PendingTranscripts pendingTranscripts;
    private final WaitingTurns waitingTurns = new WaitingTurns();

    /** Processes a message while its sender is locked. It needs only PostgreSQL, and fails if the message could not be stored. */
    public Mono<Reply> process(InboundMessage received) {
        return process(received, List.of(), turn -> Mono.empty());
    }

    /** Processes a message behind which others of its sender are known to wait. The {@code guard} can refuse its turn by failing. */
    public Mono<Reply> process(
            InboundMessage received,
            List<InboundMessage> behind,
            Function<ConversationLock.Acquired, Mono<Void>> guard) {
        return Mono.defer(() -> {
            InboundMessage message = heldUpdates.recognizeRequest(received);
            Duration waiting = intake.timeLimit(message).plus(planner.timeLimit());
            long begun = System.nanoTime();
            return waitingTurns.track(
                    message,
                    wording.isOn(),
                    later -> conversations.inTurn(
                            message,
                            waiting,
                            conversation -> guard.apply(conversation.turn())
                                    .then(intake.take(
                                            message,
                                            conversation.turn(),
                                            later.filter(ConversationService::isText)
                                                    .startWith(behind)))
                                    .map(taken -> new Turn(taken, conversation))
                                    .flatMap(turn -> turn.run()
                                            .flatMap(done -> turn.reworded(
                                                    done,
                                                    Duration.ofNanos(System.nanoTime() - begun),
                                                    later.startWith(behind))))));
        });
    }

    private static boolean isText(InboundMessage message) {
        return message.content().forAnalysis() instanceof InboundMessage.Content.Text;
    }

    /** A turn holds no lock in PostgreSQL while it decides. If what it has read changes meanwhile, it runs again with one. */
    @RequiredArgsConstructor
    private final class Turn {

        private final Taken taken;
        private final LockedConversation conversation;

        private @Nullable Planned planned;
        private @Nullable StoredConversation after;
        private @Nullable FinishedTurn finished;

        Mono<Processed> run() {
            return units.run(
                    attempt(true),
                    () -> messages.lockSender(
                                    taken.message(), conversation.turn().fence())
                            .then(attempt(false)));
        }

        /** The turn is stored, so no transaction waits for the model. Nor does the sender's next message, which may be an emergency. */
        Mono<Processed> reworded(Processed done, Duration waited, Flux<InboundMessage> later) {
            return finished == null || done.again()
                    ? Mono.just(done)
                    : wording.reword(finished, done.reply(), waited, later.concatWith(Mono.never()))
                            .map(done::withReply);
        }

        private Mono<Processed> attempt(boolean first) {
            finished = null;
            return arrivals.lookUp(taken.message())
                    .flatMap(arrival -> conversation
                            .load(arrival)
                            .flatMap(state -> contexts.of(taken.message(), arrival, state))
                            // Answering takes longer than reading, so free the connection's thread for other work.
                            .publishOn(admission.schedulerFor(taken.message().openId()))
                            .flatMap(context -> arrival.duplicate()
                                    ? repeat(context)
                                    : answer(arrival, context, first)
                                            .map(result -> result.composedBy(heldUpdates.composer()))
                                            .flatMap(result -> store(arrival, context, result))));
        }

        /** The first attempt may have stored the message and lost only the answer to its commit. Its state holds then. */
        private Mono<Processed> repeat(MessageContext context) {
            StoredConversation state = after == null ? context.before() : after;
            return turns.replyTo(taken.message().key())
                    .map(reply -> new Processed(context.sender(), state, reply, true, false, context.reader()));
        }

        /** Nothing is written before the plan, which may wait for a language model. */
        private Mono<TurnResult> answer(Arrival arrival, MessageContext context, boolean first) {
            Mono<Void> written =
                    messages.write(taken.message(), arrival, conversation.turn().fence());
            if (taken.tooMany() > 0) {
                return written.thenReturn(taken.slowDown(context));
            }
            PendingTranscripts.Recording postponed = taken.postponed();
            return plan(context, first)
                    .singleOptional()
                    .delayUntil(plan ->
                            postponed == null ? written : written.then(pendingTranscripts.add(postponed, context)))
                    .flatMap(plan -> plan.isPresent() ? carryOut(plan.get(), context) : handler.handle(context));
        }

        private Mono<TurnResult> carryOut(Plan plan, MessageContext context) {
            return handler.carryOut(plan, context)
                    .map(result -> wording.withShareable(new FinishedTurn(plan, result, context)))
                    .doOnNext(result -> finished = new FinishedTurn(plan, result, context));
        }

        /** The second attempt cannot wait for a language model, so it keeps the plan unless the conversation has changed. */
        private Mono<Plan> plan(MessageContext context, boolean first) {
            return planned != null && planned.fits(context)
                    ? Mono.just(planned.plan)
                    : planner.plan(context, first && context.content() instanceof InboundMessage.Content.Text)
                            .doOnNext(plan -> planned = new Planned(plan, context));
        }

        /** Stores all that the turn has collected. No passive reply can be addressed to an unreadable message. */
        private Mono<Processed> store(Arrival arrival, MessageContext context, TurnResult result) {
            after = result.after();
            boolean pushed = context.content() instanceof InboundMessage.Content.Unreadable;
            return conversation
                    .save(arrival, result.after())
                    .then(pushed ? turns.storePushed(context, result) : turns.store(context, result))
                    .map(reply -> new Processed(
                            context.sender(),
                            result.after(),
                            reply,
                            false,
                            conversation.turn().waited(),
                            context.reader()));
        }
    }

    private record Planned(Plan plan, MessageContext context) {

        boolean fits(MessageContext other) {
            return context.before().equals(other.before())
                    && context.resident().isWithStaff() == other.resident().isWithStaff();
        }
    }
}
