package org.bandeng.activity;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.broadcast.Receipt;
import org.bandeng.notification.broadcast.Receipts;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Plain announcements. They are broadcasts that nobody asked for, so they never use a template message: whom WeChat does
 * not let us reach gets them at the next contact, until they expire.
 */
@Service
@RequiredArgsConstructor
public class Announcements {

    /** Keeps a message within WeChat's 2,048 bytes. */
    public static final int LONGEST_TEXT = 500;

    /** The name of the notice, and of the chat commands for what residents say about it. */
    public static final String NOTICE = "announcement";

    /** The notice with the word that stands for an author who has no employer. */
    public static final String UNNAMED_SENDER = "unnamed-sender";

    private static final int TITLE_LENGTH = 16;

    private final Sql sql;
    private final NotificationService notifications;
    private final Receipts receipts;
    private final OrganisationRepository organisations;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** An announcement. Its venue is empty for the whole community. */
    public record Announcement(
            long id,
            String text,
            String venue,
            Instant createdAt,
            Instant expiresAt,
            boolean stopped,
            @Nullable StaffId authorId) {

        /** Returns the key of what residents write about it. */
        public String subject() {
            return "announcement:" + id;
        }

        /** It has none, so its beginning stands for it. */
        public String title() {
            return Excerpt.of(text, TITLE_LENGTH);
        }
    }

    /** How many residents have got an announcement, and how many still can. */
    public record Reach(Announcement announcement, long sent, long waiting) {}

    /**
     * Sends an announcement, unless the same one is still going out.
     *
     * @param places none within another; empty for the whole community
     */
    public Mono<Void> send(String text, List<Place> places, Duration lifetime, StaffId author) {
        String venue = places.stream().map(Place::fullName).collect(Collectors.joining("、"));
        Instant now = clock.instant();
        return sql.execute("lock table announcement in share row exclusive mode")
                .then(sql.queryFirst(Long.class, """
                        insert into announcement (text, venue, author_id, created_at, expires_at)
                        select $1, $2, $3, $4, $5 where not exists (
                            select from announcement where text = $1 and venue = $2 and expires_at > $4 and not stopped)
                        returning id""", text, venue, author, now, now.plus(lifetime)))
                .switchIfEmpty(ValidationException.error("announced-already"))
                .map(id -> Notice.of(NOTICE)
                        .with("number", id)
                        .with("text", text)
                        .with("time", LocalDate.now(clock))
                        .asking(ChatQuestion.of(ChatQuestion.Type.NONE, NOTICE, id))
                        .expiringAt(now.plus(lifetime)))
                .zipWhen(notice -> organisations.senderOf(author), this::signed)
                .flatMap(notice -> places.isEmpty()
                        ? notifications.broadcast(null, List.of(), notice)
                        : Flux.fromIterable(places)
                                .concatMap(place -> notifications.broadcast(place.id(), List.of(), notice))
                                .then())
                .as(transaction::transactional);
    }

    private Notice signed(Notice notice, String sender) {
        return notice.with("name", sender.isEmpty() ? notifications.text(Notice.of(UNNAMED_SENDER)) : sender)
                .with(Notice.LEAD, sender);
    }

    public Mono<Announcement> find(long id) {
        return sql.queryFirst(Announcement.class, "select * from announcement where id = $1", id);
    }

    /** Returns the announcements that still hold for the whole community or for one of these places, the latest first. */
    public Flux<Announcement> currentAt(List<String> places, int limit) {
        return sql.query(Announcement.class, """
                select * from announcement where not stopped and expires_at > $1
                  and (venue = '' or string_to_array(venue, '、') && $2::text[]) order by id desc limit $3""", clock.instant(), places, limit);
    }

    /** Drops the messages that have not gone out. Staff with a limited scope can stop only their own announcements. */
    public Mono<Void> stop(long id, StaffId staff, Scope scope) {
        return sql.queryFirst(
                        Long.class,
                        "update announcement set stopped = true where id = $1 and ($2 or author_id = $3) returning id",
                        id,
                        scope.isEverywhere(),
                        staff)
                .flatMap(stopped -> notifications
                        .withdrawBroadcasts(NOTICE, stopped)
                        .then(receipts.withdraw(List.of(NOTICE), stopped, null)))
                .as(transaction::transactional);
    }

    /** Returns the latest announcements. Staff with a limited scope see their own. */
    public Flux<Reach> latest(StaffId staff, Scope scope) {
        return sql.query(
                        Announcement.class,
                        "select * from announcement where $1 or author_id = $2 order by id desc limit 20",
                        scope.isEverywhere(),
                        staff)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(each -> receipts.of(List.of(NOTICE), List.of(each.id))
                        .collect(Collectors.groupingBy(Receipt::state, Collectors.counting()))
                        .map(counts -> new Reach(
                                each,
                                counts.getOrDefault(Receipt.State.SENT, 0L),
                                counts.getOrDefault(Receipt.State.WAITING, 0L))));
    }
}
