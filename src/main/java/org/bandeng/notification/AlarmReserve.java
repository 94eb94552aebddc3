package org.bandeng.notification;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Sql;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Keeps the last of a colleague's five customer-service messages for a new alarm, unless a template can bring them one. */
@Repository
@RequiredArgsConstructor
class AlarmReserve {

    private static final List<String> CALLS = List.of("work-offered", "work-unassigned");

    /** Its reader has just accepted the alarm. */
    private static final String DETAILS = "work-details";

    /** The words behind an unanswered question about danger. Most of them turn out to be no emergency. */
    private static final String DOUBT = "work-danger-unanswered";

    private final StaffRepository staff;
    private final MessageQuota quota;
    private final NoticeTemplates templates;
    private final ObjectProvider<TicketNoticeReview> tickets;
    private final Sql sql;

    /** Returns whether the message must leave the last one; empty if its recipient needs no reserve. */
    Mono<Boolean> appliesTo(PendingMessage message) {
        return staff.findByResident(message.resident())
                .flatMap(colleague -> quota.statusOf(message.resident()))
                .filter(status -> !CALLS.stream().allMatch(call -> hasTemplate(status, call)))
                .flatMap(status -> message.urgent() && !message.notice().equals(DETAILS) && !isDoubt(message.notice())
                        ? isFollowUp(message)
                        : Mono.just(true));
    }

    /** Returns whether a notice is urgent and new, but no alarm yet. */
    static boolean isDoubt(String notice) {
        return notice.equals(DOUBT);
    }

    private boolean hasTemplate(QuotaStatus status, String notice) {
        return status.open(templates.routesFor(notice)).stream().anyMatch(route -> route.channel() == Channel.TEMPLATE);
    }

    /** An earlier push of the same alarm has arrived or is under way. Without a ticket, that is the same notice with the same number. */
    private Mono<Boolean> isFollowUp(PendingMessage message) {
        return sql.queryFirst(
                        Long.class,
                        "select ticket_id from message where id = $1 and ticket_id is not null",
                        message.messageId())
                .flatMap(tickets.getObject()::startOfAlarm)
                .defaultIfEmpty(0L)
                .flatMap(start -> sql.queryFirst(Boolean.class, """
                        select exists (
                            select 1 from message m join message earlier on earlier.resident_id = m.resident_id and earlier.id < m.id
                                join delivery d on d.message_id = earlier.id
                            where m.id = $1 and d.urgent and d.status in ('pending', 'sending', 'sent')
                                and case when m.ticket_id is not null then earlier.ticket_id = m.ticket_id and earlier.event_id >= $2
                                         else earlier.notice = m.notice and earlier.facts ->> 'number' = m.facts ->> 'number' end)""", message.messageId(), start));
    }
}
