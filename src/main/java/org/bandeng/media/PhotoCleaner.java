package org.bandeng.media;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.ExifUtils;
import net.coobird.thumbnailator.util.exif.Orientation;
import org.bandeng.spreadsheet.ImportLimiter;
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

    /** A small file can hold a picture that fills the memory. */
    private static final long MAX_PIXELS = 120_000_000;

    /** A phone's screen. The WebP decoder cannot skip pixels, and takes about 25 bytes for each. */
    private static final long MAX_WEBP_PIXELS = 3_800_000;

    /** As much as a photo of 12 megapixels takes. Of a picture that would take more, rows and columns are skipped. */
    private static final long MAX_DECODED_BYTES = 40_000_000;

    /** The heap has no room for a large import and a large picture at once, so a picture then gets this part of its limits. */
    private static final double SHARE_BESIDE_IMPORT = 0.25;

    private static final double QUALITY = 0.85;
    private static final int HEIC_SECONDS = 20;

    /** JPEG markers from this value on are followed by a segment length. */
    private static final int FIRST_SEGMENT = 0xFFC0;

    private static final int EXIF = 0xFFE1;

    /** One picture at a time: each takes up to 80 MB of memory while it is worked on. */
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
        try (ImageInputStream input = ImageIO.createImageInputStream(new ByteArrayInputStream(bytes))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(input);
            if (!readers.hasNext()) {
                throw new IOException("No picture");
            }
            ImageReader reader = readers.next();
            try {
                reader.setInput(input);
                return jpeg(reader, orientation(bytes));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new IOException("A damaged picture", e);
            } finally {
                reader.dispose();
            }
        }
    }

    private byte[] jpeg(ImageReader reader, Orientation orientation) throws IOException {
        double share = imports.isBusy() ? SHARE_BESIDE_IMPORT : 1;
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        if ((long) width * height
                > (reader.getFormatName().equalsIgnoreCase("webp") ? MAX_WEBP_PIXELS * share : MAX_PIXELS)) {
            throw new IOException("Too many pixels");
        }
        int longest = Math.max(width, height);
        double bytes = (double) width
                * height
                * reader.getImageTypes(0).next().getColorModel().getPixelSize()
                / Byte.SIZE;
        int step = Math.max(longest / LONGEST_SIDE, (int) Math.ceil(Math.sqrt(bytes / (MAX_DECODED_BYTES * share))));
        ImageReadParam everyOther = reader.getDefaultReadParam();
        everyOther.setSourceSubsampling(step, step, 0, 0);
        BufferedImage image = reader.read(0, everyOther);
        double scale = Math.min(1, (double) LONGEST_SIDE / Math.max(image.getWidth(), image.getHeight()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Thumbnails.of(image)
                .scale(scale)
                .addFilter(ExifFilterUtils.getFilterForOrientation(orientation))
                .imageType(BufferedImage.TYPE_INT_RGB)
                .outputFormat("jpg")
                .outputQuality(QUALITY)
                .toOutputStream(out);
        return out.toByteArray();
    }

    /** Reads the orientation from a JPEG's Exif segment. Java's own reader rejects the segment order that some programs write. */
    private static Orientation orientation(byte[] jpeg) {
        ByteBuffer bytes = ByteBuffer.wrap(jpeg);
        int at = 2;
        while (at + 4 < jpeg.length && (bytes.getShort(at) & 0xFFFF) >= FIRST_SEGMENT) {
            int length = bytes.getShort(at + 2) & 0xFFFF;
            if ((bytes.getShort(at) & 0xFFFF) == EXIF && at + 2 + length <= jpeg.length) {
                Orientation written =
                        ExifUtils.getOrientationFromExif(Arrays.copyOfRange(jpeg, at + 4, at + 2 + length));
                return written == null ? Orientation.TOP_LEFT : written;
            }
            at += 2 + length;
        }
        return Orientation.TOP_LEFT;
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
