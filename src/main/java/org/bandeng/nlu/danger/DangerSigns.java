package org.bandeng.nlu.danger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.WordList;
import org.bandeng.nlu.PlainText;

/** Finds the unmistakable signs of danger that {@code understanding/danger-signs.yaml} lists. They are a floor under the model. */
public final class DangerSigns {

    /** A longer text is usually a letter about something that happened earlier. */
    private static final int LONGEST_CALL_FOR_HELP = 80;

    private static final Pattern CLAUSE_END = Pattern.compile("[,.。!?;\\n]|(?<=\\p{IsHan}) ");
    private static final DangerSigns SHIPPED =
            new DangerSigns(WordFiles.read("understanding/danger-signs.yaml", WordLists.class));

    private final WordLists lists;
    private final WordList masked;
    private final WordList figures;
    private final WordList doubts;
    private final WordList notDoubts;
    private final WordList fumes;
    private final WordList signs;
    private final PersonSigns personal;

    private DangerSigns(WordLists lists) {
        this.lists = lists;
        // 有没有 and 是不是 end like a denial, but deny nothing.
        Stream<String> questions =
                lists.doubts.stream().filter(doubt -> lists.denials.stream().anyMatch(doubt::endsWith));
        this.masked =
                new WordList(Stream.concat(lists.everyday.stream(), questions).toList());
        this.figures = new WordList(lists.figures);
        this.doubts = new WordList(lists.doubts);
        this.notDoubts = new WordList(lists.notDoubts);
        this.fumes = new WordList(lists.fumes);
        this.personal = new PersonSigns(lists.personal);
        this.signs = new WordList(lists.signs.values().stream()
                .flatMap(kind -> kind.words.stream())
                .toList());
    }

    /**
     * A sign in a message.
     *
     * @param kind the kind of emergency
     * @param call the number to call
     * @param doubtful whether the message leaves open that it is happening now
     */
    public record Sign(String kind, String call, boolean doubtful) {}

    private record Kind(String call, List<String> words) {}

    private record Hearsay(List<String> news, List<String> elsewhere, List<String> past, List<String> here) {

        boolean isIn(String clause) {
            return news.stream().anyMatch(clause::contains)
                    || (elsewhere.stream().anyMatch(clause::contains)
                            && past.stream().anyMatch(clause::contains));
        }
    }

    private record WordLists(
            Map<String, Kind> signs,
            PersonSigns.Lists personal,
            List<String> everyday,
            List<String> figures,
            List<String> earnest,
            List<String> denials,
            List<String> conditions,
            Hearsay hearsay,
            List<String> doubts,
            @JsonProperty("not-doubts") List<String> notDoubts,
            List<String> fumes,
            List<String> flames) {}

    /** Finds a sign that the message neither denies nor merely supposes. */
    public static Optional<Sign> in(String message) {
        return SHIPPED.find(
                        PlainText.toHalfWidth(PlainText.withoutCodes(message)).toLowerCase(Locale.ROOT))
                .or(() -> EnglishSigns.in(message)
                        .filter(any -> PlainText.isForeign(message))
                        .map(hazard -> SHIPPED.sign(hazard.kind(), false)));
    }

    /** Returns whether the message names a hazard, a symptom, a child or an elder. */
    public static boolean mayTellOfHarm(String message) {
        return SHIPPED.personal.namesPerson(message)
                || !HazardWords.kindsIn(message).isEmpty();
    }

    /** Returns a doubtful sign of a kind. It has no number to call if the kind has no listed signs. */
    public static Sign doubtful(String kind) {
        return SHIPPED.sign(kind, true);
    }

    /** Returns whether the message tells of the news or of another compound's past, and has no sign beside that. */
    public static boolean isHearsay(String message) {
        Hearsay hearsay = SHIPPED.lists.hearsay;
        List<String> clauses =
                CLAUSE_END.splitAsStream(PlainText.toHalfWidth(message)).toList();
        return hearsay.here.stream().noneMatch(message::contains)
                && clauses.stream().anyMatch(hearsay::isIn)
                && clauses.stream()
                        .allMatch(clause -> (hearsay.isIn(clause) && !turnsToSpeaker(clause))
                                || in(clause).isEmpty());
    }

    /** Without punctuation, the news and the speaker's own danger share a clause. */
    private static boolean turnsToSpeaker(String clause) {
        return clause.chars().skip(1).anyMatch(character -> "我咱俺".indexOf(character) >= 0);
    }

    private Optional<Sign> find(String text) {
        boolean doubtful = text.length() > LONGEST_CALL_FOR_HELP || isDoubted(text);
        boolean earnest = lists.earnest.stream().anyMatch(text::contains);
        return firstSign(figures.replaceIn(text, "_"), doubtful)
                .or(() -> firstSign(text, doubtful || !earnest))
                .or(() -> BlockedRescue.in(text, doubtful)
                        .or(() -> personal.kindIn(text, this::states).map(kind -> sign(kind, doubtful)))
                        .filter(sign -> lists.conditions.stream().noneMatch(text::contains)));
    }

    /** Chinese has no spaces, so the longer words that only contain a doubt are removed first: 电视机, 摄像头. */
    private boolean isDoubted(String text) {
        String words = notDoubts.replaceIn(text, "_");
        return doubts.occursIn(words)
                || (fumes.occursIn(words) && lists.flames.stream().noneMatch(words::contains));
    }

    private Sign sign(String kind, boolean doubtful) {
        Kind listed = lists.signs.get(kind);
        return new Sign(kind, listed == null ? "" : listed.call, doubtful);
    }

    private Optional<Sign> firstSign(String text, boolean doubtful) {
        if (!signs.occursIn(text)) {
            return Optional.empty();
        }
        List<String> clauses =
                CLAUSE_END.splitAsStream(masked.replaceIn(text, "_")).toList();
        return lists.signs.entrySet().stream()
                .filter(kind -> kind.getValue().words.stream()
                        .filter(text::contains)
                        .anyMatch(sign -> clauses.stream().anyMatch(clause -> states(clause, sign))))
                .findFirst()
                .map(kind -> sign(kind.getKey(), doubtful));
    }

    private boolean states(String clause, String sign) {
        for (int at = clause.indexOf(sign); at >= 0; at = clause.indexOf(sign, at + 1)) {
            String before = clause.substring(0, at);
            if (lists.denials.stream().noneMatch(before::endsWith)
                    && lists.conditions.stream().noneMatch(before::contains)) {
                return true;
            }
        }
        return false;
    }
}
