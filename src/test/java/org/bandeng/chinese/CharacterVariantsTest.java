package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.bandeng.support.Tags;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CharacterVariantsTest {

    @ParameterizedTest
    @CsvSource({
        "電梯壞了, 电梯, true",
        "电梯坏了, 電梯, true",
        "這裡, 這裏, true",
        "不乾淨, 干净, true",
        "B座, b, true",
        "楼梯, 电梯, false",
        "电梯, ., false"
    })
    void findsEitherKindOfCharacters(String text, String searched, boolean found) {
        assertThat(CharacterVariants.contains(text, searched)).isEqualTo(found);
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "1")
    void everyTextFindsItself(@ForAll String text) {
        assertThat(CharacterVariants.contains(text, text)).isTrue();
    }
}
