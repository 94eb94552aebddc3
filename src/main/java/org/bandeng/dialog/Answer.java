package org.bandeng.dialog;

/**
 * The value of a slot or variable in a script.
 *
 * @param value used in conditions and tickets: an option key, a place id, a number or the resident's own text
 * @param text the display text, which replaces {@code {name}} in a template
 */
public record Answer(String value, String text) {

    /** The answer to a question that was skipped or not answered. */
    public static final Answer NOTHING = new Answer("", "");

    /** Creates an answer whose value equals its text. */
    public static Answer of(String text) {
        return new Answer(text, text);
    }

    public static Answer of(boolean flag) {
        return new Answer(String.valueOf(flag), flag ? "是" : "否");
    }

    /** Formats the answer for script authors: {@code street（路灯）}. */
    @Override
    public String toString() {
        return text.isEmpty() || text.equals(value) ? value : "%s（%s）".formatted(value, text);
    }
}
