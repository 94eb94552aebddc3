package org.bandeng.notification;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores home visit tasks, the last resort for important messages that WeChat cannot deliver. */
@Repository
@RequiredArgsConstructor
public class HomeVisitTasks {

    private final Sql sql;
    private final Clock clock;

    /** A message to deliver in person. */
    public record Task(long messageId, String text) {}

    /** Returns the open tasks for a resident, oldest first. */
    public Flux<Task> findOpen(ResidentId resident) {
        return sql.query(
                Task.class,
                "select t.message_id, m.content as text from home_visit_task t join message m on m.id = t.message_id where t.resident_id = $1 and t.done_at is null order by m.id",
                resident);
    }

    /** Finds the recipient of a message; empty if the message has no open task. */
    public Mono<ResidentId> residentOf(long messageId) {
        return sql.queryFirst(
                ResidentId.class,
                "select resident_id from home_visit_task where message_id = $1 and done_at is null",
                messageId);
    }

    /** Records that staff delivered the message in person, so that it is no longer sent. */
    public Mono<Void> markDelivered(long messageId, StaffId staff) {
        return sql.execute("""
                        with done as (
                            update home_visit_task set done_at = $1, staff_id = $2
                            where message_id = $3 and done_at is null returning message_id)
                        update delivery d set status = 'sent', sent_at = $1, problem = null
                        from done where d.message_id = done.message_id and d.status in ('held', 'failed', 'unconfirmed', 'pending')""", clock.instant(), staff, messageId);
    }

    Mono<Void> create(PendingMessage message) {
        return sql.execute("""
                        insert into home_visit_task (message_id, resident_id, created_at) values ($1, $2, $3)
                        on conflict (message_id) do update set done_at = null where home_visit_task.staff_id is null""", message.messageId(), message.resident(), clock.instant());
    }

    /** Closes the task because the message was delivered after all. */
    Mono<Void> close(PendingMessage message) {
        return sql.execute(
                "update home_visit_task set done_at = $1 where message_id = $2 and done_at is null",
                clock.instant(),
                message.messageId());
    }
}
