package org.bandeng.publishing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.StaffId;
import org.bandeng.data.DueJob;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Publishes dialogs that were saved in the folder or edited on a page. Each release is checked first. An invalid release is
 * rejected, and the last valid one stays active.
 */
@Component
@Slf4j
public class DialogPublisher {

    private final PublishedDialogs dialogs;
    private final DialogVersionRepository versions;
    private final LearnedExamplesSource staffCorrections;
    private final ObjectProvider<ReleaseCheck> checks;
    private final Clock clock;
    private final RecentChecks recentChecks = new RecentChecks();

    /** Checks and trains drafts one at a time, so that a CPU core stays free for residents. */
    private static final Scheduler DRAFTS = Schedulers.newBoundedElastic(1, 100, "drafts", 60, true);

    /** Each release is based on the previous one, so only one is built at a time. */
    private final Semaphore releaseLock = new Semaphore(1);

    private volatile Map<String, FileTime> seen = Map.of();

    DialogPublisher(
            PublishedDialogs dialogs,
            DialogVersionRepository versions,
            LearnedExamplesSource staffCorrections,
            ObjectProvider<ReleaseCheck> checks,
            Clock clock) {
        this.dialogs = dialogs;
        this.versions = versions;
        this.staffCorrections = staffCorrections;
        this.checks = checks;
        this.clock = clock;
    }

    /** Notes the state of the folder, so that only later changes are published. */
    @Order(0)
    @EventListener(ApplicationReadyEvent.class)
    void initialize() {
        DialogFileStore.misnamed(dialogs.folder()).forEach(problem -> log.warn("{}", problem));
        Map<String, FileTime> stamps = modificationTimes();
        seen = folderIsPublished() ? stamps : Map.of();
    }

    private boolean folderIsPublished() {
        try {
            return dialogs.release().texts().equals(DialogFileStore.texts(dialogs.folder()));
        } catch (ProblemsException broken) {
            return false;
        }
    }

    /** Polls the folder for changed files. */
    @DueJob
    Mono<Void> watch() {
        return withReleaseLock(Mono.fromCallable(this::modificationTimes)
                        .filter(stamps -> !stamps.equals(seen))
                        .flatMap(stamps -> publishFolder().doOnSuccess(done -> seen = stamps)))
                .onErrorResume(problem -> {
                    log.warn("The folder of the dialogs could not be read, trying again", problem);
                    return Mono.empty();
                })
                .then();
    }

    /**
     * Trains on new staff corrections, which are in effect when this completes. Other instances poll for them every few
     * seconds.
     */
    @DueJob
    public Mono<Void> learn() {
        // Take the lock even if nothing seems new: a correction that is being learned may have been withdrawn.
        return withReleaseLock(staffCorrections
                        .learnedExamples()
                        .publishOn(Schedulers.boundedElastic())
                        .filter(taught -> !taught.equals(dialogs.taught()))
                        .doOnNext(dialogs::retrain))
                .onErrorResume(problem -> {
                    log.warn("What staff taught could not be learned, trying again", problem);
                    return Mono.empty();
                })
                .then();
    }

    /**
     * Checks a file's new text without publishing it.
     *
     * @return the resulting release
     */
    public Mono<DialogRelease> checkDraft(String file, String text) {
        return parseDraft(file, text)
                .doOnNext(next -> ChangeChecker.check(next, dialogs.release(), recentChecks))
                .map(next -> next.withLearned(dialogs.taught()));
    }

    /** Parses a file's new text on a worker thread, without checking the script's paths. */
    public Mono<DialogRelease> parseDraft(String file, String text) {
        return Mono.fromCallable(() -> DialogRelease.of(dialogs.layout(), textsWith(file, text)))
                .subscribeOn(DRAFTS);
    }

    /** Checks one script of a parsed draft, and those that lead to it. Blocks, unless the same draft was checked a moment ago. */
    public ScriptCheckReport checkScript(DialogRelease draft, String name) {
        return recentChecks.of(draft, Set.of(name));
    }

    /** Throws a {@link ProblemsException} if the current text is not the revision that the edit was based on. */
    public static void requireUnchanged(String file, String base, String present) {
        if (!base.equals(DialogFiles.revision(present))) {
            throw new ProblemsException(
                    List.of(
                            new Problem(
                                    file,
                                    1,
                                    1,
                                    "somebody else has changed this meanwhile; open the page in a new window and look at its history")));
        }
    }

    /** Removes a script that nothing else needs, with its stories. Its versions stay, so it can be published again. */
    public Mono<Void> unpublish(String file) {
        return withReleaseLock(Mono.fromCallable(() -> {
                    Map<String, String> texts = new HashMap<>(dialogs.release().texts());
                    texts.remove(file);
                    DialogRelease next = parseAndCheck(texts);
                    Files.deleteIfExists(dialogs.layout().path(file));
                    Files.deleteIfExists(dialogs.layout().path(file.replace(".yaml", ".test.yaml")));
                    return next;
                })
                .onErrorMap(IOException.class, UncheckedIOException::new)
                .doOnNext(dialogs::publish)
                .then());
    }

    /**
     * Publishes a file's new text and saves it in the folder.
     *
     * @param base the revision that the text is based on
     * @return completes when the text is live; fails with {@link ProblemsException} if it is invalid, or with {@link
     *     java.io.UncheckedIOException} if the folder is not writable
     */
    public Mono<Void> publish(String file, String base, String text, StaffId staff, String note) {
        return publish(
                file,
                present -> {
                    requireUnchanged(file, base, present);
                    return text;
                },
                staff,
                note);
    }

    /** Applies a change to the currently published text and publishes the result, so that concurrent changes are not lost. */
    public Mono<Void> publish(String file, UnaryOperator<String> next, StaffId staff, String note) {
        return withReleaseLock(Mono.fromCallable(
                                () -> next.apply(dialogs.release().texts().getOrDefault(file, "")))
                        .flatMap(text -> Mono.fromCallable(() -> parseAndCheck(textsWith(file, text)))
                                .flatMap(release -> versions.storeIfChanged(Map.of(file, text), staff, note)
                                        .thenReturn(release))
                                // Training takes seconds, and the database's thread also serves residents.
                                .publishOn(Schedulers.boundedElastic())
                                .flatMap(release -> Mono.fromCallable(
                                                () -> DialogFileStore.save(dialogs.folder(), file, text))
                                        .thenReturn(release)))
                        .doOnNext(dialogs::publish)
                        .then())
                // Publishing continues if the author leaves the page.
                .cache();
    }

    /** Runs work off the event loop while holding the release lock. */
    private <T> Mono<T> withReleaseLock(Mono<T> work) {
        return Mono.usingWhen(
                Mono.fromCallable(() -> {
                            releaseLock.acquire();
                            return releaseLock;
                        })
                        .subscribeOn(Schedulers.boundedElastic()),
                taken -> work.subscribeOn(Schedulers.boundedElastic()),
                taken -> Mono.fromRunnable(taken::release));
    }

    private Map<String, String> textsWith(String file, String text) {
        Map<String, String> texts = new HashMap<>(dialogs.release().texts());
        texts.put(file, text);
        return texts;
    }

    /** Publishes the changes in the folder, or rejects them if they are invalid. */
    private Mono<Void> publishFolder() {
        DialogFileStore.misnamed(dialogs.folder()).forEach(problem -> log.warn("{}", problem));
        Map<String, String> before = dialogs.release().texts();
        try {
            Map<String, String> texts = DialogFileStore.texts(dialogs.folder());
            if (texts.equals(before)) {
                return Mono.fromRunnable(this::clearRejection);
            }
            DialogRelease next = parseAndCheck(texts);
            Map<String, String> changed = new TreeMap<>(texts);
            changed.entrySet().removeIf(each -> each.getValue().equals(before.get(each.getKey())));
            return versions.storeIfChanged(changed, null, "")
                    .publishOn(Schedulers.boundedElastic())
                    .then(Mono.fromRunnable(() -> {
                        dialogs.publish(next);
                        log.info(
                                "Published: {}",
                                changed.isEmpty() ? "files were taken away" : String.join(", ", changed.keySet()));
                    }));
        } catch (ProblemsException e) {
            dialogs.refuse(new PublishedDialogs.Rejection(e.problems(), Instant.now(clock)));
            return Mono.empty();
        }
    }

    /** Clears the rejection once the folder matches the published release again. */
    private void clearRejection() {
        if (dialogs.refused() != null) {
            log.info("The folder holds what is published again.");
            dialogs.publish(dialogs.release());
        }
    }

    /** Parses and checks the files. */
    private DialogRelease parseAndCheck(Map<String, String> texts) {
        DialogRelease next = DialogRelease.of(dialogs.layout(), texts);
        ChangeChecker.check(next, dialogs.release(), recentChecks);
        checks.forEach(check -> check.verify(next));
        return next;
    }

    private Map<String, FileTime> modificationTimes() {
        Map<String, FileTime> stamps = new HashMap<>();
        try {
            for (Path file : DialogFolder.files(dialogs.folder())) {
                if (DialogFileStore.isContent(file) || file.toString().endsWith(".yml")) {
                    stamps.put(file + " " + Files.size(file), Files.getLastModifiedTime(file));
                }
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("Cannot list " + dialogs.folder(), e);
        }
        return stamps;
    }
}
