package org.bandeng.notification;

import io.r2dbc.spi.Readable;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.ResidentId;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** The ledger of what the platform allows towards each resident. */
@Repository
public class MessageQuota {

    /** Notes that a resident did something that opens a window; to be formatted with where the values come from. */
    public static final String OPEN_WINDOW = """
            insert into service_window (resident_id, kind, until, remaining) %s
            on conflict (resident_id, kind) do update set
                remaining = case when excluded.until >= service_window.until then excluded.remaining
                    else service_window.remaining end,
                until = greatest(excluded.until, service_window.until)""";

    private final DatabaseClient database;
    private final Clock clock;

    MessageQuota(DatabaseClient database, Clock clock) {
        this.database = database;
        this.clock = clock;
    }

    /** How the resident can be reached now. */
    public Mono<QuotaStatus> of(ResidentId resident) {
        return database.sql("""
                        select r.followed, w.remaining, w.until, c.template_id, c.remaining as subscriptions, c.refused
                        from resident r
                        cross join (
                            select coalesce(max(remaining), 0)::int as remaining,
                                coalesce(max(until) filter (where remaining > 0), max(until)) as until
                            from service_window where resident_id = :id and until > :now) w
                        left join template_consent c on c.resident_id = r.id
                        where r.id = :id""")
                .bind("id", resident.value())
                .bind("now", Instant.now(clock))
                .map(MessageQuota::status)
                .all()
                .reduce(QuotaStatus::and)
                .defaultIfEmpty(new QuotaStatus(false, 0, null, Map.of(), Set.of()));
    }

    /** A row has one template; null: the resident was asked about none. */
    private static QuotaStatus status(Readable row) {
        String template = row.get("template_id", String.class);
        return new QuotaStatus(
                row.get("followed", Boolean.class),
                row.get("remaining", Integer.class),
                row.get("until", Instant.class),
                template == null ? Map.of() : Map.of(template, row.get("subscriptions", Integer.class)),
                template != null && row.get("refused", Boolean.class) ? Set.of(template) : Set.of());
    }

    /** The resident did something that opens a window. */
    Mono<Void> interacted(ResidentId resident, MessagingWindow messagingWindow, Instant at) {
        if (messagingWindow == MessagingWindow.NONE) {
            return Mono.empty();
        }
        return database.sql(OPEN_WINDOW.formatted("values (:id, :kind, :until, :remaining)"))
                .bind("id", resident.value())
                .bind("kind", messagingWindow.stored())
                .bind("until", at.plus(messagingWindow.window()))
                .bind("remaining", messagingWindow.messages())
                .then();
    }

    /** The resident agreed to one more message with a template, or wants none. */
    public Mono<Void> consented(ResidentId resident, String templateId, boolean accepted) {
        return database.sql("""
                        insert into template_consent (resident_id, template_id, remaining, refused)
                        values (:id, :template, case when :accepted then 1 else 0 end, not :accepted)
                        on conflict (resident_id, template_id) do update set refused = excluded.refused,
                            remaining = case when :accepted then template_consent.remaining + 1 else 0 end""")
                .bind("id", resident.value())
                .bind("template", templateId)
                .bind("accepted", accepted)
                .then();
    }

    /**
     * Uses up one message of a way before it is tried: whatever happens then, never more is sent than is allowed.
     *
     * @return false if nothing is left
     */
    Mono<Boolean> take(ResidentId resident, DeliveryRoute route) {
        return switch (route.channel()) {
            case SERVICE ->
                change(
                        resident,
                        "update service_window set remaining = remaining - 1 where resident_id = :id and until > :now and remaining > 0",
                        Map.of("now", Instant.now(clock)));
            case SUBSCRIBE ->
                change(
                        resident,
                        "update template_consent set remaining = remaining - 1 where resident_id = :id and template_id = :template and remaining > 0",
                        Map.of("template", route.templateId()));
            case TEMPLATE, PASSIVE -> Mono.just(true);
        };
    }

    /** The platform certainly did not take the message, so it did not count. */
    Mono<Boolean> giveBack(ResidentId resident, DeliveryRoute route) {
        return switch (route.channel()) {
            case SERVICE ->
                change(
                        resident,
                        """
                    update service_window set remaining = remaining + 1 where resident_id = :id and until > :now
                        and remaining < case kind when 'message' then %d else %d end""".formatted(MessagingWindow.MESSAGE.messages(), MessagingWindow.TAP.messages()),
                        Map.of("now", Instant.now(clock)));
            case SUBSCRIBE ->
                change(
                        resident,
                        "update template_consent set remaining = remaining + 1 where resident_id = :id and template_id = :template",
                        Map.of("template", route.templateId()));
            case TEMPLATE, PASSIVE -> Mono.just(true);
        };
    }

    /** The platform says that nothing goes this way; it knows better than the ledger. */
    Mono<Boolean> closed(ResidentId resident, DeliveryRoute route, Closed why) {
        return switch (why) {
            case UNFOLLOWED -> change(resident, "update resident set followed = false where id = :id", Map.of());
            case USED_UP ->
                route.channel() == Channel.SERVICE
                        ? change(resident, "update service_window set remaining = 0 where resident_id = :id", Map.of())
                        : consented(resident, route.templateId(), false).thenReturn(true);
            case WINDOW ->
                change(
                        resident,
                        "update service_window set until = :now, remaining = 0 where resident_id = :id",
                        Map.of("now", Instant.now(clock)));
            case REFUSED ->
                route.templateId().isEmpty()
                        ? change(resident, "update service_window set remaining = 0 where resident_id = :id", Map.of())
                        : consented(resident, route.templateId(), false).thenReturn(true);
        };
    }

    private Mono<Boolean> change(ResidentId resident, String sql, Map<String, Object> values) {
        DatabaseClient.GenericExecuteSpec statement = database.sql(sql).bind("id", resident.value());
        for (Map.Entry<String, Object> value : values.entrySet()) {
            statement = statement.bind(value.getKey(), value.getValue());
        }
        return statement.fetch().rowsUpdated().map(rows -> rows > 0);
    }

    /** Why nothing goes a way to a resident. */
    public enum Closed {
        /** They do not follow the account. */
        UNFOLLOWED,
        /** The time since their last interaction is over. */
        WINDOW,
        /** The count is used up. */
        USED_UP,
        /** They do not want it. */
        REFUSED
    }
}
