package org.bandeng.ticket;

import java.util.regex.Pattern;

/** The answers to questions that an office has added with the script editor. Each ends a ticket's summary as {@code ｜label：answer}. */
public final class AddedAnswers {

    private static final Pattern ANSWER = Pattern.compile("｜[^｜：]*+：[^｜；]*+");

    private AddedAnswers() {}

    /** Returns the summary without them. Their labels are the office's words, and say nothing about the problem. */
    public static String removeFrom(String summary) {
        return ANSWER.matcher(summary).replaceAll("");
    }
}
