package org.bandeng.data;

import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Runs work at a given time, once, also across restarts and instances. A job that fails is retried a minute later. */
@Component
@RequiredArgsConstructor
@Slf4j
public class JobScheduler {

    private static final Write<Job> SCHEDULE = Write.change(Job.class, """
            insert into job (name, subject_id, due_at) select name, subject_id, due_at from given
            on conflict (name, subject_id) do update set due_at = excluded.due_at""");

    private final Sql sql;
    private final ObjectProvider<JobHandler> handlers;
    private final TransactionalOperator transaction;
    private final Clock clock;

    private record Job(String name, long subjectId, Instant dueAt) {}
    /** Schedules a job in the caller's transaction. It replaces the job with the same name and subject. */
    public Mono<Void> schedule(String name, long subjectId, Instant dueAt) {
        return sql.execute("""
                insert into job (name, subject_id, due_at) values ($1, $2, $3)
                on conflict (name, subject_id) do update set due_at = excluded.due_at""", name, subjectId, dueAt);
    }

    /** Schedules a job with the other writes of a turn, which saves round trips. Turns share that statement, so the subject must be the sender's alone. */
    public Mono<Void> scheduleWithTurn(String name, long subjectId, Instant dueAt) {
        return sql.write(SCHEDULE, new Job(name, subjectId, dueAt));
    }

    /** Makes a job due by the given time at the latest, in the caller's transaction. */
    public Mono<Void> bringForward(String name, long subjectId, Instant latest) {
        return sql.execute(
                "update job set due_at = least(due_at, $3) where name = $1 and subject_id = $2",
                name,
                subjectId,
                latest);
    }

    /** Drops a job in the caller's transaction, if there is one. */
    public Mono<Void> cancel(String name, long subjectId) {
        return sql.execute("delete from job where name = $1 and subject_id = $2", name, subjectId);
    }

    /** Locks a job until the caller's transaction ends. Call it before you lock what the job locks, or the two can deadlock. */
    public Mono<Void> lock(String name, long subjectId) {
        return sql.execute("update job set due_at = due_at where name = $1 and subject_id = $2", name, subjectId);
    }

    @DueJob
    Mono<Void> runDue() {
        return Mono.defer(this::claim)
                .delayUntil(this::run)
                .hasElement()
                .repeat()
                .takeWhile(found -> found)
                .then();
    }

    private Mono<Job> claim() {
        return sql.queryFirst(Job.class, """
                update job set due_at = $1 + interval '1 minute' where (name, subject_id) =
                    (select name, subject_id from job where due_at <= $1 order by due_at limit 1 for update skip locked)
                returning *""", clock.instant());
    }

    private Mono<Void> run(Job job) {
        return sql.queryFirst(
                        Job.class,
                        "delete from job where name = $1 and subject_id = $2 and due_at = $3 returning *",
                        job.name,
                        job.subjectId,
                        job.dueAt)
                .flatMap(owned -> handlers.stream()
                        .map(handler -> handler.jobs().get(job.name))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow()
                        .apply(job.subjectId))
                .as(transaction::transactional)
                .doOnError(problem -> log.warn("{} failed, trying again", job, problem))
                .onErrorComplete();
    }
}
