package org.bandeng.conversation.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.Sql;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.yaml.ProblemsException;
import org.springframework.stereotype.Component;

/**
 * Updates the dialog folder after an application upgrade. Replaces unmodified files, adds new ones and removes obsolete ones.
 * The office's edits are preserved. Replaced files are backed up in {@value #EARLIER}.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class DialogUpdater {

    /** The backup folder inside the dialog folder. It holds the scripts needed for a downgrade. */
    private static final String EARLIER = "earlier";

    private final Sql sql;

    /** Identifies a shipped text by file name and revision. */
    private record Shipped(String file, String revision) {
        static Shipped of(String file, String text) {
            return new Shipped(file, DialogFiles.revision(text));
        }
    }

    /** Updates the folder and blocks until done. Does nothing if this version or a later one has already run. */
    public void run(Path folder) {
        Map<String, String> texts = ShippedDialogs.texts();
        if (DialogFiles.names(folder).isEmpty()) {
            texts.forEach((file, text) -> DialogFiles.save(folder, file, text));
            log.info("The scripts were written to {}", folder);
        }
        Set<Shipped> before = previouslyShipped();
        List<Shipped> news = texts.entrySet().stream()
                .map(text -> Shipped.of(text.getKey(), text.getValue()))
                .filter(each -> !before.contains(each))
                .toList();
        if (news.isEmpty() || !Files.isDirectory(folder)) {
            return;
        }
        try {
            if (!before.isEmpty()) {
                update(folder, texts, before);
            }
            recordShipped(news);
        } catch (IOException | UncheckedIOException | ProblemsException e) {
            log.warn("The scripts in {} were not updated with the program, trying again at the next start", folder, e);
        }
    }

    private void update(Path folder, Map<String, String> texts, Set<Shipped> before) throws IOException {
        Map<String, String> present = DialogFiles.texts(folder);
        Set<String> known = before.stream().map(Shipped::file).collect(Collectors.toSet());
        Set<String> published = publishedByStaff();
        Set<String> updated = new TreeSet<>();
        for (Map.Entry<String, String> text : present.entrySet()) {
            String file = text.getKey();
            String next = texts.get(file);
            boolean untouched = before.contains(Shipped.of(file, text.getValue())) && !published.contains(file);
            if (untouched && !text.getValue().equals(next)) {
                Path earlier = Files.createDirectories(folder.resolve(EARLIER));
                DialogFiles.save(earlier, file, text.getValue());
                if (next == null) {
                    Files.delete(folder.resolve(file));
                    Path stories = folder.resolve(file.replace(".yaml", ".test.yaml"));
                    if (Files.exists(stories)) {
                        Files.move(
                                stories, earlier.resolve(stories.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                    }
                } else {
                    DialogFiles.save(folder, file, next);
                }
                updated.add(file);
            }
        }
        for (Map.Entry<String, String> text : texts.entrySet()) {
            // A script that the office has edited keeps the examples that it has.
            String script = text.getKey().replace(DialogFiles.EXAMPLES, ".yaml");
            boolean hasOwn = !updated.contains(script)
                    && present.getOrDefault(script, "").contains("\nexamples:");
            if (!present.containsKey(text.getKey()) && !hasOwn && !known.contains(text.getKey())) {
                DialogFiles.save(folder, text.getKey(), text.getValue());
                updated.add(text.getKey());
            }
        }
        if (!updated.isEmpty()) {
            log.info("Scripts that nobody had changed were updated with the program: {}", String.join(", ", updated));
        }
    }

    private Set<Shipped> previouslyShipped() {
        return Set.copyOf(sql.query(Shipped.class, "select file, revision from shipped_dialog")
                .collect(Collectors.toSet())
                .block());
    }

    /** Returns the files last published by staff. They may have restored an old text on purpose. */
    private Set<String> publishedByStaff() {
        return Set.copyOf(
                sql.query(String.class, """
                        select file from dialog_version where staff_id is not null
                          and id in (select max(id) from dialog_version group by file)""").collect(Collectors.toSet()).block());
    }

    private void recordShipped(List<Shipped> shipped) {
        sql.execute(
                        "insert into shipped_dialog select * from unnest($1, $2) on conflict do nothing",
                        shipped.stream().map(Shipped::file).toArray(String[]::new),
                        shipped.stream().map(Shipped::revision).toArray(String[]::new))
                .block();
    }
}
