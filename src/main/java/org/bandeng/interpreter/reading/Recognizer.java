package org.bandeng.interpreter.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bandeng.data.Coded;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.GeneralCommand.Feature.Trigger;

/** All that can claim a message, in the order in which they are asked. The manual lists them with these comments. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Recognizer implements Coded {
    /** A plain yes or no answers the bot's question whether it may act. */
    CONFIRMATION(Heard::confirmation),
    /** A tap belongs to what its id names. */
    TAP(heard -> exact(heard.exact().tapped())),
    /** A feature reads its own codes and numbers, such as 议题 12. */
    CODE(heard -> heard.ofFeatures(Trigger.EXACT)),
    /** The commands and tap ids of earlier releases keep their meaning. */
    ALIAS(heard -> heard.ofFeatures(Trigger.ALIAS)),
    /** A tap that nothing has taken is outdated. Its caption answers no other question. */
    OUTDATED_TAP(heard -> exact(heard.exact().outdatedTap())),
    /** While somebody takes minutes, every message is an entry. */
    DICTATION(heard -> exact(heard.exact().dictated())),
    /** A colleague gives an exact command about a job, such as 接单 1013. */
    JOB(heard -> exact(WorkCommandReader.read(heard.message, heard.situation))),
    /** The message is just an option of a feature's question. */
    OPTION(heard -> exact(heard.exact().chosenOption())),
    /** The message is a phrase of a feature. 报名 lists the activities only if it answers no invitation. */
    PHRASE(heard -> heard.ofFeatures(Trigger.PHRASE)),
    /** The message plainly accepts, declines or names the time of a visit. */
    VISIT(heard -> exact(new ScheduleBuilder(heard.situation, heard.message).exact())),
    /** 另一件事 registers the last words apart from their subject. */
    OTHER_MATTER(heard -> exact(heard.exact().otherMatter())),
    /** 撤回 and 恢复 withdraw a ticket and restore it. */
    WITHDRAWAL(heard -> heard.tickets().withdrawal().stream().toList()),
    /** The message is a phrase for putting a misunderstanding right, or answers the question that followed one. */
    REPAIR(heard -> exact(new RepairReader(heard.situation, heard.message).read())),
    /** The message is a start phrase of a script. */
    SCRIPT(heard -> exact(heard.exact().started())),
    /** The message cancels, skips, restarts or resumes a dialog, or goes a step back. */
    NAVIGATION(heard -> exact(heard.exact().navigation())),
    /** A number is a rating, a position in the last list, or a ticket. */
    NUMBER(heard -> heard.tickets().ratingOrNumber().orElse(List.of())),
    /** The message is just the value that a script has asked for. */
    ANSWER(heard -> exact(heard.exact().bareAnswer())),
    /** The message has only an emoticon, a link or a placeholder. */
    WORDLESS(heard -> exact(heard.exact().wordless())),
    /** The learned model guesses. Corrections by staff, or a language model, may replace its guess. */
    MODEL(heard -> LearnedInterpreter.shipped().read(heard.situation, heard.message));

    private final Function<Heard, List<Interpretation>> reader;

    Recognizer(Function<Heard, List<Interpretation>> reader) {
        this.reader = reader;
    }

    /**
     * Returns the readings in the order in which they are tried. The first exact one that no handler can decline ends the list.
     *
     * @param ofFeatures the commands that features have found in the message
     */
    public static List<Interpretation> read(Situation situation, Message message, List<Command> ofFeatures) {
        Heard heard = new Heard(situation, message, ofFeatures);
        List<Interpretation> readings = new ArrayList<>();
        for (Recognizer recognizer : values()) {
            if (!Interpretation.isSettledBy(readings)) {
                readings.addAll(recognizer.reader.apply(heard));
            }
        }
        return readings;
    }

    private static List<Interpretation> exact(Optional<? extends Command> command) {
        return command.map(Interpretation::exact).stream().toList();
    }

    private static List<Interpretation> exact(List<Command> commands) {
        return commands.stream().map(Interpretation::exact).toList();
    }

    private record Heard(Situation situation, Message message, List<Command> ofFeatures) {

        ExactCommands exact() {
            return new ExactCommands(situation, message);
        }

        ExactTicketCommands tickets() {
            return new ExactTicketCommands(situation, message);
        }

        List<Interpretation> confirmation() {
            List<Command> confirmed =
                    message.tap().isEmpty() ? new ExactConfirmation(situation, message).read() : List.of();
            return confirmed.isEmpty() ? List.of() : List.of(new Interpretation(confirmed, 1, List.of()));
        }

        List<Interpretation> ofFeatures(Trigger trigger) {
            return Recognizer.exact(ofFeatures.stream()
                    .filter(command ->
                            command instanceof GeneralCommand.Feature feature && feature.trigger() == trigger)
                    .toList());
        }
    }
}
