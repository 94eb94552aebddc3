package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.community.ParkingDetails;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class ParkingRulesTest {

    private static final String BAY = "{'ref':'t1','script':'parking','words':'我的车位被占了','place':'地下车库','told':'2m'}";
    private static final String CHARGER =
            "{'ref':'t1','script':'ev-charging','words':'充电桩坏了','place':'充电棚','told':'2m'}";
    private static final String LAMP = "{'ref':'t2','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'1m'}";

    private static List<String> situations(String ticket) {
        return List.of(
                "'tickets':[" + ticket + "]",
                "'tickets':[" + ticket.replace("2m", "1d") + "]",
                "'tickets':[" + ticket + "," + LAMP + "]",
                "'withStaff':true,'tickets':[" + ticket + "]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            鲁B5K821 | 鲁B5K821 | ''
            车牌号是鲁b5k821，灰色大众 | 鲁B5K821 | ''
            不是鲁B5K827，是鲁B5K821 | 鲁B5K821 | ''
            4号桩 | '' | 4号桩
            就是那个十二号插口 | '' | 12号插口
            """)
    void aNumberReachesItsTicketAndOpensNoOther(String text, String plate, String charger) {
        for (String situation : situations(plate.isEmpty() ? CHARGER : BAY)) {
            assertThat(ForcedReadings.of(situation, text).outcomes()).allSatisfy(outcome -> {
                assertThat(notes(outcome)).singleElement().satisfies(note -> {
                    assertThat(note.details()).isEqualTo(new ParkingDetails(plate, "", charger));
                    assertThat(note.ticket().script()).isNotEqualTo("lighting");
                });
                assertThat(outcome.decision().commands()).noneMatch(DialogCommand.Start.class::isInstance);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"鲁B5K821还在那儿，你们到底什么时候来人", "麻烦快一点，车牌鲁B5K821，我等着停进去"})
    void aPlateBesideAWishIsKeptUnlessItBeginsAReport(String text) {
        for (String situation : situations(BAY)) {
            assertThat(ForcedReadings.of(situation, text).outcomes())
                    .filteredOn(outcome ->
                            outcome.decision().commands().stream().noneMatch(DialogCommand.Start.class::isInstance))
                    .isNotEmpty()
                    .allSatisfy(outcome -> assertThat(notes(outcome)).hasSize(1));
        }
    }

    @Test
    void aBareNumberAfterTheReceiptIsTheCharger() {
        assertThat(ForcedReadings.of("'tickets':[" + CHARGER + "]", "5号").outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .singleElement()
                        .isInstanceOfSatisfying(
                                CorrectionCommand.NoteParking.class,
                                note -> assertThat(note.details().charger()).isEqualTo("5号")));
    }

    @Test
    void aBayMovesTheTicketThere() {
        assertThat(ForcedReadings.of("'tickets':[" + BAY + "]", "地库C区41号").outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .singleElement()
                        .isInstanceOfSatisfying(
                                FollowUpCommand.Relocate.class,
                                move -> assertThat(move.words()
                                                .analysis()
                                                .place()
                                                .one()
                                                .name())
                                        .endsWith("C区41号")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"我先停在B区25号了", "只好停到B区25号，快点来", "我停B区25号了", "B区25号空着能不能让我用"})
    void anotherBayInPassingReplacesNone(String text) {
        assertThat(ForcedReadings.of("'tickets':[" + BAY.replace("地下车库", "地下车库B区23号") + "]", text)
                        .outcomes())
                .allSatisfy(outcome -> {
                    assertThat(notes(outcome)).isEmpty();
                    assertThat(outcome.decision().commands()).noneMatch(FollowUpCommand.Relocate.class::isInstance);
                });
    }

    @Test
    void aFollowerChangesNoField() {
        String followed = "'tickets':[" + BAY.replace("'told'", "'relation':'followed','told'") + "]";

        assertThat(ForcedReadings.of(followed, "鲁B5K821").outcomes())
                .allSatisfy(outcome -> assertThat(notes(outcome)).isEmpty());
    }

    private static List<CorrectionCommand.NoteParking> notes(ForcedReadings.Outcome outcome) {
        return outcome.decision().commands().stream()
                .filter(CorrectionCommand.NoteParking.class::isInstance)
                .map(CorrectionCommand.NoteParking.class::cast)
                .toList();
    }
}
