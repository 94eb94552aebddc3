package org.bandeng.community;

import org.jspecify.annotations.Nullable;

/**
 * A staff member's role in an area: 红管家 of a unit, 网格长 of a grid, 物业维修 of a compound.
 *
 * @param role the role's name in {@code routing.yaml}
 * @param place the place covered; null if {@code grid} defines the area
 * @param grid the grid covered; if both place and grid are null, the role covers the whole community
 * @param rank 1 is asked first, 2 is the substitute, and so on
 * @param duty the duty hours
 */
public record AreaRole(
        StaffMember holder,
        String role,
        @Nullable PlaceId place,
        @Nullable GridId grid,
        int rank,
        BusinessCalendar duty) {}
