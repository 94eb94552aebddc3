package org.bandeng.media;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Fetches, stores and deletes residents' pictures, voice messages and videos. */
@Component
@RequiredArgsConstructor
@Slf4j
public class MediaService {

    private static final int FETCH_CONCURRENCY = 2;

    /** After this time, another instance may retry a fetch. */
    private static final Duration LEASE = Duration.ofMinutes(2);

    /** WeChat keeps media for three days. The extra hour is a margin. */
    private static final Duration FETCHABLE = Duration.ofDays(3).plusHours(1);

    private final Sql sql;
    private final MediaSource source;
    private final MediaStore store;
    private final PhotoCleaner photos;
    private final ChangeFeed live;
    private final Clock clock;

    /**
     * A stored media file.
     *
     * @param name a generated file name with the correct extension
     */
    public record MediaFile(byte[] bytes, String contentType, String name, ResidentId resident) {
        @Override
        public String toString() {
            return "Kept[" + name + "]";
        }
    }

    /** Loads a media file by id; empty if it does not exist or has not been fetched yet. */
    public Mono<MediaFile> load(long id) {
        return sql.queryFirst(
                        Stored.class,
                        "select file, content_type, resident_id from media where id = $1 and status = 'stored'",
                        id)
                .flatMap(stored -> store.get(stored.file)
                        .map(bytes -> new MediaFile(bytes, stored.contentType, stored.file, stored.resident)));
    }

    private record Stored(String file, String contentType, ResidentId resident) {}

    /**
     * Stores a picture that did not come through WeChat.
     *
     * @return the media id; fails with {@link UnsupportedMediaException} if the picture is unsupported or too large
     */
    public Mono<Long> storePicture(ResidentId resident, byte[] bytes) {
        MediaFormat format = MediaFormat.of(MediaFormat.Kind.IMAGE, bytes).orElse(null);
        if (format == null || bytes.length > MediaSource.MAX_BYTES) {
            return Mono.error(new UnsupportedMediaException());
        }
        return photos.clean(bytes)
                .flatMap(photo -> sql.queryFirst(Long.class, """
                        insert into media (resident_id, kind, status, due_at, created_at)
                        values ($1, 'image', 'pending', 'infinity', $2) returning id""", resident, clock.instant())
                        .flatMap(id -> save(id, MediaFormat.JPEG, photo).thenReturn(id)));
    }

    /** Returns the resident whose conversation a media file belongs to; empty if it does not exist. */
    public Mono<ResidentId> ownerOf(long id) {
        return sql.queryFirst(ResidentId.class, "select resident_id from media where id = $1", id);
    }

    /** Counts the media files that a resident has sent since the given time. */
    public Mono<Long> count(ResidentId resident, Instant since) {
        return sql.queryFirst(
                Long.class, "select count(*) from media where resident_id = $1 and created_at >= $2", resident, since);
    }

    /** Thrown when a picture is unsupported, unreadable or too large. */
    public static final class UnsupportedMediaException extends ValidationException {
        UnsupportedMediaException() {
            super("no-picture", "Not a picture of a kind that is kept, or too large", null);
        }

        UnsupportedMediaException(Throwable cause) {
            super("no-picture", "A picture that cannot be read: " + cause.getMessage(), cause);
        }
    }

    /**
     * Deletes all of a resident's media in the caller's transaction. Rows that refer to them must be deleted first.
     *
     * <p>Media rows are deleted before their files, so a concurrent fetch finds no row and deletes its own file. If the
     * transaction rolls back, the next attempt deletes the rows again. A file left without a row would never be deleted.
     */
    public Mono<Void> deleteAllOf(ResidentId resident) {
        return sql.query(String.class, """
                        with gone as (delete from media where resident_id = $1 returning file)
                        select file from gone where file is not null""", resident).concatMap(store::delete).then();
    }

    /** Deletes media that no message refers to any more, rows before files. */
    public Mono<Void> delete(List<Long> ids) {
        return sql.query(String.class, """
                        with gone as (delete from media where id = any($1::bigint[]) returning file)
                        select file from gone where file is not null""", ids).concatMap(store::delete).then();
    }

    /** Fetches pending media. The work is deferred, because Spring calls this once and subscribes repeatedly. */
    @DueJob
    Mono<Void> fetchPending() {
        return Mono.defer(this::fetchDue);
    }

    private Mono<Void> fetchDue() {
        Instant now = Instant.now(clock);
        return sql.query(Pending.class, """
                        update media set attempts = attempts + 1, due_at = $1::timestamptz + least(attempts, 30) * interval '1 minute'
                        where id in (
                            select id from media where status = 'pending' and due_at <= $2
                            order by due_at limit 8 for update skip locked)
                        returning id, kind, media_id, resident_id, created_at""", now.plus(LEASE), now)
                .flatMap(this::fetch, FETCH_CONCURRENCY)
                .then()
                .onErrorResume(problem -> {
                    log.warn("Media could not be looked after, trying again", problem);
                    return Mono.empty();
                });
    }

    private record Pending(
            long id, MediaFormat.Kind kind, @Nullable String mediaId, ResidentId resident, Instant createdAt) {}

    private Mono<Void> fetch(Pending pending) {
        return source.fetch(String.valueOf(pending.mediaId))
                .flatMap(bytes -> MediaFormat.of(pending.kind, bytes)
                        .map(format -> pending.kind == MediaFormat.Kind.IMAGE
                                ? photos.clean(bytes).flatMap(photo -> save(pending.id, MediaFormat.JPEG, photo))
                                : save(pending.id, format, bytes))
                        .orElseGet(() -> markLost(pending, "it is of no kind that is kept")))
                .onErrorResume(
                        MediaSource.GoneException.class, gone -> markLost(pending, String.valueOf(gone.getMessage())))
                .onErrorResume(
                        UnsupportedMediaException.class, unfit -> markLost(pending, String.valueOf(unfit.getMessage())))
                .onErrorResume(problem -> retryOrGiveUp(pending, problem))
                .then(Mono.defer(() -> live.publish(pending.resident)));
    }

    private Mono<Void> save(long id, MediaFormat format, byte[] bytes) {
        String file = "%d.%s".formatted(id, format.extension());
        return store.put(file, bytes)
                .then(sql.update("""
                                update media set status = 'stored', file = $1, content_type = $2, size = $3, problem = null
                                where id = $4""", file, format.contentType(), (long) bytes.length, id)
                        // The resident was erased in the meantime.
                        .flatMap(rows -> rows == 0 ? store.delete(file) : Mono.empty()));
    }

    private Mono<Void> retryOrGiveUp(Pending pending, Throwable problem) {
        if (pending.createdAt.plus(FETCHABLE).isBefore(Instant.now(clock))) {
            return markLost(pending, "it could not be fetched: " + problem.getMessage());
        }
        log.warn("Medium {} could not be fetched, trying again", pending.id, problem);
        return Mono.empty();
    }

    private Mono<Void> markLost(Pending pending, String why) {
        log.warn("Medium {} is lost: {}", pending.id, why);
        return sql.execute("update media set status = 'lost', problem = $1 where id = $2", why, pending.id);
    }
}
