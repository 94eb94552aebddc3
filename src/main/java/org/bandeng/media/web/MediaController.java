package org.bandeng.media.web;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.bandeng.media.MediaService;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Serves residents' pictures, voice messages and videos to staff only. */
@RestController
@RequiredArgsConstructor
class MediaController {

    /** Lets a conversation reload without downloading its pictures again. */
    private static final Duration CACHED = Duration.ofMinutes(10);

    private final MediaService media;

    @GetMapping("/inbox/media/{id}")
    Mono<ResponseEntity<Resource>> download(@PathVariable long id) {
        return media.load(id)
                .map(kept -> ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(kept.contentType()))
                        .cacheControl(CacheControl.maxAge(CACHED).cachePrivate())
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .<Resource>body(new ByteArrayResource(kept.bytes())))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }
}
