package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bandeng.chinese.WaitingDays;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.learned.TurnSituation;

/** Reads a colleague's words as if they had only this job, and nothing had been asked. */
public record JobWords(Clause said, String script, String report, String place) {

    /** A longer clause may hide a remark that no pause sets off. */
    private static final int LONGEST_PUBLIC = 16;

    /** A shorter piece of a long account, such as 说过了, means nothing by itself. */
    private static final int SHORTEST_PUBLIC = 4;

    public JobWords(Clause said, KnownTicket job) {
        this(said, job.script(), job.words(), job.place());
    }

    private JobWords of(Clause part) {
        return new JobWords(part, script, report, place);
    }

    /** Returns the probability that the words take one of these steps. */
    public double probability(Predicate<String> step) {
        TurnSituation.Ticket only =
                new TurnSituation.Ticket("t1", script, report, place, "5m", "accepted", "assigned", false, 0, null);
        return said.readAlone(new TurnSituation(null, true, false, null, null, List.of(only), null)).stream()
                .filter(reading -> reading.labels().stream()
                        .anyMatch(label -> label.verb() == Verb.WORK && step.test(label.kind())))
                .mapToDouble(Labeller.Reading::probability)
                .sum();
    }

    /** Returns the clauses that only tell of the step and speak of no person, so that the resident may read them; empty if there are none. */
    public String forResident(String step) {
        return ToResident.asksForSecrecy(said.text())
                ? ""
                : said.parts().stream()
                        .filter(part -> part.length() <= LONGEST_PUBLIC
                                && ToResident.isImpersonal(part.text())
                                && !part.contains("@"))
                        .filter(part -> of(part).probability(step::equals) >= Thresholds.TO_ACT)
                        .filter(part ->
                                part.length() >= SHORTEST_PUBLIC || said.parts().size() <= 2)
                        .map(Clause::text)
                        .collect(Collectors.joining("，"));
    }

    /** Returns whether a clause is probably a remark that the resident should not read. */
    public boolean hasAside() {
        return said.parts().stream()
                .anyMatch(part -> of(part).probability(JobSteps.ASIDE::equals) >= Thresholds.LIKELY);
    }

    /** Returns whether the words are enough for a note. */
    public static boolean isSentence(Clause said) {
        return AnswerPatterns.isSentence(said.text());
    }

    /** Returns whether the words only say how long something takes. */
    public static boolean isBareDuration(Clause said) {
        return WaitingDays.isBare(said.text());
    }

    /** Returns whether words about an absence name the sender or a leave. Otherwise they may tell of somebody else. */
    public static boolean mayBeOwnLeave(Clause said) {
        return said.contains("我") || said.contains("假");
    }
}
