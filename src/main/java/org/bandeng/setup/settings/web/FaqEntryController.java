package org.bandeng.setup.settings.web;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Owner;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.inbox.AnsweredQuestions;
import org.bandeng.inbox.AnsweredQuestions.Answered;
import org.bandeng.publishing.DialogVersionRepository;
import org.bandeng.setup.settings.SettingsForm;
import org.bandeng.setup.settings.Table;
import org.bandeng.ui.Form;
import org.bandeng.ui.OwnerChoices;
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
    Mono<String> fromMessage(
            @PathVariable long id, @PathVariable long message, Form form, OwnerChoices choices, Model model) {
        return take(answered.byMessage(new ResidentId(id), message, form.user()), form, choices, model);
    }

    @PostMapping("/inbox/tickets/{number}/faq")
    Mono<String> fromTicket(@PathVariable String number, Form form, OwnerChoices choices, Model model) {
        return take(answered.byTicket(number), form, choices, model);
    }

    @PostMapping("/inbox/faq/entry")
    Mono<String> reviewed(Form form, OwnerChoices choices, Model model) {
        return save(new Answered(form.text("questions", LONGEST), form.text("answer", LONGEST)), form, choices, model);
    }

    private Mono<String> take(Mono<Answered> found, Form form, OwnerChoices choices, Model model) {
        return found.switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .flatMap(entry -> {
                    // What staff have told one resident may hold only in that resident's estate.
                    if (entry.question().isEmpty() || entry.isPersonal() || choices.isOffered()) {
                        model.addAttribute("entry", entry)
                                .addAttribute(
                                        "why",
                                        entry.isPersonal()
                                                ? "personal"
                                                : entry.question().isEmpty() ? "no-question" : "owner");
                        return Mono.just(REVIEW);
                    }
                    return save(entry, form, choices, model);
                });
    }

    /** Saves through the FAQ's form, so that its checks and its history apply. A second click changes nothing. */
    private Mono<String> save(Answered entry, Form form, OwnerChoices choices, Model model) {
        SettingsForm settings = forms.stream()
                .filter(each -> each.name.equals(NAME))
                .findFirst()
                .orElseThrow();
        Owner owner = form.has("owner") ? choices.require(form.value("owner")) : Owner.EVERYBODY;
        String name = choices.nameOf(owner);
        model.addAttribute("entry", entry).addAttribute("chosenOwner", owner.code());
        return settings.text()
                .flatMap(present -> {
                    Table table = settings.read(present).get(0);
                    List<Map<String, String>> rows = new ArrayList<>(table.rows());
                    rows.removeIf(row ->
                            entry.question().equals(row.get("questions")) && name.equals(row.getOrDefault("for", "")));
                    rows.add(Map.of("questions", entry.question(), "answer", entry.answer(), "for", name));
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
