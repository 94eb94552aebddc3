package org.bandeng.activity;

import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * Somebody's place in a slot of an activity.
 *
 * @param residentId null: has no WeChat
 * @param slot counts from 1
 * @param waiting the place on the waiting list; 0: not waiting
 * @param score the mark from 1 to 5; 0: none
 */
public record SignUp(
        long id,
        long activityId,
        @Nullable ResidentId residentId,
        String name,
        int slot,
        String note,
        int waiting,
        boolean attended,
        int score) {}
