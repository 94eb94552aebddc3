package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.ReportBuilder;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
public class TodayRulesTest {

    private static final List<String> STANDINGS =
            List.of("'told':'1m'", "'told':'20m','status':'accepted'", "'told':'5m','relation':'followed'");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "电梯又坏了 我抱孩子爬的14楼",
                "电梯上周突然从9楼猛的降到5楼，现在还在用",
                "电梯前些天从20楼掉到17楼，一直没人修",
                "5号楼门口上头的外墙砖掉了好几块",
                "地库A区17号 我的车位叫别人停了",
                "2号楼1单元有人在楼梯口给电瓶车充电",
                "广场旁边那个井盖不见了",
                "8号楼3单元401的暖气一点都不热"
            })
    void listedReportIsForTodayHoweverItIsRead(String text) {
        List<Command> reports = ForcedReadings.of("", text).outcomes().stream()
                .flatMap(outcome -> outcome.decision().commands().stream())
                .filter(command -> command instanceof EmergencyCommand.RaiseAlarm
                        || report(command).findAny().isPresent())
                .toList();

        assertThat(reports)
                .isNotEmpty()
                .allMatch(command ->
                        report(command).allMatch(words -> words.analysis().today()));
    }

    @Test
    void wrongCategoryDoesNotMakeItWait() {
        ForcedReadings turn = ForcedReadings.of("", "3号楼前面下水井往外冒脏水");
        Input.Words words = turn.message().words();
        for (Script script : turn.situation().scripts().ticketScripts()) {
            Command start =
                    new DialogCommand.Start(words.withAnalysis(words.analysis().withScript(script.name())), false);

            Decision decision = applied(turn, Decision.of(start));

            assertThat(report(decision.commands().get(0)))
                    .singleElement()
                    .matches(marked -> marked.analysis().today());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lighting, 楼道灯坏了, 从一楼到顶楼全都不亮了",
        "elevator, 电梯按钮不太灵, 电梯这会儿干脆不走了",
        "ev-charging, 充电桩扫不了码, 桩子的线皮也破了 铜丝都在外头",
        "water-power-gas-heating, 卫生间顶上有点渗水, 现在哗哗往下流 盆都接不住",
        "facilities, 秋千有点响, 刚看见秋千链子断了一根"
    })
    void laterDetailReachesTodayHoweverItIsRead(String script, String report, String detail) {
        for (String standing : STANDINGS) {
            for (String staff : List.of("", "'withStaff':true,")) {
                assertThat(ForcedReadings.of(staff + ticket(script, report, standing), detail)
                                .outcomes())
                        .filteredOn(outcome -> !outcome.decision().mayDecline())
                        .allMatch(outcome -> outcome.decision().commands().stream()
                                .anyMatch(command -> command instanceof FollowUpCommand.RaisePriority
                                        || report(command)
                                                .anyMatch(words ->
                                                        words.analysis().today())));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"是三楼拐角那一盏", "晚上挺黑的 老人看不清", "好几天了 麻烦快点", "就在电梯口旁边"})
    void everydayDetailRaisesNothing(String detail) {
        ForcedReadings turn = ForcedReadings.of(ticket("lighting", "楼道灯坏了", "'told':'1m'"), detail);
        Decision noted = Decision.of(FollowUpCommand.Comment.plain(
                turn.situation().tickets().get(0), turn.message().words()));

        assertThat(applied(turn, noted)).isEqualTo(noted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"楼道有一盏灯不亮了", "草坪该修剪了", "垃圾桶满了没人清"})
    void listNeverLowersWhatTheInterpreterRaised(String text) {
        ForcedReadings turn = ForcedReadings.of(ticket("greening", "树挡光", "'told':'1m'"), text);

        assertThat(turn.readings())
                .map(reading -> new Decision.Execute(reading.commands()))
                .allSatisfy(decision -> assertThat(applied(turn, decision)).isEqualTo(decision));
    }

    @ParameterizedTest
    @CsvSource({
        "road-drainage, 路面有点不平, 井盖啥时候能弄, false",
        "road-drainage, 井盖有点松, 井盖啥时候能弄, false",
        "road-drainage, 井盖有点松, 你好，井盖啥时候能弄？, false",
        "road-drainage, 井盖有点松, 井盖啥时候能弄，都三天了, false",
        "road-drainage, 井盖有点松, 井盖的事谁来修, false",
        "water-power-gas-heating, 水龙头滴水, 修的时候会停水吗, false",
        "road-drainage, 井盖有点松, 井盖没了，啥时候能弄, true",
        "road-drainage, 井盖有点松, 井盖怎么不见了, true",
        "elevator, 电梯按钮不太灵, 电梯咋又停了, true",
        "facilities, 秋千有点响, 秋千链子断了怎么办, true"
    })
    void aQuestionRaisesOnlyWithANewFact(String script, String report, String text, boolean raises) {
        ForcedReadings turn = ForcedReadings.of(ticket(script, report, "'told':'20m'"), text);

        assertThat(turn.readings())
                .filteredOn(reading -> reading.probability() == 1
                        && reading.labels().getFirst().name().equals("AskAbout:when"))
                .flatMap(reading -> List.of(reading, reading.withChosen(true)))
                .map(reading -> new CommandPolicy(turn.situation(), turn.message(), List.of(reading))
                        .decide()
                        .has(FollowUpCommand.RaisePriority.class))
                .containsOnly(raises);
    }

    @ParameterizedTest
    @ValueSource(strings = {"停水会提前通知吗", "楼道里能放折叠电动车吗"})
    void anEnquiryIsNoMatterForToday(String text) {
        ForcedReadings turn = ForcedReadings.of("", text);
        Decision asks = Decision.of(new GeneralCommand.Ask(turn.message().words()));

        assertThat(applied(turn, asks)).isEqualTo(asks);
    }

    @Test
    void detailMarksTheReportThatIsBeingTaken() {
        ForcedReadings turn =
                ForcedReadings.of("'questions':[{'type':'place','script':'lighting','opening':'楼道灯坏了'}]", "每一层都不亮 全黑了");
        Input.Words words = turn.message().words();

        assertThat(Stream.<Command>of(
                        new DialogCommand.Answer(words),
                        new DialogCommand.AddDetail(words),
                        new DialogCommand.Skip(words),
                        new DialogCommand.RepeatQuestion(words)))
                .map(command -> applied(turn, Decision.of(command)).commands())
                .allSatisfy(commands -> assertThat(commands.toString()).contains("today=true"));
    }

    @ParameterizedTest
    @CsvSource({
        "3号楼电梯晃得很厉害, 查好之前先别坐这部电梯。",
        "单元门口的电瓶车把坡道堵了 轮椅出不去, 先别自己硬挪，免得碰坏、碰伤。",
        "地库顶上的管子往我车上滴水 留了白印, ''",
        "电梯里的风扇不转了, ''"
    })
    void adviceIsThatOfTheFittingRow(String text, String advice) {
        ForcedReadings turn = ForcedReadings.of("", text);
        Command report = new ReportBuilder(turn.situation(), turn.message())
                .report(turn.message().words());

        assertThat(String.join("", CommandPolicy.advice(turn.situation(), turn.message(), Decision.of(report))))
                .isEqualTo(advice);
    }

    public static String ticket(String script, String words, String standing) {
        return "'tickets':[{'ref':'t1','script':'%s','words':'%s','place':'3号楼2单元',%s}]"
                .formatted(script, words, standing);
    }

    private static Decision applied(ForcedReadings turn, Decision decision) {
        return Rule.TODAY
                .applyTo(Turn.of(turn.situation(), turn.message(), List.of()).withDecision(decision))
                .decision();
    }

    private static Stream<Input.Words> report(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return ForcedReadings.RELEASE.scripts().named(start.script()).filter(Script::opensTicket).stream()
                    .map(script -> start.request());
        }
        return command instanceof GeneralCommand.Ask ask ? Stream.of(ask.question()) : Stream.empty();
    }
}
