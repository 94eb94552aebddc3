package org.bandeng.legacy;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.topic.MeetingLines;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the first release's step {@code bench:} with today's chat commands and services. Every other action is passed on. */
@Component
@Primary
@RequiredArgsConstructor
class BenchActionExecutor implements DialogActionExecutor {

    private static final String RESULT = "bench.result";
    private static final int LISTED = 6;

    private final DialogActionExecutor present;
    private final BenchCommands commands;
    private final BenchVariables variables;
    private final TopicRepository topics;
    private final TopicService service;
    private final TopicNotifications notices;
    private final PollRepository polls;
    private final PollService pollService;
    private final ScriptedVotes votes;

    @Override
    public Mono<Input.Outcome> execute(DialogAction action, MessageContext context) {
        return action instanceof DialogAction.Bench bench
                ? Mono.defer(() -> run(bench, context))
                : present.execute(action, context);
    }

    private Mono<Input.Outcome> run(DialogAction.Bench bench, MessageContext context) {
        return switch (bench.deed()) {
            case "line" ->
                commands.reply(bench.words(), context)
                        .map(reply -> Input.Outcome.of(Map.of(RESULT, "ok", "bench.reply", reply)));
            case "forums" -> listed(forums(context), context);
            case "topics" ->
                listed(
                        topics.concerning(context.resident())
                                .filter(topic -> !topic.closed())
                                .take(LISTED)
                                .map(topic -> new Candidate(String.valueOf(topic.id()), variables.line(topic))),
                        context);
            case "raise" -> outcome(propose(bench, context), topic -> Mono.just(Map.of(RESULT, "ok")), context);
            default ->
                outcome(
                        topics.find(bench.topic().matches("[0-9]{1,9}") ? Long.parseLong(bench.topic()) : 0)
                                .filter(topic -> !topic.closed()),
                        topic -> act(bench, topic, context),
                        context);
        };
    }

    private Mono<Input.Outcome> outcome(
            Mono<Topic> found, Function<Topic, Mono<Map<String, String>>> deed, MessageContext context) {
        return found.flatMap(topic -> deed.apply(topic)
                        .zipWhen(done -> variables.of(topic.id(), context.sender()), (done, known) -> {
                            Map<String, String> values = new HashMap<>(known);
                            values.putAll(done);
                            return Input.Outcome.of(values);
                        }))
                .defaultIfEmpty(Input.Outcome.of(Map.of(RESULT, "none")));
    }

    private Mono<Map<String, String>> act(DialogAction.Bench bench, Topic topic, MessageContext context) {
        long id = topic.id();
        if (bench.deed().equals("vote")) {
            return votes.conceal(context, bench.words())
                    .then(polls.openOf(id))
                    .flatMap(poll -> vote(bench.words(), poll, context))
                    .defaultIfEmpty(Map.of(RESULT, "closed"));
        }
        Mono<String> result = switch (bench.deed()) {
            case "support" -> support(topic, context);
            case "withdraw" -> done(FormerTopicCommands.WITHDRAW, id, "", context);
            case "rate" -> done("topic-rating", id, bench.choice(), context);
            case "remark" -> done("topic-comment", id, bench.words(), context);
            default -> polls.openOf(id).map(poll -> "ok").defaultIfEmpty("closed");
        };
        return result.map(code -> Map.of(RESULT, code));
    }

    private Mono<String> done(String command, long topic, String words, MessageContext context) {
        return commands.run(command, new Arguments(topic, words, ""), context)
                .map(reply -> "ok")
                .defaultIfEmpty("over");
    }

    private Mono<String> support(Topic topic, MessageContext context) {
        if (!topic.area().contains(context.resident().home(), context.directory())) {
            return Mono.just(context.home() == null ? "home" : "outside");
        }
        return topics.entries(topic.id(), TopicEntry.Kind.FOR)
                .any(entry -> context.sender().equals(entry.residentId()))
                .flatMap(
                        already -> already ? Mono.just("already") : done(SupportCommand.NAME, topic.id(), "", context));
    }

    private Mono<Map<String, String>> vote(String words, Poll poll, MessageContext context) {
        return Mono.justOrEmpty(FormerVote.read(words, poll))
                .flatMap(vote -> pollService.vote(poll.id(), context.resident(), vote.numbers()))
                .map(vote -> Map.of(
                        "ballot.choice",
                        variables.choice(poll, vote.options()),
                        RESULT,
                        switch (vote.outcome()) {
                            case COUNTED -> "ok";
                            case ADDRESS_NEEDED, NO_SUCH_FLAT -> context.home() == null ? "home" : "room";
                            case NOT_ASKED -> "outside";
                            // Like a voter who has moved, they are sent to staff.
                            case HOME_HAS_VOTED -> "moved";
                            case CLOSED, FULL -> "closed";
                        }))
                .defaultIfEmpty(Map.of(RESULT, "unclear"));
    }

    private Flux<Candidate> forums(MessageContext context) {
        return Flux.fromIterable(notices.forums().all())
                .filter(forum -> context.home() != null)
                .map(forum -> new Candidate(
                        forum.id(),
                        (forum.name() + " "
                                        + context.directory()
                                                .nameOf(forum.areaAround(context.home(), context.directory())))
                                .strip()));
    }

    private Mono<Topic> propose(DialogAction.Bench bench, MessageContext context) {
        return Mono.justOrEmpty(notices.forums().forum(bench.choice()))
                .filter(forum -> context.home() != null && !bench.words().isBlank())
                .flatMap(forum -> service.propose(
                        context.sender(),
                        new Topic.Draft(
                                forum.id(),
                                false,
                                forum.areaAround(context.home(), context.directory()),
                                MeetingLines.title(bench.words()),
                                bench.words())));
    }

    private static Mono<Input.Outcome> listed(Flux<Candidate> candidates, MessageContext context) {
        return candidates
                .collectList()
                .map(offered -> new Input.Outcome(
                        Map.of(
                                RESULT,
                                context.home() == null ? "home" : "ok",
                                "topics.count",
                                String.valueOf(offered.size()),
                                "topics",
                                offered.stream().map(Candidate::name).collect(Collectors.joining("\n"))),
                        offered));
    }
}
