package org.bandeng.interpreter.learned;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bandeng.interpreter.CommandBuilder;
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.Interpreter;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.policy.Decision;
import reactor.core.publisher.Mono;

/** Reads a message with the linear model. It is pure and needs no outside service. */
public record LearnedInterpreter(CommandModel model) implements Interpreter {

    /** Chosen on held-out turns, so that a probability of 0.8 is right about eight times in ten. */
    private static final double TEMPERATURE = 1.1;

    private static final double LEAST_PROBABILITY = 0.002;
    private static final int MAX_READINGS = 10;

    /** Beside so probable a reading, all others together reach no threshold of the policy, so their commands are not built. */
    private static final double DECISIVE = 0.9;

    public static LearnedInterpreter shipped() {
        return new LearnedInterpreter(CommandModel.shipped());
    }

    @Override
    public Mono<List<Interpretation>> interpret(Situation situation, Message message) {
        return Mono.fromSupplier(() -> read(situation, message));
    }

    /** Returns the readings for which commands can be built, the best first. */
    public List<Interpretation> read(Situation situation, Message message) {
        CommandBuilder builder = new CommandBuilder(situation, message);
        boolean namesOption = situation.questions().stream()
                .anyMatch(question -> question instanceof OpenQuestion.OfFeature asked
                        && new OptionReader(asked)
                                .match(message.text())
                                .filter(match -> !match.value().isEmpty())
                                .isPresent());
        // A vote with a reason stays a vote, however much the reason sounds like a report.
        List<Reading> readings = labels(situation, message, namesOption ? 1e-9 : LEAST_PROBABILITY);
        Optional<Interpretation> decisive = readings.stream()
                .findFirst()
                .filter(best -> !namesOption && best.probability() >= DECISIVE)
                .flatMap(best -> builder.build(best.labels(), best.probability()))
                .filter(best -> !new Decision.Execute(best.commands()).mayDecline());
        if (decisive.isPresent()) {
            return List.of(decisive.get());
        }
        List<Interpretation> built = readings.stream()
                .filter(reading ->
                        !namesOption || reading.labels().stream().anyMatch(label -> label.verb() == Verb.ANSWER))
                .limit(MAX_READINGS)
                .flatMap(reading -> builder.build(reading.labels(), reading.probability()).stream())
                .filter(reading ->
                        !namesOption || reading.commands().stream().anyMatch(LearnedInterpreter::choosesOption))
                .toList();
        double all = namesOption
                ? built.stream().mapToDouble(Interpretation::probability).sum()
                : 1;
        return built.stream()
                .map(each -> new Interpretation(each.commands(), each.probability() / all, each.labels()))
                .toList();
    }

    private static boolean choosesOption(Command command) {
        return command instanceof GeneralCommand.AnswerFeature answer
                && !answer.value().isEmpty();
    }

    /**
     * Returns the commands that a situation allows, one for each target and without words.
     *
     * @param whole true for a whole message, false for a part beside another command
     */
    public List<Label> offered(Situation situation, boolean whole) {
        Offers offers = new Offers(situation);
        return model.kinds().stream()
                .flatMap(kind -> offers.targets(kind.verb(), kind.kind(), whole).stream()
                        .map(target -> new Label(kind.verb(), kind.kind(), target, "")))
                .toList();
    }

    /** The labels of one reading. */
    public record Reading(List<Label> labels, double probability) {}

    /** Returns the model's readings that reach a probability, the best first. */
    public List<Reading> labels(Situation situation, Message message, double least) {
        Lattice lattice = Lattice.of(situation, message, model.kinds());
        return new Distribution(lattice, model, TEMPERATURE)
                .best(least).stream()
                        .map(path -> new Reading(
                                IntStream.range(0, path.options().size())
                                        .mapToObj(i -> lattice.spans()
                                                .get(lattice.splits().get(path.split())[i])
                                                .label(path.options().get(i), model.kinds()))
                                        .toList(),
                                path.probability()))
                        .toList();
    }
}
