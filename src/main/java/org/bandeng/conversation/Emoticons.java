package org.bandeng.conversation;

import java.util.regex.Pattern;

/** Decodes WeChat's emoticon codes, such as {@code /:strong}. A classifier would mistake them for English words. */
final class Emoticons {

    /** Matches a name, or a few symbols as in {@code /::)}. */
    private static final Pattern CODE = Pattern.compile("/:(?:[a-zA-Z]{1,10}|[!-~&&[^/0-9]]{1,5})");

    private Emoticons() {}

    /** Replaces thumb codes with thumb emojis, which count as ratings, and other emoticons with a neutral symbol. */
    static String decode(String text) {
        if (!text.contains("/:")) {
            return text;
        }
        return CODE.matcher(text).replaceAll(code -> switch (code.group()) {
            case "/:strong" -> "👍";
            case "/:weak", "/:MMWeak" -> "👎";
            default -> "～";
        });
    }
}
