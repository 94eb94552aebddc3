package org.bandeng.knowledge.document;

import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.TraditionalCharacters;

/**
 * Finds the clauses of a text that promise something or admit a fault, and that no source says. A source says a clause if one of
 * its sentences has all of the clause's claims, most of its other characters, and the same matter. So a deposit that is returned
 * does not license the return of a fee. Pure.
 */
final class PromiseGuard {

    private static final PromiseWords WORDS = new PromiseWords();
    private static final List<Pattern> HARMLESS = WORDS.section("harmless");
    private static final List<Pattern> PROMISES = WORDS.section("promises");
    private static final List<Pattern> CLAIMS = WORDS.section("claims");
    private static final List<Pattern> DENIALS = WORDS.section("denials");
    private static final List<Pattern> FILLERS = WORDS.section("fillers");

    private static final Pattern SENTENCE_END = Pattern.compile("[。!?\\n]");
    private static final Pattern CLAUSE_END = Pattern.compile("[,;~…—()]|(?<![0-9]):");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}*\"“”「」]|(?<![a-z]) | (?![a-z])");

    /** Stands where words were taken out, so that their neighbours do not join. */
    private static final String GAP = "_";

    /** The share of a clause's other characters that the source must have. The rest leaves room for plainer words. */
    private static final double SHARED = 0.6;

    private PromiseGuard() {}

    static List<String> unsupported(String text, List<String> sources) {
        return sentences(text).stream()
                .flatMap(sentence -> CLAUSE_END
                        .splitAsStream(sentence)
                        .filter(PromiseGuard::promises)
                        .filter(clause -> sources.stream()
                                .flatMap(source -> sentences(source).stream())
                                .noneMatch(said -> says(said, clause, sentence))))
                .distinct()
                .toList();
    }

    private static List<String> sentences(String text) {
        String plain = Normalizer.normalize(TraditionalCharacters.simplify(text), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT);
        return SENTENCE_END
                .splitAsStream(INVISIBLE.matcher(plain).replaceAll(""))
                .toList();
    }

    private static boolean promises(String clause) {
        String rest = without(HARMLESS, clause);
        return PROMISES.stream().anyMatch(promise -> promise.matcher(rest).find());
    }

    private static boolean says(String source, String clause, String sentence) {
        String promised = without(HARMLESS, clause);
        if (!claims(source).containsAll(claims(promised))) {
            return false;
        }
        String offered = content(source);
        int[] wanted = content(promised).chars().filter(Character::isLetter).toArray();
        long found = IntStream.of(wanted).filter(c -> offered.indexOf(c) >= 0).count();
        Set<String> matter = pairs(offered);
        boolean sameMatter = matter.isEmpty()
                ? !claims(promised).isEmpty() || source.contains(clause)
                : !Collections.disjoint(matter, pairs(content(sentence)));
        return found >= SHARED * wanted.length && sameMatter;
    }

    /** A claim that is denied is another claim. */
    private static Set<String> claims(String text) {
        return CLAIMS.stream()
                .flatMap(claim -> claim.matcher(text)
                        .results()
                        .map(match -> isDenied(text.substring(0, match.start())) + claim.pattern()))
                .collect(Collectors.toSet());
    }

    private static boolean isDenied(String before) {
        return DENIALS.stream().anyMatch(denial -> denial.matcher(before).find());
    }

    private static String content(String text) {
        return without(FILLERS, without(CLAIMS, text));
    }

    /** Most Chinese words have two characters. */
    private static Set<String> pairs(String content) {
        return IntStream.range(1, content.length())
                .mapToObj(end -> content.substring(end - 1, end + 1))
                .filter(pair -> pair.chars().allMatch(Character::isLetterOrDigit))
                .collect(Collectors.toSet());
    }

    private static String without(List<Pattern> patterns, String text) {
        String rest = text;
        for (Pattern pattern : patterns) {
            rest = pattern.matcher(rest).replaceAll(GAP);
        }
        return rest;
    }
}
