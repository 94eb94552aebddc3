package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.notification.broadcast.BusyResidents;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Keeps invitations away from a resident who has just reported an emergency. */
@Repository
@RequiredArgsConstructor
class RecentEmergencies implements BusyResidents {

    private static final Duration RECENT = Duration.ofDays(1);

    private final Sql sql;
    private final Clock clock;

    @Override
    public Mono<Boolean> isBusy(ResidentId resident) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from ticket where resident_id = $1 and urgent and open and opened_at > $2)",
                resident,
                clock.instant().minus(RECENT));
    }
}
