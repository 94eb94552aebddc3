package org.bandeng.ticket.issue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Excerpt;
import org.bandeng.nlu.privacy.PersonalData;

/**
 * The text used to compare tickets.
 *
 * @param words the resident's first message; may be empty
 * @param summary the ticket's summary
 */
record ComparedWords(String words, String summary) {

    /** Matches the resident's first choice, which starts the summary: 停水、水小，整栋楼：5号楼没水了. */
    private static final Pattern CHOSEN = Pattern.compile("^([^，：]{1,12})[，：].*", Pattern.DOTALL);

    private static final int MAX_LENGTH = 300;

    /** Returns the first choice and the first message, without personal data. */
    String text() {
        Matcher chosen = CHOSEN.matcher(summary);
        String said = words.isBlank() ? summary : words;
        String anonymous = PersonalData.remove(Excerpt.start(said, MAX_LENGTH));
        return chosen.matches() && PersonalData.find(chosen.group(1)).isEmpty()
                ? chosen.group(1) + " " + anonymous
                : anonymous;
    }
}
