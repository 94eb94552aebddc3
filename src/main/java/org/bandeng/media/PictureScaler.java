package org.bandeng.media;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Makes an upright JPEG on white from a picture, in bounded memory. A large picture is decoded in strips.
 *
 * @param longestSide in pixels; a long screenshot may exceed it, so that its text stays readable
 * @param share how much of the limits for memory it may use, up to 1
 */
public record PictureScaler(int longestSide, double share) {

    /** A small file can hold a picture that takes minutes to decode. */
    private static final long MAX_PIXELS = 120_000_000;

    /** A phone's screen. The WebP decoder cannot skip pixels, and takes about 25 bytes for each. */
    private static final long MAX_WEBP_PIXELS = 3_800_000;

    /** The width of a phone's screen. */
    private static final double READABLE_SIDE = 1080;

    private static final double MAX_JPEG_SIDE = 65_500;
    private static final long MAX_KEPT_PIXELS = 12_000_000;

    /** For the result and one strip together. */
    private static final long MAX_BYTES = 60_000_000;

    /** A larger strip would save some decoding, but the heap must also hold the bodies of other requests. */
    private static final long MAX_STRIP_BYTES = 12_000_000;

    private static final int PIXELS_PER_DRAWING = 250_000;
    private static final float QUALITY = 0.85f;

    /** Fails with an {@link IOException} if the picture is unreadable or has too many pixels. */
    public BufferedImage read(byte[] bytes) throws IOException {
        try (ImageInputStream input = ImageIO.createImageInputStream(new ByteArrayInputStream(bytes))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(input);
            if (!readers.hasNext()) {
                throw new IOException("No picture");
            }
            ImageReader reader = readers.next();
            try {
                reader.setInput(input);
                return scaled(reader, ExifOrientation.of(bytes));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new IOException("A damaged picture", e);
            } finally {
                reader.dispose();
            }
        }
    }

    /** Encodes a picture without copying its pixels. */
    public static byte[] jpeg(BufferedImage image) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("jpg").next();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(file)) {
            ImageWriteParam options = writer.getDefaultWriteParam();
            options.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            options.setCompressionQuality(QUALITY);
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), options);
        } finally {
            writer.dispose();
        }
        return file.toByteArray();
    }

    private BufferedImage scaled(ImageReader reader, AffineTransform upright) throws IOException {
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        long pixels = (long) width * height;
        if (pixels > (reader.getFormatName().equalsIgnoreCase("webp") ? MAX_WEBP_PIXELS * share : MAX_PIXELS)) {
            throw new IOException("Too many pixels");
        }
        double scale = scale(Math.min(width, height), Math.max(width, height));
        BufferedImage result = upright.getScaleX() == 0
                ? canvas(height * scale, width * scale)
                : canvas(width * scale, height * scale);
        Graphics2D pen = result.createGraphics();
        pen.setBackground(Color.WHITE);
        pen.clearRect(0, 0, result.getWidth(), result.getHeight());
        pen.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        pen.scale(result.getWidth(), result.getHeight());
        pen.transform(upright);
        pen.scale(1.0 / width, 1.0 / height);
        drawStrips(
                reader,
                pen,
                (int) (1 / scale),
                Math.min(MAX_STRIP_BYTES, MAX_BYTES * share - 3 * pixels * scale * scale));
        pen.dispose();
        return result;
    }

    private double scale(double shorter, double longer) {
        double wanted = Math.max(longestSide / longer, longer > 2 * shorter ? READABLE_SIDE / shorter : 0);
        double possible = Math.min(MAX_JPEG_SIDE / longer, Math.sqrt(MAX_KEPT_PIXELS * share / (shorter * longer)));
        return Math.min(1, Math.min(wanted, possible));
    }

    private static BufferedImage canvas(double width, double height) {
        return new BufferedImage(
                (int) Math.max(1, Math.round(width)),
                (int) Math.max(1, Math.round(height)),
                BufferedImage.TYPE_3BYTE_BGR);
    }

    /** Decodes one of every {@code step} rows and columns. */
    private static void drawStrips(ImageReader reader, Graphics2D pen, int step, double stripBytes) throws IOException {
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        double rowBytes = Math.ceil((double) width / step)
                * reader.getImageTypes(0).next().getColorModel().getPixelSize()
                / Byte.SIZE;
        int rows = (int) Math.min(height, step * Math.ceil(stripBytes / rowBytes));
        ImageReadParam strip = reader.getDefaultReadParam();
        strip.setSourceSubsampling(step, step, 0, 0);
        for (int top = 0; top < height; top += rows) {
            int count = Math.min(rows, height - top);
            strip.setSourceRegion(new Rectangle(0, top, width, count));
            BufferedImage decoded = reader.read(0, strip);
            draw(
                    decoded.getSubimage(
                            0, 0, decoded.getWidth(), Math.min(decoded.getHeight(), (count + step - 1) / step)),
                    pen,
                    top,
                    step);
            // The reader holds on to a strip, so a new one would double the memory.
            strip.setDestination(decoded);
        }
    }

    /** Draws a few rows at a time, because Java copies what it draws, with four bytes for each pixel. */
    private static void draw(BufferedImage strip, Graphics2D pen, int top, int step) {
        int width = strip.getWidth();
        int rows = Math.max(1, PIXELS_PER_DRAWING / width);
        for (int y = 0; y < strip.getHeight(); y += rows) {
            int count = Math.min(rows, strip.getHeight() - y);
            pen.drawImage(strip.getSubimage(0, y, width, count), 0, top + y * step, width * step, count * step, null);
        }
    }
}
