package org.bandeng.knowledge;

import java.util.Map;
import org.bandeng.nlu.question.OfficeFollowUp;
import org.jspecify.annotations.Nullable;

/**
 * A resident's question with what it refers to.
 *
 * @param earlier the question that it follows up; empty if it stands alone
 * @param ticket the ticket that it is about; null if there is none
 */
public record Enquiry(
        String words, String earlier, @Nullable AboutTicket ticket) {

    /** Follow-ups about an office build on each other, and the stored state must not grow without end. */
    private static final int LONGEST_SUBJECT = 100;

    /**
     * The ticket that a question is about.
     *
     * @param asks {@code cost}, {@code be-at-home} or {@code question}
     * @param report the resident's words
     * @param facts what the office knows of it, without people and places
     */
    public record AboutTicket(String asks, String report, Map<String, String> facts) {}

    /**
     * Reads the question that a script looks up. The interpreter puts the earlier question in front of a follow-up.
     *
     * @param asked the question that the bot has just answered; may be empty
     */
    public static Enquiry of(String question, String asked) {
        return !asked.isEmpty() && question.startsWith(asked + " ")
                ? new Enquiry(question.substring(asked.length() + 1), asked, null)
                : new Enquiry(question, "", null);
    }

    public boolean isFollowUp() {
        return !earlier.isEmpty();
    }

    /** Returns the earlier question without the follow-ups about an office that were added to it. */
    public String first() {
        String first = earlier;
        int gap = first.lastIndexOf(' ');
        while (gap > 0
                && OfficeFollowUp.read(first.substring(0, gap), first.substring(gap + 1))
                        .isPresent()) {
            first = first.substring(0, gap);
            gap = first.lastIndexOf(' ');
        }
        return first;
    }

    /** Returns the question as a script has it. */
    public String text() {
        return isFollowUp() ? earlier + " " + words : words;
    }

    /** Returns the question that the next follow-up takes its subject from. */
    public String subject() {
        boolean addsToIt = text().length() <= LONGEST_SUBJECT
                && OfficeFollowUp.read(earlier, words).isPresent();
        return isFollowUp() && !addsToIt ? earlier : text();
    }
}
