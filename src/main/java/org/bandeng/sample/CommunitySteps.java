package org.bandeng.sample;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Utility;
import org.bandeng.notification.broadcast.BroadcastJob;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.OnHold;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Plays the topics and the outage. */
@Component
@RequiredArgsConstructor
class CommunitySteps {
    private static final Duration PLANNED_OUTAGE = Duration.ofHours(4);
    private static final Duration POLL_RUNS_ON = Duration.ofDays(7);

    private final ChatSteps chat;
    private final TopicService topics;
    private final TopicRepository topicRepository;
    private final PollService polls;
    private final PollRepository pollRepository;
    private final ResidentRepository residents;
    private final OutageService outages;
    private final SandboxCleanup cleanup;
    private final BroadcastJob broadcasts;
    private final Clock clock;

    Mono<Void> play(Playback playback, Playback.Cursor cursor) {
        SampleStory.Step step = cursor.step();
        Mono<?> work = switch (step.action()) {
            case OUTAGE -> announce(step, playback).doOnNext(id -> cursor.subject = id);
            case RESTORED -> outages.restore(cursor.subject);
            case TOPIC -> propose(playback, cursor).doOnNext(id -> cursor.subject = id);
            case POLL -> topics.invite(cursor.subject, null, poll(playback, cursor));
            case VOTES -> pollRepository.openOf(cursor.subject).flatMap(poll -> vote(poll, step, playback));
            case DECIDE -> topics.decide(cursor.subject, step.text(), List.of(), Actor.staff(playback.admin));
            default -> Mono.error(new IllegalArgumentException(step.action() + " is no step of a topic or an outage"));
        };
        return work.then(broadcasts.send());
    }

    private Mono<Long> announce(SampleStory.Step step, Playback playback) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MINUTES);
        return Flux.fromIterable(step.rest())
                .concatMap(chat::place)
                .collectList()
                .flatMap(places -> outages.announce(
                        new Outage.Terms(Utility.WATER, places, now, now.plus(PLANNED_OUTAGE), step.text()),
                        playback.admin))
                .map(Outage::id)
                .delayUntil(cleanup::addSampleActivity);
    }

    /** A topic is deleted with the resident who proposed it. */
    private Mono<Long> propose(Playback playback, Playback.Cursor cursor) {
        SampleStory.Step step = cursor.step();
        return chat.place("")
                .map(compound -> new Topic.Draft(
                        "neighbours-council",
                        false,
                        compound,
                        step.text(),
                        step.rest().get(0)))
                .flatMap(draft -> chat.resident(playback, cursor).flatMap(proposer -> topics.propose(proposer, draft)))
                .map(Topic::id)
                .delayUntil(id -> topics.takeUp(id, playback.admin)
                        .then(topicRepository.attach(id, playback.ticketsOf(step.rest()))));
    }

    private Poll poll(Playback playback, Playback.Cursor cursor) {
        SampleStory.Step step = cursor.step();
        boolean decided = cursor.story.steps().stream().anyMatch(each -> each.action() == SampleStory.Action.DECIDE);
        LocalDateTime lastDay =
                decided ? cursor.due.plusDays(1) : playback.end().plus(POLL_RUNS_ON);
        Instant closes = OnHold.evening(lastDay.toLocalDate(), clock.getZone());
        return new Poll(
                0,
                0,
                null,
                List.of(),
                step.text(),
                step.rest(),
                false,
                Poll.Audience.RESIDENTS,
                false,
                0,
                0,
                50,
                closes,
                false);
    }

    private Mono<Void> vote(Poll poll, SampleStory.Step step, Playback playback) {
        return Flux.range(1, step.values().size())
                .concatMapIterable(option ->
                        Collections.nCopies(Integer.parseInt(step.values().get(option - 1)), option))
                .zipWithIterable(playback.residents)
                .concatMap(vote -> residents
                        .find(vote.getT2())
                        .flatMap(voter -> polls.vote(poll.id(), voter, List.of(vote.getT1()))))
                .then();
    }
}
