package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DialogFrameTest {

    private static final Script LAMP = TinyScripts.script("lamp", "steps: [say: 好的]");

    private static final DialogFrame START = DialogFrame.begin(LAMP, false, Input.Words.of("灯坏了"), Map.of());

    private final DialogFrame atThirdQuestion = START.with("place", Answer.of("东门"))
            .withAnsweredStep(0)
            .withAnsweredStep(2)
            .at(4)
            .withOffered(List.of(new Candidate("7", "3号楼")))
            .withFailedAttempt();

    @Test
    void goingBackRetracesTheAnsweredQuestions() {
        assertThat(atThirdQuestion.back().at()).isEqualTo(2);
        assertThat(atThirdQuestion.back().back().at()).isZero();
    }

    @Test
    void goingBackForgetsOffersAndFailedAttempts() {
        assertThat(atThirdQuestion.back().offered()).isEmpty();
        assertThat(atThirdQuestion.back().tries()).isZero();
    }

    @Test
    void failedAttemptsAreCountedPerQuestion() {
        assertThat(atThirdQuestion.withFailedAttempt().tries()).isEqualTo(2);
        assertThat(atThirdQuestion.at(5).tries()).isZero();
    }

    @Test
    void nothingLeadsBackPastAnAction() {
        DialogFrame later = atThirdQuestion.afterAction().at(6);
        assertThat(later.answered()).isEmpty();
        assertThat(later.rewound().at()).isEqualTo(4);
    }

    @Test
    void restartingKeepsOnlyTheOpeningMessage() {
        assertThat(atThirdQuestion.restarted()).isEqualTo(START);
    }

    @Test
    void aNewRevisionStartsOverWithTheAnswers() {
        Script edited = TinyScripts.script("lamp", "steps: [say: 收到]");
        assertThat(atThirdQuestion.migratedTo(edited))
                .isEqualTo(DialogFrame.begin(edited, false, START.opening(), Map.of("place", Answer.of("东门"))));
    }
}
