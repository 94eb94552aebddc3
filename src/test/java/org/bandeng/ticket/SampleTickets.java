package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.ResidentId;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.Deadlines;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.routing.RoutingFile;
import org.bandeng.yaml.Problem;
import org.jspecify.annotations.Nullable;

/** Tickets under the rules and the calendar that the program is shipped with. */
public final class SampleTickets {

    static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
    static final PlaceDirectory DEMO = FileDirectory.demo();
    static final Deadlines DEADLINES = new Deadlines(shippedRouting(), shippedCalendar(), SHANGHAI);
    static final Lifecycle LIFE = new Lifecycle(DEADLINES);

    private SampleTickets() {}

    static Routing shippedRouting() {
        List<Problem> problems = new ArrayList<>();
        Set<String> categories = Set.of(
                "noise",
                "pets",
                "neighbour-dispute",
                "greening",
                "sanitation",
                "road-drainage",
                "facilities",
                "lighting",
                "elevator",
                "ev-charging",
                "parking",
                "security-fire",
                "water-power-gas-heating",
                "property-mgmt",
                "illegal-building",
                "policy-question",
                "praise",
                "emergency",
                "other");
        Routing routing = RoutingFile.read("routing.yaml", shipped("routing.yaml"), categories, problems);
        assertThat(problems).isEmpty();
        return routing;
    }

    private static BusinessCalendar shippedCalendar() {
        return BusinessCalendar.read("calendar.yaml", shipped("calendar.yaml"), new ArrayList<>());
    }

    private static String shipped(String file) {
        try {
            return Files.readString(DialogFolder.at(Path.of("dialogs")).path(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A moment in Shanghai. */
    static Instant at(String local) {
        return LocalDateTime.parse(local).atZone(SHANGHAI).toInstant();
    }

    static AssignmentPolicy dispatching(Instant now) {
        return dispatching(RoleAssignments.EMPTY, now);
    }

    static AssignmentPolicy dispatching(RoleAssignments roleAssignments, Instant now) {
        return new AssignmentPolicy(DEADLINES, DEMO, roleAssignments, "社区服务中心", now);
    }

    /** Returns a lighting ticket that was just dispatched to the responsible office. */
    static Ticket dispatchedAt(Instant now) {
        Assignment assignment = dispatching(now)
                .byRule(new AssignmentPolicy.RoutingCriteria(
                        "lighting", DEMO.ofKind(Place.Kind.COMPOUND).get(0).id(), false))
                .orElseThrow()
                .assignment();
        return ticket(TicketStatus.DISPATCHED, assignment, null, null);
    }

    static Ticket acceptedAt(Instant now) {
        return LIFE.apply(
                dispatchedAt(now), TicketCommand.of(TicketAction.ACCEPT, Actor.staff(new StaffId(5)), ""), now);
    }

    /** Returns a sample ticket with the given status. */
    public static Ticket standing(TicketStatus status, StaffId assignee) {
        Instant now = at("2026-11-23T09:00");
        Assignment assignment = dispatchedAt(now).assignment().withAssignee(assignee);
        return switch (status) {
            case OPENED, DISPATCHED, ACCEPTED, IN_PROGRESS -> ticket(status, assignment, null, null);
            case WAITING -> ticket(status, assignment, null, new OnHold(OnHold.Reason.PARTS, now));
            case RESOLVED -> ticket(status, DEADLINES.resolved(assignment, now), Resolution.FIXED, null);
            case CLOSED -> ticket(status, DEADLINES.closed(assignment, true, now), Resolution.FIXED, null);
            case WITHDRAWN, MERGED -> ticket(status, DEADLINES.closed(assignment, false, now), null, null);
        };
    }

    /** Builds a command with all the data that the service would supply for the action. */
    static TicketCommand complete(TicketAction action, Actor actor, Ticket ticket) {
        Instant now = at("2026-11-23T09:00");
        TicketCommand command = action == TicketAction.WAIT
                ? TicketCommand.hold(actor, OnHold.Reason.PARTS, at("2026-11-27T18:00"), "")
                : TicketCommand.of(action, actor, "");
        return switch (action) {
            case DISPATCH, DECLINE, ESCALATE, REOPEN, RESTORE, UNMERGE ->
                command.withAssignment(dispatching(now).manual(ticket, null, null));
            case OVERDUE -> command.withAssignment(dispatching(now).restartDeadlines(ticket));
            default -> command;
        };
    }

    /** Asserts the invariants that hold for a ticket in any status. */
    static void keepsItsPromises(Ticket ticket) {
        Assignment assignment = ticket.assignment();
        boolean ended = Set.of(TicketStatus.CLOSED, TicketStatus.WITHDRAWN, TicketStatus.MERGED)
                .contains(ticket.status());
        assertThat(assignment.office()).as("somebody answers for it").isNotBlank();
        assertThat(assignment.dueAt() == null)
                .as("there is a next deadline unless it has ended")
                .isEqualTo(ended);
        assertThat(assignment.resolveBy() != null)
                .as("open ones are to be resolved")
                .isEqualTo(ticket.status().isOpen());
        assertThat(ticket.outcome() != null)
                .as("what is resolved has an outcome")
                .isEqualTo(ticket.status() == TicketStatus.RESOLVED || ticket.status() == TicketStatus.CLOSED);
        assertThat(ticket.waiting() != null)
                .as("what waits, waits for something")
                .isEqualTo(ticket.status() == TicketStatus.WAITING);
        if (Set.of(TicketStatus.ACCEPTED, TicketStatus.IN_PROGRESS, TicketStatus.WAITING)
                .contains(ticket.status())) {
            assertThat(assignment.assignee())
                    .as("what is accepted is somebody's")
                    .isNotNull();
        }
        if (assignment.remindAt() != null && assignment.dueAt() != null) {
            assertThat(assignment.remindAt()).isBeforeOrEqualTo(Objects.requireNonNull(assignment.dueAt()));
        }
    }

    private static Ticket ticket(
            TicketStatus status, Assignment assignment, @Nullable Resolution resolution, @Nullable OnHold onHold) {
        Instant noon = Instant.parse("2026-11-23T00:00:00Z");
        return new Ticket(
                new TicketId(1),
                new TicketNumber(1010),
                new ResidentId(1),
                "lighting",
                "照明报修",
                "楼道灯坏了",
                "楼道灯坏了",
                "",
                null,
                "3号楼2单元",
                ParkingDetails.NONE,
                false,
                status,
                assignment,
                resolution,
                onHold,
                Labels.NONE,
                null,
                null,
                null,
                2,
                noon,
                noon,
                null,
                false);
    }
}
