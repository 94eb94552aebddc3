package org.bandeng.ticket.parking;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the requests to move a car. */
@Repository
@RequiredArgsConstructor
class MoveRequestRepository implements PersonalDataStore {

    /** An owner needs this long to come down, and is not asked again in the same way before. */
    static final Duration PAUSE = Duration.ofMinutes(5);

    private static final String COLUMNS = " id, ticket_id, plate, staff_id, state, at ";

    private final Sql sql;
    private final Clock clock;

    /** Replaces the car's request by one with a new id; empty if the owner has just been asked. */
    Mono<MoveRequest> start(Ticket ticket, String plate, StaffId staff, MoveRequest.State state) {
        Instant now = clock.instant();
        return sql.queryFirst(
                MoveRequest.class,
                """
                insert into move_request as r (ticket_id, reporter_id, plate, staff_id, state, at) values ($1, $2, $3, $4, $5, $6)
                on conflict (ticket_id, plate) do update set id = default, staff_id = $4, state = $5, at = $6
                    where r.at < $7 or r.state = 'unreached' or $5 = 'called' and r.state <> 'called'
                returning""" + COLUMNS,
                ticket.id(),
                ticket.resident(),
                plate,
                staff,
                state.code(),
                now,
                now.minus(PAUSE));
    }

    Mono<MoveRequest> find(long id) {
        return sql.queryFirst(MoveRequest.class, "select" + COLUMNS + "from move_request where id = $1", id);
    }

    Mono<MoveRequest> find(TicketId ticket, String plate) {
        return sql.queryFirst(
                MoveRequest.class,
                "select" + COLUMNS + "from move_request where ticket_id = $1 and plate = $2",
                ticket,
                plate);
    }

    /** Returns the staff who wait for an owner's answer. */
    Flux<StaffId> askers(TicketId ticket) {
        return sql.query(Long.class, "select distinct staff_id from move_request where ticket_id = $1", ticket)
                .map(StaffId::new);
    }

    /** Returns whether the request still exists and had another state. */
    Mono<Boolean> change(long id, MoveRequest.State state) {
        return sql.update("update move_request set state = $2 where id = $1 and state <> $2", id, state.code())
                .map(rows -> rows > 0);
    }

    Mono<Void> delete(long id) {
        return sql.execute("delete from move_request where id = $1", id);
    }

    @Override
    public Mono<Void> erase(long residentId) {
        return sql.execute("delete from move_request where reporter_id = $1", residentId);
    }
}
