package org.bandeng.api.open311;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.publishing.FixedDialogs;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenDataMapperTest {

    private static final OpenDataMapper MAPPER = new OpenDataMapper(
            FixedDialogs.withNotices(),
            new Open311Properties(Set.of(), Set.of()),
            Clock.fixed(SampleTown.at("11-23 10:00"), SampleTown.ZONE));

    @ParameterizedTest
    @CsvSource({"WAITING, open, 等待中", "RESOLVED, closed, 已办结", "WITHDRAWN, closed, 已撤回", "MERGED, closed, 已并入另一单"})
    void thePublicSeesATicketAsOpenOnlyWhileItNeedsWork(TicketStatus status, String shown, String notes) {
        assertThat(row(status, false)).containsEntry("status", shown).containsEntry("status_notes", notes);
    }

    @ParameterizedTest
    @CsvSource({
        "description, 噪音扰民，幸福里3号楼, 噪音扰民",
        "address, 幸福里3号楼, ",
        "address_id, 2, ",
        "requested_datetime, 2026-11-23T09:00:00+08:00, 2026-11-23T00:00:00+08:00",
        "updated_datetime, 2026-11-23T09:00:00+08:00, 2026-11-23T00:00:00+08:00",
        "expected_datetime, 2026-11-24T07:30:00+08:00, 2026-11-24T00:00:00+08:00"
    })
    void anEmergencyIsPublishedWithoutItsBuildingAndHour(String field, String ordinary, String emergency) {
        assertThat(row(TicketStatus.DISPATCHED, false)).containsEntry(field, ordinary);
        assertThat(row(TicketStatus.DISPATCHED, true)).containsEntry(field, emergency);
    }

    @Test
    void positionsArePublishedInWgs84() {
        Assignment assignment = new Assignment(Level.COMPOUND, "幸福物业", null, null, null, null);
        Ticket ticket = SampleTown.complaint(TicketStatus.DISPATCHED, assignment, false);
        Position gcj02 = new Position(116.4102445, 39.9164043);
        Place gate = new Place(ticket.place(), null, Place.Kind.SPOT, "东门", "东门", List.of(), gcj02, null, "");

        assertThat(MAPPER.row(ticket, new PlaceDirectory(List.of(gate))))
                .containsEntry("long", 116.404)
                .containsEntry("lat", 39.915);
    }

    private static Map<String, Object> row(TicketStatus status, boolean urgent) {
        Assignment assignment = new Assignment(Level.COMPOUND, "幸福物业", null, null, null, SampleTown.at("11-24 07:30"));
        return MAPPER.row(SampleTown.complaint(status, assignment, urgent), SampleTown.DIRECTORY);
    }
}
