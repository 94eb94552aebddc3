package org.bandeng.legacy;

import static org.bandeng.legacy.FormerReferenceRepository.Kind.MONTHLY;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Repeats the first release's monthly meetings, each as a new topic. Giving up the latest topic ends the series. */
@Component
@RequiredArgsConstructor
public class MonthlyMeetings implements JobHandler {

    private static final String REPEAT = "former-monthly";

    /** No meeting lasts longer. */
    private static final Duration OVER = Duration.ofHours(4);

    private final FormerReferenceRepository references;
    private final TopicRepository topics;
    private final TopicService service;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Has the next meeting planned when this one is over. Its time and venue are kept, because cancelling removes them. */
    public Mono<Void> repeat(long topic, Topic.Meeting meeting) {
        return references
                .save(MONTHLY, String.valueOf(topic), meeting.at().getEpochSecond() + " " + meeting.venue())
                .then(scheduler.schedule(REPEAT, topic, meeting.at().plus(OVER)));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                REPEAT,
                id -> references
                        .findText(MONTHLY, String.valueOf(id))
                        .map(stored -> stored.split(" ", 2))
                        .map(parts -> new Topic.Meeting(Instant.ofEpochSecond(Long.parseLong(parts[0])), parts[1]))
                        // The migration schedules this job at once.
                        .flatMap(last -> last.at().plus(OVER).isAfter(clock.instant())
                                ? repeat(id, last)
                                : topics.find(id).flatMap(topic -> planNext(topic, last))));
    }

    private Mono<Void> planNext(Topic topic, Topic.Meeting last) {
        StaffId convenor = topic.convenorId();
        if (convenor == null || topic.status() == Topic.Status.DROPPED) {
            return Mono.empty();
        }
        ZonedDateTime day = last.at().atZone(clock.getZone());
        while (!day.toInstant().isAfter(clock.instant())) {
            day = day.plusMonths(1);
        }
        Topic.Meeting next = new Topic.Meeting(day.toInstant(), last.venue());
        Topic.Draft draft = new Topic.Draft(topic.forum(), false, topic.title(), topic.description(), topic.area());
        return service.open(draft, convenor, List.of(), next, null).flatMap(opened -> repeat(opened.id(), next));
    }
}
