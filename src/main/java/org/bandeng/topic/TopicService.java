package org.bandeng.topic;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.topic.Topic.Status.DECIDED;
import static org.bandeng.topic.Topic.Status.DECLINED;
import static org.bandeng.topic.Topic.Status.DONE;
import static org.bandeng.topic.Topic.Status.DROPPED;
import static org.bandeng.topic.Topic.Status.OPEN;
import static org.bandeng.topic.Topic.Status.PROPOSED;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.poll.Tally;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes a topic from the proposal to the result. A method fails with a {@link ValidationException} if the topic is not at that step. */
@Service
@RequiredArgsConstructor
public class TopicService implements JobHandler {

    private static final String CLOSE_POLL = "poll-close";

    /** Nobody needs more words than these to be heard, and nobody can flood the public page. */
    private static final int MOST_COMMENTS = 5;

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final PollService pollService;
    private final PollRepository polls;
    private final PlannedTicketService plannedTickets;
    private final TicketService tickets;
    private final PlaceRepository places;
    private final SurveyService surveys;
    private final JobScheduler scheduler;
    private final ObjectProvider<PollListener> pollListeners;
    private final Clock clock;

    /** Stores what a resident wants to discuss. Only staff and the resident see it. */
    @Transactional
    public Mono<Topic> propose(ResidentId resident, Topic.Draft draft) {
        return topics.insert(draft, null)
                .delayUntil(topic -> participants.add(topic.id(), Participant.Role.PROPOSER, resident, ""));
    }
    /** Opens a topic. Its meeting and its poll, if given, share one notification. */
    @Transactional
    public Mono<Topic> open(
            Topic.Draft draft,
            StaffId convenor,
            List<Ticket> reports,
            Topic.@Nullable Meeting meeting,
            @Nullable Poll poll) {
        return topics.insert(draft, convenor)
                .delayUntil(topic -> topics.attach(topic.id(), reports))
                .delayUntil(topic -> invite(topic.id(), meeting, poll));
    }
    /** Changes what a topic is about. This makes a proposal public. */
    @Transactional
    public Mono<Void> describe(
            long id, Topic.Draft draft, StaffId convenor, Topic.@Nullable Meeting meeting, @Nullable Poll poll) {
        return topics.lock(id, PROPOSED, OPEN, DECIDED)
                .then(topics.describe(id, draft, convenor))
                .then(invite(id, meeting, poll));
    }
    /** Sets a meeting, opens a poll, or both, and notifies the residents once. */
    @Transactional
    public Mono<Void> invite(long id, Topic.@Nullable Meeting meeting, @Nullable Poll draft) {
        return topics.lock(id, OPEN, DECIDED).flatMap(before -> {
            boolean moved = meeting != null
                    && !(meeting.at().equals(before.meetingAt())
                            && meeting.venue().equals(before.venue()));
            return (moved
                            ? setMeeting(
                                    before,
                                    Objects.requireNonNull(meeting),
                                    draft != null && draft.audience() != Poll.Audience.MEETING)
                            : Mono.just(before))
                    .flatMap(topic -> Mono.justOrEmpty(draft)
                            .flatMap(poll -> pollService.open(id, poll))
                            .delayUntil(poll -> scheduler.schedule(CLOSE_POLL, poll.id(), poll.closesAt()))
                            .filter(poll -> poll.audience() != Poll.Audience.MEETING)
                            .map(poll -> notices.question(topic, poll))
                            .switchIfEmpty(Mono.just(notices.meeting(before, topic)
                                            .asking(ChatQuestion.opinion(
                                                    topic.closed()
                                                            ? NegotiationService.NEWS
                                                            : TopicNotifications.COMMENT,
                                                    topic.id(),
                                                    topic.title())))
                                    .filter(invitation -> moved))
                            .flatMap(notice -> notices.announce(topic, notice)));
        });
    }
    /**
     * A promise to come holds only for the time and place that it was given for. Those who gave one hear of the change even if the
     * topic's notifications are used up, or they would go there for nothing.
     */
    private Mono<Topic> setMeeting(Topic before, Topic.Meeting meeting, boolean withPoll) {
        return topics.setMeeting(before.id(), meeting)
                .delayUntil(topic -> participants
                        .excuseAll(before.id())
                        .collectList()
                        .filter(expected -> (!topic.mayNotify() || withPoll) && topic.awaitsMeeting(clock.instant()))
                        .flatMap(expected -> notifications.send(
                                Flux.fromIterable(expected),
                                notices.meeting(before, topic).expiringAt(meeting.at()))));
    }

    /** Makes a proposal public as it is. Any other topic stays unchanged. */
    public Mono<Void> takeUp(long id, StaffId convenor) {
        return topics.takeUp(id, convenor).then();
    }

    /** Notes what is new, and tells those whom the topic concerns. */
    @Transactional
    public Mono<Void> tell(long id, String note) {
        return topics.lock(id, OPEN, DECIDED)
                .delayUntil(topic ->
                        topics.addEntry(id, topic.closed() ? TopicEntry.Kind.MINUTES : TopicEntry.Kind.PROGRESS, note))
                .flatMap(topic -> notices.announce(
                        topic,
                        notices.notice(topic.closed() ? "negotiation-note" : "topic-note", topic)
                                .with("note", note)));
    }

    /** Closes a poll now; empty if it was closed before. */
    @Transactional
    public Mono<Tally> closePoll(long poll) {
        return polls.close(poll)
                .delayUntil(closed -> notifications.withdraw(TopicNotifications.VOTE, poll))
                .delayUntil(closed -> topics.forgetVoters(closed.topicId())
                        .then(topics.find(closed.topicId()))
                        .flatMap(topic -> notifications.eraseReplies("“" + topic.title() + "”")))
                .delayUntil(closed ->
                        Flux.fromStream(pollListeners.stream()).concatMap(listener -> listener.onClosed(closed)))
                .flatMap(polls::tally);
    }
    /** Adds a resident's words to the discussion and returns their id; empty if the resident has said enough. */
    @Transactional
    public Mono<Long> comment(long id, ResidentId resident, TopicEntry.Kind kind, String option, String words) {
        return topics.entries(id)
                .filter(entry -> resident.equals(entry.residentId()) && entry.kind() != TopicEntry.Kind.FEEDBACK)
                .count()
                .filter(count -> !words.isBlank() && (kind == TopicEntry.Kind.FEEDBACK || count < MOST_COMMENTS))
                .flatMap(count -> topics.addEntry(id, kind, resident, option, words, null));
    }
    /**
     * Records a resident's rating of a finished topic. It also answers the open surveys of their tickets in that topic.
     *
     * @return whether the rating has reopened one of these tickets
     */
    @Transactional
    public Mono<Boolean> rate(long id, ResidentId resident, int score, String words) {
        return participants
                .rate(id, resident, score)
                .then(comment(id, resident, TopicEntry.Kind.FEEDBACK, "", words))
                .then(topics.reports(id).collectList())
                .flatMapIterable(reports -> reports)
                .concatMap(number -> surveys.rateIfFinished(resident, number, score)
                        .delayUntil(
                                rated -> words.isBlank() ? Mono.empty() : surveys.addComment(resident, number, words)))
                .reduce(false, (reopened, rated) -> reopened || rated.reopened());
    }

    /**
     * Decides a topic, or adds action items to its decision. Each action item becomes a ticket. This ends the meeting.
     *
     * @param rule what was decided that is no task, such as opening hours; may be empty
     */
    @Transactional
    public Mono<Topic> decide(long id, String rule, List<ActionItem.Draft> actionItems, Actor actor) {
        require(!rule.isEmpty() || !actionItems.isEmpty(), "decision", "actionItem0");
        return topics.lock(id, OPEN, DECIDED)
                .delayUntil(topic -> polls.openOf(id)
                        .doOnNext(poll -> require(!poll.binding(), "poll-open", ""))
                        .flatMap(poll -> closePoll(poll.id())))
                .flatMap(topic -> {
                    // A form that is sent twice hands nothing out twice.
                    List<ActionItem.Draft> added = actionItems.stream()
                            .filter(actionItem -> !topic.decision().contains(notices.line(actionItem)))
                            .toList();
                    String decision = Stream.concat(
                                    (topic.decision() + "\n" + rule).lines(),
                                    added.stream().map(notices::line))
                            .filter(line -> !line.isBlank())
                            .distinct()
                            .collect(Collectors.joining("\n"));
                    return Flux.fromIterable(added)
                            .concatMap(actionItem -> handOut(topic, actionItem, actor))
                            .then(topics.fileResolutions(id))
                            .then(topics.setChair(id, null))
                            .then(topics.setDecision(id, DECIDED, decision))
                            .delayUntil(decided -> topic.status() == OPEN
                                    ? notices.announce(decided, notices.status(decided))
                                    : Mono.empty());
                });
    }

    /** Adds the result of a poll to the decision. A running meeting goes on, and its resolutions still wait. */
    @Transactional
    public Mono<Void> adopt(long id, String result) {
        return topics.lock(id, OPEN, DECIDED)
                .flatMap(topic -> topics.setDecision(id, DECIDED, (topic.decision() + "\n" + result).strip()))
                .flatMap(decided -> notices.announce(decided, notices.status(decided)));
    }

    private Mono<Void> handOut(Topic topic, ActionItem.Draft actionItem, Actor actor) {
        Notice wording = actionItem.owner().isEmpty()
                ? notices.notice("topic-action-item-summary", topic)
                : notices.notice("topic-action-item-followed-summary", topic).with("note", actionItem.owner());
        String summary = notifications.text(
                wording.with("text", actionItem.content()).with("due", ChineseDates.format(actionItem.dueOn())));
        return plannedTickets
                .open(
                        new PlannedTicketService.Plan(
                                notices.forums().nameOf(topic.forum()),
                                notifications.text(Notice.of("topic-action-item-title")),
                                summary,
                                topic.area(),
                                actionItem.assignee().id(),
                                actionItem.dueOn()),
                        actor)
                .flatMap(ticket -> topics.addActionItem(topic.id(), actionItem, ticket.number()));
    }
    /** Strikes an action item for a public reason, and withdraws its ticket. */
    @Transactional
    public Mono<Void> strike(long id, long ticket, String reason, StaffId staff) {
        return topics.actionItems(id)
                .filter(actionItem ->
                        actionItem.isOpen() && actionItem.ticketNumber().value() == ticket)
                .next()
                .map(ActionItem::ticketNumber)
                .delayUntil(number -> topics.strike(number, reason))
                .flatMap(number -> tickets.change(
                        number,
                        TicketCommand.of(TicketAction.WITHDRAW, Actor.staff(staff), reason)
                                .inPrivate()))
                .onErrorComplete(IllegalTicketActionException.class)
                .then();
    }
    /**
     * Publishes the result.
     *
     * @param solved those of its reports that the convenor says are solved; a mediation resolves each of its tickets that needs no photo and has no open subtask
     */
    @Transactional
    public Mono<Void> finish(long id, String result, List<Long> solved, StaffId staff) {
        return topics.find(id)
                .flatMap(topic -> topics.reports(id)
                        .filterWhen(
                                number -> topic.closed()
                                        ? plannedTickets.isResolvable(number, staff)
                                        : Mono.just(solved.contains(number.value())),
                                1)
                        .collectList()
                        // The result of a mediation is confidential.
                        .flatMap(numbers -> plannedTickets.resolve(
                                numbers,
                                staff,
                                topic.closed() ? notifications.text(Notice.of("negotiation-ticket-result")) : result)))
                .then(topics.lock(id, OPEN, DECIDED))
                .flatMap(topic -> end(topic, DONE, result))
                .flatMap(topic -> topic.closed() ? Mono.empty() : notices.announce(topic, notices.status(topic)));
    }
    /** Gives a topic up. Those who know of it are told why. */
    @Transactional
    public Mono<Void> drop(long id, String reason) {
        return topics.lock(id, PROPOSED, OPEN, DECIDED)
                .flatMap(topic -> end(topic, topic.status() == PROPOSED ? DECLINED : DROPPED, reason))
                .flatMap(topic -> topic.closed()
                        ? notices.announce(topic, notices.notice("negotiation-failed", topic))
                        : topic.notified() > 0
                                ? notices.announce(topic, notices.status(topic))
                                : notifications.send(
                                        participants.of(id).mapNotNull(Participant::residentId),
                                        notices.status(topic)));
    }

    private Mono<Topic> end(Topic topic, Topic.Status status, String result) {
        return topics.actionItems(topic.id())
                .doOnNext(actionItem -> require(!actionItem.isOpen(), "action-items-open", ""))
                .then(polls.openOf(topic.id()))
                .flatMap(poll -> closePoll(poll.id()))
                .then(topics.setResult(topic.id(), status, result));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                CLOSE_POLL,
                poll -> closePoll(poll)
                        .flatMap(tally -> topics.find(tally.poll().topicId())
                                .flatMap(topic -> notices.toConvenor(
                                        topic,
                                        notices.notice("poll-ended", topic).with("list", tally.lines())))));
    }
}
