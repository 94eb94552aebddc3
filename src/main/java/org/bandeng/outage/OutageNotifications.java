package org.bandeng.outage;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.Audience;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Utility;
import org.bandeng.data.DueJob;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.broadcast.BroadcastHours;
import org.bandeng.notification.broadcast.Receipt;
import org.bandeng.notification.broadcast.Receipts;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends what {@link OutageRule} decides. A home changes in many ways: by an address, a door code, a report, a corrected ticket, a
 * merged building or following again. So a job compares who is affected with who was told, and no such way can forget to call it.
 */
@Service
@RequiredArgsConstructor
public class OutageNotifications {

    /** How long the news of the end waits for a resident whom WeChat does not let us reach. */
    private static final Duration END_IS_NEWS = Duration.ofDays(1);

    /** The job reads a row for each resident and notice, so it runs less often while outages affect thousands. */
    private static final int ROWS_PER_RUN = 4000;

    private final AtomicInteger runsToSkip = new AtomicInteger();
    private final OutageRepository outages;
    private final Audience audience;
    private final OutageNotices notices;
    private final NotificationService notifications;
    private final Receipts receipts;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final BroadcastHours hours;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** Returns whom an outage affects, and who has been told. */
    public Mono<OutageKnowledge> knowledgeOf(Outage outage) {
        return places.directory()
                .flatMap(directory -> receipts.of(OutageNews.NOTICES, List.of(outage.id()))
                        .collectList()
                        .flatMap(all -> knowledgeOf(outage, all, directory)));
    }

    /**
     * Tells of an event, in place of the notices that still wait. Call it in the event's transaction, after {@link
     * OutageRepository#lockAll}.
     *
     * @param note the reason of a cancellation; may be empty
     */
    Mono<Void> tell(Outage outage, OutageNews event, String note) {
        return receipts.withdraw(OutageNews.NOTICES, outage.id(), null)
                .then(ruleFor(outage))
                .flatMap(rule -> residents
                        .movedAwayAmong(unaffected(rule.own()))
                        .collectList()
                        .map(gone -> without(gone, rule.after(event))))
                .flatMap(messages -> send(outage, messages, note, expiryOf(outage)));
    }

    private static Map<OutageRule.Message, List<ResidentId>> without(
            List<ResidentId> gone, Map<OutageRule.Message, List<ResidentId>> messages) {
        Map<OutageRule.Message, List<ResidentId>> rest = new HashMap<>(messages);
        rest.replaceAll((message, all) ->
                all.stream().filter(each -> !gone.contains(each)).toList());
        return rest;
    }

    @DueJob
    Mono<Void> keepUp() {
        return Flux.defer(() -> runsToSkip.getAndUpdate(runs -> Math.max(0, runs - 1)) > 0
                        ? Flux.<Outage>empty()
                        : outages.current())
                .map(outage -> outage.terms().utility())
                .distinct()
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(utility -> read(utility, List.of()))
                .collectList()
                .doOnNext(all -> runsToSkip.addAndGet(
                        all.stream().mapToInt(Snapshot::rows).sum() / ROWS_PER_RUN))
                .flatMapIterable(all -> all)
                .concatMap(snapshot -> Flux.fromIterable(snapshot.known).concatMap(own -> ruleFor(own, snapshot)))
                .filter(this::isBehind)
                .hasElements()
                .filter(behind -> behind)
                .flatMap(behind -> catchUp().as(transaction::transactional));
    }

    private boolean isBehind(OutageRule rule) {
        return rule.elsewhere().stream().anyMatch(rule.own()::isOnItsWayTo)
                || !rule.after(OutageNews.ELSEWHERE).isEmpty()
                || !rule.after(OutageNews.ANNOUNCED).isEmpty()
                || reminderOf(rule)
                        .filter(due -> !rule.reminding(due).isEmpty())
                        .isPresent();
    }

    /** Whoever has moved hears of the old home first, so that the last word is about the new one. */
    private Mono<Void> catchUp() {
        return outages.lockAll()
                .then(Mono.defer(() -> outages.current().collectList()))
                .flatMap(current -> forEach(current, this::tellMovers)
                        .then(forEach(current, this::tellNewcomers))
                        .then(forEach(current, this::remind)));
    }

    private Mono<Void> forEach(List<Outage> current, Function<OutageRule, Mono<Void>> step) {
        return Flux.fromIterable(current)
                .concatMap(outage -> ruleFor(outage).flatMap(step))
                .then();
    }

    private Mono<Void> tellMovers(OutageRule rule) {
        Outage outage = rule.own().outage();
        List<ResidentId> outdated =
                rule.elsewhere().stream().filter(rule.own()::isOnItsWayTo).toList();
        return receipts.withdraw(OutageNews.NOTICES, outage.id(), outdated)
                .then(send(outage, rule.after(OutageNews.ELSEWHERE), "", expiryOf(outage)));
    }

    private Mono<Void> tellNewcomers(OutageRule rule) {
        Outage outage = rule.own().outage();
        return send(outage, rule.after(OutageNews.ANNOUNCED), "", expiryOf(outage));
    }

    private Mono<Void> remind(OutageRule rule) {
        Outage outage = rule.own().outage();
        return Mono.justOrEmpty(reminderOf(rule))
                .flatMap(due ->
                        send(outage, rule.reminding(due), "", Collections.min(List.of(due.until(), expiryOf(outage)))));
    }

    private Optional<OutageReminder> reminderOf(OutageRule rule) {
        return OutageReminder.dueAt(rule.now(), rule.own().outage().terms(), hours, clock.getZone());
    }

    private Instant expiryOf(Outage outage) {
        return outage.status() == Activity.Status.OPEN
                ? outage.terms().endsAt()
                : clock.instant().plus(END_IS_NEWS);
    }

    private Mono<Void> send(
            Outage outage, Map<OutageRule.Message, List<ResidentId>> messages, String note, Instant expiry) {
        return Flux.fromIterable(messages.entrySet())
                .concatMap(each ->
                        notifications.send(each.getValue(), notices.notification(outage, each.getKey(), note, expiry)))
                .then();
    }

    /**
     * What is known of the outages of one utility.
     *
     * @param rows how many rows it took to find out
     */
    private record Snapshot(List<OutageKnowledge> known, int rows, PlaceDirectory directory, Instant now) {}

    private Mono<OutageRule> ruleFor(Outage outage) {
        return read(outage.terms().utility(), List.of(outage))
                .flatMap(snapshot -> ruleFor(snapshot.known.get(0), snapshot));
    }

    private Mono<OutageRule> ruleFor(OutageKnowledge own, Snapshot snapshot) {
        List<OutageKnowledge> others = snapshot.known.stream()
                .filter(other -> other.outage().id() != own.outage().id())
                .toList();
        return audience.elsewhere(own.outage().terms().places(), unaffected(own), snapshot.directory)
                .map(elsewhere -> new OutageRule(own, others, elsewhere, snapshot.now));
    }

    /**
     * Reads the current outages. The notices of those that have just ended are read too, because they may tell of a current one.
     *
     * @param first these come first in the result, whether or not they are current
     */
    private Mono<Snapshot> read(Utility utility, List<Outage> first) {
        return Mono.defer(() -> {
            Instant now = clock.instant();
            return outages.endingAfter(utility, now.minus(END_IS_NEWS))
                    .startWith(first)
                    .distinct(Outage::id)
                    .collectList()
                    .flatMap(all -> places.directory().flatMap(directory -> read(all, first, directory, now)));
        });
    }

    private Mono<Snapshot> read(List<Outage> all, List<Outage> first, PlaceDirectory directory, Instant now) {
        return receipts.of(OutageNews.NOTICES, all.stream().map(Outage::id).toList())
                .collectList()
                .flatMap(written -> Flux.fromIterable(all)
                        .filter(each -> first.contains(each) || each.isCurrentAt(now))
                        .concatMap(each -> knowledgeOf(each, written, directory))
                        .collectList()
                        .map(known -> new Snapshot(known, written.size() + residentsIn(known), directory, now)));
    }

    private static int residentsIn(List<OutageKnowledge> known) {
        return known.stream()
                .mapToInt(each -> each.affected().size() + each.enquiries().size())
                .sum();
    }

    private static List<ResidentId> unaffected(OutageKnowledge known) {
        return known.residents()
                .filter(resident -> !known.affects(resident) && !known.hasAsked(resident))
                .toList();
    }

    /** Reads the enquiries last, so that a turn that has given a home and was answered with the notice is not seen by halves. */
    private Mono<OutageKnowledge> knowledgeOf(Outage outage, List<Receipt> written, PlaceDirectory directory) {
        return audience.in(outage.terms().places(), directory)
                .flatMap(affected -> outages.enquirers(outage.id())
                        .collectList()
                        .map(enquirers -> OutageKnowledge.of(outage, affected, written, enquirers)));
    }
}
