package org.bandeng.studio.web;

import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.publishing.ShippedDialogs;
import org.bandeng.studio.DraftService;
import org.bandeng.studio.Replay;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Handles the actions of the file editor. They return page fragments, so the page does not reload and the draft is not lost. */
@Controller
@RequestMapping("/inbox/dialogs/{file}")
@RequiredArgsConstructor
@Slf4j
class EditorController {

    private static final String REPORT = "studio/parts :: report";
    private static final int REPLAYED_RESIDENTS = 500;
    private static final int MAX_MESSAGES = 50;

    private final DraftService drafts;
    private final DialogPublisher publisher;
    private final PublishedDialogs dialogs;
    private final DialogHistory history;
    private final PlaceRepository places;
    private final Clock clock;

    /**
     * The editor's form data.
     *
     * @param base the revision that the draft is based on
     * @param said the messages in the simulator, one per line
     * @param act the button of the first release's form, which posted every action to one address
     * @param stories set if the stories are to follow the change
     */
    record Draft(
            String text,
            @Nullable String base,
            @Nullable String note,
            @Nullable String said,
            @Nullable String act,
            @Nullable String stories) {

        Draft {
            text = Objects.requireNonNullElse(text, "").replace("\r\n", "\n").stripTrailing() + "\n";
        }

        List<String> messages() {
            return Objects.requireNonNullElse(said, "")
                    .lines()
                    .filter(line -> !line.isBlank() && line.length() <= 300)
                    .limit(MAX_MESSAGES)
                    .toList();
        }
    }

    @ModelAttribute("file")
    String file(@PathVariable String file) {
        return DialogController.requireEditable(file, dialogs.release());
    }

    @PostMapping("/check")
    Mono<String> check(@PathVariable String file, @ModelAttribute Draft draft, Model model) {
        return drafts.check(file, draft.text)
                .doOnNext(report -> model.addAttribute("problems", report.problems())
                        .addAttribute("warnings", report.notes())
                        .addAttribute("said", report.isFine() ? "checked" : null))
                .thenReturn(REPORT);
    }

    @PostMapping("/simulate")
    Mono<String> simulate(@PathVariable String file, @ModelAttribute Draft draft, Model model) {
        return drafts.simulate(file, draft.text, draft.messages())
                .doOnNext(turns ->
                        model.addAttribute("turns", turns).addAttribute("isScript", DialogFiles.isScript(file)))
                .thenReturn("studio/parts :: turns");
    }

    @PostMapping("/story")
    Mono<String> story(@PathVariable String file, @ModelAttribute Draft draft, Model model) {
        if (draft.messages().isEmpty() || !DialogFiles.isScript(file)) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
        }
        return drafts.saveStory(file, draft.text, draft.messages())
                .doOnNext(saved -> model.addAttribute("said", "story"))
                .thenReturn(REPORT);
    }

    @PostMapping("/replay")
    Mono<String> replay(@PathVariable String file, @ModelAttribute Draft draft, Model model) {
        return history.turnsSince(clock.instant().minus(DialogController.HISTORY_PERIOD), REPLAYED_RESIDENTS)
                .collectList()
                .flatMap(turns -> places.directory()
                        .flatMap(directory -> publisher
                                .checkDraft(file, draft.text)
                                .doOnNext(release -> model.addAttribute(
                                                "replayed",
                                                new Replay(dialogs.release(), release, directory).run(turns))
                                        .addAttribute("warnings", drafts.brokenStories(file, release, directory)))))
                .thenReturn(REPORT);
    }

    @PostMapping
    Mono<String> publish(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String file,
            @ModelAttribute Draft draft,
            Model model) {
        if (draft.act != null && !draft.act.equals("publish")) {
            return draft.act.equals("replay") ? replay(file, draft, model) : check(file, draft, model);
        }
        String present = dialogs.release().texts().getOrDefault(file, "");
        String base = draft.act != null && draft.base == null ? DialogFiles.revision(present) : draft.base;
        if (!DialogFiles.revision(present).equals(base)) {
            model.addAttribute("newer", present).addAttribute("base", DialogFiles.revision(present));
            return Mono.just(REPORT);
        }
        DialogRelease before = dialogs.release();
        String note = Objects.requireNonNullElse(draft.note, "").strip();
        return drafts.requireFinished(file, draft.text)
                .then(publisher.publish(file, String.valueOf(base), draft.text, user.id(), note))
                .then(draft.stories == null ? Mono.just("published") : updateStories(before))
                .map(said -> "redirect:/inbox/dialogs/" + file + "?said=" + said)
                // It all continues if the author leaves the page.
                .cache();
    }

    private Mono<String> updateStories(DialogRelease before) {
        return drafts.updateStories(before)
                .thenReturn("published")
                .doOnError(problem -> log.warn("The stories could not be updated", problem))
                .onErrorReturn("stories-kept");
    }

    @PostMapping("/unpublish")
    Mono<String> unpublish(@PathVariable String file, Model model) {
        if (!DialogFiles.isScript(file) || ShippedDialogs.contains(file)) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN);
        }
        return publisher
                .unpublish(file)
                .thenReturn("redirect:/inbox/dialogs/" + file + "?said=unpublished")
                .onErrorResume(ProblemsException.class, used -> {
                    if (used.problems().stream().allMatch(each -> each.file().endsWith("routing.yaml"))) {
                        model.addAttribute("routed", true);
                        return Mono.just(REPORT);
                    }
                    return Mono.error(used);
                });
    }

    @ExceptionHandler
    String handleProblems(ProblemsException broken, Model model) {
        model.addAttribute("problems", broken.problems());
        return REPORT;
    }

    @ExceptionHandler
    String handleWriteFailure(UncheckedIOException locked, Model model) {
        log.warn("A dialog could not be saved", locked);
        model.addAttribute("said", "locked");
        return REPORT;
    }
}
