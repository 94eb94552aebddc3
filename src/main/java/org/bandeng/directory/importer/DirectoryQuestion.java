package org.bandeng.directory.importer;

import java.util.List;
import java.util.ResourceBundle;

/**
 * A choice between readings of a file.
 *
 * @param id the name of the form field that answers it
 * @param options fixed answers, which have a message {@code directory.answer.OPTION}, and names from the files
 * @param answer the user's answer, or else the likely one; empty if a guess could do harm
 * @param typed whether the user may type another answer
 */
public record DirectoryQuestion(
        String id, DirectoryMessage message, List<String> options, String answer, boolean typed) {

    static final String ABOVE = "above";
    static final String EMPTY = "empty";
    static final String EVERYWHERE = "everywhere";
    static final String READ = "read";
    static final String LEAVE_OUT = "leave-out";
    static final String RANGE = "range";
    static final String BUILDING_AND_UNIT = "building-and-unit";
    static final String UNIT_NUMBER = "unit-number";
    static final String UNIT_COUNT = "unit-count";
    static final String ONE_NAME = "one-name";
    static final String SEVERAL = "several";
    static final String NEW_PERSON = "new-person";
    static final String SAME_PERSON = "same-person";
    static final String ONE_GRID = "one-grid";
    static final String SEPARATE_GRIDS = "separate-grids";
    static final String NEWCOMER = "newcomer";

    public DirectoryQuestion {
        options = List.copyOf(options);
    }

    /** Formats the question and what was assumed as one English line for the console. */
    @Override
    public String toString() {
        String key = "directory.answer." + answer;
        ResourceBundle english = DirectoryMessage.english();
        return message + " Assumed: " + (english.containsKey(key) ? english.getString(key) : answer);
    }
}
