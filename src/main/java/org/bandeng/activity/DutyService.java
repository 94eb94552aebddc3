package org.bandeng.activity;

import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.ResidentId;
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

/** Runs duty lists. Whoever signed up for a weekday has it every week. A day that nobody has is never silent: the others and the organizer are told. */
@Service
@RequiredArgsConstructor
public class DutyService implements JobHandler {

    /** The job, the notice and the chat command that remind of tomorrow's shift. */
    public static final String REMINDER = "duty-reminder";

    /** The notice and the chat command that ask for a stand-in. */
    public static final String SWAP = "duty-swap";

    private static final String CHECK = "duty-check";
    private static final LocalTime REMINDER_TIME = LocalTime.of(18, 0);
    private static final int WEEKS_SHOWN = 4;

    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final NotificationService notifications;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Returns the shifts of the next four weeks that are not over. */
    public Flux<Shift> shifts(Activity duty) {
        LocalDate first = firstDay(duty);
        return activities
                .signUps(duty.id())
                .filter(each -> each.waiting() == 0)
                .collectMap(each -> duty.slot(each.slot()))
                .flatMapMany(holders -> activities
                        .shifts(duty.id(), first)
                        .collectMap(Shift::day)
                        .flatMapIterable(stored -> first.datesUntil(first.plusWeeks(WEEKS_SHOWN))
                                .filter(day -> duty.kind() == Activity.Kind.DUTY
                                        && duty.isOpen()
                                        && duty.slots().contains(ChineseDates.format(day.getDayOfWeek())))
                                .map(day -> stored.getOrDefault(
                                        day, planned(duty, day, holders.get(ChineseDates.format(day.getDayOfWeek())))))
                                .filter(shift -> shift.status() != Shift.Status.CANCELLED)
                                .toList()));
    }

    /** Returns the first day whose shift is not over. A night shift belongs to the day on which it starts. */
    public LocalDate firstDay(Activity duty) {
        LocalTime start = LocalTime.ofInstant(duty.startsAt(), clock.getZone());
        LocalTime end = LocalTime.ofInstant(duty.endsAt(), clock.getZone());
        LocalDateTime now = LocalDateTime.now(clock);
        LocalDate endsToday = now.toLocalDate().minusDays(end.isBefore(start) ? 1 : 0);
        return now.toLocalTime().isAfter(end) ? endsToday.plusDays(1) : endsToday;
    }

    private static Shift planned(Activity duty, LocalDate day, @Nullable SignUp holder) {
        return holder == null
                ? new Shift(0, duty.id(), day, null, "", Shift.Status.VACANT)
                : new Shift(0, duty.id(), day, holder.residentId(), holder.name(), Shift.Status.PLANNED);
    }
    /** Frees a shift and asks the other members to take it. The organizer is told now, and again if it stays vacant. */
    public Mono<Void> giveUp(Activity duty, Shift shift) {
        return activities
                .save(shift, shift.residentId(), shift.name(), Shift.Status.VACANT)
                .flatMap(vacant -> notifications
                        .send(
                                activities
                                        .signUps(duty.id())
                                        .mapNotNull(SignUp::residentId)
                                        .filter(member -> !member.equals(shift.residentId())),
                                request(duty, vacant))
                        .then(notifications.sendToStaff(
                                duty.organizerId(), notices.notice("duty-vacant", duty, vacant)))
                        .then(scheduleCheck(duty, vacant)));
    }
    /** Frees the stored shifts of somebody who leaves the list. */
    public Mono<Void> leave(Activity duty, SignUp signUp) {
        return shifts(duty)
                .filter(shift -> shift.id() > 0
                        && shift.status() != Shift.Status.VACANT
                        && Objects.equals(shift.residentId(), signUp.residentId())
                        && shift.name().equals(signUp.name()))
                .filterWhen(shift -> isGivenUpWith(signUp, duty, shift))
                .concatMap(shift -> giveUp(duty, shift))
                .then(notifications.sendToStaff(
                        duty.organizerId(),
                        notices.notice("duty-member-left", duty)
                                .with("text", duty.slot(signUp.slot()))
                                .naming(signUp.residentId(), signUp.name())))
                .then();
    }

    /** Somebody who keeps another weekday also keeps its shifts, and those for which they stand in. */
    private Mono<Boolean> isGivenUpWith(SignUp signUp, Activity duty, Shift shift) {
        return duty.slot(signUp.slot()).equals(ChineseDates.format(shift.day().getDayOfWeek()))
                ? Mono.just(true)
                : activities
                        .signUps(duty.id())
                        .all(other -> other.id() == signUp.id()
                                || !Objects.equals(other.residentId(), signUp.residentId())
                                || !other.name().equals(signUp.name()));
    }

    /** Takes a day off the list. Nobody is reminded of it or asked to stand in. */
    public Mono<Void> cancel(Shift shift) {
        return activities
                .save(shift, null, "", Shift.Status.CANCELLED)
                .then(notifications.withdraw(REMINDER, shift.id()))
                .then(notifications.withdraw(SWAP, shift.id()));
    }

    public Notice request(Activity duty, Shift vacant) {
        return notices.notice(SWAP, duty, vacant).asking(ChatQuestion.choice(SWAP, vacant.id()));
    }
    /** Gives a shift to somebody. Whoever had it is told, and so is the organizer. */
    @Transactional
    public Mono<Shift> take(Activity duty, Shift shift, @Nullable ResidentId resident, String name) {
        return activities.save(shift, resident, name, Shift.Status.CONFIRMED).delayUntil(taken -> {
            Notice notice = notices.notice("duty-replaced", duty, taken);
            return notifications
                    .withdraw(SWAP, taken.id())
                    .then(notifications.send(
                            Mono.justOrEmpty(shift.residentId())
                                    .filter(before -> !before.equals(resident))
                                    .flux(),
                            notice))
                    .then(notifications.sendToStaff(duty.organizerId(), notice));
        });
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(REMINDER, this::remind, CHECK, this::check);
    }

    private Mono<Void> remind(long id) {
        LocalDateTime now = LocalDateTime.now(clock);
        boolean evening = !now.toLocalTime().isBefore(REMINDER_TIME);
        LocalDate day = now.toLocalDate().plusDays(evening ? 1 : 0);
        // A job that runs late still reminds of today's shift.
        return activities
                .lock(id)
                .delayUntil(duty -> scheduler.schedule(
                        REMINDER,
                        id,
                        day.atTime(REMINDER_TIME).atZone(clock.getZone()).toInstant()))
                .filterWhen(duty -> activities.signUps(id).hasElements())
                .flatMap(duty -> shifts(duty)
                        .filter(shift -> shift.day().equals(day))
                        .next()
                        .flatMap(shift -> shift.status() == Shift.Status.VACANT
                                ? giveUp(duty, shift)
                                : activities
                                        .save(shift, shift.residentId(), shift.name(), shift.status())
                                        .flatMap(stored -> notifications
                                                .send(
                                                        Mono.justOrEmpty(stored.residentId())
                                                                .flux(),
                                                        notices.notice(REMINDER, duty, stored)
                                                                .asking(ChatQuestion.choice(REMINDER, stored.id())))
                                                .then(scheduleCheck(duty, stored)))));
    }

    private Mono<Void> scheduleCheck(Activity duty, Shift shift) {
        return scheduler.schedule(
                CHECK,
                shift.id(),
                duty.startsAt()
                        .atZone(clock.getZone())
                        .with(shift.day())
                        .minusHours(1)
                        .toInstant());
    }

    private Mono<Void> check(long id) {
        return activities
                .lockShift(id)
                .filter(shift -> shift.status() == Shift.Status.VACANT
                        || shift.status() == Shift.Status.PLANNED && shift.residentId() != null)
                .flatMap(shift -> activities
                        .find(shift.activityId())
                        .filter(Activity::isOpen)
                        .flatMap(duty -> notifications.sendToStaff(
                                duty.organizerId(),
                                notices.notice(
                                        shift.status() == Shift.Status.VACANT
                                                ? "duty-still-vacant"
                                                : "duty-unconfirmed",
                                        duty,
                                        shift))))
                .then();
    }
}
