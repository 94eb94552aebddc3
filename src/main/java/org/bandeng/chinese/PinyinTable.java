package org.bandeng.chinese;

import com.github.houbb.pinyin.support.style.PinyinToneStyles;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The pinyin library's table of characters, kept as one text. The library's own map of it takes ten times the memory. */
final class PinyinTable {

    /** Lines such as {@code 〇:líng,yuán,xīng}, in the order of their characters. */
    private static final String TABLE;

    private static final int[] CHARACTERS;
    private static final int[] STARTS;

    static {
        List<String> lines = ResourceLines.of("/pinyin_dict_char.txt").stream()
                .sorted(Comparator.comparingInt(line -> line.codePointAt(0)))
                .toList();
        TABLE = String.join("", lines);
        CHARACTERS = lines.stream().mapToInt(line -> line.codePointAt(0)).toArray();
        STARTS = new int[lines.size() + 1];
        for (int i = 0; i < lines.size(); i++) {
            STARTS[i + 1] = STARTS[i] + lines.get(i).length();
        }
    }

    private PinyinTable() {}

    /** Returns a character's syllables without tones, the most common first; the character itself if it has none. */
    static List<String> syllablesOf(int character) {
        int line = Arrays.binarySearch(CHARACTERS, character);
        if (line < 0) {
            return List.of(Character.toString(character));
        }
        String syllables = TABLE.substring(TABLE.indexOf(':', STARTS[line]) + 1, STARTS[line + 1]);
        return Stream.of(syllables.split(","))
                .map(PinyinToneStyles.normal()::style)
                .toList();
    }
}
