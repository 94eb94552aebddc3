package org.bandeng.ticket.parking;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;

/**
 * The first clauses of a message, as far as they answer a request to move a car. Listed words must account for each of their
 * characters, so an answer hides no report and holds no name or telephone number.
 *
 * @param rest what follows, which is read as an ordinary message
 */
record OwnerAnswer(String words, String rest) {

    private static final Pattern CLAUSE = Pattern.compile("[\\p{L}\\p{N}]++");
    private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,2}(?=[分点个小])");

    static Optional<OwnerAnswer> in(String text, NoticeSource texts) {
        List<String> answers = listed("move-car-answers", texts);
        List<String> known = Stream.concat(answers.stream(), listed("move-car-fillers", texts).stream())
                .toList();
        Matcher clause = CLAUSE.matcher(text);
        int end = 0;
        while (clause.find() && consistsOf(AMOUNT.matcher(clause.group()).replaceAll(""), known)) {
            end = clause.end();
        }
        String rest = clause.find(end) ? text.substring(clause.start()) : "";
        return Optional.of(new OwnerAnswer(text.substring(0, end), rest))
                .filter(answer -> answers.stream().anyMatch(answer.words::contains));
    }

    private static List<String> listed(String notice, NoticeSource texts) {
        return Stream.of(texts.render(Notice.of(notice)).text().split("[/\\s]", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static boolean consistsOf(String clause, List<String> words) {
        BitSet covered = new BitSet();
        for (String word : words) {
            IntStream.iterate(clause.indexOf(word), at -> at >= 0, at -> clause.indexOf(word, at + 1))
                    .forEach(at -> covered.set(at, at + word.length()));
        }
        return covered.cardinality() == clause.length();
    }
}
