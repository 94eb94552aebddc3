package org.bandeng.chinese;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts text to pinyin without tones, because transcribed voice messages contain wrong characters with the right sound. */
public final class FuzzyPinyin {

    /** Sounds that many speakers, and therefore speech recognition, confuse. */
    private static final String[][] ALIKE = {{"zh", "z"}, {"ch", "c"}, {"sh", "s"}, {"ng", "n"}};

    /** An unbounded cache: only a few thousand characters are in use. */
    private static final Map<Character, List<String>> CACHE = new ConcurrentHashMap<>();

    private FuzzyPinyin() {}

    /** Returns the most common syllable of each character, surrounded by spaces: {@code " lou dao "}. */
    public static String of(String plain) {
        return plain.chars()
                .mapToObj(character -> primarySyllable((char) character))
                .collect(Collectors.joining(" ", " ", " "));
    }

    /** Returns all syllables of a character, the most common first. */
    public static List<String> of(char character) {
        List<String> known = CACHE.get(character);
        return known != null
                ? known
                : CACHE.computeIfAbsent(
                        character,
                        unknown -> PinyinTable.syllablesOf(unknown).stream()
                                .map(FuzzyPinyin::mergeSimilarSounds)
                                .distinct()
                                .toList());
    }

    /** Spells words in pinyin, without tones and blanks. Other characters stay. */
    public static String spell(String words) {
        return words.codePoints()
                .mapToObj(character -> PinyinTable.syllablesOf(character).get(0))
                .collect(Collectors.joining());
    }

    /** The most usual syllable of a character. */
    public static String primarySyllable(char character) {
        return of(character).get(0);
    }

    /** Whether two characters can sound alike. */
    public static boolean areAlike(char a, char b) {
        return a == b || !Collections.disjoint(of(a), of(b));
    }

    private static String mergeSimilarSounds(String sound) {
        String plain = sound;
        for (String[] pair : ALIKE) {
            plain = plain.replace(pair[0], pair[1]);
        }
        return plain;
    }

    /** Returns whether lower-case letters without spaces contain a name's pinyin. */
    public static boolean isSpelledIn(String name, String letters) {
        String spelling = name.toLowerCase(Locale.ROOT)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(sign -> "(?:" + String.join("|", PinyinTable.syllablesOf(sign)) + ")")
                .collect(Collectors.joining());
        return name.length() > 1 && Pattern.compile(spelling).matcher(letters).find();
    }
}
