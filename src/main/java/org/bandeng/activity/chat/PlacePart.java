package org.bandeng.activity.chat;

import org.bandeng.notification.ChatQuestion;

/**
 * A part of somebody's place in an activity, as the subject of a question.
 *
 * @param detail a slot, the epoch day of a shift, or weekdays as bits; 0 for the whole place
 */
record PlacePart(long activity, int detail) {

    private static final int DETAILS = 100_000;

    static PlacePart of(long subject) {
        return new PlacePart(subject / DETAILS, (int) (subject % DETAILS));
    }

    /** Only the next message or a tap answers the question, because a later yes may mean anything. */
    ChatQuestion askedBy(String command) {
        return ChatQuestion.choice(command, activity * DETAILS + detail).asFollowUp();
    }
}
