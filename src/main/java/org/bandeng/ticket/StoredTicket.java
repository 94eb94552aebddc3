package org.bandeng.ticket;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lombok.With;
import org.jspecify.annotations.Nullable;

/**
 * A ticket with all that its next change and the reply to it need, as one query reads it.
 *
 * @param lateSince the first deadline that it had missed at its last change
 * @param last its latest event; null if it has none yet
 * @param rowVersion changes with every update of its row, also with those that are no event; empty if it is not stored yet
 */
public record StoredTicket(
        Ticket ticket,
        @Nullable Instant lateSince,
        @With List<Long> followers,
        @Nullable LastEvent last,
        String rowVersion) {

    /** Selects from the ticket {@code t}. The caller adds the condition. */
    public static final String SELECT = "select " + TicketRepository.COLUMNS + """
            , late_since, t.xmin::text as row_version, e.*,
            array(select f.resident_id from ticket_follower f where f.ticket_id = t.id order by joined_at) as followers
            from ticket t left join lateral (
                select type as last_action, actor as actor_kind, staff_id as actor_staff, cause as last_cause,
                       note as last_note, private as last_is_private
                from ticket_event where ticket_id = t.id and version = t.version) e on true
            """;

    /** A {@link TicketEvent} without its ticket. */
    public record LastEvent(
            TicketAction action, Actor actor, @Nullable ChangeReason cause, String note, boolean isPrivate) {}

    Optional<TicketEvent> lastEvent() {
        return Optional.ofNullable(last)
                .map(event -> new TicketEvent(
                        0, event.action, event.actor, ticket, event.cause, event.note, event.isPrivate));
    }

    StoredTicket after(TicketEvent event) {
        LastEvent next = new LastEvent(event.action(), event.actor(), event.cause(), event.note(), event.isPrivate());
        return new StoredTicket(event.ticket(), firstMissed(event.at()), followers, next, rowVersion);
    }

    /** The same rule as the SQL function {@code first_missed}. */
    @Nullable Instant firstMissed(Instant now) {
        Instant due = ticket.dueAt();
        boolean running = ticket.status().isOpen() && ticket.status() != TicketStatus.WAITING;
        return lateSince == null && running && due != null && !due.isAfter(now) ? due : lateSince;
    }
}
