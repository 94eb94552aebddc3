package org.bandeng.outage;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceNaming;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.NotificationService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Announces, changes and ends outages. Residents hear at once, also at night, because a burst main cannot wait for the morning. */
@Service
@RequiredArgsConstructor
public class OutageService implements JobHandler {

    private static final String END = "outage-end";

    /** Replacing a lift takes months. A later end is a typing error. */
    private static final Duration FURTHEST_END = Duration.ofDays(180);

    private final OutageRepository outages;
    private final OutageNotices notices;
    private final NotificationService notifications;
    private final OutageNotifications residents;
    private final PlaceNaming naming;
    private final JobScheduler scheduler;
    private final Clock clock;

    /**
     * Stores an outage and tells the followers whose home it may affect. If the same one is current, it is returned and nobody is told again.
     * The caller checks the sender's scope, with {@link Outage.Terms#isWithin}.
     *
     * @param organizer null if a program has sent it
     * @return fails with a {@link ValidationException}: {@code period}, {@code outage-too-long} or {@code place}
     */
    @Transactional
    public Mono<Outage> announce(Outage.Terms terms, @Nullable StaffId organizer) {
        return naming.current().flatMap(names -> {
            Outage.Terms valid = validated(terms, names.directory());
            String title = notices.text(valid.utility(), "title");
            return outages.lockAll()
                    .thenMany(Flux.defer(outages::current))
                    .filter(known -> known.terms().equals(valid))
                    .next()
                    .switchIfEmpty(Mono.defer(() -> outages.insert(valid, title, notices.venue(valid, names), organizer)
                            .delayUntil(outage -> publish(OutageNews.ANNOUNCED, outage))));
        });
    }

    /** Replaces the places, times and description, also shortly after the end. Those who heard of the former ones are told too. */
    @Transactional
    public Mono<Outage> change(long id, Outage.Terms terms) {
        return naming.current()
                .flatMap(names -> lock(id, outage -> outage.isChangeableAt(clock.instant()))
                        .flatMap(before -> {
                            Outage.Terms valid = validated(terms, names.directory());
                            require(valid.utility() == before.terms().utility(), "invalid", "utility");
                            require(!valid.equals(before.terms()), "outage-unchanged", "");
                            String note = notifications.text(notices.notice("outage-before", before));
                            return outages.update(id, Activity.Status.OPEN, valid, notices.venue(valid, names), note);
                        })
                        .delayUntil(outage -> publish(OutageNews.CHANGED, outage)));
    }

    /** Ends a running outage now, and tells those who know of it. */
    @Transactional
    public Mono<Outage> restore(long id) {
        return lock(id, outage -> outage.stageAt(clock.instant()) == Outage.Stage.RUNNING)
                .flatMap(outage -> {
                    Outage.Terms old = outage.terms();
                    Outage.Terms ended = new Outage.Terms(
                            old.utility(), old.places(), old.startsAt(), clock.instant(), old.description());
                    return outages.update(id, Activity.Status.DONE, ended, outage.venue(), "");
                })
                .delayUntil(outage -> residents.tell(outage, OutageNews.RESTORED, ""));
    }

    /**
     * Calls an outage off, and tells those who know of it.
     *
     * @param reason may be empty
     */
    @Transactional
    public Mono<Outage> cancel(long id, String reason) {
        return lock(id, outage -> outage.isCurrentAt(clock.instant()))
                .flatMap(
                        outage -> outages.update(id, Activity.Status.CANCELLED, outage.terms(), outage.venue(), reason))
                .delayUntil(outage -> residents.tell(outage, OutageNews.CANCELLED, reason));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(END, this::endOnTime);
    }

    /** Nobody has confirmed that it is over, so only those who asked are told, and only what was planned. */
    private Mono<Void> endOnTime(long id) {
        return outages.lockAll()
                .then(outages.lock(id))
                .filter(outage -> outage.status() == Activity.Status.OPEN && !outage.isCurrentAt(clock.instant()))
                .flatMap(outage -> outages.update(id, Activity.Status.DONE, outage.terms(), outage.venue(), ""))
                .flatMap(outage -> residents.tell(outage, OutageNews.OVER, ""));
    }

    /** Checks the terms, and leaves out each place that lies in another. */
    private Outage.Terms validated(Outage.Terms terms, PlaceDirectory directory) {
        Instant end = terms.endsAt();
        require(end.isAfter(terms.startsAt()) && end.isAfter(clock.instant()), "period", "end");
        require(end.isBefore(clock.instant().plus(FURTHEST_END)), "outage-too-long", "end");
        require(terms.places().stream().allMatch(id -> directory.place(id).isPresent()), "place", "places");
        List<PlaceId> outermost = terms.places().stream()
                .filter(id ->
                        terms.places().stream().noneMatch(other -> !other.equals(id) && directory.contains(other, id)))
                .toList();
        return new Outage.Terms(terms.utility(), outermost, terms.startsAt(), end, terms.description());
    }

    private Mono<Outage> lock(long id, Predicate<Outage> allowed) {
        return scheduler
                .lock(END, id)
                .then(outages.lockAll())
                .then(outages.lock(id))
                .filter(allowed)
                .switchIfEmpty(ValidationException.error("changed"));
    }

    private Mono<Void> publish(OutageNews news, Outage outage) {
        return residents
                .tell(outage, news, "")
                .then(scheduler.schedule(END, outage.id(), outage.terms().endsAt()));
    }
}
