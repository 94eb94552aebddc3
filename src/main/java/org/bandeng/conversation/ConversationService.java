package org.bandeng.conversation;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageIntake.Taken;
import org.bandeng.conversation.held.HeldUpdates;
import org.bandeng.data.UnitsOfWork;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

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
    private final TurnRepository turns;

    /** Processes a message while its sender is locked. It needs only PostgreSQL, and fails if the message could not be stored. */
    public Mono<Reply> process(InboundMessage received) {
        return Mono.defer(() -> {
            InboundMessage message = heldUpdates.recognizeRequest(received);
            Duration waiting = intake.timeLimit(message).plus(planner.timeLimit());
            return conversations.inTurn(message, waiting, conversation ->
                    intake.take(message, conversation.turn()).flatMap(taken -> inUnitOfWork(taken, conversation)));
        });
    }

    /** The turn holds no lock in PostgreSQL while it decides. If what it has read changes meanwhile, it runs again with one. */
    private Mono<Processed> inUnitOfWork(Taken taken, LockedConversation conversation) {
        return units.run(
                load(taken, conversation, true),
                () -> messages.lockSender(taken.message(), conversation.turn().fence()).then(load(taken, conversation, false)));
    }

    private Mono<Processed> load(Taken taken, LockedConversation conversation, boolean mayAskOutside) {
        InboundMessage message = taken.message();
        ConversationLock.Acquired turn = conversation.turn();
        return arrivals.lookUp(message)
                .flatMap(arrival -> conversation.load(arrival)
                        .flatMap(state -> contexts.of(message, arrival, state))
                // Answering takes longer than reading, so free the connection's thread for other work.
                .publishOn(Schedulers.parallel())
                        .flatMap(context -> arrival.duplicate()
                                ? repeat(message, context)
                                : decide(taken, context, mayAskOutside, messages.write(message, arrival, turn.fence()))
                                        .map(result -> result.composedBy(heldUpdates.composer()))
                                        .delayUntil(result -> conversation.save(arrival, result.after()))
                                        .flatMap(result -> store(context, result, turn))));
    }

    private Mono<Processed> repeat(InboundMessage message, MessageContext context) {
        return turns.replyTo(message.key()).map(reply -> new Processed(context.sender(), context.before(), reply, true, false));
    }

    /** Interprets the message and carries the plan out. Nothing is written before the plan, which may wait for a language model. */
    private Mono<TurnResult> decide(Taken taken, MessageContext context, boolean mayAskOutside, Mono<Void> writeMessage) {
        if (taken.tooMany() > 0) {
            return writeMessage.thenReturn(taken.slowDown(context));
        }
        return planner.plan(context, mayAskOutside && context.content() instanceof InboundMessage.Content.Text)
                .singleOptional()
                .delayUntil(plan -> writeMessage)
                .flatMap(plan -> plan.isPresent() ? handler.carryOut(plan.get(), context) : handler.handle(context));
    }

    /** Stores all that the turn has collected. No passive reply can be addressed to an unreadable message. */
    private Mono<Processed> store(MessageContext context, TurnResult result, ConversationLock.Acquired turn) {
        return (context.content() instanceof InboundMessage.Content.Unreadable ? turns.storePushed(context, result) : turns.store(context, result))
                .map(reply -> new Processed(context.sender(), result.after(), reply, false, turn.waited()));
    }
}
