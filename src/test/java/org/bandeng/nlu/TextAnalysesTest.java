package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockStatic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.conversation.Plan;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.place.ListMarks;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.nlu.time.TimeReader;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.MockedStatic;
import org.mockito.invocation.InvocationOnMock;

/** Counts the calls of the analysers themselves, so a rule that goes past the turn's analyses is noticed. */
@Tag(Tags.SLOW)
class TextAnalysesTest {

    private static final DialogRelease RELEASE = ForcedReadings.RELEASE;

    /** For places, categories and embeddings, it is a static method that each analysis calls once. */
    private static final Map<Class<?>, String> ANALYSERS = Map.of(
            PersonalData.class, "find",
            DangerSigns.class, "in",
            TimeReader.class, "read",
            ListMarks.class, "blankOut",
            PlainText.class, "of",
            SentenceEmbedding.class, "of");

    private static final TurnSituation AFTER_REPORT = new TurnSituation(
            null,
            false,
            false,
            null,
            null,
            List.of(new TurnSituation.Ticket("1", "lighting", "路灯不亮", "东门", "2m", null, null, false, 0, null)),
            null);

    @ParameterizedTest
    @CsvSource({
        "false, 3号楼2单元楼道灯坏了，好几天了，麻烦看一下",
        "false, 5号楼门禁坏了楼道灯也不亮，另外东门垃圾没人清",
        "false, 我家马桶堵了，通一下多少钱？",
        "false, 物业太差了，什么都不管",
        "false, 居住证怎么办",
        "false, 6号楼着火了，快来人",
        "true, 怎么还没人来，什么时候能修好？",
        "true, 旁边那盏也在闪，顺便看看"
    })
    void eachTurnAnalysesEachClauseOnce(boolean hasTicket, String text) {
        Situation situation = (hasTicket ? AFTER_REPORT : TurnSituation.NONE)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), ForcedReadings.READER);
        // This turn loads the models. It would also fill a global cache, and the next turn would then lack a call.
        plan(situation, text);

        List<String> calls = callsDuring(() -> plan(situation, text));

        assertThat(calls)
                .doesNotHaveDuplicates()
                .contains("find[" + text + "]", "in[" + text + "]", "blankOut[" + text + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼2单元楼道灯坏了，好几天了，麻烦看一下", "东门的井盖松了，昨天就这样，邻居也说了"})
    void onlyTheChosenReadingIsClassified(String text) {
        Situation situation =
                TurnSituation.NONE.toSituation(RELEASE.scripts(), RELEASE.notices(), ForcedReadings.READER);
        plan(situation, text);
        Message message = Message.read(ForcedReadings.READER, text, "", RELEASE.scripts(), situation.dialog());
        CommandBuilder builder = new CommandBuilder(situation, message);
        Label report = new Label(Verb.START, "", "", text);
        List<Label> split = Stream.of(text.split("，")).map(report::withWords).toList();

        List<String> calls = callsDuring(() -> Plan.of(
                situation,
                message,
                List.of(
                        builder.build(List.of(report), 0.7).orElseThrow(),
                        builder.build(split, 0.3).orElseThrow())));

        assertThat(calls).filteredOn(call -> call.startsWith("classify")).containsExactly("classify[" + text + "]");
    }

    private static void plan(Situation situation, String text) {
        MessageReader reader = ForcedReadings.READER.forOneTurn();
        Message message = Message.read(reader, text, "", RELEASE.scripts(), situation.dialog());
        List<Interpretation> readings = Recognizer.read(situation, message, List.of());
        Message later = Message.read(reader, text, "", RELEASE.scripts(), situation.dialog());
        Plan.of(situation, message, readings)
                .decisions()
                .forEach(decision -> CommandPolicy.advice(situation, later, decision));
    }

    private static List<String> callsDuring(Runnable turn) {
        List<String> calls = new ArrayList<>();
        List<MockedStatic<?>> watched = new ArrayList<>();
        try {
            ANALYSERS.forEach((type, method) -> watched.add(mockStatic(type, (InvocationOnMock call) -> {
                if (call.getMethod().getName().equals(method) && isAnalysis(type)) {
                    calls.add(
                            (type == PlainText.class ? "classify" : method) + Arrays.deepToString(call.getArguments()));
                }
                return call.callRealMethod();
            })));
            turn.run();
        } finally {
            watched.forEach(MockedStatic::close);
        }
        return calls;
    }

    private static boolean isAnalysis(Class<?> type) {
        return type == PlainText.class ? isScoringCategories() : type != ListMarks.class || isReadingPlace();
    }

    /** The classifiers of passages use the same code for other labels. */
    private static boolean isScoringCategories() {
        List<String> callers = StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .filter(name -> name.startsWith("org.bandeng") && !name.contains("TextAnalysesTest"))
                        .toList());
        return callers.indexOf(Categorizer.class.getName() + ".classify") == 1
                && !callers.contains(PassageClassifier.class.getName() + ".classify");
    }

    private static boolean isReadingPlace() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(PlaceReader.class.getName())));
    }
}
