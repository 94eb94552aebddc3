package org.bandeng.dialog;

/**
 * The time recognised in a message.
 *
 * @param value ISO form in the community's time zone: {@code 2026-11-25}, {@code 2026-11-25T20:00}, or a start and an end
 *     separated by a slash
 * @param text the display text: 明天（11月25日）晚上8点
 * @param past whether the time starts before the message was sent
 */
public record TimeMatch(String value, String text, boolean past) {
    public Answer answer() {
        return new Answer(value, text);
    }
}
