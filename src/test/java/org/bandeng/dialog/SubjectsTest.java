package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectsTest {

    private final Subjects subjects = Subjects.of(List.of("座椅 椅 凳", "滑梯", "秋千", "积水　水坑", "坑洼 坑", " "));

    @ParameterizedTest
    @CsvSource({"石凳倒了, 座椅", "滑梯旁边的长椅断了, 座椅", "门口一个大水坑, 积水", "秋千和滑梯都坏了, 秋千 滑梯", "秋千滑梯凳子水坑, 秋千 滑梯 座椅", "那个东西坏了, ''"})
    void findsWhatAReportIsAbout(String words, String names) {
        assertThat(String.join(" ", subjects.namedIn(words))).isEqualTo(names);
    }

    @ParameterizedTest
    @CsvSource({"滑梯裂了, 凳子倒了, true", "长椅断了, 凳子坏了, false", "滑梯裂了, 小孩玩的那个破了, false", "滑梯和秋千坏了, 秋千断了, false"})
    void reportsDifferOnlyIfBothNameOtherThings(String one, String other, boolean differ) {
        assertThat(Subjects.differ(subjects.namedIn(one), subjects.namedIn(other)))
                .isEqualTo(differ);
    }
}
