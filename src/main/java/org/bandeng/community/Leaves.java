package org.bandeng.community;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of who is on leave. A leave ends by itself when its day of return begins.
 *
 * @param returns the day on which each is back
 */
public record Leaves(Map<StaffId, LocalDate> returns) {

    public static final Leaves NONE = new Leaves(Map.of());

    public Leaves {
        returns = Map.copyOf(returns);
    }

    /** Returns the day of return; empty unless the member is away on the given day. */
    public Optional<LocalDate> backOn(StaffId staff, LocalDate day) {
        return Optional.ofNullable(returns.get(staff)).filter(day::isBefore);
    }

    public boolean isAway(StaffId staff, LocalDate day) {
        return backOn(staff, day).isPresent();
    }
}
