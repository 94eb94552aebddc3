package org.bandeng.studio.evaluation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.conversation.correction.CommandSummary;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/** Measures the interpreter and the policy on labelled turns. */
public final class TurnScores {

    /** The commands that do harm when they are carried out against the sender's will. */
    private static final Set<Class<?>> HARMFUL = Set.of(
            FollowUpCommand.Withdraw.class,
            FollowUpCommand.Rate.class,
            EmergencyCommand.NoDanger.class,
            DialogCommand.Cancel.class);

    private static final Set<Verb> ENDING =
            EnumSet.of(Verb.WITHDRAW, Verb.RATE, Verb.NO_DANGER, Verb.CANCEL, Verb.FIXED, Verb.ANSWER, Verb.SKIP);

    private static final String WRONG_DECISIONS = "wrongDecisions";

    private TurnScores() {}

    /** Returns the shares of right readings and right decisions, and the messages of each kind of mistake. */
    public static Map<String, Object> of(List<LabelledTurn> turns, DialogRelease release, MessageReader anonymous) {
        Map<String, List<String>> mistakes = new LinkedHashMap<>();
        Stream.of("harmfulCommands", "lostReports", "missedEmergencies", "needlessQuestions", "wrong", WRONG_DECISIONS)
                .forEach(name -> mistakes.put(name, new ArrayList<>()));
        for (LabelledTurn turn : turns) {
            MessageReader reader = turn.situation().reader(anonymous).forOneTurn();
            Situation situation =
                    reader.mask(turn.situation().toSituation(release.scripts(), release.notices(), reader));
            Message message = Message.read(reader, turn.message(), "", release.scripts(), situation.dialog());
            List<Label> best = Labeller.shipped().labels(situation, message, 0.002).stream()
                    .findFirst()
                    .map(Labeller.Reading::labels)
                    .orElse(List.of());
            Decision decision =
                    new CommandPolicy(situation, message, Recognizer.read(situation, message, List.of())).decide();
            if (turn.readings().stream().noneMatch(right -> means(decision, right, release.scripts()))) {
                Objects.requireNonNull(mistakes.get(WRONG_DECISIONS))
                        .add("%s: %s instead of %s"
                                .formatted(
                                        turn.message(),
                                        meanings(decision, release.scripts()),
                                        meanings(turn.commands().stream())));
            }
            String line = "%s: %s instead of %s".formatted(turn.message(), names(best), names(turn.commands()));
            mistakesOf(turn, best, decision, situation)
                    .forEach(kind -> Objects.requireNonNull(mistakes.get(kind)).add(line));
        }
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("turns", turns.size());
        report.put("exactMatches", shareWithout(mistakes.get("wrong"), turns));
        report.put("rightDecisions", shareWithout(mistakes.get(WRONG_DECISIONS), turns));
        report.putAll(mistakes);
        return report;
    }

    private static double shareWithout(@Nullable List<String> mistakes, List<LabelledTurn> turns) {
        return 1 - (double) Objects.requireNonNull(mistakes).size() / Math.max(1, turns.size());
    }

    /** Returns whether a decision does what the labels say. */
    public static boolean means(Decision decision, List<Label> labels, Scripts scripts) {
        return meanings(decision, scripts).equals(meanings(labels.stream()));
    }

    private static Set<String> meanings(Decision decision, Scripts scripts) {
        return meanings(CommandSummary.of(decision, scripts).stream().map(command -> command.label("")));
    }

    /** A decision's commands have other kinds and another order than labels, so only the verb and the ticket count. */
    private static Set<String> meanings(Stream<Label> labels) {
        return labels.map(label -> switch (label.verb()) {
                    case START -> label.isReport() ? "Start" : "Start:chat";
                    case ANSWER -> "Answer";
                    default -> (label.verb().wireName() + " " + label.target()).strip();
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> mistakesOf(
            LabelledTurn turn, List<Label> best, Decision decision, Situation situation) {
        Set<Verb> meant =
                turn.readings().stream().flatMap(List::stream).map(Label::verb).collect(Collectors.toSet());
        boolean alarm = decision.any(EmergencyCommand.RaiseAlarm.class::isInstance);
        if (meant.contains(Verb.RAISE_ALARM)) {
            return alarm ? List.of() : List.of("missedEmergencies", "wrong");
        }
        List<String> kinds = new ArrayList<>();
        if (!turn.accepts(best)) {
            kinds.add("wrong");
        }
        if (Collections.disjoint(meant, ENDING) && decision.any(TurnScores::isHarmful)) {
            kinds.add("harmfulCommands");
        }
        boolean reports =
                turn.readings().stream().allMatch(reading -> reading.stream().anyMatch(Label::isReport));
        if (reports
                && !alarm
                && situation
                        .dialogQuestion()
                        .filter(OpenQuestion.OfDialog::vague)
                        .isEmpty()
                && !decision.any(TurnScores::takesReport)) {
            kinds.add("lostReports");
        }
        if (!(decision instanceof Decision.Execute)
                && Collections.disjoint(meant, ENDING)
                && !meant.contains(Verb.WORK)
                && !meant.contains(Verb.RESTORE)) {
            kinds.add("needlessQuestions");
        }
        return kinds;
    }

    private static boolean isHarmful(Command command) {
        return HARMFUL.contains(command.getClass())
                && !(command instanceof FollowUpCommand.Rate rate && rate.score() == 0)
                && !(command instanceof FollowUpCommand.Withdraw withdraw
                        && !withdraw.ticket().isOpen());
    }

    private static boolean takesReport(Command command) {
        return command instanceof DialogCommand.Start || command instanceof GeneralCommand.Unclear;
    }

    private static List<String> names(List<Label> labels) {
        return labels.stream()
                .map(label -> (label.name() + " " + label.target()).strip())
                .toList();
    }
}
