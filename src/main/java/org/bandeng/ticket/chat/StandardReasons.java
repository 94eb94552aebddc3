package org.bandeng.ticket.chat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The standard reasons why a problem cannot be fixed, selected by number. */
final class StandardReasons {

    /** A number, optionally followed by free text: 2, or 2，师傅电话在楼道里. */
    private static final Pattern CHOSEN = Pattern.compile("([1-9])[.、，,：:\\s]*(?:[\\s.、，,：:](.+))?", Pattern.DOTALL);

    private StandardReasons() {}

    /** Formats the reasons one per line, numbered from 1. */
    static String numbered(List<String> reasons) {
        return IntStream.range(0, reasons.size())
                .mapToObj(i -> (i + 1) + ". " + reasons.get(i))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the text for the resident: the selected reason plus any free text, or the unchanged input if it selects none. */
    static String expand(String words, List<String> reasons) {
        Matcher chosen = CHOSEN.matcher(words.strip());
        if (!chosen.matches() || Integer.parseInt(chosen.group(1)) > reasons.size()) {
            return words;
        }
        String reason = reasons.get(Integer.parseInt(chosen.group(1)) - 1);
        return chosen.group(2) == null ? reason : reason + "。" + chosen.group(2).strip();
    }
}
