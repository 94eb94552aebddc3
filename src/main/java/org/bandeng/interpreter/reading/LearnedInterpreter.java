package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Optional;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.Labeller;

/** Reads a message with the linear model. It is pure and needs no outside service. */
public record LearnedInterpreter(Labeller labeller) {

    private static final double LEAST_PROBABILITY = 0.002;
    private static final int MAX_READINGS = 10;

    /** Beside so probable a reading, all others together reach no threshold of the policy, so their commands are not built. */
    private static final double DECISIVE = 0.9;

    public static LearnedInterpreter shipped() {
        return new LearnedInterpreter(Labeller.shipped());
    }

    /** Returns the readings for which commands can be built, the best first. */
    public List<Interpretation> read(Situation given, Message message) {
        // A colleague who gives no plain answer has gone on with the story of their job.
        Situation situation = given.confirmation(Confirmation.Kind.WORK).isPresent()
                ? given.without(OpenQuestion.OfConfirmation.class)
                : given;
        CommandBuilder builder = new CommandBuilder(situation, message);
        boolean namesOption = situation
                .featureQuestions()
                .anyMatch(asked -> new OptionReader(asked)
                        .match(message.text())
                        .filter(match -> !match.value().isEmpty())
                        .isPresent());
        // A vote with a reason stays a vote, however much the reason sounds like a report.
        List<Labeller.Reading> readings = (message.isEnglish() ? Labeller.of(message) : labeller)
                .labels(situation, message, namesOption ? 1e-9 : LEAST_PROBABILITY);
        Optional<Interpretation> decisive = readings.stream()
                .findFirst()
                .filter(best -> !namesOption && best.probability() >= DECISIVE)
                .flatMap(best -> builder.build(best.labels(), best.probability()))
                .filter(best -> !best.mayDecline());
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
                .map(each -> each.withProbability(each.probability() / all))
                .toList();
    }

    private static boolean choosesOption(Command command) {
        return command instanceof GeneralCommand.AnswerFeature answer
                && !answer.value().isEmpty();
    }
}
