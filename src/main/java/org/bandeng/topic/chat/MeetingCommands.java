package org.bandeng.topic.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.conversation.command.ChatCommand.Flag.PICTURES;
import static org.bandeng.conversation.command.ChatCommand.Flag.SCANNED;
import static org.bandeng.topic.Participant.Role.ATTENDEE;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResponsibilityService;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.data.ValidationException;
import org.bandeng.interpreter.OpenQuestion.Recency;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.ticket.Actor;
import org.bandeng.topic.Forum;
import org.bandeng.topic.MeetingLines;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets staff hold a meeting in the chat, and residents sign in. */
@Component
@RequiredArgsConstructor
class MeetingCommands implements ChatFeature {

    private static final Pattern ENDS =
            Pattern.compile("(?:好了?|那|今天|我们|就到这[里儿]?|[,，\\s]){0,6}(?:散会|就到这[里儿]?|会议?(?:结束|开完)|结束会议|开完会?)[了吧啦]?[。!！]?");
    private static final Pattern UNDOES =
            Pattern.compile("(?:删掉|删除|撤回|去掉)(?:上|刚才那?)一?[条句]|(?:上|刚才那?)一?[条句](?:不算|不要记|别记|删掉|删了|[写记说]错了)");
    private static final Pattern REPORTS = Pattern.compile("(?:这[条个件]事?)?给?(?:立个?单|派个?单|开个?工?单|报修|是急事)(?:一下)?[吧。]?");
    private static final Pattern GUESTS =
            Pattern.compile("(?:签到|到会|到场|来)(?:的人?有|的|了|人员)?[:：\\s]+(.+)|(?:今天来了|(?:到会|到场|来)的人?还?有)(.+)");

    /** Takes the chair's answer to whether a poll ends early. */
    private static final String CLOSE_POLL = "topic-close-poll";

    private final MeetingService meetings;
    private final TopicService service;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final PollRepository polls;
    private final PollService pollService;
    private final StaffRepository staff;
    private final ResponsibilityService responsibility;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned("meeting-open", this::start),
                ChatCommand.of(MeetingService.MINUTES, this::minutes, CONFIDENTIAL, PICTURES),
                ChatCommand.of(CLOSE_POLL, this::closePoll),
                ChatCommand.of(
                        "meeting",
                        (arguments, context) -> signIn(
                                        topics.find(arguments.number()).flux(), context)
                                .defaultIfEmpty(Notice.of("meeting-not-now")),
                        SCANNED),
                ChatCommand.learned(
                        "sign-in",
                        (arguments, context) -> signIn(
                                topics.meetingToday()
                                        .filter(topic -> context.home() == null
                                                || topic.area()
                                                        .contains(
                                                                context.resident()
                                                                        .home(),
                                                                context.directory()))
                                        // Before the meeting, the model takes 我七点到 for an arrival.
                                        .filter(topic -> topic.chairId() != null
                                                || !topic.awaitsMeeting(clock.instant())
                                                || context.release().notices().isListed("sign-in", arguments.words())),
                                context)));
    }

    private Mono<Notice> signIn(Flux<Topic> candidates, MessageContext context) {
        return candidates
                .filter(topic -> topic.isPublic() && topic.meets(clock.instant()))
                .next()
                .flatMap(topic -> participants
                        .add(topic.id(), ATTENDEE, context.sender(), context.homeName())
                        .then(counting("meeting-signed-in", topic))
                        .map(reply -> reply.asking(TopicNotifications.newsOf(topic))));
    }

    private Mono<Notice> counting(String notice, Topic topic) {
        return participants
                .of(topic.id(), ATTENDEE)
                .count()
                .map(count -> notices.notice(notice, topic).with("count", count));
    }
    /** 开会 opens today's meeting. 在5号楼开板凳会，商量空花廊怎么用 opens a topic too. */
    private Mono<Notice> start(Arguments arguments, MessageContext context) {
        String words = arguments.words();

        String subject = words.replaceFirst(
                "^.*?开.*?会(?:客厅|议)?[了吧啦]?[:：,，\\s]*(?:\\S{1,12}(?:楼|栋|单元)[,，\\s]+)?(?:商量|讨论|议一议|说说)?(?:一下)?", "");
        Optional<Place> place = context.placeIn(words.substring(0, words.length() - subject.length()))
                .or(() -> context.placeIn(subject));
        return staff.findByResident(context.sender())
                .filter(member -> member.role() != StaffMember.Role.VIEWER)
                .flatMap(chair -> topics.meetingToday()
                        .filter(topic -> topic.chairId() == null
                                && (subject.isEmpty() || topic.title().contains(subject))
                                && place.map(named -> topic.area().contains(named.id(), context.directory()))
                                        .orElse(true))
                        .filterWhen(topic -> mayChair(chair, topic, context))
                        .sort(Comparator.comparing(topic -> !chair.id().equals(topic.convenorId())))
                        .next()
                        .switchIfEmpty(Mono.justOrEmpty(place)
                                .filter(named -> !subject.isEmpty())
                                .flatMap(named -> open(words, subject, named, chair, context)))
                        .flatMap(topic -> meetings.start(topic.id(), chair.id()))
                        .defaultIfEmpty(Notice.of("meeting-where")));
    }

    private Mono<Boolean> mayChair(StaffMember member, Topic topic, MessageContext context) {
        return member.id().equals(topic.convenorId())
                ? Mono.just(true)
                : responsibility
                        .isResponsibleForAll(member, topic.area(), context.directory())
                        .map(has -> has && !topic.closed());
    }

    private Mono<Topic> open(String words, String subject, Place place, StaffMember chair, MessageContext context) {
        Forum forum = notices.forums().all().stream()
                .filter(each -> words.contains(each.name()))
                .findFirst()
                .orElse(notices.forums()
                        .forPlace(
                                place.kind() == Place.Kind.SPOT
                                        ? context.directory().compoundOf(place)
                                        : place));
        PlaceId area = forum.areaAround(
                place.kind() == Place.Kind.SPOT ? context.directory().compoundOf(place) : place, context.directory());
        return responsibility
                .isResponsible(chair, area, context.directory())
                .filter(has -> has)
                .flatMap(has -> service.open(
                        new Topic.Draft(forum.id(), false, area, MeetingLines.title(subject), ""),
                        chair.id(),
                        List.of(),
                        null,
                        null));
    }

    private Mono<Notice> minutes(Arguments arguments, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(chair -> topics.find(arguments.number())
                        .filter(topic -> chair.id().equals(topic.chairId()))
                        .flatMap(topic -> line(topic, chair, arguments.words().strip(), context)));
    }

    private Mono<Notice> line(Topic topic, StaffMember chair, String line, MessageContext context) {
        if (ENDS.matcher(line).matches()) {
            return end(topic, chair);
        }
        if (UNDOES.matcher(line).matches()) {
            return last(topic)
                    .flatMap(entry -> topics.deleteEntry(topic.id(), entry.id())
                            .thenReturn(Notice.of("meeting-deleted").with("text", entry.content())))
                    .defaultIfEmpty(Notice.of("meeting-no-line"));
        }
        if (REPORTS.matcher(line).matches() && (!topic.closed() || line.contains("急"))) {
            return last(topic)
                    .flatMap(entry -> meetings.report(topic, entry, Actor.of(chair), line.contains("急")))
                    .map(ticket -> Notice.of("meeting-ticket")
                            .with("number", ticket.number())
                            .with("name", ticket.office())
                            .with("text", ticket.summary()))
                    .defaultIfEmpty(Notice.of("meeting-no-line"));
        }
        Matcher guests = GUESTS.matcher(line);
        if (guests.matches()) {
            return meetings.signIn(topic.id(), Objects.requireNonNullElse(guests.group(1), guests.group(2)))
                    .then(counting("meeting-signed-in", topic));
        }
        List<String> resolutions = topic.closed() ? List.of() : MeetingLines.resolutions(line);
        if (!resolutions.isEmpty()) {
            return Flux.fromIterable(resolutions)
                    .concatMap(each -> topics.addEntry(topic.id(), TopicEntry.Kind.RESOLUTION, each))
                    .then(meetings.resolutions(topic, chair))
                    .map(all -> Notice.of("meeting-resolved")
                            .with("list", all.stream().map(notices::line).toList()));
        }
        return topics.addEntry(
                        topic.id(), TopicEntry.Kind.MINUTES, null, "", line, line.isEmpty() ? context.media() : null)
                .then(polls.openOf(topic.id()))
                .flatMap(poll -> hands(poll, MeetingLines.hands(line)))
                .defaultIfEmpty(Notice.of(
                        line.isEmpty()
                                ? "meeting-photo"
                                : context.isEmergency(line) ? "meeting-danger" : "meeting-noted"));
    }

    private Mono<TopicEntry> last(Topic topic) {
        return topics.entries(topic.id())
                .filter(entry -> entry.kind() == TopicEntry.Kind.MINUTES || entry.kind() == TopicEntry.Kind.RESOLUTION)
                .takeLast(1)
                .next();
    }
    /** Empty if the line counts no option of the poll. */
    private Mono<Notice> hands(Poll poll, Map<String, Integer> said) {
        List<Integer> hands = new ArrayList<>(Collections.nCopies(poll.options().size(), 0));
        int named = 0;
        for (Map.Entry<String, Integer> each : said.entrySet()) {
            int option =
                    new OptionReader(TopicNotifications.questionOf(poll), Recency.ADJACENT).optionOf(each.getKey());
            if (option > 0) {
                hands.set(option - 1, each.getValue());
                named++;
            }
        }
        if (named == 0 && said.size() < 2) {
            return Mono.empty();
        }
        // A multiple choice needs the number of voters: nobody can tell it from the hands.
        int voters = poll.multiple()
                ? said.getOrDefault("一共", 0)
                : said.values().stream().mapToInt(count -> count).sum();
        if (voters == 0
                || said.size() < 2
                || named + (said.containsKey(poll.multiple() ? "一共" : "弃权") ? 1 : 0) < said.size()) {
            return Mono.just(Notice.of(poll.multiple() ? "meeting-hands-how-multiple" : "meeting-hands-how")
                    .with("text", String.join(" 5，", poll.options()) + " 2"));
        }
        return pollService
                .hands(poll.id(), hands, voters)
                .thenReturn(Notice.of("meeting-hands")
                        .with(
                                "list",
                                IntStream.range(0, hands.size())
                                        .mapToObj(i -> poll.options().get(i) + "：" + hands.get(i))
                                        .toList()))
                .onErrorReturn(ValidationException.class, Notice.of("meeting-too-many-hands"));
    }
    /** A poll of the meeting alone ends with it. A binding poll must be counted and passed before anything is handed out. */
    private Mono<Notice> end(Topic topic, StaffMember chair) {
        return polls.openOf(topic.id())
                .filter(poll -> poll.audience() == Poll.Audience.MEETING)
                .flatMap(poll -> service.closePoll(poll.id()))
                .then(meetings.end(topic.id()))
                .then(polls.openOf(topic.id()))
                .filter(poll -> !poll.binding() && poll.isOpen(clock.instant()))
                .filterWhen(poll ->
                        topics.entries(topic.id(), TopicEntry.Kind.RESOLUTION).hasElements())
                .flatMap(poll -> counting(CLOSE_POLL, topic)
                        .map(reply -> reply.with("due", notices.format(poll.closesAt()))
                                .asking(ChatQuestion.choice(CLOSE_POLL, poll.id()))))
                .switchIfEmpty(Mono.defer(() -> handOut(topic, chair)));
    }

    /** Deciding ends the poll, although residents were told that they have more time. */
    private Mono<Notice> closePoll(Arguments arguments, MessageContext context) {
        return staff.findByResident(context.sender())
                .filter(member -> member.role() != StaffMember.Role.VIEWER)
                .flatMap(chair -> polls.find(arguments.number())
                        .filter(poll -> !poll.closed())
                        .flatMap(poll -> topics.find(poll.topicId()))
                        .flatMap(topic -> mayChair(chair, topic, context)
                                .flatMap(allowed -> allowed
                                                && arguments.option() == 1
                                                && arguments.comment().isEmpty()
                                        ? handOut(topic, chair)
                                        : Mono.just(Notice.of("meeting-poll-stays")))));
    }

    private Mono<Notice> handOut(Topic topic, StaffMember chair) {
        return meetings.resolutions(topic, chair)
                .flatMap(actionItems -> actionItems.isEmpty()
                        ? counting("meeting-ended", topic)
                        : polls.ofTopic(topic.id())
                                .next()
                                .filter(Poll::binding)
                                .flatMap(polls::tally)
                                .doOnNext(tally -> ValidationException.require(tally.approved(), "poll-open", ""))
                                .then(service.decide(topic.id(), "", actionItems, Actor.of(chair)))
                                .flatMap(decided -> counting("meeting-decided", decided))
                                .onErrorResume(
                                        ValidationException.class, pollOpen -> counting("meeting-awaits-poll", topic)));
    }
}
