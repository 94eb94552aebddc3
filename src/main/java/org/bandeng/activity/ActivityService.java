package org.bandeng.activity;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.TicketRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Announces activities, takes sign-ups, reminds, and ends them. */
@Service
@RequiredArgsConstructor
public class ActivityService implements JobHandler {

    /** The job, the notice and the chat command that remind of an event. */
    public static final String REMINDER = "activity-reminder";

    private static final String END = "activity-end";

    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final NotificationService notifications;
    private final PlannedTicketService plannedTickets;
    private final TicketRepository tickets;
    private final JobScheduler scheduler;
    private final Audience audience;
    private final Clock clock;

    /** Stores an activity and tells its {@link Audience}. */
    @Transactional
    public Mono<Activity> announce(Activity draft) {
        requirePeriod(draft.kind(), draft.startsAt(), draft.endsAt());
        return activities.insert(draft, draft.startsAt(), draft.endsAt()).delayUntil(this::start);
    }

    private Mono<Void> start(Activity activity) {
        return audience.tell(activity, List.of(), notices.invitation(activity))
                .then(
                        switch (activity.kind()) {
                            case DUTY -> scheduler.schedule(DutyService.REMINDER, activity.id(), clock.instant());
                            case WORKS ->
                                scheduler.schedule(WorksService.INSPECTION, activity.id(), activity.startsAt());
                            default -> scheduleEvent(activity);
                        });
    }

    private Mono<Void> scheduleEvent(Activity event) {
        Instant dayBefore = event.startsAt().minus(Duration.ofDays(1));
        return scheduler
                .schedule(END, event.id(), event.endsAt())
                .then(
                        dayBefore.isAfter(clock.instant())
                                ? scheduler.schedule(REMINDER, event.id(), dayBefore)
                                : scheduler.cancel(REMINDER, event.id()));
    }

    /** Changes the time or the place. Those who take part are told what has changed, and everybody near works. */
    @Transactional
    public Mono<Void> move(long id, String venue, Instant startsAt, Instant endsAt) {
        return lock(id).doOnNext(before -> requirePeriod(before.kind(), startsAt, endsAt))
                .flatMap(before -> activities.move(id, venue, startsAt, endsAt).flatMap(after -> {
                    String time = notices.time(after).equals(notices.time(before)) ? "" : notices.time(after);
                    String place = venue.equals(before.venue()) ? "" : venue;
                    if (time.isEmpty() && place.isEmpty()) {
                        return Mono.empty();
                    }
                    boolean works = after.kind() == Activity.Kind.WORKS;
                    Notice changed = notices.notice("activity-changed", after)
                            .with("text", time)
                            .with("note", place)
                            .asking(ChatQuestion.of(ChatQuestion.Type.NONE, ActivityNotices.SIGN_UP, id));
                    return notifications
                            .withdraw(REMINDER, id)
                            .then(works || after.kind() == Activity.Kind.DUTY ? Mono.empty() : scheduleEvent(after))
                            .then(correctInvitation(after))
                            .then(tell(after, changed, works));
                }));
    }

    /** An invitation that still waits for the morning must not go out with the former time. */
    private Mono<Void> correctInvitation(Activity activity) {
        Notice invitation = notices.invitation(activity);
        return notifications
                .withdrawBroadcasts(invitation.name(), activity.id())
                .flatMap(waited -> waited ? audience.tell(activity, List.of(), invitation) : Mono.empty());
    }

    private void requirePeriod(Activity.Kind kind, Instant start, Instant end) {
        require(
                kind == Activity.Kind.DUTY ? !end.equals(start) : end.isAfter(start) && end.isAfter(clock.instant()),
                "period",
                "end");
    }
    /** Signs somebody up, or puts them on the waiting list; empty if the activity is over or has no such slot. */
    @Transactional
    public Mono<SignUp> signUp(long id, @Nullable ResidentId resident, String name, int slot, String note) {
        return activities
                .lock(id)
                .filter(activity -> activity.kind() != Activity.Kind.WORKS
                        && slot >= 1
                        && slot <= activity.slots().size())
                .flatMap(activity -> activities.addSignUp(id, resident, name, slot, note))
                .flatMap(added -> activities
                        .signUps(id)
                        .filter(each -> each.id() == added)
                        .next());
    }

    /**
     * Sets how many people a resident's sign-up is for, and returns their seats in its slot. Further people never pass anybody who has
     * signed up before.
     */
    @Transactional
    public Mono<List<SignUp>> setPeople(SignUp own, int people) {
        long id = own.activityId();
        Flux<SignUp> seats = Flux.defer(() -> activities.signUps(id))
                .filter(each -> each.slot() == own.slot() && Objects.equals(each.residentId(), own.residentId()));
        return activities
                .lock(id)
                .flatMap(open -> activities
                        .addSeats(own, people)
                        .then(cancel(seats.skip(people)))
                        .then(seats.collectList()));
    }

    /** Cancels the latest first, so that none of them moves up only to be cancelled. */
    public Mono<Void> cancel(Flux<SignUp> signUps) {
        return signUps.sort(Comparator.comparingLong(SignUp::id).reversed())
                .concatMap(each -> cancel(each.activityId(), each.id()))
                .then();
    }

    /** Cancels a sign-up. The first on the waiting list gets the place and is told. */
    @Transactional
    public Mono<Void> cancel(long id, long signUp) {
        return activities
                .lock(id)
                .flatMap(activity -> activities
                        .signUps(id)
                        .collectList()
                        .flatMap(all -> Flux.fromIterable(all)
                                .filter(each -> each.id() == signUp)
                                .next()
                                .flatMap(own -> moveUp(activity, own, all).then(activities.deleteSignUp(own)))));
    }

    private Mono<Void> moveUp(Activity activity, SignUp leaving, List<SignUp> all) {
        List<SignUp> slot = all.stream()
                .filter(each -> each.slot() == leaving.slot() && each.id() != leaving.id())
                .toList();
        return Flux.fromIterable(slot)
                .filter(next -> leaving.waiting() == 0 && next.waiting() == 1)
                .mapNotNull(SignUp::residentId)
                .concatMap(resident -> {
                    List<SignUp> seats = slot.stream()
                            .filter(each -> resident.equals(each.residentId()))
                            .toList();
                    long placed =
                            seats.stream().filter(each -> each.waiting() <= 1).count();
                    return notifications.send(
                            List.of(resident),
                            notices.notice("activity-moved-up", activity)
                                    .with("text", activity.slot(leaving.slot()))
                                    .with("count", seats.size() > 1 ? placed : ""));
                })
                .then();
    }
    /** Tells those who signed up or complained what is new. A new last day of works is told to everybody. */
    @Transactional
    public Mono<Void> progress(long id, String note, @Nullable Instant endsAt) {
        return lock(id).flatMap(before ->
                        activities.update(id, Activity.Status.OPEN, endsAt == null ? before.endsAt() : endsAt, note))
                .flatMap(activity -> tell(
                        activity, notices.notice("activity-progress", activity).with("note", note), endsAt != null));
    }
    /**
     * Ends an activity by hand.
     *
     * @param solved those of its tickets that staff say are solved; no other ticket changes
     */
    @Transactional
    public Mono<Void> end(long id, Activity.Status status, String note, List<Long> solved, StaffId staff) {
        return activities
                .tickets(id)
                .filter(number -> solved.contains(number.value()))
                .collectList()
                .flatMap(numbers -> plannedTickets.resolve(numbers, staff, note))
                .then(lock(id))
                .flatMap(activity -> close(activity, status, note))
                .flatMap(activity -> tell(
                        activity,
                        notices.notice(
                                        status == Activity.Status.DONE ? "activity-done" : "activity-cancelled",
                                        activity)
                                .with("note", note),
                        activity.kind() == Activity.Kind.WORKS));
    }

    private Mono<Activity> close(Activity activity, Activity.Status status, String note) {
        return notifications
                .withdraw(ActivityNotices.SIGN_UP, activity.id())
                .then(notifications.withdraw(REMINDER, activity.id()))
                .then(activities.update(activity.id(), status, activity.endsAt(), note));
    }

    private Mono<Void> tell(Activity activity, Notice notice, boolean everybody) {
        return activities
                .signUps(activity.id())
                .mapNotNull(SignUp::residentId)
                .concatWith(activities
                        .tickets(activity.id())
                        .concatMap(tickets::byNumber)
                        .concatMap(tickets::reportersOf))
                .collectList()
                .map(involved -> involved.stream().distinct().toList())
                .flatMap(involved ->
                        everybody ? audience.tell(activity, involved, notice) : notifications.send(involved, notice));
    }

    private Mono<Activity> lock(long id) {
        return activities.lock(id).switchIfEmpty(ValidationException.error("changed"));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(REMINDER, this::remind, END, this::finish);
    }

    private Mono<Void> remind(long id) {
        return activities
                .lock(id)
                .filter(activity -> activity.endsAt().isAfter(clock.instant()))
                .flatMap(activity -> notifications.send(
                        activities
                                .signUps(id)
                                .filter(each -> each.waiting() == 0)
                                .mapNotNull(SignUp::residentId),
                        notices.notice(REMINDER, activity).asking(ChatQuestion.choice(REMINDER, id))));
    }

    /** Ends an event as its time does: those who came are asked for a mark, and a monthly one is announced again. */
    public Mono<Void> finish(long id) {
        return activities
                .lock(id)
                .flatMap(activity -> close(activity, Activity.Status.DONE, ""))
                .delayUntil(activity -> notifications.send(
                        activities.signUps(id).filter(SignUp::attended).mapNotNull(SignUp::residentId),
                        notices.notice("activity-rating", activity)
                                .asking(ChatQuestion.of(ChatQuestion.Type.RATING, "activity-rating", id))))
                .filter(Activity::monthly)
                .flatMap(this::repeat)
                .flatMap(this::start);
    }
    /** The second Saturday stays the second Saturday; the fifth becomes the fourth. */
    private Mono<Activity> repeat(Activity activity) {
        ZonedDateTime start = activity.startsAt().atZone(clock.getZone());
        Instant next = start.plusMonths(1)
                .with(TemporalAdjusters.dayOfWeekInMonth(
                        Math.min(4, (start.getDayOfMonth() + 6) / 7), start.getDayOfWeek()))
                .toInstant();
        return activities.insert(activity, next, next.plus(Duration.between(activity.startsAt(), activity.endsAt())));
    }
}
