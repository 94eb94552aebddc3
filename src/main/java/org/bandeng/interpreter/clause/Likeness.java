package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.TextVector;

/** Compares words with the report of a ticket. */
public record Likeness(Clause words, KnownTicket ticket) {

    /** From this similarity on, two reports that share no subject or keyword of their script are about one thing. */
    private static final double SAME_THING = 0.3;

    private static final Pattern TELLING_PAIR = Pattern.compile("[\\p{IsHan}&&[^号楼栋单元层了的是不我]]{2}");

    public boolean isVerbatim() {
        return AnswerPatterns.normalize(words.text()).equals(AnswerPatterns.normalize(ticket.words()));
    }

    /** The first report may have got its address only as an answer. */
    public boolean isRepeated() {
        return words.length() > 0 && words.letters().equals(report().letters());
    }

    public boolean isSameThing(Script script) {
        Clause now = words.read(words.letters());
        Clause before = words.read(report().letters());
        Set<String> subjects = script.head().subjects().namedIn(now.text());
        Set<String> earlier = script.head().subjects().namedIn(before.text());
        if (now.cues().of(Cue.ANOTHER).anyMatch(cue -> !before.contains(cue.word()))
                || now.has(Cue.NOT_SAME)
                || Subjects.differ(numbersIn(now), numbersIn(before))
                || (!earlier.isEmpty() && !earlier.containsAll(subjects))) {
            return false;
        }
        return (!subjects.isEmpty() && !earlier.isEmpty())
                || script.head().about().stream()
                        .filter(keyword -> now.contains(keyword) && before.contains(keyword))
                        .findFirst()
                        .map(keyword -> qualifiesAlike(
                                now.text().substring(0, now.text().indexOf(keyword)), before))
                        .orElseGet(() -> vector(now).similarity(vector(before)) >= SAME_THING);
    }

    /** What stands before a keyword says which one is meant: 门口的灯 is not 楼道灯, but a bare 灯 is. */
    private boolean qualifiesAlike(String qualifier, Clause before) {
        List<String> pairs = pairs(qualifier)
                .filter(pair -> !pair.contains("的") && !ticket.place().contains(pair))
                .toList();
        return pairs.isEmpty() || pairs.stream().anyMatch(before::contains);
    }

    /** Numbers besides the address tell sockets, bays and cars apart. */
    private static Set<String> numbersIn(Clause clause) {
        return Stream.of(clause.text().split("[^0-9a-z]+"))
                .filter(number -> !number.isEmpty())
                .collect(Collectors.toSet());
    }

    private static TextVector vector(Clause clause) {
        return clause.message()
                .understanding()
                .vectorizer()
                .vector(clause.text(), clause.message().analyses());
    }

    /** Counts the pairs of characters that the words share with the report, apart from addresses. The ticket's number beats any count. */
    public long fit() {
        return words.contains(ticket.number())
                ? words.text().length()
                : pairs(words.text())
                        .filter(pair -> ticket.words().contains(pair)
                                && TELLING_PAIR.matcher(pair).matches())
                        .count();
    }

    /** Returns whether the words have the category of one of the report's problems, or two characters that only it has. */
    public boolean pointsAt(Clause.Problem problem) {
        String said = words.cues()
                .of(Cue.NAMED_AGAIN)
                .map(Cues.Found::word)
                .reduce(words.text(), (text, word) -> text.replace(word, " "));
        String rest = ticket.words().replace(problem.clause().text(), " ") + ticket.place();
        return words.category()
                .filter(Script::isConcrete)
                .map(problem.script()::equals)
                .orElseGet(() -> pairs(problem.clause().letters())
                        .anyMatch(pair -> said.contains(pair) && !rest.contains(pair)));
    }

    private Clause report() {
        return words.read(ticket.words());
    }

    private static Stream<String> pairs(String text) {
        return IntStream.range(1, text.length()).mapToObj(end -> text.substring(end - 1, end + 1));
    }
}
