package org.bandeng.media;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.bandeng.spreadsheet.ImportLimiter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how photos are converted before they are stored. */
class PhotoCleanerTest {

    private static final String CAMERA = "Somebody's phone, 31.2304 N 121.4737 E";

    private final ImportLimiter imports = new ImportLimiter();
    private final PhotoCleaner cleaner = new PhotoCleaner("heif-convert", imports);

    @TempDir
    private Path folder;

    @Test
    void aPhotoIsStrippedOfExifDataAndRotatedUpright() throws IOException {
        byte[] photo = withExif(picture("jpg", 400, 300), 6);
        assertThat(text(photo)).contains(CAMERA);

        byte[] kept = cleaner.clean(photo).block();

        BufferedImage upright = ImageIO.read(new ByteArrayInputStream(kept));
        assertThat(upright.getWidth()).isEqualTo(300);
        assertThat(upright.getHeight()).isEqualTo(400);
        assertThat(new Color(upright.getRGB(290, 10)).getRed())
                .as("its upper left corner is now on the right")
                .isGreaterThan(200);
        assertThat(text(kept)).doesNotContain(CAMERA, "Exif");
    }

    @Test
    void aLargePhotoBecomesSmaller() throws IOException {
        BufferedImage kept = ImageIO.read(new ByteArrayInputStream(
                cleaner.clean(picture("jpg", 5_000, 2_500)).block()));

        assertThat(kept.getWidth()).isBetween(1_900, 2_048);
        assertThat(kept.getHeight()).isBetween(950, 1_024);
    }

    @Test
    void aLargeWebpPictureIsRefusedBeforeItIsDecoded() {
        byte[] fourRedMegapixels = Base64.getDecoder()
                .decode("UklGRsoAAABXRUJQVlA4TL4AAAAvz8fzAQcQ/Y/+B4QEif/fm4jof8Z//vOf//znP//5z3/+85///Oc///nPf/7zn/"
                        + "/85z//+c9//vOf//znP//5z3/+85///Oc///nPf/7zn//85z//+c9//vOf//znP//5z3/+85///Oc///nPf/7zn//8"
                        + "5z//+c9//vOf//znP//5z3/+85///Oc///nPf/7zn//85z//+c9//vOf//znP//5z3/+85///Oc///nPf/7zn//85z"
                        + "//+c9//o8B");

        assertThatThrownBy(() -> cleaner.clean(fourRedMegapixels).block()).hasRootCauseMessage("Too many pixels");
    }

    @Test
    void aPhotoBesideAnImportIsKeptSmaller() throws IOException {
        byte[] kept = imports.run(cleaner.clean(picture("jpg", 4000, 3000))).block();

        assertThat(ImageIO.read(new ByteArrayInputStream(kept)).getWidth()).isEqualTo(2000);
    }

    @Test
    void aPngIsConvertedToJpeg() throws IOException {
        byte[] kept = cleaner.clean(picture("png", 40, 30)).block();

        assertThat(MediaFormat.of(MediaFormat.Kind.IMAGE, kept)).hasValue(MediaFormat.JPEG);
    }

    @ParameterizedTest
    @CsvSource({"png, 1080, 9600, 1080", "jpg, 1080, 20000, 805", "jpg, 9600, 1080, 9600", "png, 1, 70000, 1"})
    void aLongScreenshotStaysReadable(String format, int width, int height, int keptWidth) throws IOException {
        BufferedImage kept = cleaned(picture(format, width, height));

        assertThat(kept.getWidth()).isEqualTo(keptWidth);
        assertThat(IntStream.range(0, kept.getHeight())
                        .map(y -> new Color(kept.getRGB(keptWidth - 1, y)).getBlue())
                        .distinct())
                .as("no line between the strips")
                .containsExactly(Color.GRAY.getBlue());
    }

    @ParameterizedTest
    @CsvSource({"png", "gif"})
    void transparencyBecomesWhite(String format) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_ARGB), format, file);

        assertThat(new Color(cleaned(file.toByteArray()).getRGB(5, 5))).isEqualTo(Color.WHITE);
    }

    @ParameterizedTest
    @CsvSource({"1, 9, 9", "2, 390, 9", "3, 390, 290", "4, 9, 290", "5, 9, 35", "6, 290, 9", "7, 290, 390", "8, 9, 390"
    })
    void aPhotoWithXmpBeforeExifStandsUpright(int orientation, int redX, int redY) throws IOException {
        String xmp = "http://ns.adobe.com/xap/1.0/\0<x:xmpmeta/>";
        String photo = new StringBuilder(text(withExif(picture("jpg", 400, 300), orientation)))
                .insert(2, "\u00FF\u00E1\0" + (char) (xmp.length() + 2) + xmp)
                .toString();

        BufferedImage kept = cleaned(photo.getBytes(StandardCharsets.ISO_8859_1));

        assertThat(new Color(kept.getRGB(redX, redY)).getRed()).isGreaterThan(200);
    }

    /** libheif may not be installed, so a script that takes the same arguments replaces it. */
    @Test
    void aPhotoOfAnIphoneIsConverted() throws IOException {
        Path jpeg = Files.write(folder.resolve("photo.jpg"), picture("jpg", 400, 300));
        Path command = Files.writeString(
                folder.resolve("convert"), "#!/bin/sh\ngrep -q ftypheic \"$1\" && cp %s \"$2\"\n".formatted(jpeg));
        assertThat(command.toFile().setExecutable(true)).isTrue();
        byte[] heic = "\0\0\0\u0018ftypheic\0\0\0\0mif1heic".getBytes(StandardCharsets.ISO_8859_1);

        byte[] kept = new PhotoCleaner(command.toString(), imports).clean(heic).block();

        assertThat(ImageIO.read(new ByteArrayInputStream(kept)).getWidth()).isEqualTo(400);
        assertThatThrownBy(() ->
                        new PhotoCleaner("no-such-command", imports).clean(heic).block())
                .isInstanceOf(MediaService.UnsupportedMediaException.class);
    }

    @Test
    void anInvalidImageIsRefused() {
        assertThatThrownBy(() -> cleaner.clean("\u00FF\u00D8\u00FF nothing".getBytes(StandardCharsets.ISO_8859_1))
                        .block())
                .isInstanceOf(MediaService.UnsupportedMediaException.class);
    }

    private BufferedImage cleaned(byte[] file) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(cleaner.clean(file).block()));
    }

    /** Grey, with a red upper left corner. */
    private static byte[] picture(String format, int width, int height) throws IOException {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = image.createGraphics();
        pen.setColor(Color.GRAY);
        pen.fillRect(0, 0, width, height);
        pen.setColor(Color.RED);
        pen.fillRect(0, 0, width / 10, height / 10);
        pen.dispose();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(image, format, out);
        return out.toByteArray();
    }

    /** Puts an Exif segment with an orientation and a description behind the first two bytes. */
    private static byte[] withExif(byte[] jpeg, int orientation) {
        byte[] camera = CAMERA.getBytes(StandardCharsets.ISO_8859_1);
        ByteBuffer exif = ByteBuffer.allocate(6 + 8 + 2 + 2 * 12 + 4 + camera.length);
        exif.put("Exif\0\0MM".getBytes(StandardCharsets.ISO_8859_1))
                .putShort((short) 42)
                .putInt(8);
        exif.putShort((short) 2);
        exif.putShort((short) 0x010E).putShort((short) 2).putInt(camera.length).putInt(8 + 2 + 2 * 12 + 4);
        exif.putShort((short) 0x0112)
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) orientation)
                .putShort((short) 0);
        exif.putInt(0).put(camera);
        return ByteBuffer.allocate(jpeg.length + 4 + exif.capacity())
                .put(jpeg, 0, 2)
                .putShort((short) 0xFFE1)
                .putShort((short) (exif.capacity() + 2))
                .put(exif.array())
                .put(jpeg, 2, jpeg.length - 2)
                .array();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
