package org.bandeng.topic.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.notification.ChatQuestion.Type.TEXT;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.poll.Tally;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes residents' votes. The inbox shows neither a vote nor its reply. */
@Component
@RequiredArgsConstructor
class PollCommands implements ChatFeature {

    static final String ADDRESS = "poll-address";

    /** Asks which of several polls is meant. Its subject is the topic of the first. */
    static final String WHICH = "poll-choose";

    /** Takes the answer to "this option, right?". */
    static final String CONFIRM = "poll-confirm";

    private final PollService service;
    private final PollRepository polls;
    private final TopicRepository topics;
    private final TopicService topicService;
    private final TopicNotifications notices;
    private final ResidentRepository residents;
    private final FeatureQuestions questions;
    private final NoticeSource texts;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.of(
                        TopicNotifications.VOTE,
                        (arguments, context) -> vote(arguments, context.resident()),
                        CONFIDENTIAL),
                ChatCommand.exact(
                        TopicNotifications.VOTE + ChatCommand.REMARK,
                        ChatCommand.Reader.matching("((?:因为|主要是|我?的?(?:理由|原因)).{2,500})"),
                        this::reason,
                        CONFIDENTIAL),
                ChatCommand.of(CONFIRM, this::confirm, CONFIDENTIAL),
                ChatCommand.of(ADDRESS, this::address, CONFIDENTIAL),
                ChatCommand.learned("poll-list", this::list));
    }
    /** Asks the topic's open poll again; empty if the resident cannot answer one. */
    Mono<Notice> ask(Topic topic, MessageContext context) {
        return polls.openOf(topic.id())
                .filterWhen(poll -> service.asks(poll, context.resident(), context.directory()))
                .map(poll -> notices.question(topic, poll));
    }
    /** Returns the counts of the topic's last closed poll; none without one. */
    Mono<List<String>> result(Topic topic) {
        return polls.ofTopic(topic.id())
                .filter(Poll::closed)
                .next()
                .flatMap(polls::tally)
                .map(Tally::lines)
                .defaultIfEmpty(List.of());
    }

    private Mono<Notice> list(Arguments arguments, MessageContext context) {
        return topics.concerning(context.resident())
                .filterWhen(topic -> ask(topic, context).hasElement())
                .take(9)
                .collectList()
                .flatMap(all -> switch (all.size()) {
                    case 0 ->
                        context.isInDialog()
                                ? Mono.empty()
                                : Mono.just(Notice.of(context.home() == null ? "poll-none-without-home" : "poll-none"));
                    case 1 -> ask(all.get(0), context);
                    default ->
                        Mono.just(Notice.of("topic-list")
                                .asking(TopicCommands.choice(WHICH, all.get(0).id(), all)));
                });
    }

    /**
     * Returns the poll's question, in which a yes chooses the likely option. The numbers keep their meaning.
     *
     * @param reason the private entry that becomes the reason for that option; 0 if there is none
     */
    static ChatQuestion suggesting(Poll poll, ChatQuestion.Option likely, long reason) {
        return ChatQuestion.choice(CONFIRM, poll.id())
                .withContext(poll.question())
                .withOptions(TopicNotifications.questionOf(poll).options().stream()
                        .map(option -> option.equals(likely)
                                ? new ChatQuestion.Option(
                                        option.value() + "/" + reason, List.of(option.caption(), TopicAnswer.YES))
                                : option)
                        .toList())
                .asFollowUp();
    }

    private Mono<Notice> confirm(Arguments arguments, MessageContext context) {
        String[] parts = arguments.words().split("/", 2);
        long reason = parts.length == 2 && parts[1].matches("[0-9]{1,18}") ? Long.parseLong(parts[1]) : 0;
        Function<String, Mono<Notice>> vote =
                words -> vote(new Arguments(arguments.number(), parts[0], words), context.resident());
        return topics.entry(reason)
                .filter(entry -> entry.kind() == TopicEntry.Kind.FEEDBACK
                        && context.sender().equals(entry.residentId())
                        && arguments.comment().isEmpty())
                .flatMap(entry -> vote.apply(entry.content())
                        .delayUntil(
                                reply -> entry.content().equals(reply.facts().get("note"))
                                        ? topics.deleteEntry(entry.topicId(), entry.id())
                                        : Mono.empty()))
                .switchIfEmpty(Mono.defer(() -> vote.apply(arguments.comment())));
    }

    private Mono<Notice> vote(Arguments arguments, Resident resident) {
        if (!arguments.words().matches("-?[0-9](?:,-?[1-9]){0,8}")) {
            return Mono.empty();
        }
        List<Integer> options =
                Stream.of(arguments.words().split(",")).map(Integer::valueOf).toList();
        return polls.find(arguments.number())
                .flatMap(poll -> topics.find(poll.topicId())
                        .flatMap(topic -> service.vote(poll.id(), resident, options)
                                .flatMap(vote -> {
                                    Notice reply = notices.notice(
                                            "poll-"
                                                    + vote.outcome()
                                                            .name()
                                                            .toLowerCase(Locale.ROOT)
                                                            .replace('_', '-'),
                                            topic);
                                    return switch (vote.outcome()) {
                                        case COUNTED ->
                                            counted(
                                                    topic,
                                                    poll,
                                                    String.join("、", poll.captions(vote.options())),
                                                    resident,
                                                    arguments.comment());
                                        case ADDRESS_NEEDED, NO_SUCH_FLAT ->
                                            Mono.just(reply.with("text", resident.homeRoom())
                                                    .asking(ChatQuestion.of(TEXT, ADDRESS, poll.id())
                                                            .withContext(
                                                                    arguments.words() + " " + arguments.comment())));
                                        default -> Mono.just(reply);
                                    };
                                })));
    }

    private Mono<Notice> counted(Topic topic, Poll poll, String chosen, Resident resident, String reason) {
        Notice reply = notices.notice(
                        chosen.isEmpty()
                                ? "poll-abstained"
                                : poll.multiple() ? "poll-counted-multiple" : "poll-counted",
                        topic)
                .with("text", chosen)
                .asking(TopicNotifications.questionOf(poll).asFollowUp());
        if (!VoteReasons.isReason(reason)) {
            return Mono.just(reply);
        }
        boolean open = VoteReasons.isPublic(reason);
        TopicEntry.Kind kind = open ? TopicCommands.stance(chosen) : TopicEntry.Kind.FEEDBACK;
        return topicService
                .comment(topic.id(), resident.id(), kind, open ? chosen : "", reason)
                .map(entry -> open
                        ? reply.with("note", reason).with("list", delayOf(poll))
                        : reply.with("list", text("poll-reason-private")))
                .defaultIfEmpty(reply);
    }

    /** Returns the line which says that a reason is not shown yet, or an empty string. */
    private String delayOf(Poll poll) {
        return poll.named() || poll.closed() ? "" : text("poll-reason-later");
    }

    private String text(String notice) {
        return texts.render(Notice.of(notice)).text();
    }

    /** Takes a reason that follows the vote as a message of its own. The voter can take it back. */
    private Mono<Notice> reason(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        boolean open = VoteReasons.isPublic(words);
        TopicEntry.Kind kind = open ? TopicCommands.stance(words) : TopicEntry.Kind.FEEDBACK;
        return justVotedIn(context)
                .filter(topic -> VoteReasons.standsAlone(words))
                .flatMap(poll -> topics.find(poll.topicId())
                        .flatMap(topic -> topicService
                                .comment(topic.id(), context.sender(), kind, "", words)
                                .map(entry -> notices.notice(open ? "topic-commented" : "topic-feedback-noted", topic)
                                        .with("list", delayOf(poll))
                                        .asking(TopicCommands.after(topic, entry)))));
    }

    private Mono<Poll> justVotedIn(MessageContext context) {
        return questions
                .of(context, Instant.EPOCH)
                .flatMapIterable(open -> open)
                .map(OpenQuestion.OfFeature::question)
                .filter(asked -> asked.followUp() && asked.command().equals(TopicNotifications.VOTE))
                .next()
                .flatMap(asked -> polls.find(asked.subject()));
    }

    /** Takes the address, and then the vote that waited for it. */
    private Mono<Notice> address(Arguments arguments, MessageContext context) {
        String[] waiting = arguments.comment().split(" ", 2);
        if (waiting.length < 2
                || AnswerPatterns.describesProblem(arguments.words())
                || !arguments.words().matches(".*[\\p{Nd}楼栋幢元].*")) {
            return Mono.empty();
        }
        return Mono.justOrEmpty(context.addressIn(arguments.words()))
                .flatMap(home ->
                        residents.updateHome(context.sender(), home.place().id(), home.room()))
                .then(residents.find(context.sender()))
                .flatMap(resident -> vote(new Arguments(arguments.number(), waiting[0], waiting[1]), resident));
    }
}
