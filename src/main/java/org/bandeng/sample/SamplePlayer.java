package org.bandeng.sample;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.WorkingTime;
import org.bandeng.data.RewindableClock;
import org.bandeng.notification.Outbox;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.routing.RoutingRules;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Plays the stories' steps in the order of their times, and sets the clock to each. */
@Component
@RequiredArgsConstructor
@Slf4j
class SamplePlayer {
    private final ChatSteps chat;
    private final TicketSteps tickets;
    private final CommunitySteps community;
    private final NeighbourSteps neighbours;
    private final StaffRepository staff;
    private final RoutingRules rules;
    private final SlaJobs deadlines;
    private final Outbox outbox;
    private final RewindableClock clock;

    /** Emits the progress in percent. The caller must pause the program, and reset the clock afterwards. */
    Flux<Integer> play(StaffId admin, List<Long> demoStaff) {
        return Mono.fromCallable(() -> new Playback(
                        SampleStory.shipped(), admin, new WorkingTime(rules.calendar()), LocalDateTime.now(clock)))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMapMany(playback -> Flux.usingWhen(
                        staff.findActive()
                                .filter(member -> demoStaff.contains(member.id().value()))
                                .collectList(),
                        colleagues -> playAll(playback, colleagues),
                        chat::returnPhones));
    }

    private Flux<Integer> playAll(Playback playback, List<StaffMember> colleagues) {
        clock.rewindTo(dueAt(playback.next().orElseThrow()));
        return Flux.fromIterable(colleagues)
                .concatMap(member -> chat.lendPhone(playback, member))
                .thenMany(Mono.defer(() -> playNext(playback))
                        .repeat(() -> playback.next().isPresent()));
    }

    private Mono<Integer> playNext(Playback playback) {
        List<Playback.Cursor> batch = playback.nextBatch();
        return passTimeUntil(dueAt(batch.get(0)))
                .thenMany(Flux.fromIterable(batch)
                        .flatMapDelayError(cursor -> playStep(playback, cursor), batch.size(), 1))
                // Sending them one by one would take thousands of statements.
                .then(Mono.defer(() -> outbox.markSent(SandboxCleanup.SAMPLE_OPEN_ID)))
                .then(Mono.fromSupplier(() -> {
                    batch.forEach(playback::advance);
                    return playback.percent();
                }));
    }

    /** Deadlines are looked at once an hour, which spares most steps the query. */
    private Mono<Void> passTimeUntil(Instant time) {
        Instant before = clock.instant();
        if (time.isAfter(before)) {
            clock.rewindTo(time);
        }
        return time.truncatedTo(ChronoUnit.HOURS).isAfter(before) ? deadlines.run() : Mono.empty();
    }

    private Mono<?> playStep(Playback playback, Playback.Cursor cursor) {
        return switch (cursor.step().action()) {
            case WAIT -> Mono.empty();
            case SAYS, RATES -> chat.say(playback, cursor);
            case REPLY -> chat.reply(playback, cursor);
            case OUTAGE, RESTORED, TOPIC, POLL, VOTES, DECIDE -> community.play(playback, cursor);
            case ACTIVITY, SIGN_UPS, VOLUNTEER, VISIT -> neighbours.play(playback, cursor);
            // The office may have changed a script, so that a story takes another course.
            default ->
                tickets.play(playback, cursor)
                        .switchIfEmpty(Mono.fromRunnable(() -> log.warn(
                                "The sample month skips \"{}\" of the story in line {}",
                                cursor.step().action().code(),
                                cursor.story.line())));
        };
    }

    private Instant dueAt(Playback.Cursor cursor) {
        return cursor.due.atZone(clock.getZone()).toInstant();
    }
}
