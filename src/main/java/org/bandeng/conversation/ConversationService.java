package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.notification.OutgoingMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Takes residents' messages, each once and in order, and answers them. */
@Service
public class ConversationService {

    private static final Logger LOG = LoggerFactory.getLogger(ConversationService.class);

    /** How long a late call may take to be kept; with the patience it stays below the five seconds that WeChat waits. */
    private static final Duration KEEPING = Duration.ofMillis(300);

    /** Whatever hangs then is given up, so that its connections are free again; a turn takes some milliseconds. */
    private static final Duration LONGEST_TURN = Duration.ofSeconds(20);

    private final ConversationLock conversationLock;
    private final InboundMessageWriter inboundMessageWriter;
    private final TurnRepository turns;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final Transcript transcript;
    private final MessageRouter messageRouter;
    private final SpeechToText speechToText;
    private final FallbackClassification fallbackClassification;
    private final Outbox outbox;
    private final OutboxRelay relay;
    private final MessageMetrics metrics;
    private final PublishedDialogs dialogs;
    private final PendingQuestions pendingQuestions;
    private final TransactionalOperator transaction;
    private final ConversationProperties properties;
    private final Clock clock;

    ConversationService(
            ConversationLock conversationLock,
            InboundMessageWriter inboundMessageWriter,
            TurnRepository turns,
            ResidentRepository residents,
            PlaceRepository places,
            Transcript transcript,
            MessageRouter messageRouter,
            SpeechToText speechToText,
            FallbackClassification fallbackClassification,
            Outbox outbox,
            OutboxRelay relay,
            MessageMetrics metrics,
            PublishedDialogs dialogs,
            PendingQuestions pendingQuestions,
            TransactionalOperator transaction,
            ConversationProperties properties,
            Clock clock) {
        this.conversationLock = conversationLock;
        this.inboundMessageWriter = inboundMessageWriter;
        this.turns = turns;
        this.residents = residents;
        this.places = places;
        this.transcript = transcript;
        this.messageRouter = messageRouter;
        this.speechToText = speechToText;
        this.fallbackClassification = fallbackClassification;
        this.outbox = outbox;
        this.relay = relay;
        this.metrics = metrics;
        this.dialogs = dialogs;
        this.pendingQuestions = pendingQuestions;
        this.transaction = transaction;
        this.properties = properties;
        this.clock = clock;
    }

    /**
     * Takes a message. The work begins with the first subscription and goes on when nobody waits for it any more; a
     * reply that came too late for {@code patience} is pushed.
     *
     * @param patience how long the platform's call may be kept waiting
     * @param mail where the call is kept when that is over
     * @return the reply to answer the call with; {@link Reply#NONE} if there is none (yet)
     */
    public Mono<Reply> receive(InboundMessage inboundMessage, Duration patience, DeferredProcessing mail) {
        AtomicReference<Call> call = new AtomicReference<>(Call.WAITS);
        Instant begin = Instant.now();
        Mono<Reply> work = conversationLock
                .acquire(inboundMessage.openId(), inboundMessage.key())
                .flatMap(turn -> turn instanceof ConversationLock.AlreadyHandled alreadyHandled
                        ? claim(alreadyHandled.reply())
                        : take(inboundMessage, (ConversationLock.Acquired) turn))
                .onErrorResume(ConversationService::isRedisAway, away -> takeWithoutState(inboundMessage, away)
                        .flatMap(this::claim))
                .doOnSuccess(taken -> metrics.taken(Duration.between(begin, Instant.now())))
                .doOnError(problem -> metrics.failed())
                .onErrorResume(problem -> notSaved(inboundMessage, problem))
                .flatMap(reply -> call.compareAndSet(Call.WAITS, Call.ANSWERED)
                        ? Mono.just(reply)
                        : pushNow(inboundMessage, reply)
                                .flatMap(pushed -> mail.taken().thenReturn(pushed)))
                .cache();
        return work.timeout(
                patience,
                Mono.defer(() -> call.compareAndSet(Call.WAITS, Call.OVER)
                        ? mail.keep()
                                .timeout(KEEPING)
                                .then(showTyping(inboundMessage))
                                .thenReturn(Reply.NONE)
                                .onErrorResume(problem -> follows(inboundMessage)
                                        ? Mono.just(unsaved("system-slow"))
                                        : Mono.error(problem))
                        : work));
    }

    /** What became of the platform's call: it is answered with the reply, or it was over before there was one. */
    private enum Call {
        WAITS,
        ANSWERED,
        OVER
    }

    /**
     * Nobody has answered the dialog's question for a while.
     *
     * @param waits the message whose answer was that question; if another came since, nothing happens
     * @param last whether the draft is now put by; else the resident is reminded
     */
    Mono<Void> silence(Resident resident, long waits, boolean last) {
        String key = "silence|%d|%b".formatted(waits, last);
        return conversationLock
                .acquire(resident.openId(), key)
                .ofType(ConversationLock.Acquired.class)
                .flatMap(turn -> takeSilence(resident, turn, waits, last))
                .then();
    }

    private Mono<Void> takeSilence(Resident resident, ConversationLock.Acquired turn, long waits, boolean last) {
        Mono<Taken> work = places.directory()
                .flatMap(directory -> transaction.transactional(residents
                        .takeTurn(turn.openId(), resident.account(), turn.fence())
                        .filter(present -> !present.isErased() && turn.state().waits() == waits)
                        .flatMap(present -> {
                            HomeAddress homeAddress = HomeAddress.at(present.home(), present.homeRoom(), directory)
                                    .orElse(null);
                            InputInterpreter inputInterpreter = new InputInterpreter(
                                    dialogs.release(), directory, homeAddress, LocalDateTime.now(clock));
                            MessageContext context = new MessageContext(
                                    present,
                                    turn.state(),
                                    new InboundMessage.Content.Silent("silence"),
                                    0,
                                    null,
                                    InboundMessageWriter.Subjects.NONE,
                                    inputInterpreter,
                                    true);
                            return messageRouter.silence(context, last).flatMap(result -> write(context, result));
                        })));
        return work.flatMap(taken -> conversationLock.commit(turn, resident.id(), taken.after, Reply.NONE))
                .switchIfEmpty(Mono.defer(() -> conversationLock.release(turn)))
                .onErrorResume(problem -> conversationLock
                        .release(turn)
                        .onErrorComplete(DataAccessException.class)
                        .then(Mono.error(problem)));
    }

    /** In the background: the call is not kept waiting for it. */
    private Mono<Void> showTyping(InboundMessage inboundMessage) {
        return Mono.fromRunnable(() -> relay.typing(inboundMessage.openId()).subscribe());
    }

    /** Keeps a body of which not even the sender can be made out; staff may find out. Never fails. */
    public Mono<Void> keepUnreadable(String raw) {
        return transcript.keepUnreadable(null, raw).onErrorResume(problem -> {
            LOG.error("An unreadable body could not be kept", problem);
            return Mono.empty();
        });
    }

    /** Makes sure that a reply which was written down before is not pushed as well as given back. */
    private Mono<Reply> claim(Reply reply) {
        Long id = reply.messageId();
        if (id == null) {
            return Mono.just(reply);
        }
        return outbox.takeAsPassiveReply(id)
                .map(ours -> ours ? reply : Reply.NONE)
                .onErrorResume(problem -> {
                    LOG.warn("A reply could not be taken along and will be pushed", problem);
                    return Mono.just(Reply.NONE);
                });
    }

    private Mono<Reply> pushNow(InboundMessage inboundMessage, Reply reply) {
        Long id = reply.messageId();
        if (id != null) {
            return outbox.pushNow(id).thenReturn(reply);
        }
        return reply.isEmpty()
                ? Mono.just(reply)
                : relay.tellUnrecorded(inboundMessage.openId(), reply.text()).thenReturn(reply);
    }

    private Mono<Reply> take(InboundMessage inboundMessage, ConversationLock.Acquired turn) {
        Mono<Taken> work = places.directory()
                .flatMap(directory -> recognized(inboundMessage, turn, directory)
                        .flatMap(recognized -> ordinary(recognized, turn, directory)
                                .switchIfEmpty(Mono.defer(() -> transaction.transactional(
                                        inTransaction(recognized, turn.fence(), turn.state(), directory))))))
                .timeout(LONGEST_TURN);
        return Mono.firstWithSignal(work, conversationLock.renew(turn).then(Mono.never()))
                .flatMap(taken -> conversationLock
                        .commit(turn, taken.resident.id(), taken.after, taken.reply)
                        .onErrorResume(ConversationService::isRedisAway, away -> Mono.empty())
                        .then(taken.again ? claim(taken.reply) : Mono.just(taken.reply)))
                .onErrorResume(problem -> conversationLock
                        .release(turn)
                        .onErrorComplete(DataAccessException.class)
                        .then(Mono.error(problem)));
    }

    private Mono<Recognized> recognized(
            InboundMessage inboundMessage, ConversationLock.Acquired turn, PlaceDirectory directory) {
        return isHurried(inboundMessage, turn)
                ? Mono.just(new Recognized(
                        inboundMessage, FallbackClassifier.Opinion.NONE, turn.pace() - properties.mostAtOnce()))
                : recognized(inboundMessage).flatMap(each -> fallbackClassification
                        .of(each.with(each.content().toRead()), turn.state(), directory)
                        .map(opinion -> new Recognized(each, opinion, 0)));
    }

    /** A voice with its words, if WeChat sent none and anybody else can make them out. */
    private Mono<InboundMessage> recognized(InboundMessage inboundMessage) {
        if (inboundMessage.content() instanceof InboundMessage.Content.Voice voice
                && voice.recognition().isBlank()) {
            return speechToText
                    .of(voice.mediaId())
                    .map(words -> inboundMessage.with(new InboundMessage.Content.Voice(voice.mediaId(), words)))
                    .defaultIfEmpty(inboundMessage);
        }
        return Mono.just(inboundMessage);
    }

    /**
     * What came in.
     *
     * @param opinion what somebody outside takes it for
     * @param tooMany how many messages came too fast, with this one; 0: it is answered
     */
    private record Recognized(InboundMessage incoming, FallbackClassifier.Opinion opinion, int tooMany) {}

    /** Whether the resident writes faster than anybody can; whoever is in danger may. */
    private boolean isHurried(InboundMessage inboundMessage, ConversationLock.Acquired turn) {
        String words = inboundMessage.content().toRead() instanceof InboundMessage.Content.Text text ? text.text() : "";
        return turn.pace() > properties.mostAtOnce()
                && follows(inboundMessage)
                && turn.state().talk().stack().stream()
                        .noneMatch(state -> state.answers().containsKey("alarm"))
                && dialogs.release().understanding().alarm(words, 0).isEmpty();
    }

    /** Says so once, and keeps the rest for the staff to see. */
    private Mono<Taken> slowDown(MessageContext context, int tooMany) {
        return write(
                context,
                tooMany == 1
                        ? TurnResult.of(dialogs.notices().say("too-fast", Map.of()), context.before())
                        : TurnResult.silent(context.before()));
    }

    /** Answers words that change nothing but the conversation. Empty: these may change more, nothing has happened yet. */
    private Mono<Taken> ordinary(Recognized recognized, ConversationLock.Acquired turn, PlaceDirectory directory) {
        InboundMessage inboundMessage = recognized.incoming();
        if (!(inboundMessage.content() instanceof InboundMessage.Content.Text)
                || !follows(inboundMessage)
                || recognized.tooMany() > 0) {
            return Mono.empty();
        }
        return turns.lookUp(inboundMessage.openId())
                .map(arrival -> contextOf(arrival, turn.state(), recognized, directory, false))
                .flatMap(context -> messageRouter.route(context).flatMap(result -> turns.storeOrdinary(
                                context,
                                result,
                                pendingQuestions.after(context, result.after()),
                                inboundMessage,
                                turn.fence())
                        .map(id -> taken(context, result, id))))
                .onErrorResume(MessageContext.TransactionMissingException.class, missing -> Mono.empty())
                .onErrorResume(problem -> {
                    // It may be the fault of another message of the same moment, and this one may even be stored: the
                    // transaction finds out.
                    LOG.warn("A message could not be taken with others and is taken by itself", problem);
                    return Mono.empty();
                });
    }

    private static Taken taken(MessageContext context, TurnResult result, long reply) {
        return new Taken(
                context.resident(), result.after(), reply == 0 ? Reply.NONE : new Reply(result.reply(), reply), false);
    }

    private Mono<Taken> inTransaction(
            Recognized recognized, long fence, StoredConversation before, PlaceDirectory directory) {
        InboundMessage inboundMessage = recognized.incoming();
        return inboundMessageWriter
                .write(inboundMessage, fence)
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("A later turn of this resident came first")))
                .flatMap(arrival -> arrival.messageId() == null
                        ? transcript
                                .replyTo(inboundMessage.key())
                                .map(reply -> new Taken(arrival.resident(), before, reply, true))
                        : answer(recognized, contextOf(arrival, before, recognized, directory, true)));
    }

    private MessageContext contextOf(
            InboundMessageWriter.Arrival arrival,
            StoredConversation before,
            Recognized recognized,
            PlaceDirectory directory,
            boolean inTransaction) {
        Resident resident = arrival.resident();
        long message = Objects.requireNonNull(arrival.messageId());
        HomeAddress homeAddress =
                HomeAddress.at(resident.home(), resident.homeRoom(), directory).orElse(null);
        InputInterpreter inputInterpreter = new InputInterpreter(
                dialogs.release(), directory, homeAddress, LocalDateTime.now(clock), recognized.opinion(), true);
        return new MessageContext(
                resident,
                before,
                recognized.incoming().content().toRead(),
                message,
                arrival.media(),
                arrival.subjects(),
                inputInterpreter,
                inTransaction);
    }

    private static boolean follows(InboundMessage inboundMessage) {
        return inboundMessage.interaction() != MessagingWindow.NONE;
    }

    private Mono<Taken> answer(Recognized recognized, MessageContext context) {
        return recognized.tooMany == 0 ? answer(context) : slowDown(context, recognized.tooMany);
    }

    private Mono<Taken> answer(MessageContext context) {
        Mono<TurnResult> outcome = context.content() instanceof InboundMessage.Content.Unreadable unreadable
                ? transcript
                        .keepUnreadable(context.messageId(), unreadable.raw())
                        .thenReturn(TurnResult.of(dialogs.notices().say("unreadable", Map.of()), context.before()))
                : messageRouter.route(context);
        return outcome.flatMap(result -> write(context, result));
    }

    private Mono<Taken> write(MessageContext context, TurnResult turnResult) {
        PendingQuestions.Change question = pendingQuestions.after(context, turnResult.after());
        // Whoever cannot be read cannot be answered passively either: the call gets "success", the notice goes by push.
        boolean push = context.content() instanceof InboundMessage.Content.Unreadable || context.messageId() == 0;
        if (!push || turnResult.reply().isEmpty()) {
            return turns.store(context, turnResult, question).map(id -> taken(context, turnResult, id));
        }
        OutgoingMessage reply = OutgoingMessage.reply(
                context.resident().id(), turnResult.reply(), turnResult.choices(), context.messageId(), Duration.ZERO);
        return outbox.put(reply)
                .then(turns.store(context, turnResult.withoutReply(), question))
                .thenReturn(taken(context, turnResult, 0));
    }

    /** Redis is away: half a dialog may be lost, but not what the resident said, and a person will read it. */
    private Mono<Reply> takeWithoutState(InboundMessage inboundMessage, Throwable away) {
        LOG.warn("Redis does not answer; the message goes to the staff", away);
        return transaction.transactional(inboundMessageWriter
                .write(inboundMessage, ResidentRepository.NEXT_FENCE)
                .flatMap(arrival -> arrival.messageId() == null
                        ? transcript.replyTo(inboundMessage.key())
                        : follows(inboundMessage)
                                ? giveToStaff(arrival.resident(), arrival.messageId())
                                : answerWithoutState(arrival, inboundMessage)));
    }

    private Mono<Reply> giveToStaff(Resident resident, long messageId) {
        OutgoingMessage busy =
                OutgoingMessage.reply(resident.id(), busy(), Map.of(), messageId, properties.replyGrace());
        return residents.handOver(resident.id()).then(outbox.put(busy)).map(id -> new Reply(busy(), id));
    }

    /** Whoever leaves, agrees or is reported on says no word that a dialog would be needed for. */
    private Mono<Reply> answerWithoutState(InboundMessageWriter.Arrival arrival, InboundMessage inboundMessage) {
        return places.directory()
                .flatMap(directory -> answer(contextOf(
                        arrival,
                        StoredConversation.EMPTY,
                        new Recognized(inboundMessage, FallbackClassifier.Opinion.NONE, 0),
                        directory,
                        true)))
                .thenReturn(Reply.NONE);
    }

    private String busy() {
        return dialogs.notices().say("busy", Map.of());
    }

    /** Who waits for an answer is asked to say it again; what nobody waits for the platform brings again by itself. */
    private Mono<Reply> notSaved(InboundMessage inboundMessage, Throwable problem) {
        if (!follows(inboundMessage)) {
            return Mono.error(problem);
        }
        LOG.error("A message could not be taken; the resident was asked to send it again", problem);
        return Mono.just(unsaved("not-saved"));
    }

    private static boolean isRedisAway(Throwable problem) {
        return problem instanceof org.springframework.data.redis.RedisConnectionFailureException
                || problem instanceof org.springframework.data.redis.RedisSystemException
                || problem instanceof org.springframework.dao.QueryTimeoutException;
    }

    /** @param again whether the message had been answered before */
    private record Taken(Resident resident, StoredConversation after, Reply reply, boolean again) {}

    /** A reply that needs no database. */
    private Reply unsaved(String notice) {
        return new Reply(dialogs.notices().say(notice, Map.of()), null);
    }
}
