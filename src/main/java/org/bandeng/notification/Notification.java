package org.bandeng.notification;

import java.util.Map;

/**
 * What the program tells residents unasked, the same for each of them.
 *
 * @param notice its name in the notices
 * @param facts what a template message may speak of
 * @param text the words
 * @param choices answers to tap, caption by id, in the order shown
 */
public record Notification(String notice, Map<String, String> facts, String text, Map<String, String> choices) {}
