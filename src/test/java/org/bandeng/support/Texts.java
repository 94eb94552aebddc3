package org.bandeng.support;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Generates texts for property tests. */
public final class Texts {

    private static final String DIGITS = "零一二三四五六七八九";

    private Texts() {}

    /** Joins pieces that a parser knows in any order. Random characters would hardly ever reach its rules. */
    public static Arbitrary<String> joined(int maxPieces, List<String> pieces) {
        return Arbitraries.of(pieces).list().ofMaxSize(maxPieces).map(chosen -> String.join("", chosen));
    }

    /** Replaces some characters. A position beyond the end wraps around. */
    public static String splice(String text, int position, int length, String replacement) {
        int start = position % (text.length() + 1);
        return new StringBuilder(text)
                .replace(start, start + length, replacement)
                .toString();
    }

    /** The ways in which residents write a number below 100. */
    public enum Numeral {
        ASCII,
        FULL_WIDTH,
        CHINESE;

        public String of(int number) {
            return switch (this) {
                case ASCII -> String.valueOf(number);
                case FULL_WIDTH -> (number < 10 ? "" : of(number / 10)) + Character.toString('０' + number % 10);
                case CHINESE ->
                    (number < 20 ? "" : DIGITS.charAt(number / 10))
                            + (number < 10 ? "" : "十")
                            + (number >= 10 && number % 10 == 0 ? "" : DIGITS.charAt(number % 10));
            };
        }
    }
}
