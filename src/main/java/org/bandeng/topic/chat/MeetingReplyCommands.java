package org.bandeng.topic.chat;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets residents say whether they will come to a meeting. The invitation's own question takes an opinion or a vote, so these
 * replies are phrases: the notices {@code COMMAND-words} list them.
 */
@Component
@RequiredArgsConstructor
class MeetingReplyCommands implements ChatFeature {

    /** Takes one of the two answers that the bot has offered. */
    static final String ATTENDANCE = "topic-attendance";

    /** People arrive up to this long before a meeting. */
    private static final Duration GATHERING = Duration.ofMinutes(30);

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final PollRepository polls;
    private final TopicNotifications notices;
    private final FeatureQuestions questions;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned(
                        "meeting-coming",
                        (arguments, context) -> justInvitedTo(context)
                                .switchIfEmpty(comingMeetings(context).next())
                                .flatMap(topic -> accept(topic, context))
                                .defaultIfEmpty(Notice.of("meeting-none"))),
                // 我来 may answer anything, so it counts only right after the invitation.
                ChatCommand.learned(
                        "meeting-yes",
                        (arguments, context) -> justInvitedTo(context).flatMap(topic -> accept(topic, context))),
                ChatCommand.learned(
                        "meeting-not-coming",
                        (arguments, context) -> invitedOrExpected(context)
                                .flatMap(topic -> decline(topic, context))
                                .defaultIfEmpty(Notice.of("meeting-not-expected"))),
                ChatCommand.learned("cannot-come", (arguments, context) -> cannotCome(arguments.words(), context)),
                ChatCommand.of(
                        ATTENDANCE,
                        (arguments, context) -> topics.find(arguments.number())
                                .filter(this::takesReplies)
                                .filterWhen(topic -> notices.concerns(topic, context.resident(), context.directory()))
                                .flatMap(topic -> switch (arguments.option()) {
                                    case 1 -> accept(topic, context);
                                    case 2 -> decline(topic, context);
                                    default ->
                                        Mono.just(notices.notice("meeting-undecided", topic)
                                                .asking(TopicNotifications.newsOf(topic)));
                                })),
                ChatCommand.learned(
                        "meeting-no",
                        (arguments, context) -> justInvitedTo(context).flatMap(topic -> decline(topic, context))));
    }

    private Mono<Notice> accept(Topic topic, MessageContext context) {
        return participants
                .add(topic.id(), Participant.Role.EXPECTED, context.sender(), context.homeName())
                .thenReturn(notices.notice("meeting-expected", topic).asking(TopicNotifications.newsOf(topic)));
    }

    /** Only a listed phrase declines. The model's guess is asked about. */
    private Mono<Notice> cannotCome(String words, MessageContext context) {
        return invitedOrExpected(context)
                .flatMap(topic -> context.release().notices().isListed("cannot-come", words)
                        ? decline(topic, context)
                        : Mono.just(question("meeting-ask", topic)));
    }

    private Mono<Topic> invitedOrExpected(MessageContext context) {
        return justInvitedTo(context)
                .switchIfEmpty(comingMeetings(context)
                        .filterWhen(topic -> isExpected(topic, context))
                        .next());
    }

    private Mono<Boolean> isExpected(Topic topic, MessageContext context) {
        return participants
                .of(topic.id(), Participant.Role.EXPECTED)
                .any(each -> context.sender().equals(each.residentId()));
    }

    /**
     * Offers the two answers after words that may have been one. Returns empty if there is no reason to ask.
     *
     * @param opinion whether the words are about the matter itself
     */
    Mono<Notice> ask(Topic topic, String words, boolean opinion, MessageContext context) {
        boolean gathering = topic.meets(clock.instant())
                && !topic.awaitsMeeting(clock.instant().plus(GATHERING));
        if (topic.chairId() != null || (gathering && !mayAnswer(topic, words, context))) {
            // The words may be an arrival.
            return participants
                    .of(topic.id(), Participant.Role.ATTENDEE)
                    .all(each -> !context.sender().equals(each.residentId()))
                    .filter(absent -> absent && !opinion)
                    .map(any ->
                            notices.notice("meeting-noted-running", topic).asking(TopicNotifications.newsOf(topic)));
        }
        return isExpected(topic, context)
                .filter(any -> takesReplies(topic))
                .flatMap(expected -> mayBeReply(topic, words, opinion, context)
                        .filter(Boolean::booleanValue)
                        .map(any -> question(expected ? "meeting-noted-expected" : "meeting-noted-ask", topic)));
    }

    private Mono<Boolean> mayBeReply(Topic topic, String words, boolean opinion, MessageContext context) {
        return mayAnswer(topic, words, context)
                ? Mono.just(true)
                : questions
                        .justAsked(context)
                        .all(asked -> !asked.command().equals(ATTENDANCE))
                        .map(first -> first && !opinion);
    }

    /** Returns whether the words hold one of the phrases that answer an invitation. */
    boolean mayAnswer(Topic topic, String words, MessageContext context) {
        return takesReplies(topic)
                && Stream.of("meeting-yes", "meeting-no", "meeting-open")
                        .anyMatch(
                                list -> context.release().notices().words(list).occursIn(words));
    }

    private Notice question(String name, Topic topic) {
        return notices.notice(name, topic)
                .asking(ChatQuestion.choice(ATTENDANCE, topic.id())
                        .withContext(topic.keywords())
                        .asFollowUp());
    }

    private Mono<Notice> decline(Topic topic, MessageContext context) {
        return participants
                .excuse(topic.id(), context.sender())
                .thenReturn(notices.notice("meeting-excused", topic).asking(TopicNotifications.newsOf(topic)));
    }

    /** Returns the meetings that the resident may come to, the next one first. */
    private Flux<Topic> comingMeetings(MessageContext context) {
        return topics.concerning(context.resident())
                .filter(this::takesReplies)
                .sort(Comparator.comparing(topic -> Objects.requireNonNull(topic.meetingAt())));
    }

    /** Finds the topic that the last message was about. */
    private Mono<Topic> justInvitedTo(MessageContext context) {
        return questions
                .justAsked(context)
                .concatMap(asked -> switch (asked.command()) {
                    case TopicNotifications.COMMENT, TopicNotifications.NEWS, TopicCommands.OPINION, ATTENDANCE ->
                        Mono.just(asked.subject());
                    case TopicNotifications.VOTE, PollCommands.CONFIRM ->
                        polls.find(asked.subject()).map(Poll::topicId);
                    case TopicCommands.NOT_MEANT ->
                        topics.entry(asked.subject()).map(TopicEntry::topicId);
                    default -> Mono.<Long>empty();
                })
                .concatMap(topics::find)
                .filter(this::takesReplies)
                .next();
    }

    private boolean takesReplies(Topic topic) {
        return topic.isPublic() && topic.awaitsMeeting(clock.instant());
    }
}
