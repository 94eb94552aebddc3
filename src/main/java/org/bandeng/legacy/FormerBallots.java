package org.bandeng.legacy;

import static org.bandeng.legacy.FormerReferenceRepository.Kind.BALLOT;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.Tally;
import org.bandeng.topic.PollListener;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lets a ballot of the first release decide its topic. After any other poll, the convenor decides. */
@Component
@RequiredArgsConstructor
public class FormerBallots implements PollListener, JobHandler {

    /** The kind of a ballot on a single measure, which became a poll with the options yes and no. */
    public static final String YES_OR_NO = "yes-or-no";

    private static final String COUNT = "former-ballot";

    private final FormerReferenceRepository references;
    private final PollRepository polls;
    private final TopicRepository topics;
    private final TopicService service;
    private final NotificationService notifications;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Makes the topic's open poll a ballot of that kind, as the old form names it. */
    public Mono<Void> register(long topic, String kind) {
        return polls.openOf(topic).flatMap(poll -> references.save(BALLOT, String.valueOf(poll.id()), kind));
    }

    /** Giving a topic up also closes its poll. A job sees how the topic stands after that. */
    @Override
    public Mono<Void> onClosed(Poll poll) {
        return kindOf(poll.id()).flatMap(kind -> scheduler.schedule(COUNT, poll.id(), clock.instant()));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                COUNT,
                id -> polls.find(id)
                        .filterWhen(poll -> topics.find(poll.topicId()).map(Topic::isActive))
                        .flatMap(polls::tally)
                        .flatMap(tally -> kindOf(id).flatMap(kind -> conclude(tally, kind))));
    }

    private Mono<String> kindOf(long poll) {
        return references.findText(BALLOT, String.valueOf(poll));
    }

    private Mono<Void> conclude(Tally tally, String kind) {
        Poll poll = tally.poll();
        List<Integer> passed = passed(tally, kind);
        String outcome = passed.isEmpty() ? "former-ballot-failed" : "former-ballot-passed";
        String words = notifications.text(Notice.of(tally.quorate() ? outcome : "former-ballot-void")
                .with("number", poll.electorate())
                .with("count", tally.ballots().size())
                .with("text", kind.equals(YES_OR_NO) ? poll.question() : String.join("；", poll.captions(passed)))
                .with("list", String.join("；", tally.lines())));
        return passed.isEmpty() ? service.tell(poll.topicId(), words) : service.adopt(poll.topicId(), words);
    }

    private static List<Integer> passed(Tally tally, String kind) {
        return switch (kind) {
            case YES_OR_NO -> tally.approved() ? List.of(1) : List.of();
            case "score" -> best(tally);
            default -> tally.passed();
        };
    }

    /** A score ballot had one winner and asked for no majority. */
    private static List<Integer> best(Tally tally) {
        return IntStream.rangeClosed(1, tally.poll().options().size())
                .filter(option -> tally.quorate() && tally.votes(option) > 0)
                .boxed()
                .collect(Collectors.groupingBy(tally::votes))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .filter(leaders -> leaders.size() == 1)
                .orElse(List.of());
    }
}
