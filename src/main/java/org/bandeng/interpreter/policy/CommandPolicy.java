package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** A decision, with the rules that have changed it. */
    public record Result(Decision decision, List<Rule> rules) {}

    /** Returns the decisions to try in order. Each but the last has a handler that may find that it does not apply. */
    public List<Result> decideInOrder() {
        List<Result> results = new ArrayList<>();
        Turn turn = run(Turn.of(situation, message, readings), results);
        while (turn.decision().mayDecline() && turn.readings().best().isPresent()) {
            turn = run(turn.next(), results);
        }
        // The subject knows the answer to a question better than any guess at another feature.
        results.sort(Comparator.comparing(result ->
                result.decision.each(GeneralCommand.Feature.class).noneMatch(GeneralCommand.Feature::takesQuestion)));
        return results;
    }

    /** Decides about the best reading, without what is attempted before. */
    public Decision decide() {
        return run(Turn.of(situation, message, readings), new ArrayList<>()).decision();
    }

    private static Turn run(Turn start, List<Result> results) {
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
        turn.attempts()
                .forEach(attempt -> results.add(new Result(
                        attempt,
                        Stream.concat(acted.stream(), Stream.ofNullable(attempted.get(attempt)))
                                .toList())));
        results.add(new Result(turn.decision(), acted));
        return turn;
    }

    /** Returns whether the message might be a matter of its own, although a decision leaves it with its subject. */
    public boolean mayBeOtherMatter(Decision decision) {
        Turn turn = Rule.NAMED_TICKET.applyTo(Turn.of(situation, message, readings));
        return !Interpretation.isSettledBy(turn.readings().all())
                && turn.subject() != null
                && new OtherMatterHint(turn.withDecision(decision)).mayBeOther();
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
        return new TodayRule(new Turn(
                        situation,
                        Clause.of(situation, message),
                        new SubjectStack(List.of()),
                        new Readings(List.of()),
                        true,
                        false,
                        List.of(),
                        decision))
                .advice();
    }

    /** Returns the ticket whose text gets the whole message, because a decision leaves it in that ticket's story. */
    public Optional<KnownTicket> storyOf(Decision decision) {
        return new StoryRule(Turn.of(situation, message, readings).withDecision(decision)).ticket();
    }
}
