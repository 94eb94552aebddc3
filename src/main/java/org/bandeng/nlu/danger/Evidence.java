package org.bandeng.nlu.danger;

/** What a message offers besides the model's score, with the scores that it then needs. Staff who are woken for nothing stop answering. */
enum Evidence {
    /** The words name a hazard or a symptom, or are nothing but a cry for help. */
    HAZARD_NAMED(0.30, 0.44),

    /** The words only sound like an emergency: 老伴不去了. */
    NONE(0.44, 0.65);

    private final double toAsk;
    private final double toAlarm;

    Evidence(double toAsk, double toAlarm) {
        this.toAsk = toAsk;
        this.toAlarm = toAlarm;
    }

    static Evidence in(String message) {
        return HazardWords.kindsIn(message).isEmpty() && !HazardWords.isBareCry(message) ? NONE : HAZARD_NAMED;
    }

    /** Returns the score from which the bot gives the numbers to call, and asks whether somebody is in danger. */
    double toAsk() {
        return toAsk;
    }

    /** Returns the score from which the staff on duty are alerted. */
    double toAlarm() {
        return toAlarm;
    }
}
