package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the SQL in the sources: only its owner writes a table. Other features call the owner, except for the joins listed here. */
class TableOwnersTest {

    private static final Path SOURCES = Path.of("src/main/java/org/bandeng");
    private static final Pattern READ = Pattern.compile("(?:from|join|using) (\\w+)");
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
        Map<String, Set<String>> writers = featuresByTable(WRITE);
        assertThat(writers).containsEntry("ticket", Set.of("ticket")).hasSizeGreaterThan(50);
        writers.values().removeIf(features -> features.size() == 1);
        assertThat(writers).isEqualTo(SHARED);
    }

    /** Most of these queries filter or sort by another feature's rows before a limit. A call for each row would be too slow. */
    @Test
    void onlyKnownQueriesReadForeignTables() throws IOException {
        Map<String, Set<String>> readers = featuresByTable(READ);
        Map<String, List<String>> foreign = new TreeMap<>();
        featuresByTable(WRITE).forEach((table, owners) -> readers.getOrDefault(table, Set.of()).stream()
                .filter(feature -> !owners.contains(feature))
                .forEach(feature -> foreign.computeIfAbsent(feature, key -> new ArrayList<>())
                        .add(table)));

        assertThat(foreign.entrySet())
                .map(Object::toString)
                .containsExactly(
                        "conversation=[delivery, ticket, ticket_follower]",
                        "inbox=[conversation_wait, dialog_turn, home_visit_task, media, message, resident, staff, survey, ticket, ticket_event, ticket_follower, ticket_mention, ticket_task]",
                        "ops=[ticket]",
                        "privacy=[message, ticket]",
                        "ticket=[media, message, resident, staff]");
    }

    private static Map<String, Set<String>> featuresByTable(Pattern use) throws IOException {
        Map<String, Set<String>> features = new TreeMap<>();
        for (Path file : sources()) {
            String code = Files.readString(file).replaceAll("(?m)^\\s*(?:/?\\*|//).*", "");
            use.matcher(code).results().forEach(match -> features.computeIfAbsent(
                            match.group(1), table -> new TreeSet<>())
                    .add(SOURCES.relativize(file).getName(0).toString()));
        }
        return features;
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

    @Test
    void eachFileIsInTheFolderOfItsPackage() throws IOException {
        for (Path file : sources()) {
            String name = Files.readString(file)
                    .lines()
                    .filter(line -> line.startsWith("package "))
                    .findFirst()
                    .orElseThrow();
            assertThat(file)
                    .hasParentRaw(Path.of(
                            "src/main/java", name.replaceAll("^package |;", "").split("\\.")));
        }
    }
}
