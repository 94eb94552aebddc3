package org.bandeng.legacy;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.legacy.FormerRemarkRepository.Line;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Actor;
import org.bandeng.topic.MeetingLines;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Carries out the {@link FormerMeetingWords}. A remark or an option is a numbered line of the minutes, and its outcome is written
 * after its words. If a command does nothing, the message is dictated like any other.
 */
@Component
@RequiredArgsConstructor
class FormerMeetingCommands implements ChatFeature {

    static final String REMARK = "remark-add";
    static final String OPTION = "remark-option";
    static final String HANDS = "remark-hands";
    static final String ANSWER = "remark-answer";
    static final String TICKET = "remark-ticket";
    static final String TOPIC = "remark-topic";
    static final String END = "remark-end";
    static final String UNCLEAR = "remark-unclear";

    /** Who said it, as in 张阿姨：灯太暗. */
    private static final Pattern SPEAKER = Pattern.compile("^[^：:，,。]{1,10}[：:]\\s*");

    private static final Pattern YES = Pattern.compile("(?:赞成|(?<!不)同意|支持)[\\s:：]*+([0-9]{1,3})");
    private static final Pattern NO = Pattern.compile("(?:反对|不同意)[\\s:：]*+([0-9]{1,3})");
    private static final Pattern NEITHER = Pattern.compile("弃权[\\s:：]*+([0-9]{1,3})");

    private final FormerRemarkRepository remarks;
    private final TopicRepository topics;
    private final TopicService service;
    private final MeetingService meetings;
    private final TopicNotifications notices;
    private final StaffRepository staff;
    private final NotificationService notifications;

    /** A running meeting of a public topic. */
    record Meeting(Topic topic, StaffMember chair) {}

    /** What the chair has sent. */
    private record Said(Topic topic, StaffMember chair, long number, String words) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                command(REMARK, said -> add(said, FormerRemarkRepository.REMARK, "former-remark")),
                command(OPTION, said -> add(said, FormerRemarkRepository.OPTION, "former-option")),
                command(HANDS, this::countHands),
                command(ANSWER, said -> settle(said, line -> answer(said, line))),
                command(TICKET, said -> settle(said, line -> openTicket(said, line))),
                command(TOPIC, said -> settle(said, line -> openTopic(said, line))),
                command(END, this::remind),
                command(UNCLEAR, said -> Mono.just(Notice.of("former-remark-how"))));
    }

    /** Returns the meeting that the sender chairs; empty if there is none. */
    Mono<Meeting> meetingOf(MessageContext context) {
        return chaired(context).filter(meeting -> !meeting.topic.closed());
    }

    private Mono<Meeting> chaired(MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(chair -> topics.meetingToday()
                        .filter(topic -> chair.id().equals(topic.chairId()))
                        .next()
                        .map(topic -> new Meeting(topic, chair)));
    }

    /** Nothing of a mediation may become a ticket or a public topic, so there every line is only dictated. */
    private ChatCommand command(String name, Function<Said, Mono<Notice>> action) {
        return ChatCommand.of(
                name,
                (arguments, context) -> chaired(context)
                        .map(meeting -> meeting.topic.closed()
                                ? Mono.<Notice>empty()
                                : action.apply(
                                        new Said(meeting.topic, meeting.chair, arguments.number(), arguments.words())))
                        .defaultIfEmpty(Mono.just(Notice.of("former-no-meeting")))
                        .flatMap(reply -> reply),
                CONFIDENTIAL);
    }

    private Mono<Notice> add(Said said, String kind, String notice) {
        return topics.addEntry(said.topic.id(), TopicEntry.Kind.MINUTES, said.words)
                .flatMap(entry -> remarks.add(said.topic.id(), kind, entry))
                .map(position -> Notice.of(notice).with("number", position).with("text", said.words));
    }

    /** The last count stays. It is no vote in the topic's poll, which has options of its own. */
    private Mono<Notice> countHands(Said said) {
        String hands = notifications.text(Notice.of("former-hands")
                .with("count", count(YES, said.words))
                .with("number", count(NO, said.words))
                .with("text", count(NEITHER, said.words)));
        return numbered(said, FormerRemarkRepository.OPTION)
                .delayUntil(option -> topics.rewriteEntry(option.entry(), option.words() + "：" + hands))
                .map(option ->
                        notice("former-option-hands", said, option.words()).with("list", hands))
                .defaultIfEmpty(notice("former-no-option", said, ""));
    }

    private static String count(Pattern stance, String words) {
        Matcher found = stance.matcher(words);
        return found.find() ? found.group(1) : "0";
    }

    private Mono<Notice> settle(Said said, Function<Line, Mono<Notice>> outcome) {
        return numbered(said, FormerRemarkRepository.REMARK)
                .filter(line -> !line.settled())
                .flatMap(outcome)
                .defaultIfEmpty(notice("former-no-remark", said, ""));
    }

    private Mono<Line> numbered(Said said, String kind) {
        return remarks.lines(said.topic.id(), kind)
                .filter(line -> line.position() == said.number)
                .next();
    }

    private Mono<Notice> answer(Said said, Line line) {
        return writeOutcome(line, said.words).thenReturn(notice("former-remark-answered", said, said.words));
    }

    private Mono<Notice> openTicket(Said said, Line line) {
        return topics.entry(line.entry())
                .flatMap(entry -> meetings.report(said.topic, entry, Actor.of(said.chair), false))
                .map(ticket ->
                        notice("former-remark-ticket", said, ticket.number()).with("name", ticket.office()));
    }

    /** Everybody reads the topic, so it does not say whose remark it was. */
    private Mono<Notice> openTopic(Said said, Line line) {
        String words = SPEAKER.matcher(line.words()).replaceFirst("");
        String title = MeetingLines.title(words);
        Topic.Draft draft = new Topic.Draft(said.topic.forum(), false, title, "", said.topic.area());
        return title.isEmpty()
                ? Mono.just(Notice.of("former-remark-how"))
                : service.open(draft, said.chair.id(), List.of(), null, null)
                        .delayUntil(topic ->
                                writeOutcome(line, notifications.text(notices.notice("former-became-topic", topic))))
                        .map(topic -> notice("former-remark-topic", said, topic.id())
                                .with("name", notices.forums().nameOf(topic.forum())));
    }

    private Mono<Void> writeOutcome(Line line, String outcome) {
        return topics.rewriteEntry(line.entry(), line.words() + " → " + outcome);
    }

    /** A chair who never knew that release may also write 记一下, so a second 散会 ends the meeting. */
    private Mono<Notice> remind(Said said) {
        return remarks.lines(said.topic.id(), FormerRemarkRepository.REMARK)
                .filter(line -> !line.settled() && !line.reminded())
                .map(line -> line.position() + ". " + line.words())
                .collectList()
                .filter(open -> !open.isEmpty())
                .delayUntil(open -> remarks.markReminded(said.topic.id()))
                .map(open -> Notice.of("former-remarks-open")
                        .with("count", open.size())
                        .with("list", open));
    }

    private static Notice notice(String name, Said said, Object text) {
        return Notice.of(name).with("number", said.number).with("text", text);
    }
}
