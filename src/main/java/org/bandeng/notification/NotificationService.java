package org.bandeng.notification;

import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Sql;
import org.bandeng.notification.staff.StaffMessages;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Notifies individual residents or everybody who lives at a place. Call it in the transaction of the change that it announces. */
@Service
@RequiredArgsConstructor
public class NotificationService {

    private final NoticeSource texts;
    private final Outbox outbox;
    private final MessageQuota quota;
    private final NoticeTemplates templates;
    private final Delivery delivery;
    private final StaffRepository staff;
    private final StaffMessages staffMessages;
    private final Sql sql;
    private final JsonMapper json;

    /** Notifies residents at once. Those without WeChat are left out. */
    public Mono<Void> send(List<ResidentId> residents, Notice notice) {
        return Mono.defer(() -> outbox.putAll(residents, render(notice), false));
    }
    /** Sends a notice whose text the caller has put together. */
    public Mono<Void> send(List<ResidentId> residents, Notification notification) {
        return outbox.putAll(residents, notification, false);
    }

    /** Notifies the residents that a query finds. */
    public Mono<Void> send(Flux<ResidentId> residents, Notice notice) {
        return residents.collectList().flatMap(all -> send(all, notice));
    }
    /** Notifies a colleague, and returns whether WeChat allows the message now. Its delivery can still fail. */
    public Mono<Boolean> sendToStaff(@Nullable StaffId colleague, Notice notice) {
        return find(colleague)
                .flatMap(member -> Mono.justOrEmpty(member.recipient())
                        .delayUntil(recipient -> send(List.of(recipient), addressed(notice, member))))
                .flatMap(recipient -> orElse(
                        staffMessages.usesWeCom(recipient),
                        quota.statusOf(recipient)
                                .map(status -> !status.open(templates.routesFor(notice.name()), notice.reserve())
                                        .isEmpty())))
                .defaultIfEmpty(false);
    }

    private static Notice addressed(Notice notice, StaffMember member) {
        if (member.weCom() == null) {
            return notice;
        }
        Notice own = notice.with(StaffMessages.RECIPIENT, member.id().value());
        return notice.question() == null ? own : own.with(StaffMessages.ASKS, true);
    }

    private static Mono<Boolean> orElse(Mono<Boolean> first, Mono<Boolean> second) {
        return first.filter(yes -> yes).switchIfEmpty(second);
    }
    /** Like {@link #sendToStaff}, but also returns false while WeChat blocks the account's calls. */
    public Mono<Boolean> alertStaff(StaffId colleague, Notice notice) {
        return sendToStaff(colleague, notice)
                .filter(allowed -> allowed)
                .flatMap(allowed -> recipientOf(colleague))
                .flatMap(resident -> canSendNow(resident, notice.name()))
                .defaultIfEmpty(false);
    }
    /** Returns whether the recipient's quota leaves a route that is not blocked. Ask before you promise an alert. */
    public Mono<Boolean> canSendNow(ResidentId recipient, String notice) {
        return orElse(
                quota.statusOf(recipient)
                        .flatMapIterable(status -> usableRoutes(status, notice))
                        .concatMap(delivery::isBlocked)
                        .hasElement(false),
                staffMessages.reachesNow(recipient));
    }

    private List<DeliveryRoute> usableRoutes(QuotaStatus status, String notice) {
        boolean onlyReserveLeft = AlarmReserve.isDoubt(notice) && status.serviceLeft() == 1;
        return status.open(templates.routesFor(notice)).stream()
                .filter(route -> !(onlyReserveLeft && route.equals(DeliveryRoute.SERVICE)))
                .toList();
    }

    /** Returns whether 企业微信 or a template can deliver the notice to a colleague who has not written for 48 hours. */
    public Mono<Boolean> alwaysReaches(StaffId colleague, String notice) {
        return recipientOf(colleague)
                .flatMap(recipient -> orElse(
                        staffMessages.usesWeCom(recipient),
                        quota.statusOf(recipient)
                                .flatMapIterable(status -> status.open(templates.routesFor(notice)))
                                .any(route -> route.channel() == Channel.TEMPLATE)))
                .defaultIfEmpty(false);
    }

    private Mono<ResidentId> recipientOf(StaffId colleague) {
        return find(colleague).mapNotNull(StaffMember::recipient);
    }

    private Mono<StaffMember> find(@Nullable StaffId colleague) {
        return Mono.justOrEmpty(colleague).filterWhen(staff::isActive).flatMap(staff::find);
    }
    /**
     * Notifies everybody who lives at a place, in batches during the day.
     *
     * @param place null for the whole community
     * @param first the residents to notify first, wherever they live
     */
    public Mono<Void> broadcast(@Nullable PlaceId place, List<ResidentId> first, Notice notice) {
        return broadcast(place, first, List.of(), notice);
    }

    /** Also notifies some residents who count as living at the place, although their address does not say so. */
    public Mono<Void> broadcast(@Nullable PlaceId place, List<ResidentId> first, List<ResidentId> also, Notice notice) {
        return broadcast(Area.of(place), first, also, List.of(), notice);
    }

    /** Notifies the residents of an area, except some. One row serves all its places, so that nobody is told twice. */
    public Mono<Void> broadcast(
            Area area, List<ResidentId> first, List<ResidentId> also, List<ResidentId> except, Notice notice) {
        String notification = json.writeValueAsString(render(notice));
        return sql.execute("""
                insert into broadcast (place_id, first_ids, except_ids, notification, also_ids)
                values ($1, $3::bigint[], $5::bigint[], $6::jsonb, $4::bigint[] || array(select id from resident
                    where home_id in (select places_within(one) from unnest($2::bigint[]) one)))
                """, area.first(), area.further(), first, also, except, notification);
    }
    /** Drops the waiting broadcasts of the notice with this name and {@code number}, and returns whether there were any. */
    public Mono<Boolean> withdrawBroadcasts(String notice, long number) {
        return sql.update(
                        "delete from broadcast where notification -> 'notice' @> $1::jsonb",
                        json.writeValueAsString(
                                Map.of("name", notice, "facts", Map.of("number", String.valueOf(number)))))
                .map(rows -> rows > 0);
    }

    /** Withdraws a question from residents who have not received it yet. */
    public Mono<Void> withdraw(String command, long subject) {
        return sql.execute("""
                with unsent as (delete from broadcast where notification #> '{notice,question}' @> $1::jsonb),
                held as (delete from delivery d using message m
                    where d.status in ('pending', 'held') and m.id = d.message_id and m.question @> $1::jsonb returning m.id)
                update message set kind = 'sealed', question = null, question_until = null where id in (select id from held)""", json.writeValueAsString(Map.of("command", command, "subject", subject)));
    }
    /** Erases all notifications whose name has that prefix and whose {@code number} is one of these. */
    public Mono<Void> erase(String prefix, List<Long> numbers) {
        return sql.execute("""
                with erased as (update message set content = '', facts = '{}', question = null, question_until = null
                    where starts_with(notice, $1) and facts ->> 'number' = any($2) returning id)
                delete from delivery where status in ('pending', 'held') and message_id in (select id from erased)""", prefix, numbers);
    }

    /** Takes a name out of the notifications with that prefix and {@code number}, which earlier releases stored without the fact {@code named}. */
    public Mono<Void> eraseName(String prefix, long number, String name) {
        return sql.execute(
                "update message set " + NotificationDataStore.WITHOUT_NAME
                        + " where starts_with(notice, $1) and facts ->> 'number' = $2::text and facts ->> 'name' = $3 and facts ->> 'named' is null",
                prefix,
                number,
                name);
    }

    /** Takes a name out of the bot's replies that contain these words. */
    public Mono<Void> eraseNameInReplies(String words, String name) {
        return sql.execute(
                "update message set content = replace(content, $2, '××') where author = 'bot' and strpos(content, $1) > 0 and strpos(content, $2) > 0",
                words,
                name);
    }

    /** Returns the rendered text of a notice. */
    public String text(Notice notice) {
        return render(notice).text();
    }
    /** Renders a notice with the published texts. */
    public Notification render(Notice notice) {
        return texts.render(notice);
    }

    /** Erases the confidential replies that contain these words. */
    public Mono<Void> eraseReplies(String words) {
        return sql.execute(
                "update message m set content = '' from message q where q.id = m.reply_to and q.kind = 'sealed' and position($1 in m.content) > 0",
                words);
    }

    /**
     * Erases the notifications to staff and volunteers about a resident's ticket. One that still waits keeps its recipient, who is told
     * the present state instead. The bot's replies to them go too if they name the ticket, except an alarm that has not arrived.
     * A status names the thing instead of the ticket's title, so 编号 before the number counts too.
     */
    public Mono<Void> eraseCopies(long ticketId, long ticketNumber) {
        return sql.execute("""
                with copies as (select id, resident_id, notice, coalesce(facts ->> 'ticket.title', facts ->> 'title') as title from message
                    where ticket_id = $1 and notice like 'work-%'
                        or notice in ('work-added', 'volunteer-request') and facts ->> 'number' = $2::text
                        or (kind = 'sealed' or notice like 'work-referral-%') and facts ->> 'ticket.number' = $2::text),
                replies as (update message m set content = '' from (select distinct resident_id, title from copies) told
                    where m.resident_id = told.resident_id and m.author = 'bot'
                        and (strpos(m.content, told.title) > 0 or m.content ~ ('编号 ?' || $2::text || '($|[^0-9])'))
                        and m.content ~ ('(^|[^0-9])' || $2::text || '($|[^0-9])')
                        and not exists (select from delivery where message_id = m.id and urgent and status <> 'sent') returning m.id),
                unsent as (delete from delivery where status in ('pending', 'held')
                    and message_id in (select id from replies union select id from copies where notice = 'volunteer-request'))
                update message set content = '', facts = jsonb_strip_nulls(jsonb_build_object('to.staff', facts -> 'to.staff'))
                where id in (select id from copies)""", ticketId, ticketNumber);
    }

    /** Takes an erased note out of the notifications about a ticket that quote it. A colleague may have got it with its names and numbers masked. */
    public Mono<Void> eraseQuotes(long ticketId, long ticketNumber, long event, String note) {
        return sql.execute("""
                update message set content = replace(content, facts ->> 'note', '××'), facts = jsonb_set(facts - 'card' - 'ticket.gist', '{note}', '"××"')
                where (ticket_id = $1 or kind = 'sealed' and facts ->> 'ticket.number' = $2::text)
                    and (facts ->> 'note' = $4 or event_id = $3 and notice like 'work-%' and facts ->> 'note' <> '')""", ticketId, ticketNumber, event, note);
    }
}
