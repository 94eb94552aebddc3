package org.bandeng.account;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.StaffId;
import org.bandeng.data.Coded;
import org.bandeng.data.RetentionPeriod;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Repository;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Records logins, reads and exports of personal data, and configuration changes. Ticket changes are in the ticket's own
 * history.
 */
@Repository
@Slf4j
public class AuditLog {

    private static final int MAX_TEXT_LENGTH = 300;

    /** Repeated views of a page within this time, including automatic reloads, count as one. */
    private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(10);

    private final Sql sql;
    private final Clock clock;
    private final RetentionPeriod kept;

    public AuditLog(Sql sql, Clock clock, @Value("${bandeng.audit.kept}") Duration kept) {
        this.sql = sql;
        this.clock = clock;
        this.kept = RetentionPeriod.of("bandeng.audit.kept", kept);
    }

    /** The audited actions. */
    public enum Action implements Coded {
        LOGIN,
        LOGIN_FAILED,
        /** The page of a ticket was opened; the subject is its number. */
        READ_TICKET,
        /** A resident's conversation was opened; the subject is the resident id. */
        READ_RESIDENT,
        /** A picture, voice message or video was opened; the subject is the media id. */
        READ_MEDIUM,
        /** A file was exported; the subject is its name and the detail is the query. */
        EXPORT,
        /** The households of a building were listed; the subject is the place id. */
        READ_BUILDING,
        /** A household was opened; the subject is the flat id. */
        READ_FLAT,
        /** Flats, the register or a confirmation were changed. The entry names the flat, not the person. */
        HOUSEHOLDS,
        /** The owner of a car was asked to move it; the subject is the number of the ticket. */
        MOVE_CAR,
        /** The list of care recipients was opened. */
        READ_CARE,
        /** A care recipient was added, changed or deleted. The entry does not name the person. */
        CARE,
        /** The reading of a message was corrected; the subject is the resident id, the detail the message and the command. */
        CORRECTION,
        /** A contact card was saved; the subject is the resident id. The detail names the changed fields, not their values. */
        CONTACT,
        /** A conversation was taken out of the queue, which may leave no message; the subject is the resident id. */
        DONE,
        /** A resident was erased on request; the subject is the resident id. */
        ERASURE,
        /** An announcement was sent or stopped; the detail names its places. */
        ANNOUNCEMENT,
        /** An outage was announced, changed or ended. */
        OUTAGE,
        /** An event, a duty list or works were added or changed. */
        ACTIVITY,
        /** A topic, its meeting or its poll was added or changed. */
        TOPIC,
        /** The list of volunteers was changed, or volunteers were called. */
        VOLUNTEERS,
        /** Accounts or permissions were changed. */
        STAFF,
        /** Places, people or area roles were changed. */
        DIRECTORY,
        /** Dialog scripts or other files in their folder were changed. */
        DIALOGS,
        /** A document was added, replaced or deleted; the detail is its title. */
        DOCUMENTS,
        /** A language model was asked for a draft or a summary; the subject is the resident id. */
        ASSISTANT,
        /** The official account's menu, templates or QR codes were changed. */
        WECHAT,
        /** Something was set in the set-up guide. The detail names no secret. */
        SETUP,
        /** A list was read through the API; the subject is its path, the detail names the token. */
        READ_API,
        /** Something was changed through the API; the subject is the path, the detail names the token and the ticket. */
        API_CHANGE,
        /** A token or a webhook was made, tried or ended. The detail names no secret. */
        API_ACCESS,
        /** Access to a page or form was denied; the subject is its path. */
        REFUSED,
        /** Somebody changed their own password or second factor. */
        ACCOUNT;

        /** Returns whether the action is read-only. */
        public boolean isReading() {
            return this == READ_TICKET
                    || this == READ_RESIDENT
                    || this == READ_MEDIUM
                    || this == READ_BUILDING
                    || this == READ_FLAT
                    || this == READ_CARE
                    || this == READ_API
                    || this == EXPORT;
        }
    }

    /**
     * An audit log entry.
     *
     * @param staff who acted; null if unknown
     * @param subject the target of the action
     * @param address the client's IP address
     */
    public record Entry(
            long id,
            Instant at,
            @Nullable StaffId staff,
            Action action,
            String subject,
            String detail,
            String address) {}

    private static final String DETAIL_ATTRIBUTE = AuditLog.class.getName() + ".told";
    private static final String PENDING_ATTRIBUTE = AuditLog.class.getName() + ".pending";

    /** Sets the detail, such as a form's target and previous values, of the entry that is written when the request completes. */
    public static void setDetail(ServerWebExchange exchange, String detail) {
        exchange.getAttributes().put(DETAIL_ATTRIBUTE, detail);
    }

    public static String detailOf(ServerWebExchange exchange) {
        return exchange.getAttributeOrDefault(DETAIL_ATTRIBUTE, "");
    }

    /** Holds back the entry of a form until {@link #writePending}. */
    public static void setPending(ServerWebExchange exchange, Mono<Void> write) {
        exchange.getAttributes().put(PENDING_ATTRIBUTE, write);
    }

    /** Writes the entry of a form, at most once. A controller calls it if more work follows the stored change. */
    public static Mono<Void> writePending(ServerWebExchange exchange) {
        return Mono.defer(() -> exchange.getAttributes().remove(PENDING_ATTRIBUTE) instanceof Mono<?> write
                ? write.then()
                : Mono.empty());
    }

    /** Records that the current user was denied access. */
    public Mono<Void> recordAccessDenied(ServerWebExchange exchange) {
        return StaffUser.current()
                .flatMap(user -> record(
                        Action.REFUSED,
                        user,
                        exchange.getRequest().getPath().value(),
                        exchange.getRequest().getMethod().name(),
                        LoginManager.addressOf(exchange)));
    }

    public Mono<Void> record(Action action, @Nullable StaffUser user, String subject, String address) {
        return record(action, user, subject, "", address);
    }

    /** Records what a colleague has done in WeChat, whose address we do not learn. */
    public Mono<Void> recordFromChat(Action action, StaffId staff, String subject) {
        return write(action, staff, subject, "", "");
    }

    /** Records what an account has done without a login, such as through the API. */
    public Mono<Void> record(Action action, StaffId staff, String subject, String detail, ServerWebExchange exchange) {
        return write(action, staff, subject, detail, LoginManager.addressOf(exchange));
    }

    public Mono<Void> record(Action action, @Nullable StaffUser user, String subject, String detail, String address) {
        return write(action, user == null ? null : user.id(), subject, detail, address);
    }

    /**
     * Writes an entry. A failure goes to the application log and does not block the user. Only an export fails if its entry
     * cannot be written.
     */
    private Mono<Void> write(Action action, @Nullable StaffId staff, String subject, String detail, String address) {
        return sql.execute(
                        """
                        insert into audit_entry (at, staff_id, action, subject, detail, address)
                        select :now, nullif(:staff, 0), :action, :subject, :detail, :address
                        where (:action not like 'read-%' and :action <> 'refused') or not exists (
                            select 1 from audit_entry where staff_id = :staff and action = :action and subject = :subject and at > :since)""",
                        new SqlParameters()
                                .with("now", clock.instant())
                                .with("since", clock.instant().minus(DEDUPLICATION_WINDOW))
                                .with("staff", staff == null ? 0L : staff.value())
                                .with("action", action.code())
                                .with("subject", sanitize(subject))
                                .with("detail", sanitize(detail))
                                .with("address", address))
                .onErrorResume(problem -> {
                    log.error("Not in the audit log: {} {} by {}", action, subject, staff, problem);
                    return action == Action.EXPORT ? Mono.error(problem) : Mono.empty();
                });
    }

    private static String sanitize(String text) {
        return Excerpt.start(text, MAX_TEXT_LENGTH);
    }

    /**
     * Returns the latest entries.
     *
     * @param staff a staff id; 0 for any
     * @param action null for any
     * @param before returns only entries older than this id; 0 starts at the newest
     */
    public Flux<Entry> latest(long staff, @Nullable Action action, long before, int limit) {
        return sql.query(Entry.class, """
                        select id, at, staff_id, action, subject, detail, address from audit_entry
                        where ($1 = 0 or staff_id = $1) and ($2 = '' or action = $2)
                          and ($3 = 0 or id < $3)
                        order by id desc limit $4""", staff, action == null ? "" : action.code(), before, limit);
    }

    /** Returns an account's password changes and second-factor removals, made by anyone, newest first. */
    public Flux<Entry> credentialChanges(StaffId staff, Instant since) {
        return sql.query(
                Entry.class, """
                        select id, at, staff_id, action, subject, detail, address from audit_entry
                        where at >= $1 and detail not like 'refused: %' and (
                            action = 'staff' and subject in ($2, $3)
                            or action = 'account' and staff_id = $4 and subject in ('', 'second-factor/end'))
                        order by id desc""", since, staff.value() + "/password", staff.value() + "/second-factor/end", staff);
    }

    /** Returns the retention period of entries. */
    public RetentionPeriod retention() {
        return kept;
    }

    /** Returns the action with this code; null if there is none. */
    public static @Nullable Action action(String code) {
        return Coded.find(Action.class, code).orElse(null);
    }

    /** Deletes entries older than the retention period. */
    @Scheduled(fixedDelay = 6, initialDelay = 1, timeUnit = TimeUnit.HOURS)
    Mono<Void> deleteExpired() {
        return Mono.defer(() -> Mono.justOrEmpty(kept.cutoff(clock.instant())))
                .flatMap(cutoff -> sql.execute("delete from audit_entry where at < $1", cutoff));
    }
}
