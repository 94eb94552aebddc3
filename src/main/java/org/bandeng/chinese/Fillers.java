package org.bandeng.chinese;

import java.util.regex.Pattern;

/** The sounds of hesitation around a spoken answer: 嗯，是的; 呃，那个，第二个. */
public final class Fillers {

    /** 那个 is a filler only before a pause, and 额 also begins words. */
    private static final Pattern LEADING =
            Pattern.compile("^(?:(?:[嗯恩呃额啊哦噢喔唉哎诶欸]{1,4}|那个|这个)[，,、。.…！!~～\\s]++|[嗯呃](?=[是对不没有第])){1,6}");

    private static final TextPattern TRAILING =
            TextPattern.compile("(?:[，,、。.…！!\\s]{1,6}[嗯恩呃额啊哦噢喔唉哎诶欸]{1,4}){1,3}[。.…！!]{0,6}$");

    private Fillers() {}

    /** Returns a text without the fillers at its ends; the text itself if it has no other words. */
    public static String strip(String text) {
        String rest = TRAILING.matcher(LEADING.matcher(text).replaceFirst("")).replaceFirst("");
        return rest.equals(text) || MessageText.hasWords(rest) ? rest : text;
    }
}
