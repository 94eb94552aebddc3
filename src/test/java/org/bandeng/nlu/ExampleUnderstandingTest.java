package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.nlu.question.Faq;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trains on the examples of the shipped scripts and tests on messages by other authors. */
@Tag(Tags.SLOW)
class ExampleUnderstandingTest {

    private static final PlaceDirectory NOWHERE = new PlaceDirectory(List.of());
    private static final LocalDateTime NOW = LocalDateTime.of(2026, 11, 24, 10, 0);

    /** Small-talk categories, which contain no request. */
    private static final Set<String> TALK = Set.of("greeting", "thanks", "chatter", "abuse", "advertising");

    /** Shared, because its models would otherwise be collected and trained again. */
    private static final Understanding UNDERSTANDING =
            new ExampleUnderstanding(examples(), "", Faq.NONE, TodayList.NONE, LearnedExamples.NOTHING);

    @ParameterizedTest
    @CsvSource({
        "3号楼2单元楼道灯坏了, lighting",
        "麻烦看看我们楼道的灯，一直不亮, lighting",
        "路灯不亮怎么没人管, lighting",
        "我家车位让人占了, parking",
        "有辆车堵在单元门口, parking",
        "充电桩充不了电, ev-charging",
        "楼上有人飞线给电瓶车充电, ev-charging"
    })
    void findsTheCategory(String words, String category) {
        assertThat(understood(words).sureCategory()).contains(category);
    }

    @ParameterizedTest
    @ValueSource(strings = {"asdf", "asdf qwer", "", "12", "。。。"})
    void meaninglessTextGetsNoConfidentCategory(String words) {
        assertThat(understood(words).sureCategory()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"今天天气不错", "我儿子考上大学了", "明天有没有雨"})
    void smallTalkIsNotClassifiedAsARequest(String words) {
        assertThat(understood(words).sureCategory())
                .matches(sure -> sure.filter(each -> !TALK.contains(each) && !each.equals("other"))
                        .isEmpty());
    }

    @Test
    void nineOfTenConfidentPredictionsAreCorrect() {
        List<Labelled> sure = Labelled.rows("messages.tsv").stream()
                .filter(each -> understood(each.text()).sureCategory().isPresent())
                .toList();
        long right = sure.stream()
                .filter(each ->
                        understood(each.text()).sureCategory().orElseThrow().equals(each.get("category")))
                .count();

        assertThat(sure).hasSizeGreaterThan(50);
        assertThat((double) right / sure.size()).isGreaterThanOrEqualTo(0.9);
    }

    /** A report that is classified as small talk would be lost. */
    @Test
    void requestsAreRarelyClassifiedAsSmallTalk() {
        List<Labelled> requests = Labelled.rows("talk.tsv").stream()
                .filter(each -> each.get("kind").equals("request"))
                .toList();

        assertThat(requests)
                .filteredOn(each -> understood(each.text())
                        .sureCategory()
                        .filter(TALK::contains)
                        .isPresent())
                .hasSizeLessThanOrEqualTo(requests.size() / 50);
    }

    @Test
    void aVeryLongMessageIsClassifiedByItsBeginning() {
        String words = "楼道灯坏了，" + "一直没有人来修，".repeat(500);

        assertThat(understood(words).likelyCategory()).contains("lighting");
    }

    /** Holds out a tenth of the examples and trains on the rest. */
    @Test
    void heldOutExamplesAreRarelyMisclassified() {
        Map<String, List<String>> forgotten = everyTenth(true);
        Understanding others =
                new ExampleUnderstanding(everyTenth(false), "", Faq.NONE, TodayList.NONE, LearnedExamples.NOTHING);
        List<String> wrong = new ArrayList<>();
        List<String> notFound = new ArrayList<>();
        forgotten.forEach((category, sentences) -> sentences.forEach(sentence -> {
            Optional<String> guess =
                    others.understand(sentence, NOWHERE, null, NOW).sureCategory();
            if (guess.isEmpty()) {
                notFound.add(sentence);
            } else if (!guess.get().equals(category)) {
                wrong.add(sentence + " → " + guess.get());
            }
        }));
        int all = forgotten.values().stream().mapToInt(List::size).sum();

        assertThat(all).isGreaterThan(700);
        assertThat(wrong).hasSizeLessThanOrEqualTo(all / 15);
        assertThat(notFound).hasSizeLessThanOrEqualTo(all / 2);
    }

    private static Map<String, List<String>> everyTenth(boolean forgotten) {
        Map<String, List<String>> part = new HashMap<>();
        examples()
                .forEach((category, sentences) -> part.put(
                        category,
                        IntStream.range(0, sentences.size())
                                .filter(i -> (i % 10 == 9) == forgotten)
                                .mapToObj(sentences::get)
                                .toList()));
        return part;
    }

    @Test
    void aTrainingExampleIsMatchedVerbatim() {
        Analysis analysis = understood("楼道灯坏了");

        assertThat(analysis.stage()).isEqualTo(Analysis.Stage.VERBATIM);
        assertThat(analysis.sureCategory()).contains("lighting");
    }

    private Analysis understood(String words) {
        return UNDERSTANDING.understand(words, NOWHERE, null, NOW);
    }

    private static Map<String, List<String>> examples() {
        Map<String, List<String>> examples = new HashMap<>();
        for (Script script :
                DialogFiles.read(Path.of("dialogs").toAbsolutePath()).scripts().all()) {
            if (!script.head().examples().isEmpty()) {
                examples.put(script.name(), script.head().examples());
            }
        }
        return examples;
    }
}
