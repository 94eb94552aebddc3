package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each matter gets one ticket, whatever the interpreter reads. */
@Tag(Tags.SLOW)
class MatterRulesTest {

    static final String UNIT = "5号楼1单元";

    private static final Map<String, String> PROBLEMS = Map.of(
            "lighting", "走廊的声控灯坏了",
            "sanitation", "门前的垃圾好几天没清了",
            "elevator", "电梯按钮按了没反应",
            "noise", "楼上夜里唱歌太吵",
            "road-drainage", "门口的井盖松了",
            "security-fire", "门禁刷卡没反应");

    static Stream<String> scripts() {
        return PROBLEMS.keySet().stream().sorted();
    }

    /** The lift, the manhole cover and the door are on the office's list for today, so their repetition raises the priority. */
    @ParameterizedTest
    @CsvSource({
        "elevator, RaisePriority",
        "lighting, Urge",
        "noise, Urge",
        "road-drainage, RaisePriority",
        "sanitation, Urge",
        "security-fire, RaisePriority"
    })
    void wordsSentTwiceAreUrging(String script, String command) {
        String words = UNIT + PROBLEMS.get(script);

        for (String age : List.of("0m", "20m", "3d")) {
            assertThat(forced(words + "！", ticket("t1", script, words, age)).outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                            .singleElement()
                            .extracting(found -> found.getClass().getSimpleName())
                            .isEqualTo(command));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lighting, 楼道灯不亮, 楼梯灯一直黑着",
        "sanitation, 门口垃圾没人收, 门口的垃圾还堆着没收",
        "water-power-gas-heating, 停水了, 到现在还没水",
        "security-fire, 门禁坏了, 刷卡开不了门"
    })
    void theSameThingOpensNoSecondTicket(String script, String first, String second) {
        assertThat(forced(UNIT + second, ticket("t1", script, UNIT + first, "2h"))
                        .outcomes())
                .allSatisfy(
                        outcome -> assertThat(categories(outcome.decision())).doesNotContain(script));
    }

    @ParameterizedTest
    @CsvSource({
        "lighting, 楼道灯不亮, 5号楼1单元门头灯不亮",
        "lighting, 楼道灯不亮, 5号楼1单元门口的灯不亮",
        "lighting, 楼道灯不亮, 5号楼2单元楼道灯不亮",
        "facilities, 信箱坏了, 5号楼1单元楼梯扶手断了",
        "ev-charging, 7号插座充不上电, 5号楼1单元9号插座充不上电",
        "noise, 楼上半夜唱歌, 5号楼1单元空调外机嗡嗡响"
    })
    void anotherThingOrPlaceIsRegistered(String script, String first, String second) {
        ForcedReadings forced = forced(second, ticket("t1", script, UNIT + first, "5m"));

        assertThat(categories(decide(forced, start(second)))).containsExactly(script);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theAnsweredPlaceRevealsTheTicket(String script) {
        String situation = "'questions':[{'type':'place','script':'%s','opening':'%s'}],'tickets':[%s]"
                .formatted(script, PROBLEMS.get(script), ticket("t1", script, UNIT + PROBLEMS.get(script), "1d"));

        assertThat(answer(ForcedReadings.of(situation, UNIT))).isInstanceOf(FollowUpCommand.SameProblem.class);
        assertThat(answer(ForcedReadings.of(situation, "6号楼1单元"))).isInstanceOf(DialogCommand.Answer.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"尊敬的物业负责人：现有情况反映", "本人每年都按时交物业费", "找过你们三回都没人理", "再不管物业费就别想要了", "请尽快处理并给予答复"})
    void framingNeitherOpensATicketNorChoosesTheCategory(String framing) {
        PROBLEMS.forEach((script, problem) -> {
            String report = UNIT + problem;
            for (List<String> parts : List.of(List.of(framing, report), List.of(report, framing))) {
                String text = String.join("。", parts);
                ForcedReadings forced = forced(text);
                Label[] complaining = parts.stream()
                        .map(part -> part.equals(report) ? start(part) : new Label(Verb.COMPLAIN, "", "", part))
                        .toArray(Label[]::new);

                assertThat(List.of(
                                decide(forced, start(text)),
                                decide(forced, start(parts.get(0)), start(parts.get(1))),
                                decide(forced, complaining)))
                        .allSatisfy(decision -> assertThat(requests(decision))
                                .singleElement()
                                .satisfies(request -> {
                                    assertThat(request.analysis().script())
                                            .as(text)
                                            .isEqualTo(script);
                                    assertThat(request.text()).contains(framing, report);
                                }));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"另外", "还有", "再就是"})
    void twoAnnouncedProblemsGetTwoTickets(String connective) {
        scripts()
                .forEach(one -> scripts().filter(other -> !other.equals(one)).forEach(other -> {
                    String text = UNIT + PROBLEMS.get(one) + " " + connective + PROBLEMS.get(other);

                    assertThat(categories(decide(forced(text), start(text))))
                            .as(text)
                            .containsExactly(one, other);
                }));
    }

    @Test
    void aFeeThatIsWrongIsAMatterOfItsOwn() {
        String first = UNIT + PROBLEMS.get("lighting");
        String second = "另外这个月物业费多扣了八十";

        assertThat(categories(decide(forced(first + "，" + second), start(first), start(second))))
                .containsExactly("lighting", "property-mgmt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"就一个事", "这两条是一回事啊", "咋给我登记了两次", "我说的是同一个问题，请合并。"})
    void oneMatterJoinsTwoTickets(String words) {
        assertThat(withTwoTickets(words).outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .singleElement()
                        .isInstanceOfSatisfying(
                                FollowUpCommand.Merge.class,
                                merge -> assertThat(List.of(
                                                merge.ticket().number(),
                                                merge.duplicate().number()))
                                        .containsExactly("t1", "t2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"这不是一回事", "是一件事吗", "别合并", "好的，登记了两个，谢谢", "登记两件就对了", "就一个事，门口的井盖松了"})
    void aDenialOrAQuestionJoinsNothing(String words) {
        assertThat(withTwoTickets(words).outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .noneMatch(command -> command instanceof FollowUpCommand.Merge
                                || command instanceof FollowUpCommand.SameProblem));
    }

    @ParameterizedTest
    @ValueSource(strings = {"两件都要", "两个都抓紧点", "俩都得办"})
    void bothAppliesToBoth(String words) {
        assertThat(withTwoTickets(words).outcomes())
                .filteredOn(outcome -> outcome.guess().matches("(Urge|Comment|Complain|RaisePriority) t.")
                        && outcome.probability() == 1)
                .isNotEmpty()
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .extracting(
                                command -> ((FollowUpCommand) command).ticket().number())
                        .containsExactlyInAnyOrder("t1", "t2"));
    }

    @ParameterizedTest
    @CsvSource({
        "lighting, 井盖那个记了没, road-drainage",
        "sanitation, 楼上唱歌的事呢, noise",
        "elevator, 门禁也登记上了吧, security-fire",
        "noise, 垃圾的事也得管啊, sanitation"
    })
    void aProblemNamedAgainGetsItsTicket(String registered, String words, String missing) {
        String first = UNIT + PROBLEMS.get(registered) + " " + PROBLEMS.get(missing);
        String ticket = ticket("t1", registered, first, "1m");

        assertThat(forced(words, ticket).outcomes())
                .filteredOn(outcome -> !(outcome.decision() instanceof Decision.Confirm))
                .isNotEmpty()
                .allSatisfy(outcome -> assertThat(requests(outcome.decision()))
                        .singleElement()
                        .satisfies(request -> {
                            assertThat(request.analysis().script()).isEqualTo(missing);
                            assertThat(request.text()).contains(PROBLEMS.get(missing));
                            assertThat(request.analysis().place().one().name()).endsWith(UNIT);
                        }));
        assertThat(categories(decide(
                        forced(words, ticket, ticket("t2", missing, PROBLEMS.get(missing), "2m")),
                        new Label(Verb.URGE, "", "t2", words))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "water-power-gas-heating, 家里没电了, 看过了 不是停电 是卧室的灯不亮, lighting",
        "water-power-gas-heating, 厨房地上漏水, 不是漏水是下水道堵了, road-drainage",
        "elevator, 电梯那里不对劲, 电梯没问题 就是门口垃圾没人清, sanitation",
        "lighting, 楼道灯不亮, 灯没坏 是整个单元停电了, water-power-gas-heating"
    })
    void aCorrectionChangesTheOneTicket(String script, String first, String words, String meant) {
        assertThat(forced(words, ticket("t1", script, UNIT + first, "3m")).outcomes())
                .allSatisfy(outcome -> {
                    assertThat(requests(outcome.decision())).isEmpty();
                    assertThat(outcome.decision().commands())
                            .filteredOn(FollowUpCommand.Recategorize.class::isInstance)
                            .extracting("script")
                            .containsExactly(meant);
                });
    }

    @Test
    void insistingOnTheReportKeepsItsCategory() {
        String words = "不是轿车 是电动车";
        ForcedReadings forced = forced(words, ticket("t1", "parking", UNIT + "门口电动车乱停挡路", "1m"));

        assertThat(decide(forced, new Label(Verb.RECATEGORIZE, "", "t1", words)).commands())
                .extracting("script")
                .containsExactly("");
    }

    @ParameterizedTest
    @CsvSource({"好的 但愿能成, false", "行，那就拜托了, false", "嗯 等你们消息, false", "好的 快一点, true", "没人来啊, true"})
    void aPoliteCloseIsNoUrging(String words, boolean urges) {
        ForcedReadings forced = forced(words, ticket("t1", "lighting", UNIT + "灯坏了", "0m"));

        assertThat(forced.outcomes().stream()
                        .flatMap(outcome -> outcome.decision().commands().stream())
                        .anyMatch(FollowUpCommand.Urge.class::isInstance))
                .isEqualTo(urges);
    }

    @ParameterizedTest
    @ValueSource(strings = {"真亮堂 多谢啦", "师傅辛苦了", "收拾得利索 感谢"})
    void thanksAreNoRating(String words) {
        String surveyed =
                "{'ref':'t1','script':'lighting','words':'灯坏了','told':'5m','status':'resolved','survey':true}";

        assertThat(forced(words, surveyed).outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .noneMatch(command -> command instanceof FollowUpCommand.Rate rate && rate.score() > 0));
    }

    private static ForcedReadings withTwoTickets(String words) {
        return forced(
                words,
                ticket("t1", "lighting", UNIT + PROBLEMS.get("lighting"), "6m"),
                ticket("t2", "elevator", UNIT + PROBLEMS.get("elevator"), "1m"));
    }

    static String ticket(String ref, String script, String words, String told) {
        return "{'ref':'%s','script':'%s','words':'%s','place':'%s','told':'%s'}"
                .formatted(ref, script, words, UNIT, told);
    }

    static ForcedReadings forced(String text, String... tickets) {
        return ForcedReadings.of("'tickets':[" + String.join(",", tickets) + "]", text);
    }

    static Label start(String words) {
        return new Label(Verb.START, "", "", words);
    }

    private static Command answer(ForcedReadings forced) {
        return decide(forced, new Label(Verb.ANSWER, "", "0", forced.message().text()))
                .commands()
                .get(0);
    }

    static Decision decide(ForcedReadings forced, Label... labels) {
        Interpretation reading = new CommandBuilder(forced.situation(), forced.message())
                .build(List.of(labels), 1)
                .orElseThrow();
        return new CommandPolicy(forced.situation(), forced.message(), List.of(reading)).decide();
    }

    static List<Input.Words> requests(Decision decision) {
        return decision.commands().stream()
                .flatMap(command ->
                        command instanceof DialogCommand.Start start ? start.requests().stream() : Stream.empty())
                .toList();
    }

    static List<String> categories(Decision decision) {
        return requests(decision).stream()
                .map(request -> request.analysis().script())
                .toList();
    }
}
