package org.bandeng.publishing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.ReleaseArchive;
import org.eclipse.jgit.diff.Edit;
import org.springframework.stereotype.Component;

/** The files that an update could not merge and that wait for an administrator's decision. All methods block on file I/O. */
@Component
@RequiredArgsConstructor
public class UpdateConflicts {

    private final DialogUpdater updater;

    /**
     * A changed region of a file.
     *
     * @param line where it starts in the changed text, from 1
     */
    public record Change(int line, String removed, String added) {}

    /**
     * A file of the office that stays in force without our changes.
     *
     * @param revision the revision of the office's text
     * @param own what the office has changed
     * @param ours what this release changes
     */
    public record Conflict(String file, String revision, List<Change> own, List<Change> ours) {}

    /** Returns the number of files that wait for a decision. */
    public int count() {
        return conflictingFiles().size();
    }

    public List<Conflict> conflicts() {
        Map<String, String> office = DialogFileStore.texts(updater.folder());
        Map<String, String> shipped = ShippedDialogs.texts();
        MergeBases bases =
                new MergeBases(office, ShippedRevisions.read(updater.folder()), shipped, ReleaseArchive::read);
        List<Conflict> conflicts = new ArrayList<>();
        for (String file : conflictingFiles()) {
            String text = office.getOrDefault(file, "");
            String own = TextMerge.normalized(text);
            String base = bases.of(file, own).orElse("");
            conflicts.add(new Conflict(
                    file, DialogFiles.revision(text), changes(base, own), changes(base, ShippedDialogs.text(file))));
        }
        return conflicts;
    }

    /** Returns this release's text of a conflicting file; empty for any other file. */
    public Optional<String> shippedText(String file) {
        return Optional.of(file).filter(conflictingFiles()::contains).map(ShippedDialogs::text);
    }

    /** Records that a file is as the office wants it. Only the changes of later releases are merged into it. */
    public synchronized void resolve(String file) {
        Map<String, String> revisions = ShippedRevisions.read(updater.folder());
        if (conflictingFiles().contains(file)) {
            revisions.put(file, DialogFiles.revision(ShippedDialogs.text(file)));
            ShippedRevisions.write(updater.folder(), revisions);
        }
    }

    private List<String> conflictingFiles() {
        Map<String, String> revisions = ShippedRevisions.read(updater.folder());
        return revisions.isEmpty()
                ? List.of()
                : DialogFileStore.names(updater.folder()).stream()
                        .filter(ShippedDialogs::contains)
                        .filter(file ->
                                !DialogFiles.revision(ShippedDialogs.text(file)).equals(revisions.get(file)))
                        .sorted()
                        .toList();
    }

    private static List<Change> changes(String before, String after) {
        List<String> old = before.lines().toList();
        List<String> changed = after.lines().toList();
        List<Change> changes = new ArrayList<>();
        for (Edit edit : TextMerge.difference(before, after)) {
            changes.add(new Change(
                    edit.getBeginB() + 1,
                    String.join("\n", old.subList(edit.getBeginA(), edit.getEndA())),
                    String.join("\n", changed.subList(edit.getBeginB(), edit.getEndB()))));
        }
        return changes;
    }
}
