package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistaken withdrawal means that nobody comes, so only clear words count. */
class WithdrawalParserTest {

    @ParameterizedTest
    @CsvSource({
        "还是来吧, true",
        "别取消, true",
        "不行拧不动 还是来吧, true",
        "等等还是来看下吧 又不亮了, true",
        "还是麻烦你们来一趟吧, true",
        "还是来修吧 电梯也坏了, false",
        "要修的 不过我自己找人修了, false",
        "别取消 不过我下午不在家, true",
        "还是要修 我自己找不到人, true",
        "等等别取消 我以为修好了, true",
        "还是别来了, false",
        "还是算了, false",
        "好的谢谢, false"
    })
    void recognisesThatTheJobIsWantedAfterAll(String words, boolean wanted) {
        assertThat(WithdrawalParser.takesBack(words, rest -> rest.contains("电梯")))
                .isEqualTo(wanted);
    }

    @ParameterizedTest
    @CsvSource({"下水那个不用了 灯还得修, 下水", "灯那个取消吧, 灯", "灯那个不用管了 屋里全是煤气味, ''", "水管那个不用了 另外门禁也坏了, ''", "灯那个取消了 是谁取消的, ''"})
    void readsANameOnlyIfNothingElseIsSaid(String words, String name) {
        assertThat(WithdrawalParser.withdrawnName(words).orElse("")).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "两个都不用了, 2, true",
        "这俩都撤了吧, 2, true",
        "三件事都取消, 3, true",
        "两个都不用了, 3, false",
        "我都不想报了, 2, false",
        "两个都帮我催一下, 2, false",
        "两个都要, 2, false",
        "我们俩都要出门 取消吧, 2, false",
        "两个都别取消, 2, false",
        "除了电梯 另外两个都取消, 2, false"
    })
    void withdrawsAllOnlyIfTheCountFits(String words, int tickets, boolean all) {
        assertThat(WithdrawalParser.countsAll(words, tickets)).isEqualTo(all);
    }

    @ParameterizedTest
    @CsvSource({
        "都撤, 1010 1029 1032",
        "全部取消, 1010 1029 1032",
        "三个都撤, 1010 1029 1032",
        "1和3, 1010 1032",
        "2 3, 1029 1032",
        "1和4, ''",
        "2, ''",
        "都不是, ''",
        "都要, ''",
        "都不撤, ''",
        "都不要取消, ''"
    })
    void selectsSeveralOfTheOfferedTickets(String answer, String selected) {
        assertThat(String.join(" ", WithdrawalParser.several(answer, List.of("1010", "1029", "1032"))))
                .isEqualTo(selected);
    }

    @ParameterizedTest
    @CsvSource({
        "灯要修 下水不用了, true",
        "门禁取消吧！电梯那个留着, true",
        "灯不亮还得修, true",
        "灯需要修，马桶不用了, true",
        "灯还得换，马桶不用了, true",
        "灯不需要修了, false",
        "灯不要修了, false",
        "灯没必要修了, false",
        "本来要修的 现在好了, false",
        "下水那个别留着了, false"
    })
    void aWithdrawalMayStillAskForAJob(String words, boolean keeps) {
        assertThat(WithdrawalParser.keepsAJob(words)).isEqualTo(keeps);
    }
}
