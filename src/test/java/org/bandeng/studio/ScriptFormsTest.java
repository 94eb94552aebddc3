package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.SearchSize;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The editor's two forms, on every shipped report script. */
@Tag(Tags.SLOW)
class ScriptFormsTest {

    private static final DialogRelease SHIPPED = DialogRelease.read(Path.of("dialogs"));
    private static final PlaceDirectory PLACES = FileDirectory.demo();
    private static final List<Story> REPORTS = StoryFile.readAll(Path.of("dialogs/reports"));
    private static final Set<String> NAMES = REPORTS.stream().map(Story::dialog).collect(Collectors.toSet());
    private static final NewQuestion SINCE = new NewQuestion("有多久了？", "多久", "text", List.of(), false);

    @ParameterizedTest
    @CsvSource(textBlock = """
            text,   有多久了？,       '',           三天了,       三天了
            text,   什么时候方便？,   '',           明天下午,     明天下午
            text,   怎么称呼您？,     '',           我姓王,       我姓王
            text,   有几处？,         '',           2,            2
            text,   在几层？,         '',           五楼,         五楼
            text,   是什么样子的？,   '',           白色的,       白色的
            text,   车牌是多少？,     '',           冀F30K72,     冀F30K72
            text,   怎么联系您？,     '',           13800138000,  138****8000
            text,   什么时候开始的？, '',           昨天晚上就这样了, 昨天晚上就这样了
            text,   有多久了？,       '',           不知道,       ''
            yes-no, 以前反映过吗？,   '',           是的,         是
            yes-no, 家里有人吗？,     '',           没有,         否
            choice, 您是哪种住户？,   业主 租户,    我是租户,     租户
            choice, 家里有老人吗？,   有 没有,      没有,         没有
            """)
    void theAnswerReachesEveryKindOfTicket(String kind, String wording, String options, String answer, String shown) {
        DialogRelease draft = edited(new NewQuestion(wording, "另问", kind, List.of(options.split(" ")), false)::addTo);
        StoryPlayer player = new StoryPlayer(draft, PLACES, new Coverage());
        Function<DialogFrame, Optional<String>> answers = waiting -> draft.scripts()
                .named(waiting.dialog())
                .filter(script -> script.nameOf(waiting.at()).equals("extra1"))
                .map(script -> answer);

        assertThat(NAMES).allSatisfy(name -> {
            List<Story.Turn> turns = player.record(firstReport(name), answers);
            assertThat(turns)
                    .as("added turns")
                    .filteredOn(turn -> turn.line() == 0)
                    .hasSize(1);
            assertThat(turns.stream()
                            .filter(turn -> turn.opens() != null)
                            .map(turn -> turn.opens().get("summary")))
                    .first()
                    .asString()
                    .endsWith("｜另问：" + shown);
            assertThat(turns)
                    .flatMap(Story.Turn::bot)
                    .filteredOn(said -> said.contains(wording))
                    .hasSize(1);
        });
    }

    @Test
    void severalQuestionsPassTheChecker() {
        NewQuestion who = new NewQuestion("您是: \"哪种\" #住户？", "住户", "choice", List.of("业主", "租户"), true);
        DialogRelease draft = edited(text -> who.addTo(SINCE.addTo(text)));
        Set<String> explored =
                Set.copyOf(SearchSize.sample(3, NAMES.stream().sorted().toList()));

        assertThat(ScriptChecker.checkChanged(draft.scripts(), explored).problems())
                .isEmpty();
        assertThat(UnusedAnswers.in(draft.scripts())).isEmpty();
    }

    @Test
    void allStoriesFollowBothForms(@TempDir Path folder) {
        DialogRelease draft = edited(text -> {
            String asking = SINCE.addTo(text);
            String first = ScriptSentences.of(asking).get(0);
            return ScriptSentences.reworded(asking, first, "请问，" + first);
        });
        new StoryUpdater(SHIPPED, draft, List.of(PLACES))
                .update(StoryFile.readAll(Path.of("dialogs")))
                .forEach((file, text) -> DialogFileStore.save(folder, file, text));
        Coverage coverage = new Coverage();

        assertThat(StoryFile.readAll(folder))
                .flatMap(new StoryPlayer(draft, PLACES, coverage)::play)
                .isEmpty();
        assertThat(NAMES)
                .flatMap(name -> coverage.missing(draft.scripts().named(name).orElseThrow()))
                .isEmpty();
        assertThat(new RecoveryScenarios(draft, PLACES).playAll()).isEmpty();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void everySentenceCanBeReworded() {
        String wording = "- 您好: \"😀\" #1\n第二行";
        for (String name : NAMES) {
            String text = SHIPPED.texts().get(name + ".yaml");
            List<String> sentences = ScriptSentences.of(text);
            assertThat(sentences)
                    .allSatisfy(old -> assertThat(ScriptSentences.of(ScriptSentences.reworded(text, old, wording)))
                            .isEqualTo(sentences.stream()
                                    .map(each -> each.equals(old) ? wording : each)
                                    .toList()));
        }
    }

    @Test
    void anEmergencyGetsNoQuestion() {
        assertThatThrownBy(() -> SINCE.addTo(SHIPPED.texts().get("emergency.yaml")))
                .hasMessageContaining("question-no-ticket");
    }

    @Test
    void onlyANewlyUnusedAnswerIsRefused() {
        UnaryOperator<String> careless = text -> SINCE.addTo(text).replace("{extra1}", "");
        Scripts published = edited(careless).scripts();
        Scripts later = edited(text -> "# 改过\n" + careless.apply(text)).scripts();

        assertThat(UnusedAnswers.addedBy(published, SHIPPED.scripts())).hasSameSizeAs(NAMES);
        assertThat(UnusedAnswers.addedBy(later, published)).isEmpty();
    }

    @Test
    void anAnswerThatIsOnlyEchoedGetsAWarning() {
        Scripts draft = edited(text -> SINCE.addTo(text).replace("{extra1}", "") + "  - say: 好的，{extra1}\n")
                .scripts();

        assertThat(UnusedAnswers.onlyEchoed(draft.named("pets").orElseThrow(), ""))
                .hasSize(1);
        assertThat(SHIPPED.scripts().all())
                .flatMap(script -> UnusedAnswers.onlyEchoed(script, ""))
                .isEmpty();
    }

    private static Story firstReport(String name) {
        return REPORTS.stream()
                .filter(story -> story.dialog().equals(name))
                .filter(story -> story.turns().stream()
                        .anyMatch(turn ->
                                turn.opens() != null && name.equals(turn.opens().get("category"))))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"text, false", "text, true", "choice, false", "choice, true"})
    void aRemovedQuestionLeavesTheScriptAsItWas(String kind, boolean skipToday) {
        NewQuestion mistake = new NewQuestion("什么颜色？", "颜色", kind, List.of("白", "黑"), skipToday);

        assertThat(NAMES).allSatisfy(name -> {
            String before = SINCE.addTo(SHIPPED.texts().get(name + ".yaml"));
            assertThat(NewQuestion.removeFrom(mistake.addTo(before), "什么颜色？")).isEqualTo(before);
        });
    }

    private static DialogRelease edited(UnaryOperator<String> change) {
        Map<String, String> texts = new HashMap<>(SHIPPED.texts());
        NAMES.forEach(name -> texts.compute(name + ".yaml", (file, text) -> change.apply(text)));
        return DialogRelease.of("dialogs", texts);
    }
}
