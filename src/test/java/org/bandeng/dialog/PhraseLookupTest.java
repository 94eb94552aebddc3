package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a phrase is found despite punctuation and particles, but never inside a longer text. */
class PhraseLookupTest {

    @ParameterizedTest
    @CsvSource({
        "人工, person",
        "' 人 工 。', person",
        "人工啊, person",
        "ＨＥＬＰ！, help",
        "好了, done",
        "好的, yes",
        "？, help",
        "！,",
        "啊,",
        "人工湖太脏,"
    })
    void findsOnlyWholePhrasesAndPrefersTheExactOne(String words, @Nullable String found) {
        PhraseLookup<String> lookup = new PhraseLookup<>();
        lookup.add("人工", "person");
        lookup.add("人工", "added too late");
        lookup.add("help", "help");
        lookup.add("？", "help");
        lookup.add("好的", "yes");
        lookup.add("好了", "done");

        assertThat(lookup.find(words)).isEqualTo(Optional.ofNullable(found));
    }
}
