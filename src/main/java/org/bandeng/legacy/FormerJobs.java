package org.bandeng.legacy;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.data.JobHandler;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Resumes what the first release was doing when it was stopped. A migration schedules these jobs. That release stored no text
 * with a waiting broadcast, so residents hear where its subject stands now.
 */
@Component
@RequiredArgsConstructor
class FormerJobs implements JobHandler {

    private final TopicRepository topics;
    private final TopicNotifications topicNotices;
    private final MeetingService meetings;
    private final PollRepository polls;
    private final ActivityRepository activities;
    private final ActivityNotices activityNotices;
    private final NotificationService notifications;
    private final Clock clock;

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                "former-meeting", this::resumeMeeting,
                "former-topic-news",
                        id -> topics.find(id).filter(Topic::isPublic).flatMap(this::announce),
                "former-activity-news", id -> activities.find(id).flatMap(this::announce));
    }

    private Mono<Void> resumeMeeting(long id) {
        return topics.find(id)
                .filter(Topic::isActive)
                .mapNotNull(Topic::chairId)
                .flatMap(chair -> meetings.start(id, chair).flatMap(notice -> notifications.sendToStaff(chair, notice)))
                .then();
    }

    private Mono<Void> announce(Topic topic) {
        Mono<Poll> latest = polls.ofTopic(topic.id()).next();
        return latest.flatMap(poll -> news(topic, poll))
                .switchIfEmpty(Mono.fromSupplier(() -> news(topic)))
                .flatMap(news -> latest.filter(poll -> poll.audience() == Poll.Audience.SAMPLE)
                        .map(poll -> notifications.send(polls.sample(poll), news))
                        .defaultIfEmpty(notifications.broadcast(topic.area(), List.of(), List.of(), List.of(), news))
                        .flatMap(sending -> sending));
    }

    /** The counts are all the news there is about a questionnaire that has ended. */
    private Mono<Notice> news(Topic topic, Poll poll) {
        if (!poll.closed()) {
            return Mono.just(topicNotices.question(topic, poll));
        }
        return polls.tally(poll)
                .filter(tally ->
                        topic.status() == Topic.Status.DONE && topic.result().isEmpty())
                .map(tally -> topicNotices.status(topic).with("note", tally.lines()));
    }

    /** A topic that was scheduled without a meeting has its time and place as one text. */
    private Notice news(Topic topic) {
        Instant meeting = topic.meetingAt();
        if (meeting != null && meeting.isAfter(clock.instant()) && topic.isActive()) {
            return topicNotices.notice("topic-meeting", topic).expiringAt(meeting);
        }
        return topicNotices
                .status(topic)
                .with("list", meeting == null && topic.status() == Topic.Status.OPEN ? topic.venue() : "");
    }

    /** The migration has made the outcome of works the last line of their progress. */
    private Mono<Void> announce(Activity activity) {
        boolean open = activity.status() == Activity.Status.OPEN;
        if (open ? activity.endsAt().isBefore(clock.instant()) : activity.kind() != Activity.Kind.WORKS) {
            return Mono.empty();
        }
        Notice news = open
                ? activityNotices.invitation(activity)
                : activityNotices
                        .notice(
                                activity.status() == Activity.Status.DONE ? "activity-done" : "activity-cancelled",
                                activity)
                        .with(
                                "note",
                                activity.progress()
                                        .substring(activity.progress().lastIndexOf('\n') + 1));
        return notifications.broadcast(activity.placeId(), List.of(), news);
    }
}
