package org.bandeng.media;

import java.awt.geom.AffineTransform;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import net.coobird.thumbnailator.util.exif.ExifUtils;
import net.coobird.thumbnailator.util.exif.Orientation;
import org.jspecify.annotations.Nullable;

/** Reads how a JPEG must be turned. Java's own reader rejects the segment order that some programs write. */
final class ExifOrientation {

    /** JPEG markers from this value on are followed by a segment length. */
    private static final int FIRST_SEGMENT = 0xFFC0;

    /** Holds Exif or XMP, in any order. */
    private static final int APP1 = 0xFFE1;

    private static final int PADDING = 0xFFFF;

    private ExifOrientation() {}

    /** Returns the transformation that sets the unit square upright; the identity if the picture names none. */
    static AffineTransform of(byte[] jpeg) {
        ByteBuffer bytes = ByteBuffer.wrap(jpeg);
        int at = 2;
        while (at + 4 < jpeg.length && bytes.getChar(at) >= FIRST_SEGMENT) {
            int end = bytes.getChar(at) == PADDING ? at + 1 : at + 2 + bytes.getChar(at + 2);
            Orientation written = bytes.getChar(at) == APP1 ? read(jpeg, at + 4, end) : null;
            if (written != null) {
                return upright(written);
            }
            at = end;
        }
        return new AffineTransform();
    }

    private static @Nullable Orientation read(byte[] jpeg, int from, int until) {
        try {
            return ExifUtils.getOrientationFromExif(Arrays.copyOfRange(jpeg, from, until));
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
            return null;
        }
    }

    private static AffineTransform upright(Orientation orientation) {
        return switch (orientation) {
            case TOP_LEFT -> new AffineTransform();
            case TOP_RIGHT -> new AffineTransform(-1, 0, 0, 1, 1, 0);
            case BOTTOM_RIGHT -> new AffineTransform(-1, 0, 0, -1, 1, 1);
            case BOTTOM_LEFT -> new AffineTransform(1, 0, 0, -1, 0, 1);
            case LEFT_TOP -> new AffineTransform(0, 1, 1, 0, 0, 0);
            case RIGHT_TOP -> new AffineTransform(0, 1, -1, 0, 1, 0);
            case RIGHT_BOTTOM -> new AffineTransform(0, -1, -1, 0, 1, 1);
            case LEFT_BOTTOM -> new AffineTransform(0, -1, 1, 0, 0, 1);
        };
    }
}
