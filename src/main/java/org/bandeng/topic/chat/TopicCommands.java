package org.bandeng.topic.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.notification.ChatQuestion.Type.TEXT;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.topic.MeetingLines;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lets residents propose, look up, discuss and rate topics. */
@Component
@RequiredArgsConstructor
class TopicCommands implements ChatFeature {

    /** Turns an entry into an ordinary message, for a resident who meant something else. */
    static final String NOT_MEANT = "topic-not-meant";

    /** Names the reply that invites an opinion. */
    static final String OPINION = "topic-opinion";

    private static final int LISTED = 9;

    private static final String VERBS = "同意|赞成|赞同|支持|附议|反对";
    private static final Pattern NEGATION =
            Pattern.compile("(?:[不没]|无法|难以|很难)(?:[太很大会能可想愿是有法人敢得再]|怎么|完全|理由|办法|愿意){0,3}");
    private static final Pattern STANCE = Pattern.compile("((?:%s){0,2})(%s)".formatted(NEGATION, VERBS));
    private static final Pattern QUESTION = Pattern.compile("(%1$s|[同赞支反])不(?=\\1)(?:%1$s)|(?:%1$s)吗".formatted(VERBS));

    /** Matches the start of 不装 and 别拆, but not of words such as 不管 and 别人. */
    private static final Pattern REFUSAL = Pattern.compile("不(?![错如管论过仅但妨知少]|清楚|好意思)|别(?![人的忘])");

    private final TopicService service;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final FeatureQuestions questions;
    private final TopicStates states;
    private final PollCommands polls;
    private final NegotiationCommands negotiations;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned("topic-propose", this::propose),
                ChatCommand.exact("topic-propose-exactly", MeetingLines::announcedProposal, this::proposeUnlessParty),
                ChatCommand.of("topic-proposal", this::propose),
                ChatCommand.learned("topic-list", (arguments, context) -> list(context, topic -> true), CONFIDENTIAL),
                ChatCommand.learned(
                        "mediation-list",
                        (arguments, context) -> list(context, Topic::closed)
                                .filter(reply -> !reply.name().equals("topic-none")),
                        CONFIDENTIAL),
                ChatCommand.exact("topic-number", ChatCommand.Reader.matching("议题\\s*([0-9]{1,9})"), this::show),
                ChatCommand.of("topic", this::show),
                ChatCommand.of(PollCommands.WHICH, this::show, CONFIDENTIAL),
                ChatCommand.of(
                        TopicNotifications.POSTER,
                        (arguments, context) -> show(arguments.number(), context),
                        ChatCommand.Flag.SCANNED),
                ChatCommand.of(TopicNotifications.COMMENT, this::comment),
                ChatCommand.learned("topic-publish", (arguments, context) -> publish(context), CONFIDENTIAL),
                ChatCommand.of("topic-rating", this::rate),
                ChatCommand.of(NOT_MEANT, this::takeBack),
                ChatCommand.of(PartyStatements.NOT_MEANT, this::takeBack),
                ChatCommand.learned(
                        "who-is-responsible",
                        (arguments, context) -> Mono.justOrEmpty(
                                        notices.forums().responsibleFor(arguments.words()))
                                .map(found -> Notice.of("topic-responsibility")
                                        .with("text", found.subject())
                                        .with("name", found.who()))));
    }

    /** 我提议他赔两千 is meant for the mediator, and all staff would read it as a proposal. */
    private Mono<Notice> proposeUnlessParty(Arguments arguments, MessageContext context) {
        return participants
                .isInClosedTopic(context.sender())
                .flatMap(party -> party ? Mono.empty() : propose(arguments, context));
    }

    private Mono<Notice> propose(Arguments arguments, MessageContext context) {
        if (arguments.words().length() < 3) {
            return Mono.just(Notice.of("topic-what").asking(ChatQuestion.of(TEXT, "topic-proposal", 0)));
        }
        Place place = context.placeIn(arguments.words())
                .filter(named -> named.kind() != Place.Kind.SPOT)
                .or(() -> Optional.ofNullable(context.home()).map(context.directory()::compoundOf))
                .orElse(null);
        return service.propose(
                        context.sender(),
                        new Topic.Draft(
                                notices.forums().forPlace(place).id(),
                                false,
                                place == null ? null : place.id(),
                                MeetingLines.title(arguments.words()),
                                arguments.words()))
                .map(notices::status);
    }

    private Mono<Notice> list(MessageContext context, Predicate<Topic> wanted) {
        return topics.concerning(context.resident())
                .filter(wanted)
                .take(LISTED)
                .collectList()
                .flatMap(all -> switch (all.size()) {
                    case 0 -> Mono.just(Notice.of("topic-none"));
                    case 1 -> show(all.get(0), context);
                    default -> Mono.just(Notice.of("topic-list").asking(choice("topic", 0, all)));
                });
    }

    static ChatQuestion choice(String command, long subject, List<Topic> topics) {
        return ChatQuestion.choice(command, subject)
                .withOptions(topics.stream()
                        .map(topic -> ChatQuestion.Option.of(topic.id(), topic.title()))
                        .toList())
                .asFollowUp();
    }

    private Mono<Notice> show(Arguments arguments, MessageContext context) {
        return show(arguments.option(), context);
    }

    private Mono<Notice> show(long id, MessageContext context) {
        return topics.find(id)
                .filterWhen(topic -> participants
                        .find(topic.id(), context.sender())
                        .hasElement()
                        .map(takesPart -> takesPart || topic.isPublic()))
                .flatMap(topic -> show(topic, context))
                .defaultIfEmpty(Notice.of("topic-unknown"));
    }

    private Mono<Notice> show(Topic topic, MessageContext context) {
        if (topic.closed()) {
            return negotiations.show(topic, context);
        }
        return polls.ask(topic, context)
                .switchIfEmpty(states.status(topic, context.sender())
                        .flatMap(status -> polls.result(topic).map(lines -> status.with("list", lines))));
    }

    /** Publishes the words that a reply has just kept private. A 好的 in between leaves that reply as the subject. */
    private Mono<Notice> publish(MessageContext context) {
        return questions
                .justAsked(context)
                .switchIfEmpty(Mono.justOrEmpty(context.lastSubject()))
                .filter(asked -> asked.command().equals(NOT_MEANT))
                .next()
                .flatMap(asked -> topics.entry(asked.subject()))
                .filter(entry -> entry.kind() == TopicEntry.Kind.FEEDBACK)
                .flatMap(entry -> concerning(entry.topicId(), context)
                        .filter(topic -> topic.isActive() && VoteReasons.isPublic(entry.content()))
                        .flatMap(topic -> service.comment(
                                        topic.id(), context.sender(), statedSide(entry.content()), "", entry.content())
                                .delayUntil(published -> topics.deleteEntry(topic.id(), entry.id()))
                                .map(published ->
                                        notices.notice("topic-published", topic).asking(after(topic, published))))
                        .defaultIfEmpty(Notice.of("topic-not-published")));
    }

    /** In 物业不同意 the side is somebody else's. */
    private static TopicEntry.Kind statedSide(String words) {
        return STANCE.matcher(words.replaceFirst("^我", "")).lookingAt() ? stance(words) : TopicEntry.Kind.COMMENT;
    }

    /** Keeps the topic as the subject, and lets the next message take the entry back. */
    static ChatQuestion after(Topic topic, long entry) {
        return ChatQuestion.choice(NOT_MEANT, entry)
                .withContext(topic.keywords())
                .asFollowUp();
    }

    private Mono<Notice> comment(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return concerning(arguments.number(), context)
                .filter(topic -> AnswerPatterns.isSentence(words)
                        && !AnswerPatterns.isRefusal(words)
                        && !context.isReport(words))
                .flatMap(topic -> {
                    boolean done = topic.status() == Topic.Status.DONE;
                    return service.comment(
                                    topic.id(),
                                    context.sender(),
                                    done ? TopicEntry.Kind.FEEDBACK : stance(words),
                                    "",
                                    words)
                            .map(entry -> notices.notice(done ? "topic-feedback-noted" : "topic-commented", topic)
                                    .asking(after(topic, entry)));
                });
    }

    static TopicEntry.Kind stance(String words) {
        String said = QUESTION.matcher(words).replaceAll("");
        List<Boolean> supports =
                STANCE.matcher(said).results().map(TopicCommands::supports).toList();
        if (supports.contains(false)
                || REFUSAL.matcher(said).lookingAt() && !STANCE.matcher(said).lookingAt()) {
            return TopicEntry.Kind.AGAINST;
        }
        return supports.isEmpty() ? TopicEntry.Kind.COMMENT : TopicEntry.Kind.FOR;
    }

    /** Each negation reverses the verb: 不能同意 opposes, and 不得不同意 supports. */
    private static boolean supports(MatchResult stance) {
        boolean negated = NEGATION.matcher(stance.group(1)).results().count() % 2 == 1;
        return stance.group(2).equals("反对") == negated;
    }

    private Mono<Notice> rate(Arguments arguments, MessageContext context) {
        int score = arguments.option();
        return concerning(arguments.number(), context)
                .filter(topic -> topic.status() == Topic.Status.DONE && score >= 1 && score <= 5)
                .flatMap(topic -> service.rate(topic.id(), context.sender(), score, arguments.comment())
                        .map(reopened -> reopened
                                ? notices.notice("topic-rated-reopened", topic)
                                : thanks(
                                        topic, score <= 2 && arguments.comment().isEmpty())))
                .map(notice -> notice.with("count", score));
    }

    private Notice thanks(Topic topic, boolean asksWhy) {
        return asksWhy
                ? notices.notice("topic-rated-low", topic)
                        .asking(ChatQuestion.of(TEXT, TopicNotifications.COMMENT, topic.id()))
                : notices.notice("topic-rated", topic);
    }

    private Mono<Topic> concerning(long id, MessageContext context) {
        return topics.find(id)
                .filter(Topic::isPublic)
                .filterWhen(topic -> notices.concerns(topic, context.resident(), context.directory()));
    }

    private Mono<Notice> takeBack(Arguments arguments, MessageContext context) {
        return topics.entry(arguments.number())
                .filter(entry -> !arguments.words().equals("0")
                        && context.sender().equals(entry.residentId())
                        && entry.kind() != TopicEntry.Kind.OFFER)
                .flatMap(entry -> keepsAnonymous(entry, context)
                        .flatMap(kept -> kept
                                ? Mono.just(
                                        Notice.of("negotiation-member-report").asConfidential())
                                : topics.deleteEntry(entry.topicId(), entry.id())
                                        .thenReturn(Notice.of("answer-not-meant")
                                                .with(ChatCommand.FORWARD, entry.content()))));
    }

    /** A member's 我要报修 begins a new report, and must not put their last demand under their name. */
    private Mono<Boolean> keepsAnonymous(TopicEntry entry, MessageContext context) {
        return participants
                .find(entry.topicId(), context.sender())
                .map(author -> author.role() == Participant.Role.MEMBER
                        && context.understood().text().contains("报修"))
                .defaultIfEmpty(false);
    }
}
