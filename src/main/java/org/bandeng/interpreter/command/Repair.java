package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.data.Coded;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.ScriptChoice;
import org.bandeng.nlu.Understanding;

/** A way to put a wrong guess about a new ticket right. Its words are in the notice {@code repair-CODE-words}. */
public enum Repair implements Coded {
    PLACE,
    TODAY,
    CATEGORY;

    /** Names the notice with the words that register an addition as a matter of its own. */
    public static final String OTHER_MATTER = "other-matter";

    /** Stands between the repairs in a receipt. */
    public static final String SEPARATOR = " · ";

    /** Returns the last line of a receipt for a ticket that has a place. */
    public static String line(NotificationTexts texts, boolean forToday) {
        return line(texts, forToday, true);
    }

    /** Returns the last line of a receipt, with the repairs that fit its ticket. */
    public static String line(NotificationTexts texts, boolean forToday, boolean hasPlace) {
        return Stream.of(values())
                .filter(repair -> (repair != TODAY || !forToday) && (repair != PLACE || hasPlace))
                .map(repair -> repair.caption(texts))
                .collect(Collectors.joining(SEPARATOR));
    }

    /** Returns the category of a resident's answer to the question what it is; empty if the words name none. */
    public static Optional<Script> category(String words, Scripts scripts, Understanding understanding) {
        String meant = CorrectionParser.withoutNegatedPart(words);
        ScriptChoice choice = new ScriptChoice(scripts, understanding);
        return scripts.startedBy(meant)
                .or(() -> choice.specific(meant).filter(script -> choice.isLikely(script, meant)))
                .filter(script -> script.opensTicket() && script.head().events().isEmpty());
    }

    /** Returns the words that a receipt shows. */
    public String caption(NotificationTexts texts) {
        return words(texts).stream().findFirst().orElse("");
    }

    public List<String> words(NotificationTexts texts) {
        return texts.words("repair-" + code()).words();
    }
}
