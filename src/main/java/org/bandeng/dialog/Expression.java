package org.bandeng.dialog;

import java.util.Set;
import java.util.function.Function;

/** A typed expression of a script, checked when the script was read. */
public interface Expression {

    /** The expression as the author wrote it. */
    String source();

    /** Returns the result type. */
    ValueType type();

    /** Returns the names of the variables that the expression reads. */
    Set<String> names();

    /**
     * Evaluates the expression.
     *
     * @param values the value of each variable, as converted by {@link ValueType#of}
     * @return a String, a Long or a Boolean
     */
    Object evaluate(Function<String, Object> values);

    /** Whether a condition holds. */
    default boolean holds(Function<String, Object> values) {
        return Boolean.TRUE.equals(evaluate(values));
    }
}
