package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Set;

/** Names the actions of {@link GeneralCommand.Work} that more than one class knows, and sorts them by their effect. */
public final class JobSteps {

    public static final String LIST = "list";
    public static final String ACCEPT = "accept";
    public static final String START = "start";
    public static final String RESOLVE = "resolve";
    public static final String EXPLAIN = "explain";
    public static final String ESCALATE = "escalate";
    public static final String HAND_OVER = "hand-over";

    /** Takes a resolution back. */
    public static final String UNDO = "undo";

    /** Notes the words and shows the job's card. The resident never gets them. */
    public static final String ASIDE = "aside";

    /** Like {@link #ASIDE}, for words that ask for what the card has. */
    public static final String CARD = "card";

    /** Like {@link #ASIDE}, but words that are plainly for the resident are sent to them. */
    public static final String TELL_RESIDENT = "tell-resident";

    /** Sends the resident a price. Without an amount, it asks for one. */
    public static final String QUOTE = "quote";
    /** Asks whether the amount in the words was paid. With the amount as {@code told}, it records that. */
    public static final String PAID = "paid";

    public static final String WAIT_CONTRACTOR = "wait-contractor";
    /** Notes the words, and asks who is to do a job that the company cannot. */
    public static final String NOT_OURS = "not-ours";
    /** Notes the words without a choice, because they go to the office. */
    public static final String FOR_OFFICE = "for-office";
    /** Offers the choice under the last note again, because a bare yes chooses nothing. */
    public static final String CHOOSE_AGAIN = "choose-again";
    /** Takes words about a job that the sender had, or has closed. It declines if they mean none. */
    public static final String EARLIER_JOB = "earlier-job";

    /** Ends the name of a step that is for several jobs at once. */
    public static final String ALL = "-all";

    public static final Set<String> HOLDS = Set.of("wait-resident", "wait-parts", "wait-office", WAIT_CONTRACTOR);

    /** The steps that a card may offer. Each has a notice {@code caption-STEP}. */
    public static final List<String> TAPPABLE = List.of(ACCEPT, "decline", HAND_OVER, RESOLVE, EXPLAIN, ESCALATE, UNDO);

    private JobSteps() {}

    public static String forAll(String step) {
        return step + ALL;
    }

    public static boolean isForAll(String step) {
        return step.endsWith(ALL);
    }

    /** Returns the notice that the resident reads if none of the sender's own words can be shown. */
    public static String standardWords(String step) {
        return "job-told-" + step;
    }

    /** Returns the step that each of the jobs takes. */
    public static String single(String step) {
        return step.replace(ALL, "");
    }

    /** Returns whether the resident reads the words of the step. */
    public static boolean isPublic(String step) {
        return HOLDS.contains(step) || step.equals(RESOLVE) || step.equals(EXPLAIN);
    }

    /** Returns whether the step only keeps the words. */
    public static boolean isNote(String step) {
        return List.of(ASIDE, CARD, TELL_RESIDENT).contains(step);
    }

    /** Returns whether the step gives the job to somebody else. */
    public static boolean passesOn(String step) {
        return List.of("decline", HAND_OVER, ESCALATE).contains(step);
    }

    /** Returns whether only somebody who works on the job takes the step, so that it accepts the job. */
    public static boolean isWork(String step) {
        return HOLDS.contains(step) || List.of(START, RESOLVE, "note", "photo").contains(step);
    }
}
