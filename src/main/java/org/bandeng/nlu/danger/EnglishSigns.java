package org.bandeng.nlu.danger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.nlu.PlainText;

/** Finds danger in English: first by the plain words that {@code understanding/danger-english.yaml} lists, and else by a model. */
public final class EnglishSigns {

    /** The characters before a sign that can deny it or put it in the past. */
    private static final int LOOK_BACK = 60;

    /** The probabilities from which the model's guess raises the alarm, and is asked about. */
    private static final double TO_ALARM = 0.85;

    private static final double TO_ASK = 0.4;

    private static final Pattern ALL_CLEAR = Pattern.compile(
            "(?i)no(?:body| ?one)(?:.s| is| was)? (?:trapped|stuck|hurt|injured)|not (?:urgent|an emergency)");
    private static final Pattern LATIN_WORD = Pattern.compile("[A-Za-z]{3}");
    private static final EnglishSigns SHIPPED =
            new EnglishSigns(WordFiles.read("understanding/danger-english.yaml", WordLists.class));

    private final Map<Hazard, Pattern> signs = new LinkedHashMap<>();
    private final Map<String, Pattern> spellings = new LinkedHashMap<>();
    private final Pattern everyday;
    private final Pattern absent;
    private final Pattern past;
    private final Pattern present;

    /** The keys of the signs are names, because a map of enum constants would lose the order of the file. */
    private record WordLists(
            List<String> people,
            List<String> body,
            Map<String, List<String>> spellings,
            Map<String, List<String>> signs,
            List<String> everyday,
            List<String> absent,
            List<String> past,
            List<String> present) {}

    private EnglishSigns(WordLists lists) {
        lists.signs.forEach((hazard, words) -> signs.put(
                Hazard.valueOf(hazard),
                Pattern.compile(
                        anyOf(words).replace("PERSON", anyOf(lists.people)).replace("BODY", anyOf(lists.body)))));
        lists.spellings.forEach((word, others) -> spellings.put(word, Pattern.compile(anyOf(others))));
        everyday = Pattern.compile(anyOf(lists.everyday));
        absent = Pattern.compile(anyOf(lists.absent) + " $");
        past = Pattern.compile(anyOf(lists.past));
        present = Pattern.compile(anyOf(lists.present));
    }

    private static String anyOf(List<String> phrases) {
        return "\\b(?:" + String.join("|", phrases).replace(" ~ ", ",? (?:\\w+,? ){0,6}?") + ")\\b";
    }

    /** Finds the hazard that the message states as present. */
    public static Optional<Hazard> in(String message) {
        return stated(message).findFirst();
    }

    /** Finds the leading hazard, a lift or an attacker beside it, and the gravest injury. Other signs mostly tell the same danger again. */
    static List<Hazard> allIn(String message) {
        List<Hazard> all =
                stated(message).filter(each -> each != Hazard.GENERAL).toList();
        // Blows on the back do not help somebody who chokes on fumes.
        boolean fumes = all.contains(Hazard.FIRE) || all.contains(Hazard.GAS);
        return Stream.of(
                        all.stream().limit(1),
                        all.stream().filter(each -> each == Hazard.LIFT || each == Hazard.VIOLENCE),
                        all.stream()
                                .filter(each -> each.isMedical() && !(fumes && each == Hazard.CHOKING))
                                .limit(1))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    private static Stream<Hazard> stated(String message) {
        List<Hazard> listed = LATIN_WORD.matcher(message).find()
                ? SHIPPED.find(plain(message)).toList()
                : List.of();
        // Where a listed word is denied or past, the model may only ask.
        return listed.isEmpty() && EnglishText.isIn(message) && !isMentionedIn(message)
                ? EnglishDangerModel.in(message, TO_ALARM).stream()
                : listed.stream();
    }

    /** Removes words such as "nobody is trapped", which only reassure. */
    public static String withoutAllClear(String message) {
        return ALL_CLEAR.matcher(message).replaceAll("");
    }

    /** Finds the hazard that is worth a question. */
    public static Optional<Hazard> suspectedIn(String message) {
        return in(message).or(() -> EnglishDangerModel.in(message, TO_ASK));
    }

    /** Returns whether the message has a sign at all, be it denied, feared or past. */
    public static boolean isMentionedIn(String message) {
        String text = plain(message);
        return SHIPPED.signs.values().stream()
                .anyMatch(sign -> sign.matcher(text).find());
    }

    /** Returns whether the advice for a hazard replaces that for an earlier one. One that the list lacks keeps its lead. */
    static boolean outranks(Hazard later, Hazard earlier) {
        List<Hazard> order = List.copyOf(SHIPPED.signs.keySet());
        return order.indexOf(later) < order.indexOf(earlier == Hazard.MATERNAL_BLEEDING ? Hazard.WOUND : earlier);
    }

    /** Leaves words, single spaces, commas and full stops. Whoever "can not breathe" is conscious, so that must not contain "not breathe". */
    private static String plain(String message) {
        String text = EnglishText.normalize(PlainText.withoutCodes(message))
                .replaceAll("[!?;:。\\n]+", ". ")
                .replaceAll("[^a-z0-9,.]+", " ")
                .replace("can not", "cannot");
        for (Map.Entry<String, Pattern> word : SHIPPED.spellings.entrySet()) {
            text = word.getValue().matcher(text).replaceAll(word.getKey());
        }
        return SHIPPED.everyday.matcher(text.strip()).replaceAll("_");
    }

    private Stream<Hazard> find(String text) {
        return signs.entrySet().stream()
                .filter(sign -> sign.getValue().matcher(text).results().anyMatch(found -> isStated(found, text)))
                .map(Map.Entry::getKey);
    }

    private boolean isStated(MatchResult sign, String text) {
        int start = Math.max(text.lastIndexOf(',', sign.start()), text.lastIndexOf('.', sign.start())) + 1;
        String before = text.substring(Math.max(start, sign.start() - LOOK_BACK), sign.start());
        String clause = before.replaceFirst("^.* (?:and|but) ", "")
                + text.substring(sign.start()).split("[,.]| and | but ", 2)[0];
        return !absent.matcher(before).find()
                && (!past.matcher(clause).find() || present.matcher(clause).find());
    }
}
