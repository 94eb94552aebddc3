package org.bandeng.studio.web;

import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import lombok.RequiredArgsConstructor;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.UpdateConflicts;
import org.bandeng.ui.Form;
import org.bandeng.yaml.ProblemsException;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Shows the files that an update could not merge. An administrator keeps the office's text or takes the new one. */
@Controller
@RequestMapping("/inbox/dialogs/updates")
@RequiredArgsConstructor
class UpdateConflictController {

    private static final String BACK = "redirect:/inbox/dialogs/updates";

    private final UpdateConflicts conflicts;
    private final DialogPublisher publisher;

    @GetMapping
    String page(Model model) {
        model.addAttribute("conflicts", offEventLoop(conflicts::conflicts))
                .addAttribute("accountFiles", DialogController.ACCOUNT_FILES);
        return "studio/updates";
    }

    @PostMapping
    Mono<String> resolve(Form form, Model model) {
        String file = form.text("file", 100);
        return (form.has("replace") ? replace(file, form) : Mono.<Void>empty())
                .then(offEventLoop(() -> {
                    conflicts.resolve(file);
                    return BACK;
                }))
                .onErrorReturn(UncheckedIOException.class, BACK + "?said=locked")
                .onErrorResume(
                        ProblemsException.class,
                        broken -> Mono.just(page(model.addAttribute("problems", broken.problems()))));
    }

    /** The office's text stays in the file's history. The account's files are never replaced, as they hold its template ids. */
    private Mono<Void> replace(String file, Form form) {
        return offEventLoop(() -> conflicts.shippedText(file))
                .flatMap(Mono::justOrEmpty)
                .filter(text -> !DialogController.ACCOUNT_FILES.contains(file))
                .flatMap(text -> publisher.publish(
                        file, form.text("base", 40), text, form.user().id(), ""));
    }

    private static <T> Mono<T> offEventLoop(Callable<T> work) {
        return Mono.fromCallable(work).subscribeOn(Schedulers.boundedElastic());
    }
}
