package org.bandeng.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.data.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Tracks how many messages WeChat allows to each resident. */
@Repository
@RequiredArgsConstructor
public class MessageQuota {

    private static final Write<Window> OPEN_WINDOW = Write.change(Window.class, """
            insert into service_window (resident_id, kind, until, remaining) select resident, kind, until, remaining from given
            on conflict (resident_id, kind) do update set
                remaining = case when excluded.until >= service_window.until then excluded.remaining
                    else service_window.remaining end,
                until = greatest(excluded.until, service_window.until)""");

    private static final Read<Recipients, Row> STATUS = new Read<>(Recipients.class, Row.class, """
            select r.id, r.followed, w.remaining, w.until, c.template_id, c.remaining as subscriptions,
                   coalesce(c.refused and c.refused_at > given.refused_since, false) as refused, coalesce(not c.refused, false) as agreed
            from resident r
            cross join lateral (
                select coalesce(max(remaining), 0)::int as remaining,
                       coalesce(max(until) filter (where remaining > 0), max(until)) as until
                from service_window where resident_id = r.id and until > given.at) w
            left join template_consent c on c.resident_id = r.id
            where r.id = any(given.residents::bigint[])""");

    /** WeChat does not report that a resident has lifted a refusal. Only another attempt shows it. */
    private static final Duration REFUSAL_LIFETIME = Duration.ofDays(1);

    private final AccountChannels account;
    private final Sql sql;
    private final Clock clock;

    /** Returns the resident's current quota. */
    public Mono<QuotaStatus> statusOf(ResidentId resident) {
        return UnitOfWork.memory(Remembered.class, Remembered::new)
                .mapNotNull(known -> known.statuses.get(resident))
                .switchIfEmpty(Mono.defer(() -> load(List.of(resident)).mapNotNull(all -> all.get(resident))))
                .defaultIfEmpty(new QuotaStatus(false, 0, null, Map.of(), Set.of()))
                .map(status -> status.limitedTo(account));
    }

    /** Reads with one query the quotas that the caller's unit of work is about to ask for. */
    public Mono<Void> prefetch(List<ResidentId> residents) {
        return UnitOfWork.memory(Remembered.class, Remembered::new)
                .filter(known -> !known.statuses.keySet().containsAll(residents))
                .flatMap(known -> load(residents))
                .then();
    }

    private Mono<Map<ResidentId, QuotaStatus>> load(List<ResidentId> residents) {
        Instant now = clock.instant();
        return UnitOfWork.waiting(OPEN_WINDOW)
                .filter(windows -> windows.stream().anyMatch(window -> residents.contains(window.resident)))
                .flatMap(windows -> UnitOfWork.flush())
                .thenMany(sql.read(STATUS, new Recipients(residents, now, now.minus(REFUSAL_LIFETIME))))
                .collect(Collectors.toMap(Row::id, row -> row.toStatus(account), QuotaStatus::merge))
                .delayUntil(all -> UnitOfWork.memory(Remembered.class, Remembered::new)
                        .doOnNext(known -> known.statuses.putAll(all)));
    }

    private static final class Remembered {
        private final Map<ResidentId, QuotaStatus> statuses = new ConcurrentHashMap<>();
    }

    private record Recipients(List<ResidentId> residents, Instant at, Instant refusedSince) {}

    private record Window(ResidentId resident, String kind, Instant until, int remaining) {}

    /** Maps a row with one template. The template is null if the resident has no consent records. */
    private record Row(
            ResidentId id,
            boolean followed,
            int remaining,
            @Nullable Instant until,
            @Nullable String template,
            int subscriptions,
            boolean refused,
            boolean agreed) {

        /** A lasting consent may have been counted down before its template was known to be lasting. */
        QuotaStatus toStatus(AccountChannels account) {
            boolean lasting = template != null && agreed && account.isLasting(template);
            return new QuotaStatus(
                    followed,
                    remaining,
                    until,
                    template == null ? Map.of() : Map.of(template, lasting ? 1 : subscriptions),
                    template != null && refused ? Set.of(template) : Set.of());
        }
    }

    /** Opens or renews a messaging window after an interaction. */
    public Mono<Void> openWindow(ResidentId resident, MessagingWindow window, Instant at) {
        return window == MessagingWindow.NONE
                ? Mono.empty()
                : sql.write(
                        OPEN_WINDOW, new Window(resident, window.code(), at.plus(window.window()), window.messages()));
    }

    /** Records that the resident accepted one more message with a template, or refused the template. */
    public Mono<Void> recordConsent(ResidentId resident, String templateId, boolean accepted) {
        return sql.execute("""
                        insert into template_consent (resident_id, template_id, remaining, refused, refused_at)
                        values ($1, $2, case when $3 then 1 else 0 end, not $3, $4)
                        on conflict (resident_id, template_id) do update set refused = excluded.refused, refused_at = $4,
                            remaining = case when $3 then template_consent.remaining + 1 else 0 end""", resident, templateId, accepted, clock.instant());
    }

    /** Forgets which templates a resident has refused, because they follow the account anew. */
    public Mono<Void> clearRefusals(ResidentId resident) {
        return sql.execute("update template_consent set refused = false where resident_id = $1 and refused", resident);
    }

    /**
     * Consumes one message of a route's quota before the attempt, so that the quota is never exceeded.
     *
     * @return false if the quota is used up
     */
    Mono<Boolean> consume(ResidentId resident, DeliveryRoute route) {
        return switch (route.channel()) {
            case SERVICE ->
                change(
                        "update service_window set remaining = remaining - 1 where resident_id = $1 and until > $2 and remaining > 0",
                        resident,
                        Instant.now(clock));
            case SUBSCRIBE ->
                change(
                        "update template_consent set remaining = remaining - $3 where resident_id = $1 and template_id = $2 and remaining >= $3",
                        resident,
                        route.templateId(),
                        consentsUsedBy(route));
            case TEMPLATE, PASSIVE, WECOM -> Mono.just(true);
        };
    }

    /**
     * Returns whether so many are left of the five messages that last two days. A tap does not renew them, but what it allows counts
     * against them. In a transaction, the answer holds until its end.
     */
    Mono<Boolean> hasExactly(int left, ResidentId resident) {
        return sql.queryFirst(
                        Boolean.class,
                        "select remaining = $3 from service_window where resident_id = $1 and kind = 'message' and until > $2 for update",
                        resident,
                        clock.instant(),
                        left)
                .defaultIfEmpty(false);
    }

    /** Refunds the quota of a message that WeChat definitely did not accept. */
    Mono<Boolean> refund(ResidentId resident, DeliveryRoute route) {
        return switch (route.channel()) {
            case SERVICE ->
                change(
                        """
                    update service_window set remaining = remaining + 1 where resident_id = $1 and until > $2
                        and remaining < case kind when 'message' then %d else %d end""".formatted(MessagingWindow.MESSAGE.messages(), MessagingWindow.TAP.messages()),
                        resident,
                        Instant.now(clock));
            case SUBSCRIBE ->
                change(
                        "update template_consent set remaining = remaining + $3 where resident_id = $1 and template_id = $2",
                        resident,
                        route.templateId(),
                        consentsUsedBy(route));
            case TEMPLATE, PASSIVE, WECOM -> Mono.just(true);
        };
    }

    /** A lasting consent ends only when the resident refuses the template. */
    private int consentsUsedBy(DeliveryRoute route) {
        return account.isLasting(route.templateId()) ? 0 : 1;
    }

    /** Corrects the stored quota after WeChat has reported a route as closed. */
    Mono<Boolean> markClosed(ResidentId resident, DeliveryRoute route, ClosedReason why) {
        return switch (why) {
            case NO_RIGHT -> Mono.just(false);
            case UNFOLLOWED -> change("update resident set followed = false where id = $1", resident);
            case USED_UP ->
                route.channel() == Channel.SERVICE
                        ? change("update service_window set remaining = 0 where resident_id = $1", resident)
                        : recordConsent(resident, route.templateId(), false).thenReturn(true);
            case WINDOW ->
                change(
                        "update service_window set until = $2, remaining = 0 where resident_id = $1",
                        resident,
                        Instant.now(clock));
            case REFUSED ->
                route.templateId().isEmpty()
                        ? change("update service_window set remaining = 0 where resident_id = $1", resident)
                        : recordConsent(resident, route.templateId(), false).thenReturn(true);
        };
    }

    private Mono<Boolean> change(String statement, Object... parameters) {
        return sql.update(statement, parameters).map(rows -> rows > 0);
    }

    /** The reason why a route to a resident is closed. */
    public enum ClosedReason {
        /** The account may not use the channel. */
        NO_RIGHT,
        /** The resident does not follow the account. */
        UNFOLLOWED,
        /** The messaging window has expired. */
        WINDOW,
        /** The quota is used up. */
        USED_UP,
        /** The resident refuses these messages. */
        REFUSED
    }
}
