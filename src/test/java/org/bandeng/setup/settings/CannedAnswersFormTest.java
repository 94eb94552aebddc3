package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.publishing.FixedDialogs;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CannedAnswersFormTest {

    private final CannedAnswersForm form = new CannedAnswersForm(new FixedDialogs(Map.of()), null, null, null);

    @Test
    void anAnswerWithPlaceholdersIsReadBackUnchanged() {
        var answer = Map.of("title", "已派单", "category", "", "content", "{ticket.number} 已派单\n{staff.name}");
        String text = SettingsForm.dump(form.write(List.of(new Table("answers", List.of(), List.of(answer), 1))));
        assertThat(form.read(text).get(0).rows()).containsExactly(answer);
        assertThatCode(() -> form.check(text).block()).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {编号} | {ticket.number}
            ｛地点｝ | {ticket.place}
            {staff.nmae} | {staff.name}
            ｛due｝ | {due}
            """)
    void anUnknownPlaceholderGetsASuggestion(String typed, String meant) {
        assertRefused("{ title: 收到, content: '%s' }".formatted(typed), "did you mean \"" + meant + "\"");
    }

    @Test
    void twoAnswersCannotShareATitle() {
        assertRefused("{ title: 收到, content: 好的 }, { title: 收到, content: 马上来 }", "\"收到\" stands twice");
    }

    @Test
    void aTitleMustFitItsButton() {
        assertRefused("{ title: %s, content: 好的 }".formatted("长".repeat(21)), "at most 20 characters");
    }

    @Test
    void anAnswerMustFitOneStaffReply() {
        assertRefused(
                "{ title: 收到, content: %s }".formatted("长".repeat(StaffReplyService.MAX_LENGTH + 1)),
                "an answer has at most");
    }

    private void assertRefused(String answers, String advice) {
        assertThatThrownBy(() -> form.check("answers: [" + answers + "]").block())
                .isInstanceOf(ProblemsException.class)
                .hasMessageContaining(advice);
    }
}
