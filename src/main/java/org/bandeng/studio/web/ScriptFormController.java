package org.bandeng.studio.web;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.studio.NewQuestion;
import org.bandeng.studio.ScriptSentences;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** Handles the editor's forms, which write YAML for the author. They return the changed draft and publish nothing. */
@Controller
@RequestMapping("/inbox/dialogs/{file}")
@RequiredArgsConstructor
class ScriptFormController {

    private final DialogPublisher publisher;
    private final PublishedDialogs dialogs;

    /** The draft and the fields of either form. Those of the other form are empty. */
    record Fields(
            String text, String sentence, String wording, String label, String kind, String options, String skipToday) {

        Fields {
            text = typed(text) + "\n";
            sentence = typed(sentence).strip();
            wording = typed(wording).strip();
            label = typed(label).strip().replaceFirst("[:：]$", "");
            kind = typed(kind);
            options = typed(options);
            skipToday = typed(skipToday);
        }

        private static String typed(@Nullable String value) {
            return value == null ? "" : value.replace("\r\n", "\n").stripTrailing();
        }

        NewQuestion question() {
            List<String> choices = Stream.of(options.split(options.contains("\n") ? "\n" : "[、，,；;/ ]", -1))
                    .map(String::strip)
                    .filter(option -> !option.isEmpty())
                    .distinct()
                    .toList();
            return new NewQuestion(wording, label, kind, choices, !skipToday.isEmpty());
        }
    }

    @PostMapping("/sentences")
    Mono<String> sentences(@PathVariable String file, @ModelAttribute Fields fields, Model model) {
        return parse(file, fields)
                .doOnNext(valid -> model.addAttribute("lines", ScriptSentences.lines(fields.text)))
                .thenReturn("studio/forms :: sentences");
    }

    @PostMapping("/sentence")
    Mono<String> reword(@PathVariable String file, @ModelAttribute Fields fields, Model model) {
        return edit(file, fields, text -> ScriptSentences.reworded(text, fields.sentence, fields.wording), model);
    }

    @PostMapping("/question")
    Mono<String> addQuestion(@PathVariable String file, @ModelAttribute Fields fields, Model model) {
        return edit(file, fields, text -> fields.question().addTo(text), model);
    }

    @PostMapping("/question/remove")
    Mono<String> removeQuestion(@PathVariable String file, @ModelAttribute Fields fields, Model model) {
        return edit(file, fields, text -> NewQuestion.removeFrom(text, fields.sentence), model);
    }

    /** A change with a mistake is refused, so that the author corrects the form and not the YAML. */
    private Mono<String> edit(String file, Fields fields, UnaryOperator<String> change, Model model) {
        return parse(file, fields)
                .map(valid -> change.apply(fields.text))
                .delayUntil(edited -> publisher.checkDraft(file, edited))
                .doOnNext(edited -> model.addAttribute("edited", edited))
                .thenReturn("studio/forms :: edited");
    }

    private Mono<DialogRelease> parse(String file, Fields fields) {
        return publisher.parseDraft(DialogController.requireEditable(file, dialogs.release()), fields.text);
    }

    @ExceptionHandler
    String handleProblems(ProblemsException broken, Model model) {
        model.addAttribute("problems", broken.problems());
        return "studio/parts :: report";
    }

    @ExceptionHandler
    String handleRefusal(ValidationException refusal, Model model) {
        model.addAttribute("code", refusal.code());
        return "studio/forms :: refusal";
    }
}
