package org.bandeng.setup.settings.web;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.inbox.AnsweredQuestions;
import org.bandeng.inbox.AnsweredQuestions.Answered;
import org.bandeng.publishing.DialogVersionRepository;
import org.bandeng.setup.settings.SettingsForm;
import org.bandeng.setup.settings.Table;
import org.bandeng.ui.Form;
import org.bandeng.yaml.ProblemsException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Makes an entry of the office's FAQ from a question that staff have answered. It asks only if something needs a look. */
@Controller
@RequiredArgsConstructor
class FaqEntryController {

    private static final String NAME = "faq";
    private static final String REVIEW = "studio/faq-entry";
    private static final int LONGEST = 1_000;

    private final List<SettingsForm> forms;
    private final DialogVersionRepository versions;
    private final AnsweredQuestions answered;

    @PostMapping("/inbox/residents/{id}/messages/{message}/faq")
    Mono<String> fromMessage(@PathVariable long id, @PathVariable long message, Form form, Model model) {
        return take(answered.byMessage(new ResidentId(id), message, form.user()), form, model);
    }

    @PostMapping("/inbox/tickets/{number}/faq")
    Mono<String> fromTicket(@PathVariable String number, Form form, Model model) {
        return take(answered.byTicket(number), form, model);
    }

    @PostMapping("/inbox/faq/entry")
    Mono<String> reviewed(Form form, Model model) {
        return save(new Answered(form.text("questions", LONGEST), form.text("answer", LONGEST)), form, model);
    }

    private Mono<String> take(Mono<Answered> found, Form form, Model model) {
        return found.switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .flatMap(entry -> {
                    if (entry.question().isEmpty() || entry.isPersonal()) {
                        model.addAttribute("entry", entry)
                                .addAttribute("why", entry.isPersonal() ? "personal" : "no-question");
                        return Mono.just(REVIEW);
                    }
                    return save(entry, form, model);
                });
    }

    /** Saves through the FAQ's form, so that its checks and its history apply. A second click changes nothing. */
    private Mono<String> save(Answered entry, Form form, Model model) {
        SettingsForm settings = forms.stream()
                .filter(each -> each.name.equals(NAME))
                .findFirst()
                .orElseThrow();
        model.addAttribute("entry", entry);
        return settings.text()
                .flatMap(present -> {
                    Table table = settings.read(present).get(0);
                    List<Map<String, String>> rows = new ArrayList<>(table.rows());
                    rows.removeIf(row -> entry.question().equals(row.get("questions")));
                    rows.add(Map.of("questions", entry.question(), "answer", entry.answer()));
                    String text = SettingsForm.dump(settings.write(List.of(new Table(NAME, table.columns(), rows, 0))));
                    return versions.storeIfChanged(Map.of(settings.file, present), null, "")
                            .then(settings.save(
                                    DialogFiles.revision(present),
                                    text,
                                    form.user().id()));
                })
                .thenReturn("redirect:/inbox/faq?said=saved" + (form.has("from") ? "&from=unanswered" : ""))
                .onErrorResume(ProblemsException.class, broken -> {
                    model.addAttribute("problems", broken.problems());
                    return Mono.just(REVIEW);
                })
                .onErrorResume(UncheckedIOException.class, locked -> Mono.just("redirect:/inbox/faq?said=locked"));
    }
}
