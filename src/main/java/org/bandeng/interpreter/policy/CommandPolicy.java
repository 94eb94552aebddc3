package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.Interpretation;

/**
 * Runs the {@link Rule}s on a message's readings.
 *
 * @param readings the best first
 */
public record CommandPolicy(Situation situation, Message message, List<Interpretation> readings) {

    /**
     * A decision, with what the rules have found out about it.
     *
     * @param rules those that have changed it
     * @param story the number of the ticket whose text gets the whole message; empty if there is none
     * @param mayBeOtherMatter whether the words stay with their subject, and 另一件事 or a click of staff can register them apart
     */
    public record Result(Decision decision, List<Rule> rules, String story, boolean mayBeOtherMatter) {}

    /** Returns the decisions to try in order. Each but the last has a handler that may find that it does not apply. */
    public List<Result> decideInOrder() {
        Turn start = Turn.of(situation, message, readings);
        List<Result> results = new ArrayList<>();
        BiConsumer<Decision, List<Rule>> add = (decision, rules) -> results.add(result(start, decision, rules));
        Turn turn = run(start, add);
        while (turn.decision().mayDecline() && turn.readings().best().isPresent()) {
            turn = run(turn.next(), add);
        }
        // The subject knows the answer to a question better than any guess at another feature.
        results.sort(Comparator.comparing(result ->
                result.decision.each(GeneralCommand.Feature.class).noneMatch(GeneralCommand.Feature::takesQuestion)));
        return results;
    }

    /** Decides about the best reading, without what is attempted before. */
    public Decision decide() {
        return run(Turn.of(situation, message, readings), (decision, rules) -> {})
                .decision();
    }

    private static Turn run(Turn start, BiConsumer<Decision, List<Rule>> results) {
        List<Rule> acted = new ArrayList<>();
        Map<Decision, Rule> attempted = new HashMap<>();
        Turn turn = start;
        for (Rule rule : Rule.values()) {
            Turn next = rule.applyTo(turn);
            if (!next.decision().isLike(turn.decision())) {
                acted.add(rule);
            }
            next.attempts().forEach(attempt -> attempted.putIfAbsent(attempt, rule));
            turn = next;
        }
        for (Decision attempt : turn.attempts()) {
            results.accept(
                    attempt,
                    Stream.concat(acted.stream(), Stream.ofNullable(attempted.get(attempt)))
                            .toList());
        }
        results.accept(turn.decision(), acted);
        return turn;
    }

    private static Result result(Turn start, Decision decision, List<Rule> rules) {
        Optional<KnownTicket> story =
                start.withDecision(decision).as(StoryRule::new).ticket();
        Turn decided = Rule.NAMED_TICKET.applyTo(start).withDecision(decision);
        boolean mayBeOther = decided.as(RemarkRule::new).keepsPossibleReport()
                || (decision.keepsWords() && new OtherMatterHint(decided).mayBeOther());
        return new Result(decision, rules, story.map(KnownTicket::number).orElse(""), mayBeOther);
    }

    /** Returns whether the message is likely enough to be another matter to spend a story's one hint on it. */
    public boolean suggestsOtherMatter() {
        return new OtherMatterHint(Turn.of(situation, message, readings)).suggestsOther();
    }

    /** Returns whether the best guess is weak, or is about words that fit no category. */
    public boolean isUnsure() {
        Turn turn = Rule.NAMED_TICKET.applyTo(Turn.of(situation, message, readings));
        Interpretation best = turn.readings().best().orElse(null);
        return best == null
                || best.probability() < turn.threshold()
                || ((best.labels().get(0).isReport() || best.probability() < Thresholds.SURE)
                        && turn.said().sureCategory().isEmpty());
    }

    /** Returns the advice of the rows of the office's list for today that a decision's message has newly named. */
    public static List<String> advice(Situation situation, Message message, Decision decision) {
        Clause said = Clause.of(situation, message);
        return new Turn(
                        situation,
                        said,
                        new SubjectStack(List.of()),
                        new Readings(List.of()),
                        true,
                        false,
                        List.of(),
                        decision)
                .as(TodayRule::new)
                .advice();
    }
}
