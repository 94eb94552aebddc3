package org.bandeng.conversation.inbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.notification.InboundLoad;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Lets few turns run at once, so that each is quick. Other messages wait in the order of their arrival for as long as their reply can
 * still be in time, but in a lasting overload only a few do. Emergencies overtake them.
 */
@Component
@Slf4j
public class TurnAdmission implements InboundLoad {

    /** More turns finish no more messages a second. They only slow each other down, and an emergency with them. */
    static final int MAX_TURNS = 12 * Math.max(2, Runtime.getRuntime().availableProcessors());

    /** So many turns keep the cores busy. */
    private static final int BUSY = MAX_TURNS / 2;

    /** A turn that takes so long waits for a model, a transcription or a lock, and must not keep others from the processor. */
    private static final Duration STALLED = Duration.ofSeconds(2);

    /** Bounds the memory. No machine that gets so far behind catches up within WeChat's five seconds. */
    private static final int MAX_WAITING = 5_000;

    private static final int MAX_WITH_VOICE = 2 * MAX_TURNS;
    private static final int MAX_SENDERS = 50_000;

    /** Looking for danger takes processor time, which a short wait is not worth. */
    private static final Duration SHORT_WAIT = Duration.ofMillis(100);

    /** Kept messages give way to those that can still get their reply in the call, but only so long, so that they never stand still. */
    private static final Duration GIVING_WAY = Duration.ofSeconds(5);

    /** Runs only the short tasks of a possible emergency. In the shared pool they could queue behind a disk write or an export. */
    private static final Scheduler FOR_DANGER = Schedulers.newBoundedElastic(
            Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE, Schedulers.DEFAULT_BOUNDED_ELASTIC_QUEUESIZE, "danger", 60, true);

    /** In a lasting overload, a long queue serves no more people. It only makes every reply late and fills the heap. */
    static final int MAX_WAITING_IN_OVERLOAD = 2 * MAX_TURNS;

    /** Guards itself, {@link #overloaded} and {@link #turns}. */
    private final Set<Waiter> waiting = new LinkedHashSet<>();

    /** Whether a message has waited in vain since the queue was last empty. */
    private boolean overloaded;

    private final AtomicInteger turns = new AtomicInteger();

    /** The place of an emergency often comes in a second message, which says nothing of danger. */
    private final Cache<OpenId, Boolean> inDanger = Caffeine.newBuilder()
            .maximumSize(MAX_SENDERS)
            .expireAfterWrite(Duration.ofMinutes(30))
            .build();

    /** Each sender's latest postponed message. Their next one must not overtake it. */
    private final Cache<OpenId, Postponed> postponed = Caffeine.newBuilder()
            .maximumSize(MAX_SENDERS)
            .expireAfterWrite(Duration.ofHours(12))
            .build();

    private record Postponed(String key, Instant sentAt) {}

    private record Waiter(InboundMessage message, Sinks.One<Boolean> admitted) {}

    /** Lets the sender's next messages in, however busy the program is. */
    public void noteEmergency(OpenId sender) {
        inDanger.put(sender, true);
    }

    /** Returns where the sender's turns compute. Those of an emergency do not queue behind other turns. */
    public Scheduler schedulerFor(OpenId sender) {
        return isInDanger(sender) ? FOR_DANGER : Schedulers.parallel();
    }

    boolean isInDanger(OpenId sender) {
        return inDanger.getIfPresent(sender) != null;
    }

    /**
     * Emits whether the message is processed now. If so, the caller runs its turn {@link #inPlace}. If not, the caller keeps it and
     * calls {@link #caughtUp} once it is done. The subscriber must not cancel.
     *
     * @param isEmergency asked only if the message has to wait
     */
    Mono<Boolean> enter(InboundMessage message, Duration patience, BooleanSupplier isEmergency) {
        return Mono.defer(() -> {
            Waiter waiter = new Waiter(message, Sinks.one());
            boolean isPostponed = hasPostponed(message.openId());
            boolean waits;
            synchronized (waiting) {
                if ((turns.get() < MAX_TURNS && !isPostponed) || isInDanger(message.openId())) {
                    turns.incrementAndGet();
                    return Mono.just(true);
                }
                waits = !isPostponed && hasRoomFor(message.openId());
                if (waits) {
                    waiting.add(waiter);
                } else if (!isPostponed) {
                    postpone(message);
                }
            }
            Mono<Boolean> urgent = Mono.fromSupplier(() -> overtakes(message, isEmergency))
                    .subscribeOn(FOR_DANGER)
                    .doOnError(problem -> log.error("A waiting message could not be checked for danger", problem))
                    .onErrorReturn(false);
            return (waits ? await(waiter, patience, urgent) : Mono.just(false))
                    .flatMap(admitted -> admitted
                            ? Mono.just(true)
                            : urgent.doOnNext(overtakes -> afterRefusal(message, overtakes)));
        });
    }

    /** A sender who waits already may add a message, because it could be the emergency with which the earlier one overtakes. */
    private boolean hasRoomFor(OpenId sender) {
        return waiting.size() < (isOverloaded() ? MAX_WAITING_IN_OVERLOAD : MAX_WAITING)
                || (waiting.size() < MAX_WAITING && !waitersOf(sender).isEmpty());
    }

    private List<Waiter> waitersOf(OpenId sender) {
        return waiting.stream()
                .filter(each -> sender.equals(each.message.openId()))
                .toList();
    }

    @Override
    public boolean isOverloaded() {
        synchronized (waiting) {
            overloaded &= !waiting.isEmpty();
            return overloaded;
        }
    }

    /** The default timer waits in one queue with the turns, and so is late just when it is needed. */
    private Mono<Boolean> await(Waiter waiter, Duration patience, Mono<Boolean> urgent) {
        Mono<Boolean> overtaking =
                Mono.delay(SHORT_WAIT, Schedulers.single()).then(urgent).filter(Boolean::booleanValue);
        Mono<Boolean> expiry = Mono.delay(patience, Schedulers.single()).thenReturn(false);
        return waiter.admitted
                .asMono()
                .or(Flux.merge(overtaking, expiry)
                        .next()
                        .doOnNext(admitted -> settle(waiter, admitted))
                        .then(Mono.never()));
    }

    private boolean overtakes(InboundMessage message, BooleanSupplier isEmergency) {
        if (isEmergency.getAsBoolean()) {
            noteEmergency(message.openId());
        }
        // Nobody knows yet whether a voice message is a call for help.
        return isInDanger(message.openId())
                || (message.content() instanceof InboundMessage.Content.Voice && turns.get() < MAX_WITH_VOICE);
    }

    private void afterRefusal(InboundMessage message, boolean overtakes) {
        if (overtakes) {
            turns.incrementAndGet();
            caughtUp(message);
        } else {
            postpone(message);
        }
    }

    /** A sender's messages stay in order: the earlier ones overtake with one, and the later ones are kept with it. */
    private void settle(Waiter waiter, boolean admitted) {
        List<Waiter> ofSender;
        synchronized (waiting) {
            if (!waiting.contains(waiter)) {
                return;
            }
            ofSender = waitersOf(waiter.message.openId());
            ofSender.forEach(waiting::remove);
            if (admitted) {
                turns.addAndGet(ofSender.size());
            } else {
                overloaded = true;
                postpone(waiter.message);
            }
        }
        ofSender.forEach(each -> each.admitted.tryEmitValue(admitted));
    }

    /** Runs an admitted turn, which keeps its place until it ends or is stalled. */
    <T> Mono<T> inPlace(Mono<T> turn) {
        return Mono.using(
                () -> Mono.delay(STALLED, Schedulers.single())
                        .doFinally(signal -> leave())
                        .subscribe(),
                place -> turn,
                Disposable::dispose);
    }

    /** Gives a place to the message that has waited longest. */
    void leave() {
        Waiter next;
        synchronized (waiting) {
            if (turns.get() > MAX_TURNS || waiting.isEmpty()) {
                turns.decrementAndGet();
                return;
            }
            next = waiting.iterator().next();
            waiting.remove(next);
        }
        next.admitted.tryEmitValue(true);
    }

    /** Completes when the kept messages of a sender may be taken up. */
    Mono<Void> giveWay(OpenId sender) {
        return isFull() && !isInDanger(sender) ? Mono.delay(GIVING_WAY).then() : Mono.empty();
    }

    /** Returns whether turns wait for the processor, so that work which can wait should. */
    public boolean isBusy() {
        return turns.get() >= BUSY;
    }

    /** Returns whether all places are taken, so that work which can wait does not even begin. */
    public boolean isFull() {
        return turns.get() >= MAX_TURNS;
    }

    boolean hasPostponed(OpenId sender) {
        return postponed.getIfPresent(sender) != null;
    }

    /** A turn may fail after a later message of its sender was postponed. That one is still the last to be taken up. */
    void postpone(InboundMessage message) {
        postponed
                .asMap()
                .merge(
                        message.openId(),
                        new Postponed(message.key(), message.sentAt()),
                        (known, next) -> next.sentAt.isBefore(known.sentAt) ? known : next);
    }

    void caughtUp(InboundMessage message) {
        postponed
                .asMap()
                .computeIfPresent(message.openId(), (sender, last) -> last.key.equals(message.key()) ? null : last);
    }
}
