package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.WorkingTime;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.dialog.DialogAction;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tells a waiting resident that their words are still in the queue, and the dispatchers when a request for a person is late. */
@Component
@RequiredArgsConstructor
class WaitingResidents implements JobHandler {

    private static final String JOB = "person-requested";

    /** In working time. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private final StaffWaits waits;
    private final JobScheduler scheduler;
    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final NotificationService notifications;
    private final Clock clock;

    /** Completes a turn that has asked for a person, for the bot, or for the progress. */
    Mono<TurnResult> afterTurn(TurnResult result, MessageContext context) {
        Mono<StaffWaits.Wait> earlier = context.resident().isWithStaff()
                ? waits.findBefore(context.sender(), context.messageId())
                : Mono.empty();
        if (result.did(DialogAction.HandOver.class)) {
            // Asking again neither postpones the push nor repeats it.
            return earlier.filter(StaffWaits.Wait::isRequest)
                    .hasElement()
                    .flatMap(again -> again ? Mono.empty() : schedulePush(context))
                    .thenReturn(result);
        }
        if (result.did(DialogAction.HandBack.class)) {
            return earlier.map(wait -> result.withState(result.after().withPassedOnAt(clock.instant())))
                    .defaultIfEmpty(result);
        }
        return result.did(DialogAction.FindTickets.class)
                ? earlier.map(wait -> result.precededBy(stillWaiting(context))).defaultIfEmpty(result)
                : Mono.just(result);
    }

    private static String stillWaiting(MessageContext context) {
        return context.render("still-waiting", Map.of());
    }

    private Mono<Void> schedulePush(MessageContext context) {
        LocalDateTime due =
                new WorkingTime(context.release().calendar()).deadline(LocalDateTime.now(clock), LONGEST_WAIT);
        return scheduler.scheduleWithTurn(
                JOB, context.sender().value(), due.atZone(clock.getZone()).toInstant());
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(JOB, resident -> residents.find(new ResidentId(resident)).flatMap(this::tellDispatchers));
    }

    /** The push has neither a name nor words, so an erasure need not find it. */
    private Mono<Void> tellDispatchers(Resident resident) {
        return waits.find(resident.id())
                .filter(StaffWaits.Wait::isRequest)
                .map(wait -> Notice.of("work-person-requested")
                        .with("time", TIME.format(wait.since().atZone(clock.getZone())))
                        // It borrows the template for jobs, and WeChat refuses an empty field.
                        .with("number", "-"))
                .flatMapMany(notice ->
                        dispatchersFor(resident).concatMap(member -> notifications.sendToStaff(member.id(), notice)))
                .then();
    }

    private Flux<StaffMember> dispatchersFor(Resident resident) {
        return staff.findOfficeStaffWithPushes()
                .collectList()
                .flatMapIterable(all -> all)
                .filter(member -> member.role().isAtLeast(StaffMember.Role.DISPATCHER)
                        && !resident.id().equals(member.weChat()))
                .filterWhen(member ->
                        scopes.of(member.id()).map(scope -> scope.firm() == null && scope.contains(resident.home())));
    }
}
