package org.bandeng.publishing;

import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.yaml.ProblemsException;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Brings the stored versions and the dialogs in force together when the program starts. */
@Component
@RequiredArgsConstructor
@Slf4j
class DialogVersionLoader {

    /** How far back script versions are loaded for conversations that are still open. */
    private static final Duration VERSION_LOOKBACK = Duration.ofDays(30);

    private final PublishedDialogs dialogs;
    private final DialogVersionRepository versions;
    private final Clock clock;
    private volatile boolean stopped;

    /**
     * Stores the published versions and loads the older ones that open conversations may still use. Blocks the startup thread, so
     * that a stop right after the banner finds no statement running.
     */
    @Order(0)
    @EventListener(ApplicationReadyEvent.class)
    void initialize() {
        long stored = versions.storeIfChanged(dialogs.release().texts(), null, "")
                .delayUntil(count -> loadOlderRevisions())
                .doOnError(problem -> log.error("The versions of the dialogs could not be kept", problem))
                .onErrorReturn(0L)
                .blockOptional()
                .orElse(0L);
        // Previously published versions were checked at that time.
        if (stored > 0 && !ShippedDialogs.areUnmodified(dialogs.release().texts())) {
            Schedulers.boundedElastic().schedule(this::checkPublished);
        }
    }

    /** The check can keep a core busy for a minute, and must not outlive the program. */
    @PreDestroy
    void stopChecking() {
        stopped = true;
    }

    private Mono<List<Script>> loadOlderRevisions() {
        return versions.activeSince(Instant.now(clock).minus(VERSION_LOOKBACK))
                .publishOn(Schedulers.boundedElastic())
                .flatMap(version -> Mono.justOrEmpty(script(version)))
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(dialogs::addOlderRevisions);
    }

    /** Checks what the office has changed and only logs their errors. At the first start there is no release to fall back to. */
    private void checkPublished() {
        DialogRelease release = dialogs.release();
        Set<String> modified = ShippedDialogs.modified(release.texts());
        Set<String> changed = release.scripts().all().stream()
                .map(Script::name)
                .filter(name -> Stream.of("phrases.yaml", name + ".yaml", name + DialogFiles.EXAMPLES)
                        .anyMatch(modified::contains))
                .collect(Collectors.toSet());
        try {
            ScriptChecker.checkChanged(release.scripts(), changed, () -> stopped)
                    .problems()
                    .forEach(problem -> log.error("Residents meet a script with a mistake: {}", problem));
        } catch (CancellationException unfinished) {
            log.warn("Bandeng stopped before the changed scripts were checked. Run \"dialogs check\".");
        }
    }

    private Optional<Script> script(DialogVersionRepository.Version version) {
        boolean present = version.content().equals(dialogs.release().texts().get(version.file()));
        if (present || !version.content().contains("dialog:")) {
            return Optional.empty();
        }
        try {
            return Optional.of(DialogFiles.script(version.file(), version.content(), dialogs.scripts()));
        } catch (ProblemsException outdated) {
            return Optional.empty();
        }
    }
}
