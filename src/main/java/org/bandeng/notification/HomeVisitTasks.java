package org.bandeng.notification;

import java.time.Clock;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The last plan: important messages that WeChat does not let through, for which somebody must knock on the door. */
@Repository
public class HomeVisitTasks {

    private final Sql sql;
    private final Clock clock;

    HomeVisitTasks(Sql sql, Clock clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /** A message to be told at the door. */
    public record Task(long messageId, String text) {}

    /** Returns what a resident must still be told, oldest first. */
    public Flux<Task> open(ResidentId resident) {
        return sql.query(
                Task.class,
                "select t.message_id, m.content as text from doorstep_task t join message m on m.id = t.message_id where t.resident_id = $1 and t.done_at is null order by m.id",
                resident);
    }

    /** Whom a message that is to be told is for; empty: it is not to be told at the door. */
    public Mono<ResidentId> residentOf(long messageId) {
        return sql.queryFirst(
                ResidentId.class,
                "select resident_id from doorstep_task where message_id = $1 and done_at is null",
                messageId);
    }

    /** Somebody went and told it; it is not sent any more. */
    public Mono<Void> told(long messageId, StaffId staff) {
        return sql.execute("""
                        with done as (
                            update doorstep_task set done_at = $1, staff_id = $2
                            where message_id = $3 and done_at is null returning message_id)
                        update delivery d set status = 'sent', sent_at = $1, problem = null
                        from done where d.message_id = done.message_id and d.status in ('held', 'failed', 'unconfirmed', 'pending')""", clock.instant(), staff, messageId);
    }

    Mono<Void> needed(PendingMessage message) {
        return sql.execute("""
                        insert into doorstep_task (message_id, resident_id, created_at) values ($1, $2, $3)
                        on conflict (message_id) do update set done_at = null where doorstep_task.staff_id is null""", message.messageId(), message.resident(), clock.instant());
    }

    /** It reached the resident after all. */
    Mono<Void> noLongerNeeded(PendingMessage message) {
        return sql.execute(
                "update doorstep_task set done_at = $1 where message_id = $2 and done_at is null",
                clock.instant(),
                message.messageId());
    }
}
