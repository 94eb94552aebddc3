package org.bandeng.nlu.question;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaqTest {

    private static final Faq PACKAGED =
            new Faq(List.of(new Faq.Entry(List.of("身份证怎么换"), "去派出所。", "公安部")), List.of("驾照怎么换"));

    private final List<Problem> problems = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"2026-12-20, true", "2026-12-21, false"})
    void anAnswerIsValidThroughItsLastDay(LocalDate day, boolean valid) {
        assertThat(read("哪天体检", "周六。", "2026-12-20").entries().get(0).isValidOn(day))
                .isEqualTo(valid);
    }

    @Test
    void addedEntriesCountAsTheOfficesOwn() {
        Faq both = PACKAGED.withOfficeEntries(read("哪天体检", "周六。", "2026-12-20"));
        assertThat(both.entries()).hasSize(2);
        assertThat(both.entries())
                .filteredOn(Faq.Entry::own)
                .containsExactly(new Faq.Entry(List.of("哪天体检"), "周六。", "居委会", LocalDate.of(2026, 12, 20), true, ""));
    }

    @Test
    void onlyPackagedQuestionsAreTrainingExamples() {
        assertThat(PACKAGED.withOfficeEntries(read("哪天体检", "周六。", "2026-12-20")).all())
                .containsExactly("身份证怎么换", "驾照怎么换");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 10, 2026-12-20, needs \"questions\"",
        "哪天体检, 371, 2026-12-20, at most 370",
        "哪天体检, 370, 12月20日, write it like 2026-12-20"
    })
    void reportsEachMistakeOnceWithAdvice(String question, int answerLength, String until, String advice) {
        read(question, "好".repeat(answerLength), until);
        assertThat(problems).singleElement().asString().contains(advice);
    }

    private Faq read(String question, String answer, String until) {
        String yaml = "faq: [{ questions: [%s], answer: %s, source: 居委会, until: %s }]";
        return Faq.read("faq.yaml", yaml.formatted(question, answer, until), problems);
    }
}
