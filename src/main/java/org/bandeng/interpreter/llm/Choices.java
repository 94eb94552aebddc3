package org.bandeng.interpreter.llm;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.LearnedInterpreter;

/** What the model may choose from in one situation. Tickets and questions have short names, which are the same in every run. */
final class Choices {

    /** It leads only to the question whether somebody is in danger. */
    private static final Label ALARM = new Label(Verb.RAISE_ALARM, "", "", "");

    private static final Label ASIDE = new Label(Verb.UNCLEAR, "aside", "", "");

    private final Situation situation;
    private final List<KnownTicket> tickets;
    private final List<Label> labels;
    private final List<Label> parts;

    Choices(Situation situation, LearnedInterpreter learned) {
        this.situation = situation;
        this.tickets = situation.reported().stream()
                .sorted(Comparator.comparing(KnownTicket::told)
                        .thenComparingInt(ticket -> -ticket.number().length())
                        .thenComparing(KnownTicket::number, Comparator.reverseOrder()))
                .toList();
        this.labels = ordered(learned.labeller().offered(situation, true), ALARM, ASIDE);
        this.parts = ordered(learned.labeller().offered(situation, false), ALARM);
    }

    private List<Label> ordered(List<Label> offered, Label... further) {
        return Stream.concat(offered.stream(), Stream.of(further))
                .distinct()
                .filter(label -> label.verb() != Verb.WORK)
                .sorted(Comparator.comparing(Label::verb)
                        .thenComparing(Label::kind)
                        .thenComparing(this::targetName))
                .toList();
    }

    /** Returns the sender's tickets, {@code t1} first. */
    List<KnownTicket> tickets() {
        return tickets;
    }

    /** Returns the short names of each command's targets. An empty name means that it needs none. */
    Map<String, List<String>> targetsByName() {
        Map<String, List<String>> targets = new LinkedHashMap<>();
        labels.forEach(label -> targets.computeIfAbsent(
                label.name(), name -> named(name).stream().map(this::targetName).toList()));
        return targets;
    }

    List<Label> named(String name) {
        return labels.stream().filter(label -> label.name().equals(name)).toList();
    }

    /** Returns whether a command may stand beside another. */
    boolean isPart(Label label) {
        return parts.contains(label);
    }

    String targetName(Label label) {
        if (label.target().isEmpty()) {
            return "";
        }
        return label.verb() == Verb.ANSWER
                ? "q" + (Integer.parseInt(label.target()) + 1)
                : "t" + (tickets.stream().map(KnownTicket::number).toList().indexOf(label.target()) + 1);
    }

    /** Returns the categories of a report. */
    List<Script> scripts() {
        return situation.scripts().ticketScripts().stream()
                .filter(script ->
                        !script.answersQuestions() && script.head().events().isEmpty())
                .sorted(Comparator.comparing(Script::name))
                .toList();
    }

    Optional<Script> script(String name) {
        return scripts().stream().filter(script -> script.name().equals(name)).findFirst();
    }
}
