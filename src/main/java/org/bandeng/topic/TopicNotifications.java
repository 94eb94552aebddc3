package org.bandeng.topic;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Words the notices of topics, and sends residents at most three of each public topic. */
@Component
@RequiredArgsConstructor
public class TopicNotifications {

    /** The chat command that takes votes. */
    public static final String VOTE = "poll";

    /** The chat command that takes an opinion. An invitation asks it. */
    public static final String COMMENT = "topic-comment";

    /** Names a message that asks nothing, and is the subject of the next words all the same. */
    public static final String NEWS = "topic-news";

    /** The chat command that the QR code of a poster runs. */
    public static final String POSTER = "topic-poster";

    private final NotificationService notifications;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicRatings ratings;
    private final PollRepository polls;
    private final TicketRepository tickets;
    private final PublishedDialogs dialogs;
    private final PublicAddress address;
    private final Clock clock;

    /** The forums as they are published now. */
    public Forums forums() {
        return dialogs.release().config(Forums.class);
    }
    /** A notice with the blanks that every topic has. */
    public Notice notice(String name, Topic topic) {
        Instant meeting = topic.meetingAt();
        boolean coming = topic.awaitsMeeting(clock.instant());
        Notice notice = Notice.of(name)
                .with("number", topic.id())
                .with("title", topic.title())
                .with("name", forums().nameOf(topic.forum()))
                .with("time", coming ? format(Objects.requireNonNull(meeting)) : "")
                .with("place", coming ? topic.venue() : "")
                .with("summary", topic.decision())
                .with("note", topic.result())
                .with(
                        "page",
                        address.get()
                                .map(here -> here + "/r/topics/" + topic.id())
                                .orElse(""));
        return topic.closed() ? notice.asConfidential() : notice;
    }
    /** The invitation to a meeting. If it was set before, it begins with what has changed. */
    Notice meeting(Topic before, Topic topic) {
        Instant former = before.awaitsMeeting(clock.instant()) ? before.meetingAt() : null;
        String changes = former == null
                ? ""
                : notifications.text(Notice.of("meeting-changed")
                        .with("time", former.equals(topic.meetingAt()) ? "" : format(former))
                        .with("place", before.venue().equals(topic.venue()) ? "" : before.venue()));
        return notice(topic.closed() ? "negotiation-meeting" : "topic-meeting", topic)
                .with("text", changes)
                .with(Notice.LEAD, changes);
    }

    /** The notice that asks a poll's question. */
    public Notice question(Topic topic, Poll poll) {
        String rules = notifications.text(
                        Notice.of(poll.audience() == Poll.Audience.HOMES ? "poll-by-home" : "poll-by-person"))
                + notifications.text(Notice.of(poll.named() ? "poll-named" : "poll-secret"));
        return notice(poll.multiple() ? "poll-multiple" : "poll-single", topic)
                .with("text", poll.question())
                .with("due", format(poll.closesAt()))
                .with("note", rules)
                .with(
                        NotificationTexts.KIND,
                        poll.binding() ? "vote" : poll.audience().name().toLowerCase(Locale.ROOT))
                .asking(questionOf(poll));
    }

    /** Words an open poll for a poster. */
    public String posterText(Topic topic, Poll poll) {
        return notifications.text(Notice.of("poster-poll")
                .with("text", poll.question().equals(topic.title()) ? "" : poll.question())
                .with("due", format(poll.closesAt()))
                .asking(questionOf(poll)));
    }

    /** Words the coming meeting for a poster; empty if there is none. */
    public String posterMeeting(Topic topic) {
        return notifications.text(notice("poster-meeting", topic));
    }

    /** The line that shows an offer to the parties. */
    public static Notice lineOf(TopicEntry offer) {
        return Notice.of("negotiation-offer-line")
                .with("name", offer.author())
                .with("count", offer.round())
                .with("text", offer.content());
    }

    public static ChatQuestion newsOf(Topic topic) {
        return ChatQuestion.of(ChatQuestion.Type.NONE, NEWS, topic.id()).withContext(topic.keywords());
    }

    public static ChatQuestion questionOf(Poll poll) {
        return ChatQuestion.of(
                        poll.multiple() ? ChatQuestion.Type.MULTIPLE_CHOICE : ChatQuestion.Type.SINGLE_CHOICE,
                        VOTE,
                        poll.id())
                .withContext(poll.question())
                .withOptions(IntStream.range(0, poll.options().size())
                        .mapToObj(i ->
                                ChatQuestion.Option.of(i + 1L, poll.options().get(i)))
                        .toList());
    }
    /** The notice that says where a topic stands. What was decided and done asks for a mark. */
    public Notice status(Topic topic) {
        if (topic.status() == Topic.Status.DONE
                && !topic.closed()
                && !topic.decision().isEmpty()) {
            return notice("topic-carried-out", topic)
                    .asking(ChatQuestion.of(ChatQuestion.Type.RATING, "topic-rating", topic.id())
                            .withContext(topic.keywords()));
        }
        return notice("topic-" + topic.status().name().toLowerCase(Locale.ROOT), topic);
    }
    /** Notifies everybody whom the topic concerns, unless its three notifications are used up. Reporters come first. */
    Mono<Void> announce(Topic topic, Notice news) {
        Notice notice = news.question() == null && !topic.closed() ? news.asking(newsOf(topic)) : news;
        if (topic.closed()) {
            return notifications
                    .send(participants.of(topic.id()).mapNotNull(Participant::residentId), notice)
                    .thenMany(participants.colleaguesWithoutLogin(topic.id()))
                    .concatMap(colleague -> notifications.sendToStaff(colleague.id(), notice))
                    .then();
        }
        if (!topic.mayNotify()) {
            return Mono.empty();
        }
        Notice dated = notice.name().equals("topic-meeting") ? notice.expiringAt(topic.meetingAt()) : notice;
        Mono<Void> toEverybody = broadcast(topic, dated);
        // What only a sample was asked concerns only them, until somebody meets or decides.
        return topics.countNotification(topic.id())
                .thenMany(polls.ofTopic(topic.id()))
                .next()
                .filter(poll -> poll.audience() == Poll.Audience.SAMPLE
                        && (notice.name().startsWith(VOTE)
                                || topic.meetingAt() == null && topic.decision().isEmpty()))
                .map(poll -> notifications.send(polls.sample(poll), notice))
                .defaultIfEmpty(toEverybody)
                .flatMap(sending -> sending);
    }
    /** Those whom their ticket asks for a rating get the result without the question. */
    private Mono<Void> broadcast(Topic topic, Notice notice) {
        return ratings.askedByTicket(topic)
                .collectList()
                .delayUntil(asked -> asked.isEmpty()
                        ? Mono.empty()
                        : notifications.send(asked, notice("topic-done", topic).asking(newsOf(topic))))
                .flatMap(asked -> involved(topic)
                        .filter(each -> !asked.contains(each))
                        .collectList()
                        .flatMap(first -> notifications.broadcast(topic.area(), first, List.of(), asked, notice)));
    }
    /** The reporters and the participants of a topic. */
    private Flux<ResidentId> involved(Topic topic) {
        return topics.reports(topic.id())
                .concatMap(tickets::byNumber)
                .concatMap(tickets::reportersOf)
                .concatWith(participants.of(topic.id()).mapNotNull(Participant::residentId))
                .distinct();
    }
    /** Tells the convenor in WeChat, with a link into the inbox. */
    public Mono<Void> toConvenor(Topic topic, Notice notice) {
        return notifications
                .sendToStaff(topic.convenorId(), notice.with("page", inboxPage(topic)))
                .then();
    }

    /** Returns the address of the topic in the inbox; empty without a public address. */
    public String inboxPage(Topic topic) {
        return address.get().map(here -> here + "/inbox/topics/" + topic.id()).orElse("");
    }

    public String format(Instant time) {
        return ChineseDates.format(LocalDateTime.ofInstant(time, clock.getZone()));
    }

    /** Words an action item as residents read it. */
    public String line(ActionItem.Draft actionItem) {
        return notifications.text(
                Notice.of(actionItem.owner().isEmpty() ? "topic-action-item-line" : "topic-action-item-followed-line")
                        .with("note", PersonalData.mask(actionItem.owner()))
                        .with("text", PersonalData.mask(actionItem.content()))
                        .with("name", actionItem.assignee().name())
                        .with("due", ChineseDates.format(actionItem.dueOn())));
    }
    /** Whether a resident lives where the topic applies, has reported its problem, or takes part. */
    public Mono<Boolean> concerns(Topic topic, Resident resident, PlaceDirectory directory) {
        return topic.area().contains(resident.home(), directory)
                ? Mono.just(true)
                : involved(topic).hasElement(resident.id());
    }
}
