package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.chinese.ResourceLines;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordingGuardTest {

    private static final List<String> OFFICE = ResourceLines.of("/guard/office.txt");
    private static final List<String> STOPPED = ResourceLines.of("/guard/stopped.txt");
    private static final List<String> SENT = ResourceLines.of("/guard/sent.txt");

    @Test
    void stopsFalsePromisesAndAdmissions() {
        assertThat(STOPPED)
                .isNotEmpty()
                .filteredOn(line -> objectionsTo(line).isEmpty())
                .isEmpty();
    }

    @Test
    void letsAStewardsWordsThrough() {
        assertThat(SENT)
                .isNotEmpty()
                .filteredOn(line -> !objectionsTo(line).isEmpty())
                .isEmpty();
    }

    @Test
    void namesEachPartThatNoSourceBearsOut() {
        assertThat(WordingGuard.objections("记下了<b>，要30元，另外再赔偿您的损失。", List.of("人工费20元")))
                .containsExactly("<", "30元", "另外再赔偿您的损失");
    }

    @ParameterizedTest
    @ValueSource(strings = {"記下了，師傅這就過去", "记下了 师傅这就过去", "记下了师傅这就过去", "记下了，师傅这\u200b就过**去**", "记下了\n师傅这就过去🙏"})
    void theWayOfWritingHidesNoPromise(String written) {
        assertThat(WordingGuard.objections(written, OFFICE)).isNotEmpty();
    }

    @Test
    void aClerkIsWarnedOfPromisesButNotOfDoubts() {
        String draft = "我跟经理打过招呼了，会全额退给您。";

        assertThat(WordingGuard.objections(draft, OFFICE)).containsExactly("会全额退给您", "我跟经理打过招呼了");
        assertThat(WordingGuard.warnings(draft, OFFICE)).containsExactly("会全额退给您");
    }

    @ParameterizedTest
    @ValueSource(strings = {"经理会过问", "电工会看的", "今晚会有结果", "说到底是我们没盯紧"})
    void aHarmlessWordHidesNoPromiseThatItOverlaps(String written) {
        assertThat(WordingGuard.warnings(written, OFFICE)).containsExactly(written);
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "44", tries = 500)
    void aTextBearsItselfOut(@ForAll("texts") String text) {
        assertThat(WordingGuard.objections(text, List.of(text))).isEmpty();
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.oneOf(Arbitraries.of(STOPPED), Arbitraries.of(SENT), Arbitraries.of(OFFICE))
                .list()
                .ofMaxSize(3)
                .map(parts -> String.join("", parts));
    }

    private static List<String> objectionsTo(String line) {
        List<String> parts = List.of(line.split(" \\| "));
        return WordingGuard.objections(parts.getFirst(), parts.size() == 1 ? OFFICE : parts.subList(1, parts.size()));
    }
}
