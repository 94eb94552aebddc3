package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WordListTest {

    private final WordList words = new WordList(List.of("还有", "", "还是", "另外"));

    @Test
    void findsOnlyWholeWords() {
        assertThat(words.occursIn("灯还是")).isTrue();
        assertThat(words.occursIn("还没另")).isFalse();
        assertThat(words.occursAt("", 0)).isFalse();
        assertThat(words.replaceIn("另外灯还是不亮", "_")).isEqualTo("_灯_不亮");
    }
}
