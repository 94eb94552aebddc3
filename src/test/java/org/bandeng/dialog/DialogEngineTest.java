package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.yaml.DialogFiles;
import org.junit.jupiter.api.Test;

/** Tests how the engine handles residents' messages, using a script written for this test. */
class DialogEngineTest {

    private static final PlaceMatch STAIRWELL = new PlaceMatch(List.of(new Candidate("7", "3号楼2单元")), true, true);
    private static final PlaceMatch OTHER_STAIRWELL = new PlaceMatch(List.of(new Candidate("8", "3号楼3单元")), true, true);

    private static final String LAMP = """
            dialog: lamp
            title: 灯
            purpose: 试试
            owner: 测试
            start: [灯]
            examples: [灯坏了]
            steps:
              - ask: place
                accept: place
                text: 在哪里？
              - choose: which
                label: 哪盏灯
                text: 哪盏灯？
                options:
                  corridor: { label: 楼道灯, words: [楼道] }
                  street: { label: 路灯 }
              - ask: since
                label: 多久
                text: 多久了？
              - confirm: "{place}，{which}，{since}，对吗？"
              - ticket: open
                summary: "{which} {since}"
              - say: 登记好了，编号 {ticket.number}。
            """;

    private final Scripts scripts = scripts(LAMP);
    private ConversationState state = ConversationState.EMPTY;

    @Test
    void skipsQuestionsThatTheFirstMessageAnswers() {
        assertThat(say("楼道灯坏了", STAIRWELL)).containsExactly("多久了？");
    }

    @Test
    void aValueThatIsSetKeepsItsType() {
        Scripts setting = TinyScripts.scripts(TinyScripts.script("count", """
                start: [数数]
                steps:
                  - set: two
                    to: 1 + 1
                  - set: many
                    to: two > 1
                  - when: many
                    then:
                      - say: 不止一个。
                """));

        assertThat(DialogEngine.turn(setting, ConversationState.EMPTY, Input.Words.of("数数"), Variables.NONE)
                        .replies())
                .containsExactly("不止一个。");
    }

    @Test
    void oneAnswerMayAnswerTwoQuestions() {
        say("灯");
        assertThat(say("3号楼2单元的路灯", STAIRWELL)).containsExactly("多久了？");
    }

    @Test
    void theSameInputAlwaysGivesTheSameResult() {
        EngineResult first = DialogEngine.turn(scripts, ConversationState.EMPTY, Input.Words.of("灯"), Variables.NONE);

        assertThat(DialogEngine.turn(scripts, ConversationState.EMPTY, Input.Words.of("灯"), Variables.NONE))
                .isEqualTo(first);
        assertThat(DialogJson.readState(DialogJson.write(first.state()))).isEqualTo(first.state());
    }

    @Test
    void severalPlacesAreOfferedAndChosenByNumber() {
        PlaceMatch several =
                new PlaceMatch(List.of(new Candidate("1", "幸福里3号楼"), new Candidate("2", "安乐里3号楼")), false, true);

        assertThat(say("灯", several)).containsExactly("您说的是哪里？\n1. 幸福里3号楼\n2. 安乐里3号楼");
        assertThat(say("第二个")).containsExactly("哪盏灯？\n1. 楼道灯\n2. 路灯");
        assertThat(answer("place")).isEqualTo(new Answer("2", "安乐里3号楼"));
    }

    @Test
    void anEarlierAnswerIsCorrectedInFreeWords() {
        say("楼道灯坏了", STAIRWELL);

        assertThat(command(Input.Command.Type.CORRECT, "不对，是3单元", OTHER_STAIRWELL))
                .containsExactly("好的，地点改成“3号楼3单元”。", "多久了？");
        assertThat(answer("place").value()).isEqualTo("8");
    }

    @Test
    void oneAnswerCanBeChangedAtTheConfirmation() {
        say("楼道灯坏了", STAIRWELL);
        assertThat(say("三天")).containsExactly("3号楼2单元，楼道灯，三天，对吗？");

        assertThat(say("不对")).containsExactly("好的，哪里要改？回复数字，或者直接说对的。\n1. 地点\n2. 哪盏灯\n3. 多久");
        assertThat(say("2")).containsExactly("哪盏灯？\n1. 楼道灯\n2. 路灯");
        assertThat(say("路灯")).containsExactly("3号楼2单元，路灯，三天，对吗？");
        say("对的");
        assertThat(state.top()).isNotNull();
    }

    @Test
    void stepsBackAndStartsOver() {
        say("灯", STAIRWELL);
        say("路灯");

        assertThat(command(Input.Command.Type.BACK, "上一步", PlaceMatch.NOWHERE))
                .containsExactly("好的，哪盏灯重新说一下。", "哪盏灯？\n1. 楼道灯\n2. 路灯");
        assertThat(command(Input.Command.Type.RESTART, "重来", PlaceMatch.NOWHERE))
                .containsExactly("好的，我们重新来。", "哪盏灯？\n1. 楼道灯\n2. 路灯");
    }

    @Test
    void aNegatedOptionIsNotChosen() {
        say("灯", STAIRWELL);

        assertThat(say("不是楼道，是路灯")).containsExactly("多久了？");
        assertThat(answer("which").value()).isEqualTo("street");
    }

    @Test
    void aHomophoneMatchesAnOption() {
        say("灯", STAIRWELL);

        say("路登");
        assertThat(answer("which").value()).isEqualTo("street");
    }

    @Test
    void theThirdUnrecognisedAnswerOffersStaffAndTheFifthHandsOver() {
        say("灯", STAIRWELL);

        assertThat(say("嗯哼").get(0)).isEqualTo("没关系，回复前面的数字就行。");
        assertThat(say("嗯哼").get(0)).startsWith("请回复选项前面的数字").doesNotContain("人工");
        assertThat(say("嗯哼").get(0)).contains("回复“人工”");
        say("嗯哼");
        assertThat(turn(Input.Words.of("嗯哼")).effect()).isEqualTo(new DialogAction.HandOver());
        assertThat(state.paused()).hasSize(1);
    }

    @Test
    void aTimeVariableIsFormattedInChinese() {
        Scripts clock = scripts(LAMP.replace("text: 多久了？", "text: 现在是{now}，坏了多久了？"));
        Variables variables = new Variables(Map.of("now", "2026-03-05T08:07"), null);

        EngineResult result = DialogEngine.turn(
                clock,
                ConversationState.EMPTY,
                new Input.Words("楼道灯坏了", new MessageAnalysis(STAIRWELL, null, "lamp", "")),
                variables);

        assertThat(result.replies()).containsExactly("现在是3月5日08:07，坏了多久了？");
    }

    @Test
    void placeholdersInAResidentsTextAreNotExpanded() {
        say("楼道灯", STAIRWELL);

        assertThat(say("{place} $1 \\")).containsExactly("3号楼2单元，楼道灯，{place} $1 \\，对吗？");
    }

    @Test
    void aSilentResidentIsRemindedOnceAndCanResumeLater() {
        say("楼道灯", STAIRWELL);

        assertThat(turn(new Input.Silence(false)).replies()).containsExactly("您刚才说的灯还差一点就登记好了：", "多久了？");
        assertThat(turn(new Input.Silence(true)).replies()).isEmpty();
        assertThat(state.top()).isNull();
        assertThat(command(Input.Command.Type.RESUME, "继续", PlaceMatch.NOWHERE)).containsExactly("好的，接着说灯。", "多久了？");
    }

    @Test
    void anUnansweredConfirmationStillOpensTheTicket() {
        say("楼道灯", STAIRWELL);
        say("三天");
        turn(new Input.Silence(false));

        assertThat(turn(new Input.Silence(true)).effect()).isInstanceOf(DialogAction.OpenTicket.class);
    }

    @Test
    void aConversationKeepsTheScriptVersionItStartedWith() {
        say("灯", STAIRWELL);
        Script old = scripts.named("lamp").orElseThrow();
        Scripts edited = scripts(LAMP.replace("多久了？", "坏了几天？"));

        EngineResult result =
                DialogEngine.turn(edited.withOlder(List.of(old)), state, Input.Words.of("路灯"), Variables.NONE);

        assertThat(result.replies()).containsExactly("多久了？");
    }

    private List<String> say(String words) {
        return say(words, PlaceMatch.NOWHERE);
    }

    private List<String> say(String words, PlaceMatch place) {
        String script = state.stack().isEmpty() ? "lamp" : "";
        return turn(new Input.Words(words, new MessageAnalysis(place, null, script, "")))
                .replies();
    }

    private EngineResult turn(Input input) {
        EngineResult result = DialogEngine.turn(scripts, state, input, Variables.NONE);
        state = result.state();
        return result;
    }

    private Answer answer(String slot) {
        return state.top().answers().get(slot);
    }

    /** Returns the shipped scripts plus the given one. */
    private static Scripts scripts(String yaml) {
        try {
            Map<String, String> texts = new java.util.HashMap<>(
                    DialogFiles.read(Path.of("dialogs").toAbsolutePath()).texts());
            texts.put("lamp.yaml", yaml);
            return DialogFiles.of("dialogs", texts).scripts();
        } catch (RuntimeException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    private List<String> command(Input.Command.Type type, String text, PlaceMatch place) {
        return turn(new Input.Command(type, new Input.Words(text, MessageAnalysis.of(place))))
                .replies();
    }
}
