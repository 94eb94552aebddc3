package org.bandeng.interpreter.clause;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Utility;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.MessageReader;

/**
 * Reads which utility a text is about, by the words in {@code notices-outage.yaml}. It does not decide what the sender wants. Pure.
 */
public record UtilityReader(NotificationTexts texts) {

    /** An emergency number, or a telephone number that somebody should ring. Other digits are an address. */
    private static final TextPattern NUMBER_TO_CALL =
            TextPattern.compile("(?<![0-9])(?:110|119|120)(?![0-9])|[0-9]{7}");

    private static final TextPattern LISTED_NUMBERS = TextPattern.compile("\\p{Nd}[、,，/]\\s*\\p{Nd}");

    /**
     * A utility in a text.
     *
     * @param off whether the text names its outage (停水), and not only the thing (水)
     * @param bare whether the text has no other word than places and those that tell nothing new; an unknown word is news
     */
    public record Mention(Utility utility, boolean off, boolean bare) {}

    /** Returns empty if the words are about no utility. They may call the place by any of its names. */
    public Optional<Mention> read(Clause said, PlaceMatch place) {
        MessageReader reader = said.message().reader();
        Stream<String> names = place.places().stream()
                .flatMap(candidate -> Stream.ofNullable(reader.placeWithId(candidate.value())))
                .flatMap(named -> reader.directory().selfAndAncestors(named).stream())
                .flatMap(named -> Stream.concat(Stream.of(named.name()), named.aliases().stream()));
        // People write 5号楼 also in an estate that calls it 5栋.
        String written = reader.directory().hasSeveralEstates()
                ? reader.read(said.text(), null).written().inside()
                : "";
        return read(said.text(), Stream.concat(names, Stream.of(written)).toList());
    }

    /**
     * Returns empty if the text is about no utility.
     *
     * @param placeNames what the text may call its place
     */
    public Optional<Mention> read(String text, Collection<String> placeNames) {
        String plain = AnswerPatterns.normalize(text);

        return Stream.of(Utility.values())
                .filter(utility -> isAnyIn(plain, names(utility)) || isAnyIn(plain, things(utility)))
                .map(utility -> new Mention(
                        utility,
                        isAnyIn(plain, names(utility)),
                        !namesSeveralBuildings(text) && isBare(plain, utility, placeNames)))
                .filter(mention -> mention.off || mention.bare)
                .findFirst();
    }

    /** Returns the utility of a text that is known to be about an outage; empty unless it names just one, in one building. */
    public Optional<Utility> subjectOf(String text) {
        String rest = AnswerPatterns.normalize(text);
        if (namesSeveralBuildings(text) || NUMBER_TO_CALL.occursIn(rest)) {
            return Optional.empty();
        }
        List<Utility> named = new ArrayList<>();
        // 电梯 and 暖气 contain the names of two others.
        for (Utility utility : List.of(Utility.LIFT, Utility.HEATING, Utility.WATER, Utility.POWER, Utility.GAS)) {
            String before = rest;
            for (String word : Stream.concat(things(utility), names(utility)).toList()) {
                rest = rest.replace(word, " ");
            }
            if (!rest.equals(before)) {
                named.add(utility);
            }
        }
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    /** Returns whether the words name the outage of some utility. The 电 in 电话 names none. */
    public boolean namesAny(Clause said) {
        return isAnyIn(said.text(), Stream.of(Utility.values()).flatMap(this::names));
    }

    /** Only one place is read from a text, and a notice may cover just that one. */
    private boolean namesSeveralBuildings(String text) {
        return LISTED_NUMBERS.occursIn(text)
                || words("outage-buildings").anyMatch(word -> text.indexOf(word) != text.lastIndexOf(word));
    }

    private static boolean isAnyIn(String text, Stream<String> words) {
        return words.anyMatch(text::contains);
    }

    private boolean isBare(String text, Utility utility, Collection<String> placeNames) {
        List<String> known = Stream.of(
                        names(utility),
                        things(utility),
                        words("outage-fillers"),
                        placeNames.stream().map(AnswerPatterns::normalize))
                .flatMap(words -> words)
                .filter(word -> !word.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        String rest = text;
        for (String word : known) {
            rest = rest.replace(word, " ");
        }
        // Whoever names the water twice may have two things to say about it.
        boolean once = things(utility).allMatch(thing -> text.indexOf(thing) == text.lastIndexOf(thing));
        return once && !NUMBER_TO_CALL.occursIn(rest) && rest.codePoints().noneMatch(Character::isLetter);
    }

    private Stream<String> names(Utility utility) {
        return words("outage-" + utility.code() + "-names");
    }

    private Stream<String> things(Utility utility) {
        return words("outage-" + utility.code() + "-things");
    }

    private Stream<String> words(String list) {
        return texts.outageWords(list).stream();
    }
}
