package org.bandeng.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Decides how many of the five customer-service messages a message must leave, so that a ticket's result gets one. */
@Repository
@RequiredArgsConstructor
class QuotaReserve {

    /** For the acceptance, a visit and the result. */
    private static final int LEFT_BY_ANNOUNCEMENTS = 3;

    /** For the acceptance or the words that go with a picture, and the result. */
    private static final int LEFT_BY_PICTURES_AND_OUTAGES = 2;

    /** These ask nothing, so no answer renews the quota. They leave one message for the result. */
    private static final Set<String> PROGRESS = Set.of("in-progress", "progress");

    private final Sql sql;
    private final Clock clock;
    private final ObjectProvider<TicketNoticeReview> tickets;

    Mono<Integer> of(PendingMessage message, QuotaStatus quota) {
        int usual = message.priority().reserve();
        int wanted = lasts(quota) ? leftBy(message) : 0;
        boolean scarce = quota.serviceLeft() <= wanted;
        if (message.urgent() || quota.serviceLeft() <= usual || !(scarce || message.late())) {
            return Mono.just(usual);
        }
        return (scarce ? tickets.getObject().awaitsResult(message.resident()) : Mono.just(false))
                .flatMap(awaits -> awaits ? Mono.just(wanted) : aheadOf(message))
                .map(reserve -> Math.max(usual, reserve));
    }

    private static int leftBy(PendingMessage message) {
        if (message.unasked()) {
            return LEFT_BY_ANNOUNCEMENTS;
        }
        if (PROGRESS.contains(message.notice())) {
            return 1;
        }
        return message.media() != null || message.notice().startsWith("outage-") ? LEFT_BY_PICTURES_AND_OUTAGES : 0;
    }

    /** What a tap allows lapses after a minute, so it cannot be kept for a result. */
    private boolean lasts(QuotaStatus quota) {
        Instant until = quota.serviceUntil();
        return until != null && until.isAfter(clock.instant().plus(MessagingWindow.TAP.window()));
    }

    /** Counts the later messages that matter more: results, and for a picture all texts. */
    private Mono<Integer> aheadOf(PendingMessage message) {
        if (message.choices().keySet().stream().anyMatch(id -> id.startsWith("rate:"))) {
            return Mono.just(0);
        }
        return sql.queryFirst(Integer.class, """
                select count(*)::int from delivery d join message m on m.id = d.message_id
                where d.resident_id = $1 and d.message_id > $2 and d.status in ('pending', 'sending')
                  and (m.notice in ('resolved', 'explained') or $3 and m.media_id is null and not d.unasked)""", message.resident(), message.messageId(), message.media() != null);
    }
}
