package org.bandeng.conversation;

import java.util.regex.Pattern;

/** Reads WeChat's codes for emoticons, such as {@code /:strong}. To a classifier they would be English words. */
final class Emoticons {

    /** A name, or a few signs as in {@code /::)}. */
    private static final Pattern CODE = Pattern.compile("/:(?:[a-zA-Z]{1,10}|[!-~&&[^/0-9]]{1,5})");

    private Emoticons() {}

    /** The text with a thumb for each thumb, which is a rating, and a neutral sign for any other emoticon. */
    static String decoded(String text) {
        return CODE.matcher(text).replaceAll(code -> switch (code.group()) {
            case "/:strong" -> "👍";
            case "/:weak", "/:MMWeak" -> "👎";
            default -> "～";
        });
    }
}
