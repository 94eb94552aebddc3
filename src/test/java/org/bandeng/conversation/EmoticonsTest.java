package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmoticonsTest {

    @ParameterizedTest
    @CsvSource({"/:strong/:strong, 👍👍", "太慢/:weak, 太慢👎", "/:MMWeak, 👎"})
    void thumbCodesBecomeThumbEmojis(String text, String decoded) {
        assertThat(Emoticons.decode(text)).isEqualTo(decoded);
    }

    @ParameterizedTest
    @CsvSource({"谢谢/:rose, 谢谢～", "/::)/::D, ～～", "/::(3号楼停水, ～3号楼停水"})
    void otherCodesBecomeANeutralSymbol(String text, String decoded) {
        assertThat(Emoticons.decode(text)).isEqualTo(decoded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://example.org/a", "11/24 8:30"})
    void linksDatesAndTimesStayUnchanged(String text) {
        assertThat(Emoticons.decode(text)).isEqualTo(text);
    }
}
