package org.bandeng.directory.web;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.PreviewStore;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Keeps uploaded files between their preview and their import. They may have columns that must never be stored, such as ID
 * numbers, so they are encrypted with a key that only the preview's form has.
 */
@Component
@RequiredArgsConstructor
class PendingUploads {

    private static final Duration TTL = Duration.ofHours(1);
    private static final int ID_BYTES = 16;
    private static final int KEY_BYTES = 32;

    private final PreviewStore previews;

    /** Stores files, and returns the token that finds and opens them. */
    Mono<String> keep(List<NamedFile> files) {
        String token = RandomCodes.hex(ID_BYTES + KEY_BYTES);
        return Mono.fromCallable(() -> encode(files, encryptor(token)))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(text -> previews.keep(key(token), text, TTL))
                .thenReturn(token);
    }

    /** Returns the files; empty if they have expired or were imported. */
    Mono<List<NamedFile>> find(String token) {
        return token.length() != 2 * (ID_BYTES + KEY_BYTES)
                ? Mono.empty()
                : previews.find(key(token))
                        .publishOn(Schedulers.boundedElastic())
                        .map(text -> decode(text, encryptor(token)))
                        .onErrorComplete(IllegalStateException.class);
    }

    Mono<Void> forget(String token) {
        return previews.forget(key(token));
    }

    private static String encode(List<NamedFile> files, BytesEncryptor encryptor) {
        return files.stream()
                .flatMap(file -> Stream.of(file.name().getBytes(StandardCharsets.UTF_8), file.bytes()))
                .map(bytes -> Base64.getEncoder().encodeToString(encryptor.encrypt(bytes)))
                .collect(Collectors.joining(" "));
    }

    private static List<NamedFile> decode(String text, BytesEncryptor encryptor) {
        List<byte[]> parts = Stream.of(text.split(" ", -1))
                .map(part -> encryptor.decrypt(Base64.getDecoder().decode(part)))
                .toList();
        return IntStream.range(0, parts.size() / 2)
                .mapToObj(at ->
                        new NamedFile(new String(parts.get(2 * at), StandardCharsets.UTF_8), parts.get(2 * at + 1)))
                .toList();
    }

    private static BytesEncryptor encryptor(String token) {
        return Encryptors.stronger(token.substring(2 * ID_BYTES), token.substring(0, 2 * ID_BYTES));
    }

    private static String key(String token) {
        return "bandeng:upload:" + token.substring(0, 2 * ID_BYTES);
    }
}
