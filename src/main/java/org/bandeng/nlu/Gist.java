package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.WrittenDoor;
import org.bandeng.nlu.privacy.PersonalData;

/** Picks the few words of a report that say what is wrong. Pure. */
public final class Gist {

    /** The length of a text field in WeChat's templates. */
    public static final int MAX_LENGTH = 20;

    /** An English text needs about three letters for a Chinese character. */
    private static final int MAX_ENGLISH_LENGTH = 3 * MAX_LENGTH;

    /** A letter has come to its point by then. */
    private static final int READ_LENGTH = 600;

    /** Fewer characters name a thing or a state, but not both. */
    private static final int SHORTEST = 4;

    /** People state their problem first, and then its history. So each clause counts this much of the one before. */
    private static final double DECAY = 0.85;

    /** A long clause tends to begin with where, and to end with what is wrong. */
    private static final double START_WEIGHT = 0.7;

    /** A building or a unit, or 3-2-501, with the floor and the room behind it. */
    private static final Pattern DOOR = Pattern.compile(
            "(?:(?:%1$s{1,3}(?:号楼|单元|[栋幢座#])|(?<![0-9-])[0-9]{1,3}(?:-[0-9]{1,4}){1,2}(?![0-9天个次点米])) ?){1,3}"
                            .formatted(ChineseNumerals.NUMBER)
                    + "(?:%s{1,3}[层楼](?![道梯]))?(?:[0-9]{3,4}室?(?![0-9]))?的?".formatted(ChineseNumerals.NUMBER));

    private static final Pattern AT_BUILDING = Pattern.compile("[上前后里顶道]|下(?!水)");
    private static final Pattern NUMBER = Pattern.compile(ChineseNumerals.NUMBER + "+");
    private static final Pattern ENGLISH_DOOR =
            Pattern.compile("(?i)(?:\\b(?:in|at|of) )?(?:\\b(?:building|block|unit|room|flat) \\d+\\b[, ]*)+");

    private Gist() {}

    /**
     * Returns the passage that speaks most for a report's category, without the place and without telephone and identity numbers.
     *
     * @param place the report's place as text
     * @param evidence says how much a passage speaks for the category, from 0 to 1
     * @return an empty string if the report has no other words
     */
    public static String of(String report, String place, ToDoubleFunction<String> evidence) {
        boolean english = EnglishText.isIn(report);
        String read = withoutNumbers(PlainText.withoutCodes(Excerpt.start(report, READ_LENGTH)));
        boolean hasOtherDoor = hasOtherDoor(read, place);
        List<Passage> passages = new ArrayList<>();
        double weight = 1;
        for (String sentence : Clauses.sentences(hasOtherDoor ? read : withoutDoors(read))) {
            List<String> clauses = Clauses.of(sentence).stream()
                    .map(clause -> hasOtherDoor ? clause.strip() : withoutLeadingPlace(clause.strip(), place))
                    .filter(clause -> !PlainText.of(clause).isEmpty())
                    .toList();
            passages.addAll(
                    english
                            ? passages(clauses, ", ", MAX_ENGLISH_LENGTH, weight)
                            : passages(clauses, "，", MAX_LENGTH, weight));
            weight *= Math.pow(DECAY, clauses.size());
        }
        return best(passages, evidence);
    }

    /** Removes every building, unit and room. 3号楼下 becomes 楼下. */
    public static String withoutDoors(String text) {
        return EnglishText.isIn(text)
                ? ENGLISH_DOOR.matcher(text).replaceAll("")
                : DOOR.matcher(text)
                        .replaceAll(door -> door.group().endsWith("楼")
                                        && AT_BUILDING
                                                .matcher(text.substring(door.end()))
                                                .lookingAt()
                                ? "楼"
                                : "");
    }

    /** A building that the place lacks must stay, or the row would not name it at all. */
    private static boolean hasOtherDoor(String text, String place) {
        List<String> own = WrittenDoor.in(place)
                .map(door -> List.of(door.numbers().split("-")))
                .orElse(List.of());
        return (EnglishText.isIn(text) ? ENGLISH_DOOR : DOOR)
                .matcher(text)
                .results()
                .flatMap(door -> NUMBER.matcher(door.group()).results().limit(1))
                .map(MatchResult::group)
                .anyMatch(number -> !own.contains(
                        Character.isDigit(number.charAt(0)) ? number : String.valueOf(ChineseNumerals.value(number))));
    }

    private static String withoutNumbers(String text) {
        return PersonalData.remove(
                text,
                PersonalData.find(text).stream()
                        .filter(found ->
                                found.kind() == PersonalData.Kind.PHONE || found.kind() == PersonalData.Kind.IDENTITY)
                        .toList());
    }

    /** Keeps the place if it is what is broken: 东门坏了. */
    private static String withoutLeadingPlace(String clause, String place) {
        int end = 0;
        while (end < clause.length() && place.contains(clause.substring(0, end + 1))) {
            end++;
        }
        String rest = clause.substring(end).replaceFirst("^的", "");
        if (end < 2 || EnglishText.isIn(clause)) {
            return clause;
        }
        // After 充电棚的 comes the thing, even if it begins like its place: 充电桩.
        String further = clause.startsWith("的", end) ? rest : withoutLeadingPlace(rest, place);
        return rest.length() >= SHORTEST ? further : rest.isEmpty() ? "" : clause;
    }

    /** A run of one sentence's clauses that fits, or an end of one that does not. */
    private record Passage(String first, String text, double weight) {}

    private static List<Passage> passages(List<String> clauses, String pause, int limit, double firstWeight) {
        List<Passage> passages = new ArrayList<>();
        for (int first = 0; first < clauses.size(); first++) {
            String clause = clauses.get(first);
            double weight = firstWeight * Math.pow(DECAY, first);
            String text = clause;
            for (int next = first + 1;
                    next < clauses.size() && (text + pause + clauses.get(next)).length() <= limit;
                    next++) {
                text += pause + clauses.get(next);
            }
            if (clause.length() <= limit) {
                passages.add(new Passage(clause, text, weight));
            } else {
                String start = Excerpt.of(clause, limit);
                String end = "…" + Excerpt.end(clause, limit - 1);
                passages.add(new Passage(start, start, weight * START_WEIGHT));
                passages.add(new Passage(end, end, weight));
            }
        }
        return passages;
    }

    /** The first clause must speak too, because a narrow row shows little else. */
    private static double evidenceOf(Passage passage, ToDoubleFunction<String> evidence) {
        return Math.sqrt(evidence.applyAsDouble(passage.first) * evidence.applyAsDouble(passage.text));
    }

    private static String best(List<Passage> passages, ToDoubleFunction<String> evidence) {
        String best = "";
        double most = -1;
        for (Passage passage : passages) {
            // The root lets an early passage that fits the category win over a late one that fits it better.
            double score = passages.size() == 1
                    ? 0
                    : Math.sqrt(evidenceOf(passage, evidence))
                            * Math.min(1, passage.text.length() / (2.5 * SHORTEST))
                            * passage.weight;
            if (score > most) {
                most = score;
                best = passage.text;
            }
        }
        return best;
    }
}
