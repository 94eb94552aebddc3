package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.support.Tags;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextPatternTest {

    @ParameterizedTest
    @CsvSource({"号楼|单元, 楼道灯坏了", "[0-9]+号, 号码", "(?<=我)叫, 狗叫", "(?:电|水)表?坏, 电表"})
    void rulesOutTextsThatLackACharacter(String regex, String text) {
        assertThat(RequiredCharacters.of(regex).areIn(text)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"(?i)a, A", "\\x41, A", "\\Q(\\E, (", "[]a], a", "👍?好, 好", "\\pL, 楼", "(?<n>a)\\k<n>, aa", "{2}a, a"})
    void unusualSyntaxStillMatches(String regex, String text) {
        assertThat(TextPattern.compile(regex).occursIn(text)).isTrue();
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "1", tries = 2_000)
    void findsWhatJavaFinds(@ForAll("expressions") String regex, @ForAll("texts") List<String> texts) {
        TextPattern guarded = TextPattern.compile(regex);
        Pattern plain = Pattern.compile(regex);
        for (String text : texts) {
            assertThat(guarded.occursIn(text)).isEqualTo(plain.matcher(text).find());
            assertThat(plain.matcher(text).replaceAll("_"))
                    .isEqualTo(guarded.replaceAll(text, "_"))
                    .isEqualTo(guarded.matcher(text).replaceAll("_"));
        }
    }

    @Provide
    Arbitrary<List<String>> texts() {
        return Arbitraries.strings().withChars("号楼5a -]|").ofMaxLength(4).list().ofSize(20);
    }

    @Provide
    Arbitrary<String> expressions() {
        String all =
                "号 楼 5 ] . $ \\s \\d \\| \\p{IsHan} [0-9] [^号] [-楼|] [\\s-] [\\]a] [a[号]] [a-z&&[^b]] (?<=号) (?<!楼)";
        Arbitrary<String> atoms = Arbitraries.of(all.split(" ", -1));
        Arbitrary<String> groups = Combinators.combine(
                        Arbitraries.of("(", "(?:", "(?=", "(?!", "(?>"), alternativesOf(atoms))
                .as((kind, inner) -> kind + inner + ")");
        return alternativesOf(Arbitraries.oneOf(atoms, groups));
    }

    private static Arbitrary<String> alternativesOf(Arbitrary<String> atoms) {
        return Combinators.combine(atoms, Arbitraries.of("", "", "", "?", "*+", "+?", "{0,2}", "{1,2}", "|"))
                .as(String::concat)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4)
                .map(parts -> String.join("", parts));
    }
}
