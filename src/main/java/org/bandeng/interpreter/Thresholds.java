package org.bandeng.interpreter;

/** The probabilities that a guess needs. */
public final class Thresholds {

    /** From this probability on, an alarm is raised whatever else the message seems to mean. */
    public static final double CLEAR_ALARM = 0.65;

    /** What a guessed command needs. Below it, the words go to their subject, or else to a person. */
    public static final double TO_ACT = 0.7;

    /** What it needs inside a story, where the model finds a command in every second sentence. */
    public static final double IN_STORY = 0.9;

    /** From this probability on, a reading counts as evidence for a rule. */
    public static final double LIKELY = 0.6;

    /** What it takes to ask whether an emergency is none, to record a good rating that names no score, or to use words that a feature is waiting for as a command. */
    public static final double SURE = 0.85;

    /** Small talk ends a matter. Greetings and thanks score far above this, and the cries for help that resemble them far below. */
    public static final double SMALL_TALK = 0.9;

    /** A remark that is this likely to be a report is registered, because a lost report is the worse mistake. */
    public static final double MAYBE_REPORT = 0.35;

    /** What is this likely to be a matter for today is taken as one, because waiting for Monday is the worse mistake. */
    public static final double MAYBE_TODAY = 0.25;

    /** A message that is this likely to be about an outage gets the notice before its usual reply. */
    public static final double MAYBE_OUTAGE = 0.1;

    private Thresholds() {}
}
