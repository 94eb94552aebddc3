package org.bandeng.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.notification.staff.MaskedNumbers;
import org.bandeng.notification.staff.StaffMessages;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The outbox's side of messages that go out with a passive reply. */
@Repository
@RequiredArgsConstructor
public class HeldMessages {

    /** A message that the relay has claimed but found no route for yet is about to be held. */
    private static final String WAITING = """
            (d.status in ('pending', 'sending') and d.channel is null and d.due_at <= :now or %s)""".formatted(Outbox.HELD);

    /** More do not fit into several replies, and are read when their turn comes. */
    private static final int MOST = 30;

    private final Sql sql;
    private final NumberedMenus numberedMenus;
    private final LateMessages lateMessages;
    private final Promises promises;
    private final MaskedNumbers maskedNumbers;
    private final StaffMessages staffMessages;
    private final ObjectProvider<PictureLinks> pictureLinks;
    private final NoticeSource texts;
    private final ChangeFeed live;
    private final JsonMapper json;
    private final Clock clock;

    /** Returns the messages that wait for a resident and are still true: urgent ones first, invitations last, and otherwise in order. */
    public Flux<HeldMessage> findWaiting(ResidentId resident) {
        String waiting = "d.resident_id = :resident and " + WAITING;
        return lateMessages
                .checkFirst(MOST, waiting, waitingNow(resident))
                .thenMany(Flux.defer(() -> find(waiting, waitingNow(resident))));
    }

    private SqlParameters waitingNow(ResidentId resident) {
        return new SqlParameters().with("resident", resident).with("now", clock.instant());
    }

    /** Returns the messages that went with the reply to an inbound message, for WeChat's repeat of that call. */
    public Flux<HeldMessage> findCarried(String key) {
        return find("d.carried_with = :key", new SqlParameters().with("key", key));
    }

    private Flux<HeldMessage> find(String condition, SqlParameters parameters) {
        return sql.query(Row.class, """
                        select m.id, m.resident_id, r.open_id, m.author, m.notice, m.facts::text as facts, m.content, m.choices,
                            m.media_id, m.ai_made, m.created_at, coalesce(m.question ->> 'type' <> 'NONE', false) as has_question, d.unasked, d.urgent
                        from delivery d join message m on m.id = d.message_id join resident r on r.id = d.resident_id
                        where (m.content <> '' or m.media_id is not null) and %s
                        order by d.urgent desc, d.unasked, m.id limit %s""".formatted(condition, MOST), parameters)
                .collectList()
                .flatMapIterable(rows -> rows)
                .concatMap(row -> textOf(row)
                        .map(text -> new HeldMessage(
                                row.id,
                                lateMessages.withTime(text, row.createdAt, row.aiMade),
                                row.choices != null || row.hasQuestion,
                                row.unasked,
                                row.urgent,
                                row.author.equals("staff"))));
    }

    private Mono<String> textOf(Row row) {
        Long picture = row.media;
        if (picture != null) {
            return Mono.justOrEmpty(pictureLinks.getObject().linkTo(picture))
                    .map(link -> texts.notices().render("held-picture", Map.of("page", link)))
                    .switchIfEmpty(Mono.defer(() -> failPicture(row.id)).then(Mono.empty()));
        }
        return maskedNumbers
                .complete(row.toMessage(json))
                .flatMap(staffMessages::withLink)
                .flatMap(message -> message.choices().isEmpty() ? Mono.just(message) : numberedMenus.toText(message))
                .map(message -> row.author.equals("system") ? promises.textInReply(message) : message.text());
    }

    private Mono<Void> failPicture(long id) {
        return sql.execute("""
                update delivery set status = 'failed', problem = 'the account cannot send pictures, and a link needs the public address'
                where message_id = $1""", id);
    }

    /**
     * Records messages as sent with the reply to an inbound message.
     *
     * @return the ids of those that were still waiting
     */
    public Mono<List<Long>> markCarried(ResidentId resident, List<Long> ids, String key) {
        return sql.query(
                        Long.class,
                        """
                        with carried as (
                            update delivery d set status = 'sent', channel = 'passive', sent_at = :now, problem = null,
                                claimed_until = null, carried_with = :key
                            where d.message_id = any(:ids) and %s returning message_id),
                        visits as (
                            update home_visit_task set done_at = :now
                            where done_at is null and message_id in (select message_id from carried))
                        select message_id from carried""".formatted(WAITING),
                        new SqlParameters()
                                .with("ids", ids.toArray(Long[]::new))
                                .with("key", key)
                                .with("now", clock.instant()))
                .collectList()
                .delayUntil(carried -> live.publish(resident).onErrorComplete());
    }

    /** Gives messages back to the relay, because the reply that carried them came too late for its call. */
    public Mono<Void> putBack(String key) {
        return sql.execute("""
                update delivery set status = 'pending', channel = null, sent_at = null, carried_with = null, due_at = $2
                where carried_with = $1""", key, clock.instant());
    }

    /** Returns whether the reply to an inbound message offers choices or asks a feature's question. */
    public Mono<Boolean> replyAsks(String key) {
        return sql.queryFirst(Boolean.class, """
                select exists (select 1 from message i left join message o on o.reply_to = i.id
                    where i.dedup_key = $1 and (i.question is not null or o.choices is not null))""", key);
    }

    private record Row(
            long id,
            ResidentId resident,
            OpenId openId,
            String author,
            String notice,
            String facts,
            String content,
            @Nullable String choices,
            @Nullable Long media,
            boolean aiMade,
            Instant createdAt,
            boolean hasQuestion,
            boolean unasked,
            boolean urgent) {

        PendingMessage toMessage(JsonMapper json) {
            return new PendingMessage(
                    id,
                    resident,
                    openId,
                    notice,
                    json.readValue(facts, new TypeReference<Map<String, String>>() {}),
                    content,
                    PendingMessage.choices(choices),
                    media,
                    aiMade,
                    false,
                    "",
                    1,
                    Priority.NORMAL,
                    unasked,
                    true,
                    true);
        }
    }
}
