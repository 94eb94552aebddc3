package org.bandeng.interpreter.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bandeng.data.Coded;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand.Feature.Trigger;
import org.bandeng.interpreter.english.EnglishPhrases;

/** All that can claim a message, in the order in which they are asked. The manual lists them with these comments. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Recognizer implements Coded {
    /** A plain yes or no answers the bot's question whether it may act. */
    CONFIRMATION(Recognizer::confirmation),
    /** A tap belongs to what its id names. */
    TAP(heard -> exact(heard.tapped())),
    /** A feature reads its own codes and numbers, such as 议题 12. */
    CODE(heard -> exact(heard.ofFeatures(Trigger.EXACT))),
    /** The commands and tap ids of earlier releases keep their meaning. */
    ALIAS(heard -> exact(heard.ofFeatures(Trigger.ALIAS))),

    /** While somebody takes minutes, every message is an entry. */
    DICTATION(heard -> exact(heard.dictated())),
    /** A repairer makes a choice under his note, or names an amount. */
    JOB_CHOICE(heard -> heard.situation().sender().staff()
            ? exact(new JobChoiceReader(heard.situation(), heard.message()).read())
            : List.of()),
    /** A colleague gives an exact command about a job, such as 接单 1013. */
    JOB(heard -> exact(WorkCommandReader.read(heard.message(), heard.situation()))),
    /** A tap that nothing has taken is outdated. A caption such as 满意 or 是 then answers no other question. */
    OUTDATED_TAP(heard -> exact(heard.outdatedTap())),
    /** The message is just an option of a feature's question. */
    OPTION(heard -> exact(heard.chosenOption())),
    /** The message is a phrase of a feature. 报名 lists the activities only if it answers no invitation. */
    PHRASE(heard -> exact(heard.ofFeatures(Trigger.PHRASE))),
    /** The message plainly accepts, declines or names the time of an appointment. */
    VISIT(heard -> exact(new ScheduleBuilder(heard.situation(), heard.message()).exact())),
    /** 另一件事 registers the last words apart from their subject. */
    OTHER_MATTER(heard -> exact(heard.otherMatter())),
    /** 撤回 and 恢复 withdraw a ticket and restore it. */
    WITHDRAWAL(heard -> heard.tickets().withdrawal().stream().toList()),
    /** The message is a phrase for putting a misunderstanding right, or answers the question that followed one. */
    REPAIR(heard -> exact(new RepairReader(heard.situation(), heard.message()).read())),
    /** The message is a start phrase of a script. */
    SCRIPT(heard -> exact(heard.started())),
    /** The message cancels, skips, restarts or resumes a dialog, or goes a step back. */
    NAVIGATION(heard -> exact(heard.navigation())),
    /** A number is a rating, a position in the last list, or a ticket. */
    NUMBER(heard -> heard.tickets().ratingOrNumber().orElse(List.of())),
    /** The message is just the value that a script has asked for. */
    ANSWER(heard -> exact(heard.bareAnswer())),
    /** The message has only an emoticon, a link or a placeholder. */
    WORDLESS(heard -> exact(heard.wordless())),
    /** The message is an English phrase for the status, a person, a rating, the same place, a greeting or a problem that remains. */
    ENGLISH(heard -> exact(new EnglishPhrases(heard.situation(), heard.message()).read())),
    /** The learned model of the message's language guesses. Corrections by staff, or a language model, may replace its guess. */
    MODEL(heard -> LearnedInterpreter.shipped().read(heard.situation(), heard.message()));

    private final Function<ExactCommands, List<Interpretation>> reader;

    Recognizer(Function<ExactCommands, List<Interpretation>> reader) {
        this.reader = reader;
    }

    /**
     * Returns the readings in the order in which they are tried. The first exact one that no handler can decline ends the list.
     *
     * @param ofFeatures the commands that features have found in the message
     */
    public static List<Interpretation> read(Situation situation, Message message, List<Command> ofFeatures) {
        ExactCommands heard = new ExactCommands(situation, message, ofFeatures);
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

    private static List<Interpretation> confirmation(ExactCommands heard) {
        List<Command> confirmed = heard.message().tap().isEmpty()
                ? new ExactConfirmation(heard.situation(), heard.message()).read()
                : List.of();
        return confirmed.isEmpty() ? List.of() : List.of(new Interpretation(confirmed, 1, List.of()));
    }
}
