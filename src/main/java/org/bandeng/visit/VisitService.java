package org.bandeng.visit;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks for the weekly visit and follows it up until somebody has seen or reached the recipient. */
@Service
@RequiredArgsConstructor
public class VisitService implements JobHandler {

    /** The chat command for what happened at the door. */
    public static final String DOOR = "visit-door";

    /** The chat command for what happened on the telephone. */
    public static final String PHONE = "visit-phone";

    private static final String WEEKLY = "visit-weekly";
    private static final String SILENCE = "visit-silence";
    private static final List<String> NEEDED_TEMPLATES =
            List.of("visit-asked", "visit-again", "visit-call", "visit-overdue", "visit-alarm");
    private static final LocalTime EARLIEST = LocalTime.of(7, 0);
    private static final LocalTime LATEST = LocalTime.of(18, 0);

    private final VisitRepository visits;
    private final VisitAlarms alarms;
    private final NotificationService notifications;
    private final StaffRepository staff;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Whether every notice reaches both colleagues, also if they have not written for days. */
    public Mono<Boolean> isDeliverable(Recipient recipient) {
        return colleagues(recipient)
                .concatMap(colleague -> Flux.fromIterable(NEEDED_TEMPLATES)
                        .concatMap(notice -> notifications.alwaysReaches(colleague, notice)))
                .all(reaches -> reaches);
    }
    /** Adds or changes a recipient. An open visit is told again. Fails with a {@link ValidationException} unless alarms can be delivered. */
    @Transactional
    public Mono<Void> save(Recipient draft) {
        require(!draft.time().isBefore(EARLIEST) && !draft.time().isAfter(LATEST), "daytime", "time");
        return isDeliverable(draft)
                .doOnNext(deliverable -> require(deliverable, "undeliverable", "steward"))
                .then(visits.save(draft))
                .delayUntil(this::scheduleNext)
                .flatMapMany(recipient -> visits.visitsOf(recipient)
                        .filter(visit -> !visit.isOver())
                        .concatMap(visit -> tell(recipient, visit, null)))
                .then();
    }
    /** Deletes a recipient with all visits and all that was said of them. Fails with a {@link ValidationException} during their emergency. */
    @Transactional
    public Mono<Void> forget(Recipient recipient) {
        return visits.visitsOf(recipient)
                .collectList()
                .delayUntil(all -> Flux.fromIterable(all).concatMap(alarms::requireNoOpenTicket))
                .map(all -> all.stream().map(Visit::id).toList())
                .flatMap(ids -> notifications.erase("visit-", ids))
                .then(notifications.eraseReplies(recipient.details().name()))
                .then(visits.delete(recipient));
    }
    /** Records a finding and returns the reply. The reply names a colleague whom WeChat cannot reach. */
    @Transactional
    public Mono<Notice> report(Recipient recipient, long id, Visit.Finding finding, StaffId by) {
        return scheduler
                .lock(SILENCE, id)
                .then(visits.lock(id))
                .filter(visit -> visit.recipientId() == recipient.id())
                .flatMap(before -> {
                    Visit.Status next = before.after(finding, clock.instant());
                    if (next == before.status()) {
                        return (before.isOver() ? Mono.<Void>empty() : addToHistory(before, finding, by))
                                .thenReturn(notice(recipient, before));
                    }
                    return move(before, next, by)
                            .delayUntil(visit -> addToHistory(visit, finding, by))
                            // Whoever is seen at their door is back.
                            .delayUntil(visit -> finding == Visit.Finding.SEEN
                                    ? visits.saveResumption(recipient, null)
                                    : Mono.empty())
                            .flatMap(visit -> (before.status() == Visit.Status.ASKED
                                                    && !visit.isUrgent()
                                                    && by.equals(recipient.stewardId())
                                            ? Mono.just("")
                                            : tell(recipient, visit, by))
                                    .delayUntil(unreached -> alarms.update(recipient, before, visit, by))
                                    .map(unreached -> (visit.status() == Visit.Status.CALL
                                                            && !by.equals(recipient.coordinatorId())
                                                    ? notice("visit-passed-on", recipient, visit)
                                                    : notice(recipient, visit))
                                            .with("staff.name", unreached)));
                });
    }
    /** Opens a visit between the weekly ones, unless one is open. The bad news that follows goes to the coordinator at once. */
    @Transactional
    public Mono<Void> openUnplanned(Recipient recipient) {
        Mono<Visit> latest = visits.visitsOf(recipient).next();
        return latest.filter(visit -> visit.isCorrectable(clock.instant()))
                .switchIfEmpty(visits.begin(recipient, LocalDate.now(clock), clock.instant())
                        .switchIfEmpty(latest)
                        .flatMap(visit -> move(visit, Visit.Status.AGAIN, null))
                        .delayUntil(visit -> addToHistory(visit, null, null)))
                .then();
    }

    /**
     * Asks for no weekly visit before a day, ends the open one, and returns the reply. Bad news still counts during a pause. Fails
     * with a {@link ValidationException} unless {@link Recipient#mayPause}.
     *
     * @param reason is told to the other colleague; may be empty
     */
    @Transactional
    public Mono<Notice> pause(Recipient recipient, LocalDate resumesOn, String reason, StaffId by) {
        require(Recipient.mayPause(LocalDate.now(clock), resumesOn), "visit-pause", "until");
        return visits.visitsOf(recipient)
                .next()
                .flatMap(latest -> scheduler.lock(SILENCE, latest.id()).then(visits.lock(latest.id())))
                .filter(visit -> !visit.isOver())
                .flatMap(before -> move(before, Visit.Status.PAUSED, by)
                        .delayUntil(visit -> addToHistory(visit, null, by))
                        .flatMap(visit -> alarms.update(recipient, before, visit, by)))
                .then(visits.saveResumption(recipient, resumesOn))
                .then(tellOther(
                        recipient,
                        Notice.of("visit-paused")
                                .with("due", ChineseDates.format(resumesOn))
                                .with("summary", reason),
                        by));
    }

    /** Ends a pause, and returns the reply. The next visit is on the usual weekday, unless the pause has only just ended one. */
    @Transactional
    public Mono<Notice> resume(Recipient recipient, StaffId by) {
        LocalDate next = LocalDate.ofInstant(recipient.nextVisit(ZonedDateTime.now(clock)), clock.getZone());
        return visits.saveResumption(recipient, null)
                .then(reopenPaused(recipient, by))
                .switchIfEmpty(
                        tellOther(recipient, Notice.of("visit-resumed").with("due", ChineseDates.format(next)), by));
    }

    /** A pause by mistake must not end the search for a week. */
    private Mono<Notice> reopenPaused(Recipient recipient, StaffId by) {
        return visits.visitsOf(recipient)
                .next()
                .flatMap(latest -> scheduler.lock(SILENCE, latest.id()).then(visits.lock(latest.id())))
                .filter(visit -> visit.status() == Visit.Status.PAUSED && visit.isCorrectable(clock.instant()))
                .flatMap(paused -> visits.eventsOf(paused)
                        .map(VisitEvent::status)
                        .filter(status -> status != Visit.Status.PAUSED)
                        .last(Visit.Status.ASKED)
                        .flatMap(former -> move(paused, former, by))
                        .delayUntil(visit -> addToHistory(visit, null, by))
                        .delayUntil(visit -> alarms.update(recipient, paused, visit, by)))
                .flatMap(visit -> tell(recipient, visit, by)
                        .map(unreached -> notice(recipient, visit).with("staff.name", unreached)));
    }

    /** Keeps words that tell of no worry in the history, and lets the other colleague read them without an alert. */
    public Mono<Void> passOn(Recipient recipient, String notice, String words, StaffId by) {
        return visits.visitsOf(recipient)
                .next()
                .flatMap(visit -> visits.add(new Remark(visit.id(), by, words, clock.instant(), false)))
                .then(tellOther(
                        recipient,
                        Notice.of(notice)
                                .with("summary", words)
                                .with("phone", recipient.details().phone()),
                        by))
                .then();
    }

    /** A message is erased with the person by the number of a visit, so none is sent before the first visit. */
    private Mono<Notice> tellOther(Recipient recipient, Notice change, StaffId by) {
        Notice notice = change.with("name", recipient.details().name()).asConfidential();
        return visits.visitsOf(recipient)
                .next()
                .flatMap(latest -> names(colleagues(recipient)
                        .filter(each -> !each.equals(by))
                        .filterWhen(each -> notifications
                                .sendToStaff(each, notice.with("number", latest.id()))
                                .map(told -> !told))))
                .map(unreached -> notice.with("staff.name", unreached))
                .defaultIfEmpty(notice);
    }

    /** Makes the call due after a worry, even if the visit is over. Returns empty if the search has already come that far. */
    Mono<Visit> requireCall(Visit visit, @Nullable StaffId by) {
        return scheduler
                .lock(SILENCE, visit.id())
                .then(visits.lock(visit.id()))
                .filter(before -> !before.isUrgent())
                .flatMap(before -> move(before, Visit.Status.CALL, by))
                .delayUntil(moved -> addToHistory(moved, null, by));
    }

    /** Shortens the wait for news of a visit. */
    Mono<Void> followUpWithin(Duration time, Visit visit) {
        return scheduler.bringForward(SILENCE, visit.id(), clock.instant().plus(time));
    }

    /** Gives a colleague who has not called yet the rest of their hour back, and returns the reply. */
    public Mono<Notice> awaitCall(Recipient recipient, Visit visit) {
        return scheduler
                .schedule(SILENCE, visit.id(), visit.since().plus(visit.status().patience()))
                .thenReturn(notice(recipient, visit));
    }

    /** The notice that says what is to be done now. */
    public Notice notice(Recipient recipient, Visit visit) {
        if (visit.isOver()) {
            return visit.status() == Visit.Status.PAUSED
                    ? Notice.of("visit-none")
                    : notice("visit-well", recipient, visit);
        }
        Notice notice = notice("visit-" + visit.status().name().toLowerCase(Locale.ROOT), recipient, visit)
                .asking(ChatQuestion.choice(
                                visit.isUrgent() && visit.status() != Visit.Status.ALARM ? PHONE : DOOR, visit.id())
                        // Without a category it would count as an announcement, and 住院了 as small talk beside it.
                        .withCategory("visit"));
        return visit.isUrgent() ? notice.urgent() : notice;
    }

    static Notice notice(String name, Recipient recipient, Visit visit) {
        Recipient.Details details = recipient.details();
        return Notice.of(name)
                .with("number", visit.id())
                .with("name", details.name())
                .with("place", details.place())
                .with("phone", details.phone())
                .with("text", details.relative())
                .with("note", details.note())
                .asConfidential();
    }

    private Mono<Visit> move(Visit visit, Visit.Status status, @Nullable StaffId by) {
        return notifications
                .withdraw(DOOR, visit.id())
                .then(notifications.withdraw(PHONE, visit.id()))
                .then(scheduler.schedule(SILENCE, visit.id(), clock.instant().plus(status.patience())))
                .then(visits.move(visit, status, clock.instant(), by));
    }

    private Mono<Void> addToHistory(Visit visit, Visit.@Nullable Finding finding, @Nullable StaffId by) {
        return visits.add(new VisitEvent(visit.id(), visit.status(), finding, by, clock.instant()));
    }

    /** Notifies whoever must act, and returns the names of those whom WeChat cannot reach. The other colleague is then told in their place. */
    Mono<String> tell(Recipient recipient, Visit visit, @Nullable StaffId sender) {
        Notice notice = notice(recipient, visit);
        List<StaffId> due = switch (visit.status()) {
            case ASKED, WAITING, AGAIN -> List.of(recipient.stewardId());
            case CALL -> List.of(recipient.coordinatorId());
            default -> List.of(recipient.stewardId(), recipient.coordinatorId());
        };
        Flux<StaffId> others = colleagues(recipient).filter(each -> !each.equals(sender));
        return names(others.filter(due::contains)
                        .filterWhen(
                                each -> notifications.alertStaff(each, notice).map(told -> !told)))
                .delayUntil(unreached -> others.filter(each -> !unreached.isEmpty() && !due.contains(each))
                        .concatMap(each -> notifications.sendToStaff(each, notice)))
                .delayUntil(unreached -> visit.isUrgent()
                                && (!unreached.isEmpty() || sender == null && visit.status() != Visit.Status.CALL)
                        ? tellDispatchers(recipient, visit)
                        : Mono.empty());
    }
    /** Dispatchers learn which colleagues to call, not whom it is about. */
    Mono<Void> tellDispatchers(Recipient recipient, Visit visit) {
        return names(colleagues(recipient))
                .flatMapMany(names -> staff.findOfficeStaffWithPushes()
                        .filter(member -> member.role().isAtLeast(StaffMember.Role.DISPATCHER))
                        .map(StaffMember::id)
                        .filter(id -> !id.equals(recipient.stewardId()) && !id.equals(recipient.coordinatorId()))
                        .concatMap(id -> notifications.sendToStaff(
                                id,
                                Notice.of("visit-orphaned")
                                        .with("number", visit.id())
                                        .with("name", names)
                                        .urgent()
                                        .asConfidential())))
                .then();
    }

    Mono<String> names(Flux<StaffId> colleagues) {
        return colleagues.concatMap(staff::find).map(StaffMember::name).collect(Collectors.joining("、"));
    }

    static Flux<StaffId> colleagues(Recipient recipient) {
        return Flux.just(recipient.coordinatorId(), recipient.stewardId()).distinct();
    }

    private Mono<Void> scheduleNext(Recipient recipient) {
        return scheduler.schedule(WEEKLY, recipient.id(), recipient.nextVisit(ZonedDateTime.now(clock)));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(WEEKLY, id -> visits.find(id).flatMap(this::begin), SILENCE, this::followUp);
    }
    /** Nobody is sent to a door at night because the program was down. */
    private Mono<Void> begin(Recipient recipient) {
        ZonedDateTime now = ZonedDateTime.now(clock);
        if (now.toLocalTime().isBefore(EARLIEST) || now.toLocalTime().isAfter(LATEST.plusHours(3))) {
            return scheduler.schedule(WEEKLY, recipient.id(), now.plusHours(1).toInstant());
        }
        return scheduleNext(recipient)
                .then(
                        recipient.isPausedOn(now.toLocalDate())
                                ? Mono.empty()
                                : visits.begin(recipient, now.toLocalDate(), now.toInstant()))
                .flatMap(visit -> move(visit, Visit.Status.ASKED, null))
                .delayUntil(visit -> addToHistory(visit, null, null))
                .flatMap(visit -> tell(recipient, visit, null))
                .then();
    }

    private Mono<Void> followUp(long id) {
        return visits.lock(id)
                .filter(visit -> !visit.isOver())
                .flatMap(before -> move(before, before.afterSilence(), null)
                        // An alarm repeats every half hour, which is no news.
                        .delayUntil(visit ->
                                visit.status() == before.status() ? Mono.empty() : addToHistory(visit, null, null))
                        .flatMap(visit -> visits.find(visit.recipientId())
                                .delayUntil(recipient -> tell(recipient, visit, null))
                                .flatMap(recipient -> alarms.update(recipient, before, visit, null))))
                .then();
    }
}
