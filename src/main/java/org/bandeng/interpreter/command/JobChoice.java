package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.data.Coded;
import org.bandeng.dialog.NotificationTexts;

/** What a repairer can tap under a note. Each choice acts on the note's words, and has the notice {@code caption-choice-CODE}. */
public enum JobChoice implements Coded {
    DONE,
    WAIT,
    QUOTE,
    TELL,
    PARTS,
    CONTRACTOR,
    RESIDENT,
    COLLEAGUE,
    /** The resident is asked to find somebody themselves, which ends the job. */
    ELSEWHERE,
    UP;

    public static final List<JobChoice> IN_DOUBT = List.of(DONE, WAIT, QUOTE, TELL);
    public static final List<JobChoice> WAITS = List.of(PARTS, CONTRACTOR, RESIDENT, TELL);
    public static final List<JobChoice> NOT_OURS = List.of(COLLEAGUE, ELSEWHERE, UP);
    /** Names a ticket and one version of it, so that a tap on an old message cannot act on later words. */
    public static final String REFERENCE = "[0-9]{4,9}-[0-9]{1,6}";

    /** Returns the action of {@link GeneralCommand.Work}, whose words are the reference, or empty for the last note. */
    public String action() {
        return "choice-" + code();
    }

    public static Optional<JobChoice> ofAction(String action) {
        return Stream.of(values())
                .filter(choice -> choice.action().equals(action))
                .findFirst();
    }

    public String caption(NotificationTexts texts) {
        return texts.render("caption-" + action(), Map.of());
    }

    /** Returns the line to tap. The reference at its end becomes the id of its links. */
    public static String line(List<JobChoice> choices, String reference, NotificationTexts texts) {
        return choices.stream().map(choice -> choice.caption(texts)).collect(Collectors.joining(Repair.SEPARATOR))
                + reference;
    }
}
