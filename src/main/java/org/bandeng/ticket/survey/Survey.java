package org.bandeng.ticket.survey;

import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;

/**
 * A satisfaction survey sent to one resident.
 *
 * @param score 1 to 5; null if unanswered
 * @param comment the resident's free text, or null
 * @param resolver the person whose resolution it asks about, or null
 */
public record Survey(
        long id,
        TicketNumber ticket,
        Instant askedAt,
        @Nullable Integer score,
        @Nullable String comment,
        @Nullable StaffId resolver) {}
