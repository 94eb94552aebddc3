package org.bandeng.notification;

import java.util.LinkedHashMap;
import java.util.Map;

/** A {@link Notice} with its rendered text. */
public record Notification(Notice notice, String text) {

    /** The answers to tap: caption by id, in the order shown. */
    Map<String, String> choices() {
        Map<String, String> choices = new LinkedHashMap<>();
        ChatQuestion question = notice.question();
        if (question != null) {
            question.options()
                    .forEach(option -> choices.put(
                            question.command() + ":" + question.subject() + ":" + option.value(), option.caption()));
        }
        return choices;
    }
}
