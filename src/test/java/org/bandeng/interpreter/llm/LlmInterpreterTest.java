package org.bandeng.interpreter.llm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Tag(Tags.SLOW)
class LlmInterpreterTest {

    private static final TurnExamples EXAMPLES = TurnExamples.shipped();

    private static final String LAMP =
            "{'ref':'1013','script':'lighting','words':'3号楼2单元楼道灯坏了','place':'3号楼2单元','told':'2m'}";
    private static final String REPORTED = "{'tickets':[" + LAMP + "]}";
    private static final String SURVEYED = REPORTED.replace("'2m'", "'2m','status':'resolved','survey':true");

    private final List<ChatRequest> requests = new ArrayList<>();

    @Test
    void thePromptHoldsNoNumberOrExactAge() {
        read(OfflineTurn.of(REPORTED, "1013说错了是5号楼，我叫李桂芳13800138000"), "");
        read(OfflineTurn.of(REPORTED.replace("1013", "2471").replace("2m", "40m"), "2471说错了是7号楼，我叫王建国13912345678"), "");

        assertThat(requests.get(0)).isEqualTo(requests.get(1));
        assertThat(requests.get(0).user())
                .startsWith(
                        "ticket t1: lighting; \"<p1>楼道灯坏了\"; at <p2>; dispatched; last talked about within the hour\n")
                .contains("message: \"<t1>说错了是<p3>，我叫<name1><phone1>\"\nsimilar:\n");
        assertThat(requests.get(0).user().lines().filter(line -> line.contains(" => ")))
                .hasSize(8);
    }

    @Test
    void theInstructionsAreTheSameInEverySituation() {
        read(OfflineTurn.of(REPORTED, "得几天能来人"), "");
        read(OfflineTurn.of("{'questions':[{'type':'place','script':'lighting','opening':'灯坏了'}]}", "我想想啊"), "");

        assertThat(requests.get(0).system()).isEqualTo(requests.get(1).system()).contains("json", "- elevator: ");
        assertThat(requests.get(1).user()).contains("allowed for q1: Answer").doesNotContain("Urge", "Withdraw");
    }

    /** llama.cpp lets a model write the fields only in the order of the schema that it is sent. */
    @Test
    void everyExampleFollowsTheOrderOfTheSentSchema() {
        read(OfflineTurn.of(REPORTED, "得几天能来人"), "");
        JsonNode body = ChatFormat.parse(
                new ChatFormat(FakeModel.settings("provider=llama-cpp", "model=small")).body(requests.get(0)));
        List<String> order =
                List.copyOf(body.at("/response_format/json_schema/schema/properties/commands/items/properties")
                        .propertyNames());
        List<JsonNode> examples = body.at("/messages/0/content")
                .asString()
                .lines()
                .filter(line -> line.startsWith("{"))
                .flatMap(line -> ChatFormat.parse(line).required("commands").valueStream())
                .toList();

        assertThat(order).containsExactly("do", "target", "script", "place", "words");
        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(example -> assertThat(order).containsSubsequence(example.propertyNames()));
    }

    @Test
    void theInstructionsExplainEveryOfferedCommand() {
        OfflineTurn turn = OfflineTurn.of(SURVEYED, "");

        assertThat(new Choices(turn.situation(), LearnedInterpreter.shipped())
                        .targetsByName()
                        .keySet())
                .filteredOn(name -> !name.startsWith("Rate"))
                .allSatisfy(name -> assertThat(CommandPrompt.INSTRUCTIONS).contains(name.replace("Feature:", "")));
    }

    @Test
    void theModelChoosesTheScriptAndTheDay() {
        Command command = decide("{}", "3号楼2单元楼道灯坏了", "{'do':'Start:today','script':'facilities'}")
                .commands()
                .get(0);

        assertThat(((DialogCommand.Start) command).script()).isEqualTo("facilities");
        assertThat(((DialogCommand.Start) command).request().analysis().today()).isTrue();
    }

    @Test
    void theChoiceHasTheWholeProbability() {
        assertThat(read(OfflineTurn.of(REPORTED, "整不利索俺这嘴"), "{'do':'Urge','target':'t1'}"))
                .singleElement()
                .extracting(Interpretation::probability, Interpretation::chosen)
                .containsExactly(1.0, true);
    }

    @Test
    void theLearnedReadingsFollowAFeature() {
        OfflineTurn turn = OfflineTurn.of("{}", "3号楼2单元楼道灯坏了");

        assertThat(read(turn, "{'do':'Feature:sign-in'}").stream().skip(1)).containsExactlyElementsOf(turn.learned());
    }

    @Test
    void theModelCanCallWordsAnAside() {
        assertThat(read(OfflineTurn.of(REPORTED, "我孙子下周放假回来"), "{'do':'Unclear:aside'}"))
                .singleElement()
                .matches(reading -> reading.labels().get(0).isAside());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2号楼1单元101居民，发现401室的灯坏了 | <p2> | 2号楼1单元401
            2号楼1单元101居民，发现401的灯坏了 | <number1> | 2号楼1单元401
            2号楼1单元101居民，发现2单元的灯坏了 | p2 | 2号楼2单元
            2号楼1单元101居民，发现幸福里5号楼后面的灯坏了 | <p2> | 5号楼
            从3号楼2单元看过去，5号楼1单元的灯坏了 | <p2> | 5号楼1单元
            从3号楼2单元看过去，5号楼1单元的灯坏了 | <p1> | 3号楼2单元
            3号楼2单元的灯坏了 | <p9> | 3号楼2单元
            3号楼2单元的灯坏了 | 5号楼1单元 | 3号楼2单元
            """)
    void theModelChoosesAmongTheNamedPlaces(String text, String chosen, String place) {
        String answer = "{'do':'Start','script':'lighting','place':'%s'}".formatted(chosen);
        var report = (DialogCommand.Start) decide("{}", text, answer).commands().get(0);

        assertThat(report.request().place().isClear()).isTrue();
        assertThat(report.request().place().one().name()).matches(".*" + place + "室?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"property-mgmt", "other"})
    void theChosenCategoryOutweighsAKeyword(String category) {
        OfflineTurn turn = OfflineTurn.of("{}", "4号楼1单元电梯按钮坏了半年，钱倒是年年涨，账目从来不公开");
        Interpretation reading =
                read(turn, "{'do':'Start','script':'%s'}".formatted(category)).get(0);

        assertThat(((DialogCommand.Start) reading.commands().get(0)).script()).isEqualTo(category);
    }

    @Test
    void aMessageIsCutWhereTheModelSays() {
        List<Command> commands = decide(REPORTED, "说错了是5号楼1单元，6号楼2单元电梯也停了", """
                {'do':'Relocate','target':'t1','words':'说错了'},
                {'do':'Start','script':'elevator','words':'<p4>电梯也停了'}""").commands();

        assertThat(((FollowUpCommand.Relocate) commands.get(0)).words().text()).isEqualTo("说错了是5号楼1单元");
        assertThat(((DialogCommand.Start) commands.get(1)).request().text()).isEqualTo("6号楼2单元电梯也停了");
    }

    @Test
    void aCorrectionTakesTheModelsScript() {
        assertThat(decide(REPORTED, "不是灯是那个刷卡的", "{'do':'Recategorize','target':'t1','script':'security-fire'}")
                        .commands())
                .singleElement()
                .extracting("script")
                .isEqualTo("security-fire");
    }

    @Test
    void anUnknownTargetLeadsToAQuestion() {
        String two = "{'tickets':[%s,%s]}".formatted(LAMP, LAMP.replace("1013", "1014"));

        assertThat(decide(two, "快点来吧", "{'do':'Urge','target':'?'}")).isInstanceOf(Decision.Clarify.class);
    }

    @Test
    void aGuessedRatingNeedsBothInterpreters() {
        String good = "{'do':'Rate:5','target':'t1'}";

        assertThat(decide(SURVEYED, "师傅手艺真好，我很满意", good).commands().get(0))
                .extracting("score")
                .isEqualTo(5);
        assertThat(decide(SURVEYED, "物业几点上班", good).commands())
                .singleElement()
                .isInstanceOf(GeneralCommand.AnswerQuestions.class);
    }

    @ParameterizedTest
    @CsvSource({"RaiseAlarm, true", "Start, false"})
    void aSuspectedDangerWaitsForNoFurtherModel(String command, boolean withheld) {
        OfflineTurn turn = OfflineTurn.of("{}", "3号楼2单元那个东西不太对劲");
        Decision decision = turn.decide(read(turn, "{'do':'%s','script':'facilities'}".formatted(command)));

        assertThat(ModelGuard.withholds(turn.situation(), decision)).isEqualTo(withheld);
    }

    @Test
    void aSuspectedDangerIsRegisteredAndAskedAbout() {
        Decision decision = decide("{}", "3号楼2单元那个东西不太对劲", "{'do':'RaiseAlarm','script':'facilities'}");

        assertThat(((Decision.Confirm) decision).question().kind()).isEqualTo(Confirmation.Kind.DANGER);
        assertThat(decision.commands()).singleElement().isInstanceOf(DialogCommand.Start.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "7",
                "{'do':'FormatDisk'}",
                "{'do':{'a':1}}",
                "{'do':'Urge','target':'t2'}",
                "{'do':'Urge','target':'1013'}",
                "{'do':'Rate:5','target':'t1'}",
                "{'do':'AllClear'}",
                "{'do':'Comment','words':'别'},{'do':'Withdraw','words':'撤回啊'}",
                "{'do':'Comment','words':'别撤回啊'},{'do':'Start','words':'电梯坏了'}"
            })
    void anInvalidAnswerGivesNoReading(String commands) {
        assertThat(read(OfflineTurn.of(REPORTED, "别撤回啊"), commands)).isEmpty();
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {} | 3号楼着火了
            {} | 8号楼电梯去年坏过好多回，有两回把老人困在里面
            {} | 有人从楼上拉线给车充电，万一漏电触电爆炸，后果不堪设想
            {'questions':[{'type':'confirmation','subject':'danger'}]} | 说不好
            {'withStaff':true} | 我下午在家
            {'staff':true} | 李奶奶今天还好
            """)
    void dangerAndPrivateWordsAreNotSent(String situation, String text) {
        read(OfflineTurn.of(situation, text), "{'do':'Start:chat'}");

        assertThat(requests).isEmpty();
    }

    @Test
    void aNameFromTheMessageIsMaskedInTheTicket() {
        read(OfflineTurn.of(REPORTED.replace("楼道灯坏了", "写着李桂芳那扇门的灯坏了"), "我叫李桂芳，灯什么时候修"), "");

        assertThat(requests.get(0).user()).contains("写着<name1>那扇门").doesNotContain("李桂芳");
    }

    @Test
    void theStoryIsSentMasked() {
        read(OfflineTurn.of(REPORTED, "灯什么时候修").after("1013", "幸福里就这儿黑", "我叫李桂芳13800138000"), "");

        assertThat(requests.get(0).user()).contains("楼道灯坏了\"; went on \"<p2>就这儿黑 / 我叫<name1><phone1>\"");
    }

    @Test
    void aLongStoryIsCut() {
        read(OfflineTurn.of(REPORTED, "灯什么时候修").after("1013", "黑了好久。".repeat(100)), "");

        assertThat(requests.get(0).user()).contains("went on \"" + "黑了好久。".repeat(80) + "…\"");
    }

    @Test
    void withheldWordsStayOutOfTheStory() {
        read(OfflineTurn.of(REPORTED, "灯什么时候修").after("1013", "万一漏电触电爆炸，后果不堪设想", "灯泡买好了"), "");

        assertThat(requests.get(0).user()).contains("went on \"灯泡买好了\"");
    }

    @Test
    void anEarlierEmergencyIsNotDescribed() {
        String earlier = "{'ref':'1002','script':'emergency','words':'我吃了安眠药','told':'3d'}";
        read(
                OfflineTurn.of("{'tickets':[%s,%s]}".formatted(LAMP, earlier), "灯什么时候修")
                        .after("1002", "药是上周开的"),
                "");

        assertThat(requests.get(0).user()).contains("t2: (withheld)").doesNotContain("安眠药", "上周开的");
    }

    @Test
    void byDefaultOnlyUnsureMessagesAreSent() {
        LlmInterpreter interpreter = OfflineTurn.interpreter("when-unsure", EXAMPLES, request -> {
            requests.add(request);
            return "{}";
        });

        OfflineTurn.of("{}", "3号楼2单元楼道灯坏了").read(interpreter);
        assertThat(requests).isEmpty();
        OfflineTurn.of("{}", "那个玩意儿又耷拉下来了").read(interpreter);
        assertThat(requests).hasSize(1);
    }

    private Decision decide(String situation, String text, String commands) {
        OfflineTurn turn = OfflineTurn.of(situation, text);
        List<Interpretation> readings = read(turn, commands);
        assertThat(readings).isNotEmpty();
        return turn.decide(readings);
    }

    private List<Interpretation> read(OfflineTurn turn, String commands) {
        return turn.read(OfflineTurn.interpreter("always", EXAMPLES, request -> {
            requests.add(request);
            return FakeModel.commands(commands);
        }));
    }
}
