package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the SQL in the sources: only its owner writes a table. Other features may join it in their queries. */
class TableOwnersTest {

    private static final Path SOURCES = Path.of("src/main/java/org/bandeng");
    private static final Pattern WRITE =
            Pattern.compile("(?:insert into|delete from|update(?= \\w+(?: \\w+)?\\s+set\\b)) (\\w+)");

    /** One statement stores a message with its sender, its picture and its reply, because each further one slows the webhook. */
    private static final Map<String, Set<String>> SHARED = Map.of(
            "resident",
            Set.of("community", "conversation", "notification"),
            "message",
            Set.of("conversation", "notification"),
            "media",
            Set.of("conversation", "media"));

    @Test
    void eachTableIsWrittenByOneFeature() throws IOException {
        Map<String, Set<String>> writers = new TreeMap<>();
        for (Path file : sources()) {
            WRITE.matcher(Files.readString(file)).results().forEach(write -> writers.computeIfAbsent(
                            write.group(1), table -> new TreeSet<>())
                    .add(SOURCES.relativize(file).getName(0).toString()));
        }
        assertThat(writers).containsEntry("ticket", Set.of("ticket")).hasSizeGreaterThan(50);
        writers.values().removeIf(features -> features.size() == 1);
        assertThat(writers).isEqualTo(SHARED);
    }

    @Test
    void noFolderHasMoreThan35Files() throws IOException {
        assertThat(sources().stream().collect(Collectors.groupingBy(Path::getParent, Collectors.counting())))
                .allSatisfy((folder, files) ->
                        assertThat(files).as(folder.toString()).isLessThanOrEqualTo(35));
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
