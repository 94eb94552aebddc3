package org.bandeng.conversation.release;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.nlu.LearnedExamples;
import org.bandeng.notification.NoticeSource;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The dialogs that residents meet now; a new release takes the place of the old one as a whole. */
@Component
public class PublishedDialogs implements NoticeSource, SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(PublishedDialogs.class);

    private final Path folder;
    private final Path trained;
    private final CompletableFuture<Void> updated;
    private final CompletableFuture<Void> read;

    private volatile LearnedExamples taught = LearnedExamples.NOTHING;
    private volatile @Nullable DialogRelease present;
    private volatile @Nullable Refused refused;

    PublishedDialogs(
            DialogProperties properties,
            DialogVersions versions,
            DialogUpdate update,
            LearnedExamplesSource staffCorrections,
            Clock clock,
            @Value("${bandeng.data-dir}") Path dataDir) {
        trained = dataDir.resolve("understanding").resolve("models.bin");
        folder = properties.path().toAbsolutePath().normalize();
        // Beside the start of everything else, which takes as long.
        updated = CompletableFuture.runAsync(() -> update.run(folder));
        read = updated.thenRunAsync(() -> {
            taught = staffCorrections.taught().blockOptional().orElse(LearnedExamples.NOTHING);
            DialogRelease first = begin(versions, clock).withLearned(taught);
            first.understanding().prepare(trained);
            present = first;
        });
    }

    /**
     * A release that residents do not meet, because something is wrong with it.
     *
     * @param at when it was refused
     */
    public record Refused(List<Problem> problems, Instant at) {
        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /**
     * What was published last, if there is any: a slip in a file that was saved while the program was stopped must not keep it from
     * starting. {@link DialogPublisher} publishes what is new in the folder as soon as the program runs.
     */
    private DialogRelease begin(DialogVersions versions, Clock clock) {
        Map<String, String> published =
                versions.latest(DialogFiles.names(folder)).blockOptional().orElse(Map.of());
        try {
            Map<String, String> texts = DialogFiles.texts(folder);
            DialogRelease inFolder = DialogRelease.of(name(), texts);
            if (published.isEmpty() || published.equals(texts) || ShippedDialogs.areAll(texts)) {
                return inFolder;
            }
        } catch (ProblemsException broken) {
            if (published.isEmpty()) {
                throw broken;
            }
            refuse(new Refused(broken.problems(), Instant.now(clock)));
        }
        try {
            return DialogRelease.of(name(), published);
        } catch (ProblemsException outdated) {
            // An update of the program reads scripts in another way.
            return DialogRelease.read(folder);
        }
    }

    /** Returns the folder once its files were updated with the program. */
    public Path updatedFolder() {
        updated.join();
        return folder;
    }

    Path folder() {
        return folder;
    }

    /** The folder's name, as problems are told with it. */
    String name() {
        return String.valueOf(folder.getFileName());
    }

    /** The release of this moment; take it once a turn, so that a turn has only one. */
    public DialogRelease release() {
        DialogRelease now = present;
        return now == null ? first() : now;
    }

    /** Mistakes in the scripts end the start before anybody can connect. */
    @Override
    public void afterSingletonsInstantiated() {
        LOG.info("Residents meet {} scripts", release().scripts().all().size());
    }

    /**
     * Waits until the dialogs were read at the start.
     *
     * @throws ProblemsException if there are none that residents could meet
     */
    private DialogRelease first() {
        try {
            read.join();
            return Objects.requireNonNull(present);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException problem ? problem : e;
        }
    }

    public Scripts scripts() {
        return release().scripts();
    }

    /** The scripts in the folder, which may be newer than those that residents meet; these, if the folder has mistakes. */
    public Scripts scriptsOfFolder() {
        try {
            Map<String, String> texts = DialogFiles.texts(folder);
            return texts.equals(release().texts())
                    ? scripts()
                    : DialogFiles.of(name(), texts).scripts();
        } catch (ProblemsException broken) {
            return scripts();
        }
    }

    @Override
    public NotificationTexts notices() {
        return release().notices();
    }

    /** What is in the folder and was refused; null: residents meet what is in the folder. */
    public @Nullable Refused refused() {
        return refused;
    }

    /** Residents who begin now meet the new release; who is in the middle goes on with the texts that they began with. */
    void publish(DialogRelease next) {
        DialogRelease knowing = next.withLearned(taught);
        knowing.understanding().prepare(trained);
        synchronized (this) {
            present = knowing.with(knowing.scripts().withOlderOf(scripts()));
            refused = null;
        }
    }

    /** What staff taught; it is learned now, and from then on residents are understood by it. */
    void teach(LearnedExamples lessons) {
        DialogRelease next = release().withLearned(lessons);
        next.understanding().prepare(trained);
        synchronized (this) {
            taught = lessons;
            // What came while it was learned is kept.
            present = next.with(scripts());
        }
    }

    LearnedExamples taught() {
        return taught;
    }

    /** Conversations may have begun with these, too. */
    synchronized void remember(List<Script> older) {
        present = release().with(scripts().withOlder(older));
    }

    void refuse(Refused release) {
        refused = release;
        release.problems().forEach(problem -> LOG.error("Not published: {}", problem));
        LOG.error("Residents go on with the dialogs that were published last; mend these places and save.");
    }
}
