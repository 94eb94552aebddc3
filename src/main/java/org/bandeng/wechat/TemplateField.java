package org.bandeng.wechat;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bandeng.dialog.Template;

/**
 * A field of a message template, with WeChat's rules for its value.
 *
 * @param key the key in the template, such as {@code thing2}
 * @param allowed the values that the template lists for a {@code const} or {@code enum} field
 */
record TemplateField(String key, Kind kind, Template value, List<String> allowed) {

    TemplateField {
        allowed = List.copyOf(allowed);
    }

    /** The field types, identified by key prefix ("模板消息参数值内容限制", WeChat docs). */
    enum Kind {
        THING(20, true, "[^\\r\\n]*"),
        CHARACTER_STRING(32, false, "[\\x21-\\x7E]*"),
        NUMBER(32, false, "[0-9.]*"),
        LETTER(32, false, "[A-Za-z]*"),
        SYMBOL(5, false, "\\p{Punct}*"),
        TIME(32, false, ".*"),
        DATE(32, false, ".*"),
        AMOUNT(20, false, "\\p{Sc}?[0-9]{1,10}(?:\\.[0-9]+)?元?"),
        PHONE_NUMBER(17, false, "[0-9+-]*"),
        CAR_NUMBER(8, false, ".*"),
        NAME(10, true, ".*"),
        PHRASE(5, false, "\\p{IsHan}*"),
        CONST(20, false, ".*"),
        ENUM(20, false, ".*");

        private final int length;
        private final boolean cuttable;
        private final Pattern form;

        Kind(int length, boolean cuttable, String form) {
            this.length = length;
            this.cuttable = cuttable;
            this.form = Pattern.compile(form);
        }

        /** Returns the key prefix, such as {@code character_string}. */
        String prefix() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Fits a value to the field. Text may be truncated, but numbers and ids never are.
     *
     * @throws UnfitException if the value is not valid for the field
     */
    String fit(String filled) {
        String clean = filled.replaceAll("\\s*[\\r\\n]+\\s*", " ").strip();
        if (clean.isEmpty()) {
            throw new UnfitException("\"%s\" would be empty".formatted(key));
        }
        boolean listed = kind != Kind.CONST && kind != Kind.ENUM || allowed.contains(clean);
        int length = clean.codePointCount(0, clean.length());
        if (length > kind.length && kind.cuttable) {
            clean = clean.substring(0, clean.offsetByCodePoints(0, kind.length - 1)) + "…";
            length = kind.length;
        }
        if (length > kind.length || !kind.form.matcher(clean).matches() || !listed) {
            throw new UnfitException("\"%s\" takes no \"%s\"".formatted(key, clean));
        }
        return clean;
    }

    /** Signals that a message does not fit a template. */
    static final class UnfitException extends RuntimeException {
        UnfitException(String message) {
            super("The template's field " + message);
        }
    }
}
