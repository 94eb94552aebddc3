package org.bandeng.chinese;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Sets of characters, of each of which a text needs one to match a regular expression: 号楼|单元 needs one of 号单 and one of 楼元.
 * Syntax that is not understood requires nothing, so a text that matches is never ruled out.
 */
public final class RequiredCharacters {

    /** Characters share the places of a small table. That lets a few more texts through. */
    private static final int MASK = 2047;

    private static final int MAX_SETS = 7;

    /** Few words are longer. */
    private static final int SETS_OF_ALTERNATIVES = 3;

    /** Flags, quotes, character codes, back references and a class that begins with its closing bracket. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("\\(\\?(?![:=!<>]|s\\))|\\\\(?![sSdDwWRnrt]|[pP]\\{)[0-9A-Za-z]|\\[\\^?]");

    /** For each character, a bit for each set that it is in. */
    private final byte[] memberships = new byte[MASK + 1];

    private final int all;

    private RequiredCharacters(List<BitSet> sets) {
        for (int i = 0; i < sets.size(); i++) {
            byte bit = (byte) (1 << i);
            sets.get(i).stream().forEach(character -> memberships[character] |= bit);
        }
        all = (1 << sets.size()) - 1;
    }

    /** Reads a valid expression. */
    static RequiredCharacters of(String regex) {
        boolean supported =
                !UNSUPPORTED.matcher(regex).find() && regex.length() == regex.codePointCount(0, regex.length());
        return new RequiredCharacters(supported ? new Parser(regex).alternatives() : List.of());
    }

    boolean areIn(String text) {
        int found = 0;
        for (int i = text.length() - 1; i >= 0 && found != all; i--) {
            found |= memberships[text.charAt(i) & MASK];
        }
        return found == all;
    }

    /** Each method reads one construct and returns the sets that it requires. */
    private static final class Parser {

        private static final Pattern GROUP_KIND = Pattern.compile("\\?(?:<?[=!]|[:>s]|<\\w+>)");
        private static final Pattern QUANTIFIER = Pattern.compile("(?:[?*+]|\\{[0-9,]+})[?+]?");
        private static final Pattern ESCAPED = Pattern.compile("(?s)[pP]\\{[^}]+}|.");
        private static final String BLANKS = " \t\n\013\f\r";

        private final String regex;
        private int at;

        Parser(String regex) {
            this.regex = regex;
        }

        List<BitSet> alternatives() {
            List<BitSet> sets = sequence();
            while (nextIsOneOf("|")) {
                at++;
                sets = either(sets, sequence());
            }
            return sets;
        }

        private static List<BitSet> either(List<BitSet> one, List<BitSet> other) {
            List<BitSet> unions = new ArrayList<>();
            for (int i = 0; i < SETS_OF_ALTERNATIVES && !one.isEmpty() && !other.isEmpty(); i++) {
                BitSet union = (BitSet) one.get(i % one.size()).clone();
                union.or(other.get(i % other.size()));
                unions.add(union);
            }
            return unions;
        }

        private List<BitSet> sequence() {
            List<BitSet> sets = new ArrayList<>();
            while (at < regex.length() && !nextIsOneOf("|)")) {
                List<BitSet> ofAtom = atom();
                if (!isOptional()) {
                    sets.addAll(ofAtom);
                }
            }
            return sets.stream()
                    .distinct()
                    .sorted(Comparator.comparingInt(BitSet::cardinality))
                    .limit(MAX_SETS)
                    .toList();
        }

        private boolean isOptional() {
            boolean optional = false;
            while (nextIsOneOf("?*+{")) {
                optional |= nextIsOneOf("?*") || regex.startsWith("{0", at);
                take(QUANTIFIER);
            }
            return optional;
        }

        private List<BitSet> atom() {
            // Java reads a count at the start as a repetition of nothing.
            char first = nextIsOneOf("{") ? '^' : regex.charAt(at++);
            return switch (first) {
                case '(' -> group();
                case '[' -> characterClass();
                case '\\' -> escaped(take(ESCAPED).charAt(0));
                case '.', '^', '$' -> List.of();
                default -> oneOf(String.valueOf(first));
            };
        }

        private static List<BitSet> escaped(char sign) {
            if (sign == 's') {
                return oneOf(BLANKS);
            }
            return Character.isLetter(sign) ? List.of() : oneOf(String.valueOf(sign));
        }

        /** What a positive look-around needs is in the text, too. */
        private List<BitSet> group() {
            boolean negative = take(GROUP_KIND).endsWith("!");
            List<BitSet> sets = alternatives();
            at++;
            return negative ? List.of() : sets;
        }

        private List<BitSet> characterClass() {
            int from = at;
            while (!nextIsOneOf("]")) {
                char sign = regex.charAt(at++);
                if (sign == '[') {
                    characterClass();
                } else if (sign == '\\') {
                    at++;
                }
            }
            String members = regex.substring(from, at++).replace("\\s", BLANKS);
            return members.startsWith("^") || members.contains("[") || members.contains("\\")
                    ? List.of()
                    : oneOf(members);
        }

        private static List<BitSet> oneOf(String members) {
            BitSet set = new BitSet();
            for (int i = 0; i < members.length(); i++) {
                set.set(members.charAt(i) & MASK);
                if (i > 1 && members.charAt(i - 1) == '-') {
                    IntStream.range(members.charAt(i - 2), members.charAt(i)).forEach(each -> set.set(each & MASK));
                }
            }
            return List.of(set);
        }

        private boolean nextIsOneOf(String signs) {
            return at < regex.length() && signs.indexOf(regex.charAt(at)) >= 0;
        }

        private String take(Pattern token) {
            Matcher matcher = token.matcher(regex).region(at, regex.length());
            String taken = matcher.lookingAt() ? matcher.group() : "";
            at += taken.length();
            return taken;
        }
    }
}
