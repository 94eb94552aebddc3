package org.bandeng.media;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.spreadsheet.MemoryBudget;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Prepares pictures for storage: rotates them upright, scales them down to screen size, and removes position, device and time
 * metadata. Every picture is re-encoded as JPEG, which discards all other file content.
 */
@Component
class PhotoCleaner {

    /** Pixels of the longer side; enough to read a number plate across a street. */
    private static final int LONGEST_SIDE = 2048;

    /** The heap has no room for a large import and a large picture at once, so a picture then gets this part of its limits. */
    private static final double SHARE_BESIDE_IMPORT = 0.25;

    private static final int HEIC_SECONDS = 20;

    /** One picture at a time: each takes up to 60 MB of memory while it is worked on. */
    private final Scheduler scheduler = Schedulers.newBoundedElastic(1, 1_000, "photos");

    private final ImportLimiter imports;

    /** Created lazily for the first HEIC photo. */
    private final SingletonSupplier<CommandSandbox> heifConvert;

    /** @param heicCommand converts a HEIC file, its first argument, to a JPEG file, its second */
    PhotoCleaner(@Value("${bandeng.media.heic-command}") String heicCommand, ImportLimiter imports) {
        this.imports = imports;
        this.heifConvert = SingletonSupplier.of(() -> new CommandSandbox(heicCommand));
    }

    /** Converts a picture to a clean JPEG. Fails with {@link MediaService.UnsupportedMediaException} if it is unreadable. */
    Mono<byte[]> clean(byte[] bytes) {
        return Mono.fromCallable(() -> MediaFormat.isHeic(bytes) ? jpeg(fromHeic(bytes)) : jpeg(bytes))
                .onErrorMap(IOException.class, MediaService.UnsupportedMediaException::new)
                .subscribeOn(scheduler);
    }

    private byte[] jpeg(byte[] bytes) throws IOException {
        synchronized (MemoryBudget.DECODING) {
            double share = imports.isBusy() ? SHARE_BESIDE_IMPORT : 1;
            return PictureScaler.jpeg(new PictureScaler(LONGEST_SIDE, share).read(bytes));
        }
    }

    /** Converts an iPhone's HEIC photo with libheif's command, because Java cannot read HEIC. */
    private byte[] fromHeic(byte[] bytes) throws IOException {
        Path folder = Files.createTempDirectory("photo");
        Path heic = folder.resolve("photo.heic");
        Path jpeg = folder.resolve("photo.jpg");
        try {
            Files.write(heic, bytes);
            heifConvert.obtain().run(folder, HEIC_SECONDS, heic.toString(), jpeg.toString());
            // A file with several pictures, such as a series, becomes photo-1.jpg and so on; the first is the one that
            // was chosen.
            try (Stream<Path> pictures = Files.list(folder)) {
                Path first = pictures.filter(file -> file.toString().endsWith(".jpg"))
                        .min(Comparator.naturalOrder())
                        .orElseThrow(() -> new IOException("This HEIC picture cannot be read"));
                return Files.readAllBytes(first);
            }
        } finally {
            FileSystemUtils.deleteRecursively(folder);
        }
    }
}
