package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardRepliesTest {

    private final StandardReplies replies = new StandardReplies(
            Map.of("again", List.of(new Template("没听懂。"), new Template("请再说说{label}。"))),
            Map.of("cancel", List.of("算了"), "back", List.of("上一步")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 没听懂。
            1 | 请再说说地点。
            5 | 请再说说地点。
            """)
    void theLastWordingRepeatsForLaterAttempts(int attempt, String reply) {
        assertThat(replies.render("again", attempt, Map.of("label", "地点"))).isEqualTo(reply);
    }

    @Test
    void residentsNeverSeeAnUnfilledPlaceholder() {
        assertThat(replies.render("again", 1, Map.of())).isEqualTo("请再说说。");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            算了 | true
            算了。 | true
            上一步 | false
            水费多算了 | false
            不能就这么算了 | false
            """)
    void onlyItsOwnWholePhraseTriggersACommand(String said, boolean cancels) {
        assertThat(replies.isCommand("cancel", said)).isEqualTo(cancels);
    }
}
