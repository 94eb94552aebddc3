package org.bandeng.ticket.issue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.nlu.PersonalData;

/**
 * The words that a ticket is compared by.
 *
 * @param words that the resident began with; empty: none
 * @param summary of the ticket
 */
record ComparedWords(String words, String summary) {

    /** What was chosen first stands at the beginning of a summary: 停水、水小，整栋楼：5号楼没水了. */
    private static final Pattern CHOSEN = Pattern.compile("^([^，：]{1,12})[，：].*", Pattern.DOTALL);

    private static final int LONGEST = 300;

    /** What was chosen and what the resident began with, without what tells who it was. */
    String text() {
        Matcher chosen = CHOSEN.matcher(summary);
        String said = words.isBlank() ? summary : words;
        String anonymous = PersonalData.without(said.length() <= LONGEST ? said : said.substring(0, LONGEST));
        return chosen.matches() ? chosen.group(1) + " " + anonymous : anonymous;
    }
}
