package org.bandeng.ui;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * An invitation to print or to share in a chat group, as the view {@code ui/poster} shows it.
 *
 * @param when the time and the venue; may be empty
 * @param keyword what a resident can send to the account instead of scanning
 * @param code null if WeChat gave none
 */
public record Poster(
        String title,
        String when,
        String description,
        String keyword,
        @Nullable Code code) {

    /**
     * The account's QR code that opens the invitation in the chat.
     *
     * @param image the address of a picture, because WeChat recognises a code on a long press only in an {@code img}
     */
    public record Code(String image, LocalDate validUntil) {

        public static Code of(String url, LocalDate validUntil) {
            return new Code(QrPicture.asDataUrl(url), validUntil);
        }
    }

    public Poster withCode(Code qrCode) {
        return new Poster(title, when, description, keyword, qrCode);
    }
}
