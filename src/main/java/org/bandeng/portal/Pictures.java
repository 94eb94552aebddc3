package org.bandeng.portal;

import java.time.Clock;
import java.time.Duration;
import org.bandeng.community.ResidentId;
import org.bandeng.media.Media;
import org.bandeng.media.MediaSource;
import org.bandeng.web.Uploads;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Stores the picture uploaded with a form. A rejected picture raises no error, so the form's text is not lost. */
@Component("portalPictures")
public class Pictures {

    private static final Kept NONE = new Kept(null, false);
    private static final Kept UNFIT = new Kept(null, true);

    /** The daily limit per resident; more than anyone needs to show a problem. */
    private static final int MOST_A_DAY = 30;

    private final Media media;
    private final Clock clock;

    Pictures(Media media, Clock clock) {
        this.media = media;
        this.clock = clock;
    }

    /**
     * The result of an upload.
     *
     * @param id the stored picture's id; null if none was stored
     * @param unfit whether a picture was sent but rejected
     */
    public record Kept(@Nullable Long id, boolean unfit) {}

    /** Stores the picture. Null or a part without a file name means that none was sent. */
    public Mono<Kept> keep(ResidentId resident, @Nullable FilePart picture) {
        return picture == null || picture.filename().isEmpty()
                ? Mono.just(NONE)
                : media.count(resident, clock.instant().minus(Duration.ofDays(1)))
                        .filter(count -> count < MOST_A_DAY)
                        .flatMap(count -> Uploads.read(picture, MediaSource.MAX_BYTES))
                        .flatMap(bytes -> media.keepPicture(resident, bytes))
                        .map(id -> new Kept(id, false))
                        .defaultIfEmpty(UNFIT)
                        .onErrorReturn(Media.UnfitMediaException.class, UNFIT)
                        .onErrorReturn(DataBufferLimitException.class, UNFIT);
    }
}
