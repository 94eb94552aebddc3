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
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the SQL in the sources: only its owner writes a table. Other features call the owner, except for the joins listed here. */
@Tag(Tags.SLOW)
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

    /** The directory edits the community's rows, and an outage is stored as an activity. Only these classes do so. */
    private static final Map<String, String> STORES_FOR = Map.of(
            "DirectoryCheck.java", "community",
            "DirectoryWriter.java", "community",
            "ImportedValueRepository.java", "community",
            "PlaceStore.java", "community",
            "OutageRepository.java", "activity");

    @Test
    void eachTableIsWrittenByOneFeature() throws IOException {
        Map<String, Set<String>> writers = featuresByTable(WRITE);
        assertThat(writers).containsEntry("ticket", Set.of("ticket")).hasSizeGreaterThan(50);
        writers.values().removeIf(features -> features.size() == 1);
        assertThat(writers).isEqualTo(SHARED);
    }

    @Test
    void onlyKnownClassesReadForeignTables() throws IOException {
        Map<String, Set<String>> owners = featuresByTable(WRITE);
        Map<String, Set<String>> foreign = new TreeMap<>();
        for (Path file : sources()) {
            tablesIn(file, READ)
                    .filter(table ->
                            owners.containsKey(table) && !owners.get(table).contains(featureOf(file)))
                    .forEach(table -> foreign.computeIfAbsent(
                                    file.getFileName().toString().replace(".java", ""), name -> new TreeSet<>())
                            .add(table));
        }

        assertThat(foreign.entrySet())
                .map(Object::toString)
                .containsExactlyInAnyOrder(
                        // A turn reads with one statement, and checks and stores with another.
                        "Arrival=[activity, delivery, staff, ticket, ticket_follower]",
                        "InboundMessageWriter=[delivery]",
                        "Outbox=[ticket_event]",
                        "TicketStore=[resident]",
                        "KnownTickets=[delivery, message, staff]",
                        // It finds today's subject for a number of the first release.
                        "FormerReferenceRepository=[home_visit_task, ticket]",
                        // It numbers a meeting's entries as the first release did.
                        "FormerRemarkRepository=[topic_entry]",
                        // A message and its delivery have one id. A corrected transcript names its colleague.
                        "Transcript=[delivery, staff]",
                        "ChatQuestionRepository=[delivery]",
                        // These filter or sort by another feature's rows before a limit.
                        "QueueRepository=[conversation_wait, dialog_turn, home_visit_task, message, resident, staff, ticket, ticket_event, ticket_follower, ticket_mention, ticket_task]",
                        "TicketDataStore=[resident]",
                        // It finds what the sandbox has left in every feature.
                        "SandboxDataRepository=[activity, announcement, flat, media, place, post, resident, staff, staff_scope, ticket, topic, topic_entry, topic_participant, visit_recipient]",
                        // It runs without the application.
                        "Restore=[dialog_version, ticket]");
    }

    private static Map<String, Set<String>> featuresByTable(Pattern use) throws IOException {
        Map<String, Set<String>> features = new TreeMap<>();
        for (Path file : sources()) {
            tablesIn(file, use)
                    .forEach(table -> features.computeIfAbsent(table, key -> new TreeSet<>())
                            .add(featureOf(file)));
        }
        return features;
    }

    private static Stream<String> tablesIn(Path file, Pattern use) throws IOException {
        String code = Files.readString(file).replaceAll("(?m)^\\s*(?:/?\\*|//).*", "");
        return use.matcher(code).results().map(match -> match.group(1));
    }

    private static String featureOf(Path file) {
        String folder = SOURCES.relativize(file).getName(0).toString();
        return STORES_FOR.getOrDefault(file.getFileName().toString(), folder);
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
