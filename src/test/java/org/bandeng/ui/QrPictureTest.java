package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.Result;
import com.google.zxing.ResultMetadataType;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the drawn QR code can be scanned. */
class QrPictureTest {

    private static final String DOOR = "http://weixin.qq.com/q/02AbCdEfGhIjKl10000g07x";
    private static final Pattern MODULE = Pattern.compile("M(\\d+) (\\d+)h1v1h-1z");
    private static final int SCALE = 4;
    private static final int WHITE = 0xFFFFFF;

    @ParameterizedTest
    @ValueSource(strings = {DOOR, "otpauth://totp/Bandeng:wang?secret=JBSWY3DPEHPK3PXP&issuer=Bandeng"})
    void aScannerReadsTheTextBack(String text) throws ReaderException {
        assertThat(scan(QrPicture.of(text)).getText()).isEqualTo(text);
    }

    @Test
    void errorCorrectionCanRestoreAQuarterOfADirtyCode() throws ReaderException {
        assertThat(scan(QrPicture.of(DOOR)).getResultMetadata().get(ResultMetadataType.ERROR_CORRECTION_LEVEL))
                .isIn("Q", "H");
    }

    @Test
    void fourModulesStayWhiteOnEverySide() {
        QrPicture picture = QrPicture.of(DOOR);

        assertThat(MODULE.matcher(picture.path())
                        .results()
                        .flatMap(module -> Stream.of(module.group(1), module.group(2)))
                        .map(Integer::valueOf))
                .isNotEmpty()
                .allMatch(position -> position >= 4 && position < picture.size() - 4);
    }

    private static Result scan(QrPicture picture) throws ReaderException {
        int side = picture.size() * SCALE;
        int[] pixels = new int[side * side];
        Arrays.fill(pixels, WHITE);
        MODULE.matcher(picture.path()).results().forEach(module -> {
            int x = Integer.parseInt(module.group(1));
            int y = Integer.parseInt(module.group(2));
            for (int row = y * SCALE; row < (y + 1) * SCALE; row++) {
                Arrays.fill(pixels, row * side + x * SCALE, row * side + (x + 1) * SCALE, 0);
            }
        });
        return new QRCodeReader()
                .decode(new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(side, side, pixels))));
    }
}
