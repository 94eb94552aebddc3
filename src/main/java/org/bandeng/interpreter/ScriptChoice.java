package org.bandeng.interpreter;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Subjects;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Understanding;

/** Chooses the script for a report or for small talk from the category model. Residents are never asked for a category. */
public record ScriptChoice(Scripts scripts, Understanding understanding) {

    /** A less probable category is no better than the catch-all script. */
    private static final double POSSIBLE = 0.2;

    /** People mention some subjects beside their real one, so those need a higher probability. */
    private static final double PROBABLE = 0.5;

    /** From this probability on, the category model wins against another script's keyword. */
    private static final double CERTAIN = 0.9;

    /** A single word that fits no script is more likely a subject than small talk. */
    private static final int SHORTEST_CHAT = 3;

    /** Returns the script of a report; empty if only the catch-all script fits. */
    public Optional<Script> specific(String words) {
        List<String> sentences = Clauses.sentences(words);
        return taught(words)
                .or(() -> written(words).filter(Script::opensTicket))
                .or(() -> sentences.size() > 1
                        ? new CategoryVote(scripts, understanding)
                                .among(sentences, specific(sentences.get(0)), POSSIBLE)
                                .filter(script -> !script.equals(catchAll().orElse(null)))
                        : byKeyword(words).or(() -> byModel(words)));
    }

    /** Returns the script that staff have chosen for such words by correcting a ticket. It beats every keyword and guess. */
    public Optional<Script> taught(String words) {
        return understanding
                .taughtCategory(words)
                .flatMap(scripts::named)
                .filter(script -> script.opensTicket() && script.head().events().isEmpty());
    }

    public boolean isLikely(Script script, String words) {
        return script.isNamedIn(words)
                || understanding.categories(words).stream()
                        .anyMatch(guess -> guess.category().equals(script.name()) && guess.probability() >= PROBABLE);
    }

    public Optional<Script> catchAll() {
        return scripts.ticketScripts().stream()
                .filter(script -> script.head().about().isEmpty()
                        && !script.head().examples().isEmpty())
                .findFirst();
    }

    /** Returns the most probable script that opens no ticket. */
    public Optional<Script> smallTalk(String words) {
        return understanding.categories(words).stream()
                .filter(guess -> guess.probability() >= POSSIBLE)
                .flatMap(guess -> scripts.named(guess.category()).stream())
                .filter(script -> !script.opensTicket())
                .findFirst()
                .or(() -> words.length() > SHORTEST_CHAT ? scripts.named("chatter") : Optional.empty());
    }

    /**
     * Finds an office's own script by its keyword or its examples. It has too few examples to win against the shipped ones, and
     * no labelled turn knows it. A report of something broken goes only to a script that asks for a place.
     */
    public Optional<Script> written(String words) {
        return scripts.all().stream()
                .filter(script ->
                        script.hasFewExamples() && script.head().events().isEmpty())
                .filter(script -> script.head()
                                .examples()
                                .contains(understanding.analyses().names().unmask(words))
                        || (script.isNamedIn(words)
                                && (script.asksForPlace() || !AnswerPatterns.describesProblem(words))))
                .min(Comparator.comparingLong(script -> rank(script, words)));
    }

    private long rank(Script script, String words) {
        return understanding.categories(words).stream()
                .takeWhile(guess -> !guess.category().equals(script.name()))
                .count();
    }

    private Optional<Script> byKeyword(String words) {
        List<Script> named = scripts.ticketScripts().stream()
                .filter(script -> script.isNamedIn(words))
                // A keyword may only be a landmark: 快递柜边上的灯不亮.
                .filter(script ->
                        !Subjects.of(script.head().about()).namedIn(words).isEmpty())
                .toList();
        boolean overruled = named.size() == 1
                && understanding.categories(words).stream()
                        .anyMatch(guess -> guess.probability() >= CERTAIN
                                && !guess.category().equals(named.get(0).name())
                                && scripts.named(guess.category())
                                        .filter(Script::asksForPlace)
                                        .isPresent());
        return named.size() == 1 && !overruled
                ? Optional.of(named.get(0)).filter(Script::asksForPlace)
                : Optional.empty();
    }

    /** The message is known to be a report, so only the report scripts share the probability. */
    private Optional<Script> byModel(String words) {
        Set<String> reports = scripts.reportScripts().stream().map(Script::name).collect(Collectors.toSet());
        List<Analysis.Guess> guesses = understanding.categories(words).stream()
                .filter(guess -> reports.contains(guess.category()))
                .toList();
        double all = guesses.stream().mapToDouble(Analysis.Guess::probability).sum();
        for (Analysis.Guess guess : guesses) {
            Script script = scripts.named(guess.category()).orElseThrow();
            double share = guess.probability() / Math.max(all, POSSIBLE);
            if (script.head().about().isEmpty() && guess.isSure()) {
                return Optional.of(script)
                        .filter(each -> !each.equals(catchAll().orElse(null)));
            }
            if (!script.head().about().isEmpty() && share >= (script.head().inPassing() ? PROBABLE : POSSIBLE)) {
                return Optional.of(script);
            }
        }
        return Optional.empty();
    }
}
