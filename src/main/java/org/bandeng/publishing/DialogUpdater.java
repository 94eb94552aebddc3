package org.bandeng.publishing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.dialog.yaml.ReleaseArchive;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.springframework.stereotype.Component;

/** Brings the dialog folder up to this release and keeps the office's edits. An empty folder gets all shipped files. */
@Component
@Slf4j
public class DialogUpdater {

    /** The folder inside the dialog folder that receives the files that an update replaces or removes. */
    static final String EARLIER = "earlier";

    private final Path folder;
    private volatile boolean changed;

    public DialogUpdater(DialogProperties properties) {
        this.folder = properties.path().toAbsolutePath().normalize();
    }

    public Path folder() {
        return folder;
    }

    /**
     * Plans the update and changes nothing.
     *
     * @param check throws a {@link ProblemsException} for faults in the files that other modules read
     * @param always whether to check the folder even if the update leaves it as it is
     * @throws ProblemsException if the folder would be invalid after the update
     */
    public UpdatePlan plan(Consumer<DialogRelease> check, boolean always) {
        Map<String, String> office = DialogFileStore.texts(folder);
        Map<String, String> shipped = ShippedDialogs.texts();
        // A folder that cannot be written stays as it is, which is enough as long as it is valid.
        boolean writable = Files.isWritable(folder)
                && DialogFolder.SUBFOLDERS.stream()
                        .map(folder::resolve)
                        .filter(Files::isDirectory)
                        .allMatch(Files::isWritable);
        UpdatePlan plan = new UpdatePlan(office, ShippedRevisions.read(folder), shipped, ReleaseArchive::read);
        if (plan.hasChanges() && !writable) {
            log.warn("The scripts in {} are not updated. Let this user write there, and start again.", folder);
            plan = new UpdatePlan(office, Map.of(), office, List::of);
        }
        while ((always || plan.hasChanges()) && !plan.after().equals(shipped)) {
            try {
                check.accept(compile(plan));
                break;
            } catch (ProblemsException invalid) {
                if (!plan.avoid(invalid.problems())) {
                    throw invalid;
                }
            }
        }
        return plan;
    }

    /** Each side's changes were checked, but together they may leave a resident in a dead end. */
    private DialogRelease compile(UpdatePlan plan) {
        DialogRelease release = DialogRelease.of(DialogFolder.at(folder), plan.after());
        Set<String> merged = plan.merged().stream()
                .filter(DialogFiles::isScript)
                .map(file -> file.replace(".yaml", ""))
                .collect(Collectors.toSet());
        List<Problem> problems = merged.isEmpty()
                ? List.of()
                : ScriptChecker.checkChanged(release.scripts(), merged).problems().stream()
                        .filter(problem -> plan.merged().contains(problem.file().replaceFirst(".*/", "")))
                        .toList();
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
        return release;
    }

    /** Writes the planned files. If this is interrupted, the next start finishes it. */
    public void apply(UpdatePlan plan) {
        if (plan.hasChanges()) {
            write(plan);
            changed = true;
        }
        Map<String, String> recorded = ShippedRevisions.read(folder);
        // An up-to-date checkout of the repository needs no record.
        boolean needed = changed || !recorded.isEmpty() || !plan.conflicts().isEmpty();
        if (needed && !recorded.equals(plan.revisions()) && Files.isWritable(folder)) {
            ShippedRevisions.write(folder, plan.revisions());
        }
        if (!plan.conflicts().isEmpty()) {
            log.warn(
                    "Your changes and this release's could not be merged in {}. The page /inbox/dialogs/updates shows them.",
                    String.join(", ", plan.conflicts()));
        }
    }

    /** Whether this start has changed the folder. The dialogs that were published before are outdated then. */
    boolean hasChangedFolder() {
        return changed;
    }

    private void write(UpdatePlan plan) {
        DialogFolder layout = plan.isInstallation() ? DialogFolder.toInstall(folder) : DialogFolder.at(folder);
        // New files come first, because the others may call them.
        Set<String> added = new TreeSet<>(plan.after().keySet());
        added.removeAll(plan.before().keySet());
        added.forEach(
                file -> DialogFileStore.save(layout.path(file), plan.after().getOrDefault(file, "")));
        Set<String> replaced = new TreeSet<>(plan.before().keySet());
        replaced.removeIf(
                file -> plan.before().getOrDefault(file, "").equals(plan.after().get(file)));
        try {
            for (String file : replaced) {
                replace(file, plan, layout);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot update the scripts in " + folder, e);
        }
        DialogFileStore.save(folder, DialogFolder.SCHEMA, ShippedDialogs.text(DialogFolder.SCHEMA));
        log.info(
                "The scripts in {} are up to date: {} files are new, {} changed, {} of them merged with your changes {}",
                folder,
                added.size(),
                replaced.size(),
                plan.merged().size(),
                plan.merged());
    }

    private void replace(String file, UpdatePlan plan, DialogFolder layout) throws IOException {
        Path earlier = Files.createDirectories(folder.resolve(EARLIER));
        DialogFileStore.save(earlier.resolve(file), plan.before().getOrDefault(file, ""));
        String next = plan.after().get(file);
        if (next == null) {
            Files.delete(layout.path(file));
        } else {
            DialogFileStore.save(layout.path(file), next);
        }
        // Our stories of the old script would fail with the new one. The office's own stories stay.
        String name = file.replace(".yaml", ".test.yaml");
        Path stories = layout.path(name);
        if (Files.exists(stories) && (next == null || plan.isOurs(name, Files.readString(stories)))) {
            Files.move(stories, earlier.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
