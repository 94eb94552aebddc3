package org.bandeng.chinese;

import com.github.houbb.pinyin.api.IPinyinContext;
import com.github.houbb.pinyin.api.impl.PinyinContext;
import com.github.houbb.pinyin.support.style.PinyinToneStyles;
import com.github.houbb.pinyin.support.tone.PinyinTones;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** How words sound, without tones: voice messages come as text with wrong characters of the right sound. */
public final class Sounds {

    /** The vowels and consonants that many speakers, and so the recognition, do not keep apart. */
    private static final String[][] ALIKE = {{"zh", "z"}, {"ch", "c"}, {"sh", "s"}, {"ng", "n"}};

    /** There are some thousand characters in use. */
    private static final Map<Character, List<String>> KNOWN = new ConcurrentHashMap<>();

    private static final IPinyinContext WITHOUT_TONES =
            PinyinContext.newInstance().style(PinyinToneStyles.normal());

    private Sounds() {}

    /** The usual syllables of plain words, each between blanks: {@code " lou dao "}. */
    public static String of(String plain) {
        return plain.chars().mapToObj(character -> one((char) character)).collect(Collectors.joining(" ", " ", " "));
    }

    /** Every syllable that a character can stand for, the most usual first. */
    public static List<String> of(char character) {
        // The library's table of characters alone: PinyinHelper loads tables of phrases and tones besides, 50 MB of
        // memory.
        return KNOWN.computeIfAbsent(
                character, unknown -> PinyinTones.defaults().toneList(String.valueOf(unknown), WITHOUT_TONES).stream()
                        .map(Sounds::alike)
                        .distinct()
                        .toList());
    }

    /** Spells words in pinyin, without tones and blanks. Other characters stay. */
    public static String spell(String words) {
        return words.codePoints()
                .mapToObj(Character::toString)
                .map(character -> PinyinTones.defaults()
                        .toneList(character, WITHOUT_TONES)
                        .get(0))
                .collect(Collectors.joining());
    }

    /** The most usual syllable of a character. */
    public static String one(char character) {
        return of(character).get(0);
    }

    /** Whether two characters can sound alike. */
    public static boolean areAlike(char a, char b) {
        return a == b || of(a).stream().anyMatch(of(b)::contains);
    }

    private static String alike(String sound) {
        String plain = sound;
        for (String[] pair : ALIKE) {
            plain = plain.replace(pair[0], pair[1]);
        }
        return plain;
    }
}
