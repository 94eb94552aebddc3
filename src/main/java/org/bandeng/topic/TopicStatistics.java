package org.bandeng.topic;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Scope;
import org.bandeng.data.Sql;
import org.bandeng.poll.PollRepository;
import org.bandeng.ticket.TicketNumber;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads what a report may say about topics. It knows nothing of proposals and closed topics. */
@Repository
@RequiredArgsConstructor
public class TopicStatistics {

    private final Sql sql;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final PollRepository polls;
    private final TopicNotifications notices;

    /**
     * A public topic with its counts from the beginning until now.
     *
     * @param forum the forum's name
     * @param ballots those of its latest poll
     */
    public record Digest(Topic topic, String forum, long attendees, int ballots, List<ActionItem> actionItems) {}

    /** Returns the public topics of a scope that were under way at some time in a period, oldest first. */
    public Flux<Digest> underWay(Instant from, Instant until, Scope scope) {
        return sql.query(Topic.class, """
                select * from topic where not closed and opened_at < $2
                    and (status in ('open', 'decided') or status in ('done', 'dropped') and updated_at >= $1)
                    and ($3 or place_id is null or place_id = any($4) or further_place_ids && $4::bigint[])
                order by id""", from, until, scope.isEverywhere(), scope.ids())
                .concatMap(this::digest);
    }

    private Mono<Digest> digest(Topic topic) {
        return Mono.zip(
                        participants.of(topic.id(), Participant.Role.ATTENDEE).count(),
                        polls.ofTopic(topic.id())
                                .next()
                                .flatMap(polls::tally)
                                .map(tally -> tally.ballots().size())
                                .defaultIfEmpty(0),
                        topics.actionItems(topic.id()).collectList())
                .map(counts -> new Digest(
                        topic, notices.forums().nameOf(topic.forum()), counts.getT1(), counts.getT2(), counts.getT3()));
    }

    /** Returns the tickets behind mediations, which a report must keep to itself. */
    public Flux<TicketNumber> ticketsOfClosedTopics() {
        return sql.query(
                TicketNumber.class,
                "select ticket_number from topic_report join topic t on t.id = topic_id where t.closed");
    }
}
