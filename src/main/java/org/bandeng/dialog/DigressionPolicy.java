package org.bandeng.dialog;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a message in an open dialog answers its question or changes the subject. The first matching rule wins. */
final class DigressionPolicy {

    private static final List<Rule> RULES = List.of(
            new Rule(Decision.INTERRUPT, Set.of(Fit.NO_QUESTION, Fit.NONE, Fit.WEAK), Fact.INTERRUPTION, Fact.REPORT),
            new Rule(Decision.REPLACE, Set.of(Fit.WEAK), Fact.SPECIFIC_REQUEST, Fact.SUBJECT_UNKNOWN),
            new Rule(Decision.REPLACE, Set.of(Fit.NONE), Fact.SPECIFIC_REQUEST, Fact.FALLBACK),
            new Rule(Decision.QUEUE, Set.of(Fit.STRONG), Fact.OTHER_REQUEST, Fact.SUBJECT_CHANGE),
            new Rule(Decision.BOTH, Set.of(Fit.STRONG), Fact.WHOLE_REPORT, Fact.ADDRESS_FIRST, Fact.BY_THE_WAY),
            new Rule(Decision.BOTH, Set.of(Fit.STRONG), Fact.WHOLE_REPORT, Fact.ADDRESS_FIRST, Fact.HOME),
            new Rule(
                    Decision.ANSWER,
                    Set.of(Fit.STRONG, Fit.PARTIAL),
                    Fact.WHOLE_REPORT,
                    Fact.ADDRESS_FIRST,
                    Fact.REPORT),
            new Rule(Decision.REPLACE, Set.of(Fit.values()), Fact.WHOLE_REPORT, Fact.HOME),
            new Rule(Decision.QUEUE, Set.of(Fit.STRONG, Fit.PARTIAL, Fit.WEAK), Fact.WHOLE_REPORT, Fact.REPORT),
            new Rule(Decision.SKIP, Set.of(Fit.NONE, Fit.WEAK, Fit.PARTIAL), Fact.OTHER_REQUEST, Fact.OPTIONAL),
            new Rule(Decision.QUEUE, Set.of(Fit.NONE), Fact.OTHER_REQUEST),
            new Rule(Decision.QUEUE, Set.of(Fit.WEAK, Fit.PARTIAL), Fact.OTHER_REQUEST, Fact.BY_THE_WAY));

    private DigressionPolicy() {}

    /** How well the message answers the open question. */
    enum Fit {
        NO_QUESTION,
        NONE,
        /** The question accepts any text. */
        WEAK,
        /** The message skips the question or answers a part of it. */
        PARTIAL,
        STRONG
    }

    enum Fact {
        /** The resident asks for a person, for progress or to cancel. */
        INTERRUPTION,
        /** The message reports something that another script handles. */
        OTHER_REQUEST,
        /** That other script has keywords, so it is no catch-all. */
        SPECIFIC_REQUEST,
        /** A place is asked for, and the message describes another problem in full: 3号楼门口下水道堵了. */
        WHOLE_REPORT,
        /** The message begins with an address that stands alone: 3号楼2单元，马桶下面漏的. */
        ADDRESS_FIRST,
        /** The open dialog asks where the resident lives. */
        HOME,
        /** The message begins like 对了 or 另外. */
        SUBJECT_CHANGE,
        /** The message contains words like 还有 or 也坏了. */
        BY_THE_WAY,
        /** The open dialog takes a report, and is no survey. */
        REPORT,
        /** The open dialog began because the bot did not understand. */
        FALLBACK,
        /** The open dialog does not know yet what is wrong. */
        SUBJECT_UNKNOWN,
        /** The open question may be skipped. */
        OPTIONAL
    }

    enum Decision {
        ANSWER,
        /** Answers the question and starts the other request afterwards. */
        BOTH,
        /** Runs the requested script and then returns to the question. */
        INTERRUPT,
        /** Drops the open dialog and starts the other request. */
        REPLACE,
        /** Repeats the question and starts the other request afterwards. */
        QUEUE,
        /** Skips the question and starts the other request afterwards. */
        SKIP
    }

    private record Rule(Decision decision, Set<Fit> fits, Fact... facts) {}

    static Decision decide(Fit fit, Predicate<Fact> holds) {
        return RULES.stream()
                .filter(rule -> rule.fits.contains(fit) && Stream.of(rule.facts).allMatch(holds))
                .map(Rule::decision)
                .findFirst()
                .orElse(Decision.ANSWER);
    }
}
