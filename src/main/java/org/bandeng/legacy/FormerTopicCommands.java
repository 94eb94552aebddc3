package org.bandeng.legacy;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResponsibilityService;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.ticket.Actor;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes 撤回议题 from whoever proposed a topic, and 交办 from staff. */
@Component
@RequiredArgsConstructor
class FormerTopicCommands implements ChatFeature {

    static final String WITHDRAW = "topic-withdraw";
    static final String HAND_OUT = "topic-hand-out";

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicService service;
    private final MeetingService meetings;
    private final TopicNotifications notices;
    private final PollRepository polls;
    private final StaffRepository staff;
    private final ResponsibilityService responsibility;
    private final NotificationService notifications;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(WITHDRAW, this::withdraw), ChatCommand.of(HAND_OUT, this::handOut));
    }

    /** Without a number it means the resident's only proposal. */
    private Mono<Notice> withdraw(Arguments arguments, MessageContext context) {
        return topics.concerning(context.resident())
                .filter(topic -> topic.status() == Topic.Status.PROPOSED
                        && (arguments.number() == 0 || arguments.number() == topic.id()))
                .filterWhen(topic -> participants
                        .of(topic.id(), Participant.Role.PROPOSER)
                        .any(proposer -> context.sender().equals(proposer.residentId())))
                .collectList()
                .filter(own -> own.size() == 1)
                .map(own -> own.get(0).id())
                .delayUntil(id -> service.drop(id, notifications.text(Notice.of("proposal-withdrawn-reason"))))
                .map(id -> Notice.of("proposal-withdrawn").with("number", id));
    }

    /** The words become a resolution, which is read and handed out like one of a meeting. */
    private Mono<Notice> handOut(Arguments arguments, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(member -> topics.find(arguments.number())
                        .filter(topic -> !arguments.words().isBlank() && member.role() != StaffMember.Role.VIEWER)
                        .filterWhen(this::takesActionItems)
                        .filterWhen(topic -> member.id().equals(topic.convenorId())
                                ? Mono.just(true)
                                : responsibility.isResponsibleForAll(member, topic.area(), context.directory()))
                        .flatMap(topic -> topics.addEntry(topic.id(), TopicEntry.Kind.RESOLUTION, arguments.words())
                                .then(meetings.resolutions(topic, member))
                                .delayUntil(items -> service.decide(topic.id(), "", items, Actor.of(member))))
                        .map(items -> Notice.of("action-item-added").with("text", notices.line(items.get(0))))
                        .defaultIfEmpty(Notice.of("action-item-refused").with("number", arguments.number())));
    }

    /** Deciding would end a running meeting or poll, and hand out resolutions that wait for the convenor. */
    private Mono<Boolean> takesActionItems(Topic topic) {
        if (topic.closed() || topic.status() != Topic.Status.DECIDED || topic.chairId() != null) {
            return Mono.just(false);
        }
        return topics.entries(topic.id(), TopicEntry.Kind.RESOLUTION)
                .map(TopicEntry::id)
                .concatWith(polls.openOf(topic.id()).map(Poll::id))
                .hasElements()
                .map(waiting -> !waiting);
    }
}
