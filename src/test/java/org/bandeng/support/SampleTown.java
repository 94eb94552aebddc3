package org.bandeng.support;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.bandeng.community.Grid;
import org.bandeng.community.GridId;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;

/** Two compounds for tests without a database. 幸福里 has a property office; 老街 has none. */
public final class SampleTown {

    public static final ZoneOffset ZONE = ZoneOffset.ofHours(8);
    public static final GridId GRID = new GridId(1);
    public static final GridId MICRO_GRID = new GridId(2);
    public static final PlaceDirectory DIRECTORY = directory();

    private SampleTown() {}

    private static PlaceDirectory directory() {
        Place compound = compound(1, "幸福里", "幸福物业");
        Place three = inside(compound, 2, Place.Kind.BUILDING, "3号楼", GRID);
        return new PlaceDirectory(
                List.of(
                        compound,
                        three,
                        inside(three, 3, Place.Kind.UNIT, "1单元", GRID),
                        inside(three, 4, Place.Kind.UNIT, "2单元", MICRO_GRID),
                        inside(compound, 5, Place.Kind.BUILDING, "A座", null),
                        inside(compound, 6, Place.Kind.SPOT, "东门", null),
                        compound(7, "老街", "")),
                List.of(
                        new Grid(GRID, null, Grid.Kind.GRID, "一网格", "一网格"),
                        new Grid(MICRO_GRID, GRID, Grid.Kind.MICRO_GRID, "微网格", "一网格/微网格")));
    }

    private static Place compound(long id, String name, String office) {
        return new Place(new PlaceId(id), null, Place.Kind.COMPOUND, name, name, List.of(), null, null, office);
    }

    private static Place inside(Place parent, long id, Place.Kind kind, String name, GridId grid) {
        return new Place(
                new PlaceId(id),
                parent.id(),
                kind,
                name,
                parent.fullName() + name,
                List.of(),
                null,
                grid,
                parent.office());
    }

    /** Finds a place by the name on its sign. An empty table cell (null) gives null. */
    public static Place place(String name) {
        return name == null
                ? null
                : DIRECTORY.places().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    public static PlaceId placeId(String name) {
        return name == null ? null : place(name).id();
    }

    /** Reads a local time in 2026, such as {@code 11-23 09:00}, which is a Monday. Null gives null. */
    public static Instant at(String time) {
        return time == null
                ? null
                : LocalDateTime.parse("2026-" + time.replace(' ', 'T')).toInstant(ZONE);
    }

    /** Returns a steward whose WeChat is linked. */
    public static StaffMember steward(long id, String name) {
        return new StaffMember(new StaffId(id), "", name, StaffMember.Role.STEWARD, new ResidentId(id));
    }

    /** Returns a noise complaint about 2单元, last changed on Monday at 9:00. */
    public static Ticket complaint(TicketStatus status, Assignment assignment, boolean urgent) {
        return new Ticket(
                new TicketId(1),
                new TicketNumber(1010),
                new ResidentId(1),
                "noise",
                "噪音扰民",
                "楼上太吵",
                "楼上太吵",
                "",
                placeId("2单元"),
                "3号楼2单元",
                ParkingDetails.NONE,
                urgent,
                status,
                assignment,
                null,
                null,
                Labels.NONE,
                null,
                null,
                null,
                1,
                at("11-23 09:00"),
                at("11-23 09:00"),
                null,
                false);
    }
}
