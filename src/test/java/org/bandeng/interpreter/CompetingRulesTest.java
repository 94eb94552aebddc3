package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where two rules apply to one message, neither may undo the other or reach for the wrong ticket. */
@Tag(Tags.SLOW)
class CompetingRulesTest {

    private static final String LAMP = ticket("1013", "lighting", "楼道灯坏了", "3号楼2单元", "5m");
    private static final String LIFT = ticket("1021", "elevator", "电梯按钮坏了", "3号楼2单元", "2m");

    @ParameterizedTest
    @ValueSource(strings = {"跟上个月是同一个问题", "我就一个事，快点来", "都一样", "就是那个"})
    void twoThingsAreMergedOnlyWhenTheResidentSaysSo(String words) {
        assertThat(commands(forced(words, LAMP, LIFT))).noneMatch(FollowUpCommand.Merge.class::isInstance);
    }

    @Test
    void aBayLeavesAnOlderParkingTicketAlone() {
        ForcedReadings forced = forced(
                "地库B12",
                ticket("1013", "lighting", "地库灯坏了", "地下车库", "1m"),
                ticket("1002", "parking", "车位被占", "地下车库", "6d"));

        assertThat(commands(forced))
                .filteredOn(command ->
                        command instanceof CorrectionCommand.NoteParking || command instanceof FollowUpCommand.Relocate)
                .isNotEmpty()
                .extracting("ticket.number")
                .containsOnly("1013");
    }

    @Test
    void aReportElsewhereIsNoProtest() {
        ForcedReadings forced = forced("西门的路灯也坏了，今晚就得有人来修", ticket("1013", "lighting", "东门路灯坏了", "东门", "1m"));

        assertThat(decide(forced, reading(forced, Verb.START, "", 1)).commands())
                .anyMatch(each -> each.startsReport(forced.situation()));
    }

    @ParameterizedTest
    @CsvSource({"编号1013 怎么还没人来, 1013", "1021催一下, 1021"})
    void aNamedNumberDecidesTheTicket(String words, String meant) {
        ForcedReadings forced = forced(words, LAMP, LIFT);

        assertThat(decide(forced, reading(forced, Verb.URGE, "1021", 0.5), reading(forced, Verb.URGE, "1013", 0.5))
                        .commands())
                .extracting("ticket.number")
                .containsExactly(meant);
    }

    @Test
    void aTelephoneNumberDoesNotSwallowTheWish() {
        ForcedReadings forced = forced("还是没弄好，打我13812340987", LAMP, LIFT);

        assertThat(decide(forced, reading(forced, Verb.URGE, "1021", 0.45), reading(forced, Verb.URGE, "1013", 0.45))
                        .commands())
                .hasExactlyElementsOfTypes(FollowUpCommand.Urge.class, GeneralCommand.SetContact.class);
    }

    @Test
    void aWishForErasureKeepsTheReport() {
        ForcedReadings forced = forced("3号楼2单元灯坏了，修好后删除我的信息");

        assertThat(decide(forced, reading(forced, Verb.START, "", 1)).commands())
                .anyMatch(each -> each.startsReport(forced.situation()))
                .anyMatch(GeneralCommand.RequestPerson.class::isInstance);
    }

    private static String ticket(String number, String script, String words, String place, String told) {
        return "{'ref':'%s','script':'%s','words':'%s','place':'%s','told':'%s'}"
                .formatted(number, script, words, place, told);
    }

    private static ForcedReadings forced(String text, String... tickets) {
        return ForcedReadings.of("'tickets':[" + String.join(",", tickets) + "]", text);
    }

    private static Stream<Command> commands(ForcedReadings forced) {
        return forced.outcomes().stream().flatMap(outcome -> outcome.decision().commands().stream());
    }

    private static Interpretation reading(ForcedReadings forced, Verb verb, String ticket, double probability) {
        return new CommandBuilder(forced.situation(), forced.message())
                .build(List.of(new Label(verb, "", ticket, forced.message().text())), probability)
                .orElseThrow();
    }

    private static Decision decide(ForcedReadings forced, Interpretation... readings) {
        return new CommandPolicy(forced.situation(), forced.message(), List.of(readings)).decide();
    }
}
