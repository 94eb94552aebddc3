package org.bandeng.dialog;

/** The types of the expression language. */
public enum ValueType {
    /** Text, an option key or an ISO time; "" if unanswered. */
    TEXT,
    /** A whole number; 0 if nothing was said. */
    NUMBER,
    /** True or false; false if nothing was said. */
    FLAG;

    /** Converts a stored value for expressions: to a String, a Long or a Boolean. */
    public Object of(String value) {
        return switch (this) {
            case TEXT -> value;
            case NUMBER -> value.isEmpty() ? 0L : Long.parseLong(value);
            case FLAG -> Boolean.parseBoolean(value);
        };
    }
}
