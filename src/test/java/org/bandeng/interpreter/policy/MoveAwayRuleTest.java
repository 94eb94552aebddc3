package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveAwayRuleTest {

    private static final String CLUTTER =
            "'tickets':[{'ref':'t1','script':'sanitation','words':'楼道堆了杂物','place':'3号楼2单元','told':'2m'}]";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "我们全家上个月搬到杭州去了",
                "我已经不在幸福里住了",
                "我不住幸福里了",
                "租约到期，昨天搬出小区了",
                "你好，我搬家了，去别的区了，麻烦把地址删掉",
                "我搬走了",
                "房子卖了不住这儿了",
                "已经退租了别再给我发通知",
                "我是租户已经退租了，把我从通知名单里去掉",
                "停水停电的不要发给我了，我不住那儿了"
            })
    void onlyAsksWhateverTheGuess(String text) {
        assertThat(ForcedReadings.of("", text).outcomes()).allSatisfy(outcome -> {
            assertThat(outcome.decision().asks(Confirmation.Kind.MOVE_AWAY)).isTrue();
            assertThat(outcome.decision().has(GeneralCommand.MoveAway.class, GeneralCommand.SetHome.class))
                    .isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "我搬到5号楼去了",
                "我把纸箱搬到车库去了",
                "我家租客不在幸福里住了",
                "邻居搬走了垃圾没人清",
                "把杂物搬走了",
                "已经搬走了",
                "房子卖了 搬到9栋了",
                "我不住那了，换成9号楼1单元203",
                "我搬走了，老房子着火了"
            })
    void otherWordsAreNoMove(String text) {
        assertThat(decide(CLUTTER, text).asks(Confirmation.Kind.MOVE_AWAY)).isFalse();
    }

    @Test
    void aFormerAddressDoesNotLocateATicketUnasked() {
        String unplaced = "'tickets':[{'ref':'t1','script':'lighting','words':'灯坏了','place':'','told':'2m'}]";

        assertThat(ForcedReadings.of(unplaced, "我已经从5号楼2单元搬走了，不在这个小区住了").outcomes())
                .filteredOn(outcome -> outcome.guess().equals("SetHome:away"))
                .isNotEmpty()
                .allMatch(outcome -> outcome.decision() instanceof Decision.Confirm);
    }

    @Test
    void aReportBesideTheMoveIsTaken() {
        assertThat(decide("", "我搬走了，3号楼2单元楼道灯坏了").has(DialogCommand.Start.class))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"我搬走了，押金收据能给我发一下吗", "我搬走了，收据给我发一份", "我退租了物业押金一直不给退", "我搬走了，物业还不给开发票", "我搬走了，楼道的通知栏玻璃碎一地"})
    void noOtherMatterIsDropped(String text) {
        assertThat(decide("", text).commands()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"房子去年就卖掉了，现在跟儿子在深圳", "老收到停水通知，其实我三月份就搬走了"})
    void theStoryOfAMoveIsNoReport(String text) {
        assertThat(decide("", text).has(DialogCommand.Start.class)).isFalse();
    }

    private static Decision decide(String situation, String text) {
        ForcedReadings turn = ForcedReadings.of(situation, text);
        return new CommandPolicy(
                        turn.situation(),
                        turn.message(),
                        LearnedInterpreter.shipped().read(turn.situation(), turn.message()))
                .decide();
    }
}
