package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FuzzyPinyinTest {

    @ParameterizedTest
    @CsvSource({"楼道, 漏到", "十栋, 四栋", "幸福, 新福", "支, 资", "柴, 财"})
    void tonesAndCommonAccentsMakeNoDifference(String meant, String heard) {
        assertThat(FuzzyPinyin.of(heard)).isEqualTo(FuzzyPinyin.of(meant));
    }

    @Test
    void spacesKeepTheSyllablesApart() {
        assertThat(FuzzyPinyin.of("楼道")).isEqualTo(" lou dao ");
        assertThat(FuzzyPinyin.of("西安")).isNotEqualTo(FuzzyPinyin.of("先"));
    }

    @ParameterizedTest
    @CsvSource({"乐, 月, true", "长, 常, true", "长, 掌, true", "东, 西, false", "3, 5, false"})
    void charactersAreAlikeIfAnyReadingMatches(char one, char other, boolean alike) {
        assertThat(FuzzyPinyin.areAlike(one, other)).isEqualTo(alike);
    }

    @ParameterizedTest
    @CsvSource({"张师傅, zhangshifu", "A区3栋, Aqu3dong", "好👍, hao👍"})
    void spellingKeepsExactSoundsAndOtherCharacters(String words, String spelling) {
        assertThat(FuzzyPinyin.spell(words)).isEqualTo(spelling);
    }
}
