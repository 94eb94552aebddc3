package org.bandeng.topic.chat;

import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.data.UnitOfWork;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Makes every message of a topic, a poll or a mediation a subject, and finds the topic that words after it belong to. */
@Component
@RequiredArgsConstructor
class TopicSubjects implements ChatFeature {

    /** Several polls may offer 赞成, so the words of a question count more than those of an option. */
    private static final Comparator<TopicAnswer> BY_FIT = Comparator.comparingLong(TopicAnswer::wordsOfQuestion)
            .thenComparing(TopicAnswer::namesOption)
            .thenComparing(TopicAnswer::isOnTopic);

    private final TopicRepository topics;
    private final PollRepository polls;
    private final PollService pollService;
    private final TopicStates states;
    private final TopicRemarks remarks;
    private final PartyStatements statements;

    @Override
    public List<ChatCommand> commands() {
        return Stream.of(
                        about(
                                Mono::just,
                                TopicNotifications.COMMENT,
                                TopicNotifications.NEWS,
                                TopicCommands.OPINION,
                                PollCommands.WHICH,
                                "topic-rating",
                                MeetingReplyCommands.ATTENDANCE,
                                PartyStatements.STATEMENT,
                                NegotiationService.NEWS,
                                NegotiationService.FOLLOW_UP),
                        about(
                                id -> polls.find(id).map(Poll::topicId),
                                TopicNotifications.VOTE,
                                PollCommands.CONFIRM,
                                PollCommands.ADDRESS),
                        about(
                                id -> topics.entry(id).map(TopicEntry::topicId),
                                TopicCommands.NOT_MEANT,
                                PartyStatements.NOT_MEANT,
                                PartyStatements.SHARE,
                                NegotiationService.SHARE_REQUEST,
                                NegotiationService.TERMS),
                        Stream.of(ChatCommand.forEarlierTopic((said, context) -> earlier(said.words(), context))))
                .flatMap(commands -> commands)
                .toList();
    }

    private Stream<ChatCommand> about(LongFunction<Mono<Long>> topicOf, String... questions) {
        ChatCommand.Action take = (said, context) ->
                topicOf.apply(said.number()).flatMap(topics::find).flatMap(topic -> take(topic, said.words(), context));
        return Stream.of(questions)
                .flatMap(name -> Stream.of(ChatCommand.forQuestions(name, take), ChatCommand.forNotes(name, take)));
    }

    private Mono<Notice> take(Topic topic, String words, MessageContext context) {
        return topic.closed()
                ? statements.take(topic, words, context)
                : meant(topic, words, context).flatMap(meant -> remarks.take(meant, words, context));
    }

    /** After a poll, words may answer another that is open too. Only its own topic sees that they show a vote, and keeps them secret. */
    private Mono<Topic> meant(Topic last, String words, MessageContext context) {
        Flux<Poll> others = topics.concerning(context.resident())
                .filter(Topic::isPublic)
                .concatMap(topic -> polls.openOf(topic.id()))
                .filterWhen(poll -> pollService.asks(poll, context.resident(), context.directory()));
        Comparator<Poll> byFit =
                Comparator.comparing(poll -> new TopicAnswer(TopicNotifications.questionOf(poll), words), BY_FIT);
        return polls.openOf(last.id())
                .flatMap(asked -> others.reduce(asked, BinaryOperator.maxBy(byFit)))
                .flatMap(poll -> topics.find(poll.topicId()))
                .defaultIfEmpty(last);
    }

    /** Without a subject, a question must name the topic, and the office's documents come first. */
    private Mono<Notice> earlier(String question, MessageContext context) {
        return context.understood().answerTo(question).isPresent()
                ? Mono.empty()
                : UnitOfWork.withoutFlush(topics.concerning(context.resident())
                                .filter(Topic::isPublic)
                                .collectList())
                        .flatMapIterable(all -> all)
                        .concatMap(topic -> states.of(topic)
                                .filter(state -> context.isAnsweredBy(question, state)
                                        && new TopicAnswer(ChatQuestion.opinion("", 0, state), question).isOnTopic())
                                .map(state -> topic))
                        .next()
                        .flatMap(topic -> remarks.take(topic, question, context));
    }
}
