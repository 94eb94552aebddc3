package org.bandeng.chinese;

import java.util.List;
import java.util.regex.Pattern;

/** Removes the credits and farewells of videos that Whisper writes for silence. */
final class InventedSubtitles {

    private static final List<Pattern> PHRASES = ResourceLines.of("/chinese/invented-subtitles.txt").stream()
            .map(phrase -> Pattern.compile("[(（]?(?:" + phrase + ")[)）]?[，,、。.！!…— ]*+", Pattern.CASE_INSENSITIVE))
            .toList();

    private InventedSubtitles() {}

    /** Returns the other words in simplified characters, or the transcript itself if it has no such phrase. */
    static String removeFrom(String transcript) {
        String simplified = TraditionalCharacters.simplify(transcript);
        String rest = simplified;
        for (Pattern phrase : PHRASES) {
            rest = phrase.matcher(rest).replaceAll("");
        }
        return rest.equals(simplified) ? transcript : rest;
    }
}
