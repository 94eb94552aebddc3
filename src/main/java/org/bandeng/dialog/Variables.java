package org.bandeng.dialog;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The context values available to every script in a turn.
 *
 * @param values by name, see {@link Variable}
 * @param home the resident's home address, or null if unknown
 */
public record Variables(
        Map<String, String> values, @Nullable Candidate home) {

    /** The empty context. */
    public static final Variables NONE = new Variables(Map.of(), null);

    public Variables {
        values = Map.copyOf(values);
    }
}
