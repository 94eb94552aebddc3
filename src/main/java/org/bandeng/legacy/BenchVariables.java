package org.bandeng.legacy;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Gives the first release's scripts their variables {@code topic.…} and {@code ballot.…}. */
@Component
@RequiredArgsConstructor
class BenchVariables {

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final PollRepository polls;
    private final TopicNotifications notices;
    private final NotificationService notifications;

    /** Only its proposer reads the title of a proposal, because it is not public before staff have read it. */
    Mono<Map<String, String>> of(long id, ResidentId reader) {
        return topics.find(id)
                .flatMap(topic -> Mono.zip(
                                participants.find(id, reader).hasElement(),
                                topics.entries(id, TopicEntry.Kind.FOR).count(),
                                polls.openOf(id).map(poll -> of(topic, poll)).defaultIfEmpty(Map.of()))
                        .map(found -> {
                            boolean shown = topic.isPublic() || found.getT1();
                            Map<String, String> values = new HashMap<>(found.getT3());
                            values.put("topic.number", String.valueOf(id));
                            values.put("topic.title", shown ? topic.title() : String.valueOf(id));
                            values.put("topic.forum", notices.forums().nameOf(topic.forum()));
                            values.put("topic.line", shown ? line(topic) : "");
                            values.put("topic.supports", String.valueOf(found.getT2()));
                            values.put("topic.missing", "0");
                            return values;
                        }));
    }

    private Map<String, String> of(Topic topic, Poll poll) {
        Map<String, String> facts =
                notifications.render(notices.question(topic, poll)).notice().facts();
        return Map.of(
                "ballot.options", facts.getOrDefault("options", ""),
                "ballot.until", facts.getOrDefault("due", ""),
                "ballot.kind", facts.getOrDefault("note", ""),
                "ballot.how",
                        notifications.text(
                                notices.notice(poll.multiple() ? "former-how-multiple" : "former-how", topic)),
                "ballot.receipt", notifications.text(Notice.of("former-no-receipt")));
    }

    String choice(Poll poll, List<Integer> options) {
        return options.isEmpty() ? FormerVote.ABSTENTION : String.join("、", poll.captions(options));
    }

    String line(Topic topic) {
        String status = notifications.text(
                notices.notice("former-status-" + topic.status().name().toLowerCase(Locale.ROOT), topic));
        return notifications.text(notices.notice("former-topic-line", topic).with("text", status));
    }
}
