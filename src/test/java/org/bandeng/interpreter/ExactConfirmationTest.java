package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.reading.ExactConfirmation;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only exact words confirm a guess. */
class ExactConfirmationTest {

    private static final NotificationTexts TEXTS =
            DialogRelease.read(Path.of("dialogs")).notices();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WITHDRAW | 是             | YES
            WITHDRAW | 对的，撤了吧。   | YES
            WITHDRAW | 好的           | UNCLEAR
            WITHDRAW | 嗯 可以         | UNCLEAR
            WITHDRAW | 不是           | NO
            WITHDRAW | 不用           | NO
            WITHDRAW | 要修           | OTHER
            WITHDRAW | 是？           | UNCLEAR
            WITHDRAW | 是 我要投诉     | OTHER
            WITHDRAW | 修好了          | OTHER
            WITHDRAW | 。             | OTHER
            SOLVED   | 修好了          | YES
            SOLVED   | 撤回           | OTHER
            SOLVED   | 没有           | NO
            DANGER   | 有             | YES
            DANGER   | 是 快来人       | YES
            DANGER   | 是的快来        | YES
            DANGER   | 是，什么时候到？ | YES
            DANGER   | 是不是搞错了     | OTHER
            DANGER   | 不是，没有      | NO
            DANGER   | 没有危险        | NO
            DANGER   | 不行了          | YES
            DANGER   | 不用           | UNCLEAR
            DANGER   | 不想了          | UNCLEAR
            DANGER   | 好的           | UNCLEAR
            DANGER   | 3号楼2单元      | OTHER
            """)
    void readsTheAnswer(Confirmation.Kind kind, String text, YesNo expected) {
        assertThat(ExactConfirmation.answer(text, kind, TEXTS)).isEqualTo(expected);
    }
}
