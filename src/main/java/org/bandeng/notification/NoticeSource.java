package org.bandeng.notification;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.RatingParser;

/** Supplies the texts that are published now. */
public interface NoticeSource {
    NotificationTexts notices();

    /** Renders a notice. The placeholder {@code options} lists the numbered options of its question. */
    default Notification render(Notice notice) {
        ChatQuestion question = notice.question();
        Notice complete = notice;
        if (question != null) {
            List<ChatQuestion.Option> options = options(question);
            complete = notice.asking(question.withOptions(options))
                    .with(
                            "options",
                            IntStream.range(0, options.size())
                                    .mapToObj(
                                            i -> (i + 1) + ". " + options.get(i).caption())
                                    .toList());
        }
        String text = notices().renderFilledLines(complete.name(), complete.facts());
        String lead = complete.facts().getOrDefault(Notice.LEAD, "");
        return new Notification(complete, text.contains(lead) ? text : lead + "\n" + text);
    }

    private List<ChatQuestion.Option> options(ChatQuestion question) {
        if (question.type() == ChatQuestion.Type.RATING) {
            return Stream.of(5, 4, 3, 2, 1)
                    .map(score -> ChatQuestion.Option.of(score, RatingParser.CAPTIONS.getOrDefault(score, "")))
                    .toList();
        }
        if (question.type() != ChatQuestion.Type.SINGLE_CHOICE
                || !question.options().isEmpty()) {
            return question.options();
        }
        List<String> lines = notices()
                .render(question.command() + "-options", Map.of())
                .lines()
                .toList();
        return IntStream.range(0, lines.size())
                .mapToObj(i -> new ChatQuestion.Option(
                        String.valueOf(i + 1), List.of(lines.get(i).split("/"))))
                .toList();
    }
}
