package org.bandeng.topic.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRatings;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Says where a public topic stands. */
@Component
@RequiredArgsConstructor
class TopicStates {

    private final TopicRepository topics;
    private final PollRepository polls;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final TopicRatings ratings;
    private final Clock clock;

    /** Returns the full notice of the topic's status. It asks for no rating that the resident has given, here or on a ticket. */
    Mono<Notice> status(Topic topic, ResidentId resident) {
        Notice status = notices.status(topic);
        ChatQuestion news = TopicNotifications.newsOf(topic);
        if (topic.status() == Topic.Status.OPEN) {
            return Mono.just(status.asking(ChatQuestion.of(ChatQuestion.Type.NONE, TopicCommands.OPINION, topic.id())
                    .withContext(topic.keywords())));
        }
        return status.question() == null
                ? Mono.just(status.asking(news))
                : ratings.scoreOf(topic, resident)
                        .map(given -> notices.notice("topic-done", topic).asking(news))
                        .defaultIfEmpty(status);
    }

    /** Returns two lines: what holds now, and what comes next. */
    Mono<String> of(Topic topic) {
        return present(topic)
                .flatMap(present -> poll(topic)
                        .map(poll -> Stream.of(present, meeting(topic) + poll)
                                .filter(line -> !line.isEmpty())
                                .collect(Collectors.joining("\n"))));
    }

    private Mono<String> present(Topic topic) {
        String name = switch (topic.status()) {
            case DECIDED -> "topic-state-decided";
            case DONE -> topic.decision().isEmpty() ? "topic-state-done" : "topic-state-carried-out";
            case DROPPED -> "topic-dropped";
            default -> "topic-state-open";
        };
        return topics.actionItems(topic.id())
                .collectList()
                .map(items -> notifications.text(notices.notice(name, topic)
                        .with(
                                "summary",
                                topic.decision()
                                        .lines()
                                        .map(line -> withProgress(line, items).replaceFirst("。$", ""))
                                        .collect(Collectors.joining("；")))));
    }

    /** The decision's text still promises what was struck since. */
    private String withProgress(String line, List<ActionItem> items) {
        return items.stream()
                .filter(item -> !item.isOpen() && line.startsWith(item.publicContent() + "（"))
                .findFirst()
                .map(item -> notifications.text(Notice.of("topic-state-item-" + item.state(LocalDate.now(clock)))
                        .with("text", item.publicContent())))
                .orElse(line);
    }

    /** Whoever is late still needs the place. */
    private String meeting(Topic topic) {
        boolean coming = topic.awaitsMeeting(clock.instant());
        if (topic.venue().isEmpty() || topic.meetingAt() == null || !(coming || topic.status() == Topic.Status.OPEN)) {
            return "";
        }
        return notifications.text(Notice.of(coming ? "topic-state-meeting" : "topic-state-met")
                .with("time", notices.format(Objects.requireNonNull(topic.meetingAt())))
                .with("place", topic.venue()));
    }

    private Mono<String> poll(Topic topic) {
        return polls.ofTopic(topic.id())
                .next()
                .filter(poll -> poll.closed() ? topic.decision().isEmpty() : poll.audience() != Poll.Audience.MEETING)
                .flatMap(poll -> poll.closed()
                        ? polls.tally(poll)
                                .map(tally ->
                                        Notice.of("topic-state-counted").with("text", String.join("，", tally.lines())))
                        : Mono.just(notices.question(topic, poll))
                                .map(asked -> Notice.of("topic-state-poll")
                                        .with("due", notices.format(poll.closesAt()))
                                        .with("note", asked.facts().getOrDefault("note", ""))))
                .map(notifications::text)
                .defaultIfEmpty("");
    }
}
