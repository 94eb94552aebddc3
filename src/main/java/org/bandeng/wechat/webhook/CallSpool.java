package org.bandeng.wechat.webhook;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps webhook calls as files in the data directory, in the order of their arrival. They survive a restart. */
@Component
@Slf4j
public class CallSpool {

    private static final String SUFFIX = ".json";

    private final Path folder;
    private final JsonMapper json;

    CallSpool(@Value("${bandeng.data-dir}") Path dataDirectory, JsonMapper json) {
        this.folder = dataDirectory.resolve("spool");
        this.json = json;
    }

    /**
     * A kept call.
     *
     * @param key the deduplication key of its message
     * @param call distinguishes calls whose bodies have no timestamp
     */
    public record SpooledCall(String key, String body, String call, Instant receivedAt) {}

    /** Completes when the call is on the disk. A call that is already kept stays as it is. */
    public Mono<Void> add(String key, String body, String call, Instant receivedAt) {
        return onDisk(() -> {
                    if (!Files.exists(fileOf(key))) {
                        // A temporary file is readable only by its owner, and a half-written one is never listed.
                        Path part = Files.createTempFile(
                                Files.isDirectory(folder) ? folder : Files.createDirectories(folder), "call", ".part");
                        Files.write(
                                part,
                                json.writeValueAsBytes(new SpooledCall(key, body, call, receivedAt)),
                                StandardOpenOption.SYNC,
                                StandardOpenOption.WRITE);
                        Files.move(part, fileOf(key), StandardCopyOption.ATOMIC_MOVE);
                    }
                    return true;
                })
                .then();
    }

    /** Returns the kept calls, oldest first. */
    public Mono<List<SpooledCall>> list() {
        return oldest(Integer.MAX_VALUE);
    }

    /** Returns at most so many calls, oldest first. The others are not read, however many there are. */
    public Mono<List<SpooledCall>> oldest(int limit) {
        return onDisk(() -> {
            if (!Files.isDirectory(folder)) {
                return List.of();
            }
            PriorityQueue<Written> oldest =
                    new PriorityQueue<>(Comparator.comparingLong(Written::at).reversed());
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(SUFFIX)).forEach(file -> {
                    oldest.add(new Written(file, file.toFile().lastModified()));
                    if (oldest.size() > limit) {
                        oldest.remove();
                    }
                });
            }
            return oldest.stream()
                    .flatMap(written -> read(written.file()).stream())
                    .sorted(Comparator.comparing(SpooledCall::receivedAt))
                    .toList();
        });
    }

    private record Written(Path file, long at) {}

    public Mono<Void> remove(String key) {
        return onDisk(() -> Files.deleteIfExists(fileOf(key))).then();
    }

    private Optional<SpooledCall> read(Path file) {
        try {
            return Optional.of(json.readValue(Files.readAllBytes(file), SpooledCall.class));
        } catch (NoSuchFileException processedMeanwhile) {
            return Optional.empty();
        } catch (IOException | JacksonException e) {
            // One damaged file must not hold up the others. The exception may quote the resident's words.
            log.error("The kept message {} cannot be read. Look at it and delete it.", file);
            return Optional.empty();
        }
    }

    /** The key contains an openid, which must not appear in a log through a file name. */
    private Path fileOf(String key) {
        return folder.resolve(UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)) + SUFFIX);
    }

    private static <T> Mono<T> onDisk(Callable<T> work) {
        return Mono.fromCallable(work).subscribeOn(Schedulers.boundedElastic());
    }
}
