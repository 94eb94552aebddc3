package org.bandeng.directory.importer;

import org.bandeng.data.Coded;

/** What a reader reports without refusing a file. Each has a message {@code directory.notice.CODE}. */
enum Notice implements Coded {
    SHEET_LEFT_OUT,
    COLUMN_LEFT_OUT,
    TITLE,
    HEADER,
    HEADING,
    TOTAL,
    NOTE,
    NOTHING_IN_ROW,
    VACANT,
    RETIRED,
    NOBODY,
    NO_ROWS,
    SHORT_ROW,
    LONG_ROW,
    READ_AS,
    EMPLOYER_LEFT_OUT,
    EMPLOYER_UNCLEAR,
    OF_COMPOUND,
    SEVERAL_COMMUNITIES,
    GENERAL_REPAIRER,
    ODD_NAME,
    REPEATED,

    LOST_CHARACTER,
    NAMESAKE,
    TWO_PEOPLE,
    NEW_PHONE,
    RENAMED,
    AFTERNOON,
    ALWAYS,
    NO_WORKING_DAY,
    PHONE,
    SPOILED_PHONE,
    FURTHER_PHONE,
    UNCHECKED;

    String key() {
        return "directory.notice." + code();
    }
}
