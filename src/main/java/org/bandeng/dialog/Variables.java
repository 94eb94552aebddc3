package org.bandeng.dialog;

import java.util.Map;
import lombok.With;
import org.jspecify.annotations.Nullable;

/**
 * The context values available to every script in a turn.
 *
 * @param values by name, see {@link Variable}
 * @param home the resident's home address, or null if unknown
 * @param estateUnknown whether there are several estates, and nothing points to one
 */
public record Variables(
        Map<String, String> values,
        @Nullable Candidate home,
        @With Boolean estateUnknown) {

    /** The empty context. */
    public static final Variables NONE = new Variables(Map.of(), null);

    public Variables {
        values = Map.copyOf(values);
        // It is missing in turns that an earlier release stored.
        estateUnknown = Boolean.TRUE.equals(estateUnknown);
    }

    public Variables(Map<String, String> values, @Nullable Candidate home) {
        this(values, home, false);
    }
}
