package org.bandeng.interpreter.llm;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Lets a language model choose a message's commands. Where it is not asked or gives no valid answer, it returns no reading. */
@Slf4j
final class LlmInterpreter implements ModelInterpreter {

    private final ChatClient model;
    private final Supplier<LlmProperties> properties;
    private final Supplier<TurnExamples> examples;
    private final LearnedInterpreter learned = LearnedInterpreter.shipped();

    LlmInterpreter(ChatClient model, Supplier<LlmProperties> properties, Supplier<TurnExamples> examples) {
        this.model = model;
        this.properties = properties;
        this.examples = examples;
    }

    @Override
    public Duration timeLimit() {
        return model.isConfigured() ? model.timeLimit() : Duration.ZERO;
    }

    @Override
    public Mono<List<Interpretation>> interpret(Situation situation, Message message, Background background) {
        if (!model.isConfigured()) {
            return Mono.just(List.of());
        }
        // The first call may have to wait for the examples.
        return Mono.defer(() -> Mono.justOrEmpty(inquiry(situation, message, background)))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(this::ask)
                .onErrorResume(problem -> {
                    log.warn(
                            "The language model's reading failed: {}",
                            problem.getClass().getName());
                    return Mono.empty();
                })
                .defaultIfEmpty(List.of());
    }

    /**
     * A question to the model.
     *
     * @param reader makes the readings of an answer; empty if it is not valid
     */
    record Inquiry(ChatRequest request, Function<String, Optional<List<Interpretation>>> reader) {}

    private Mono<List<Interpretation>> ask(Inquiry inquiry) {
        return model.complete(
                        inquiry.request(), json -> inquiry.reader().apply(json).isPresent())
                .map(json -> inquiry.reader().apply(json).orElse(List.of()));
    }

    /** Returns empty if the model is not to be asked. */
    Optional<Inquiry> inquiry(Situation situation, Message message, Background background) {
        if (message.text().isBlank() || ModelGuard.withholds(situation, message)) {
            return Optional.empty();
        }
        List<Interpretation> own = learned.read(situation, message);
        if (own.stream().limit(1).anyMatch(best -> isFinal(best.commands(), situation))
                || (properties.get().use() == LlmProperties.Use.WHEN_UNSURE
                        && !new CommandPolicy(situation, message, own).isUnsure())) {
            return Optional.empty();
        }
        Choices choices = new Choices(situation, learned);
        Masker masker = background.masker();
        CommandPrompt prompt = new CommandPrompt(situation, choices, masker);
        return Optional.of(new Inquiry(
                masker.throughout(() -> prompt.request(message, background, examples.get())),
                json -> CommandAnswer.read(json, message.text(), choices, masker)
                        .map(answer -> build(answer, situation, message, own))));
    }

    /** The model has found no problem in the anger, and the name of the property company alone makes no ticket. */
    private static Command withoutGuessedCategory(Command command, Situation situation, Message message) {
        return command instanceof GeneralCommand.Complain complaint
                        && complaint.isBare()
                        && !Clause.of(situation, message).has(Cue.SERVICE)
                        && situation.isScript(
                                complaint.words().script(),
                                script -> script.head().inPassing())
                ? new GeneralCommand.Complain(complaint.words().forScript(""))
                : command;
    }

    /** A vote that names its option needs no second opinion, and words about a sensitive matter get none. */
    private static boolean isFinal(List<Command> commands, Situation situation) {
        return ModelGuard.withholds(situation, commands)
                || commands.stream()
                        .anyMatch(command -> command instanceof GeneralCommand.AnswerFeature answer
                                && !answer.value().isEmpty()
                                && !answer.question().options().isEmpty());
    }

    private static List<Interpretation> build(
            CommandAnswer answer, Situation situation, Message message, List<Interpretation> own) {
        CommandBuilder builder = new CommandBuilder(situation, message, answer.scripts());
        double share = 1.0 / answer.readings().size();
        List<Interpretation> chosen = answer.readings().stream()
                .flatMap(labels -> builder.build(labels, share).stream())
                // This also builds the commands. A fault must show here, where the learned readings can stand in.
                .map(reading -> reading.withChosen(true)
                        .withCommands(reading.commands().stream()
                                .map(command -> answer.located(command, message.reader()))
                                .map(command -> withoutGuessedCategory(command, situation, message))
                                .toList()))
                .toList();
        if (chosen.isEmpty() || !chosen.get(0).mayDecline()) {
            return chosen;
        }
        // If a feature finds nothing to do, the learned readings are next.
        return Stream.concat(chosen.stream(), own.stream()).toList();
    }
}
