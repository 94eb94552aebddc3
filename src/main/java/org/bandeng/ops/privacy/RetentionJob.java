package org.bandeng.ops.privacy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.conversation.history.ExpiredMessages;
import org.bandeng.conversation.history.ExpiredMessages.OldMessage;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.RetentionPeriod;
import org.bandeng.media.MediaService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Deletes messages and their media after the configured retention period (个人信息保护法, Article 19: as short as the purpose allows).
 * If a ticket is open or changed within that period, its messages are kept. So are its resident's messages from one day before
 * it was opened. The ticket's own history still records what was done, where and when.
 */
@Component
@Slf4j
public class RetentionJob {

    /** Messages per transaction. Other transactions can use the tables between batches. */
    private static final int BATCH = 500;

    private final ExpiredMessages expiredMessages;
    private final TicketRepository tickets;
    private final MediaService media;
    private final TransactionalOperator transaction;
    private final Clock clock;
    private final RetentionPeriod conversations;
    private final List<PersonalDataStore> stores;

    RetentionJob(
            ExpiredMessages expiredMessages,
            TicketRepository tickets,
            MediaService media,
            TransactionalOperator transaction,
            Clock clock,
            @Value("${bandeng.retention.conversations}") Duration conversations,
            List<PersonalDataStore> stores) {
        this.expiredMessages = expiredMessages;
        this.tickets = tickets;
        this.media = media;
        this.transaction = transaction;
        this.clock = clock;
        this.conversations = conversations.isZero()
                ? RetentionPeriod.FOREVER
                : RetentionPeriod.of("bandeng.retention.conversations", conversations);
        this.stores = stores;
    }

    /** Returns the retention period of conversations. */
    public RetentionPeriod conversations() {
        return conversations;
    }

    /** Deletes data older than the retention period. */
    @Scheduled(fixedDelay = 6, initialDelay = 1, timeUnit = TimeUnit.HOURS)
    Mono<Void> deleteExpired() {
        return Mono.defer(() -> Mono.justOrEmpty(conversations.cutoff(clock.instant())))
                .flatMap(this::deleteOlderThan);
    }

    private Mono<Void> deleteOlderThan(Instant cutoff) {
        return deleteBatch(cutoff, 0)
                .expand(batch -> deleteBatch(cutoff, batch.lastId))
                .reduce(0, (sum, batch) -> sum + batch.deleted)
                .filter(deleted -> deleted > 0)
                .doOnNext(deleted -> log.info("{} old messages are forgotten", deleted))
                .thenMany(Flux.fromIterable(stores).concatMap(store -> store.expire(cutoff)))
                .then();
    }

    private record Batch(long lastId, int deleted) {}

    /** Returns empty if no old message follows the id. */
    private Mono<Batch> deleteBatch(Instant cutoff, long afterId) {
        return transaction.transactional(expiredMessages
                .lockOlderThan(cutoff, afterId, BATCH)
                .collectList()
                .filter(old -> !old.isEmpty())
                .flatMap(old -> unneeded(old, cutoff)
                        .delayUntil(this::deleteMessages)
                        .map(ids -> new Batch(old.get(old.size() - 1).id(), ids.size()))));
    }

    private Mono<List<Long>> unneeded(List<OldMessage> old, Instant cutoff) {
        return tickets.activeSince(
                        cutoff,
                        old.stream()
                                .map(OldMessage::ticket)
                                .filter(Objects::nonNull)
                                .toList(),
                        old.stream().map(OldMessage::resident).toList())
                .collectList()
                .map(active -> old.stream()
                        .filter(message -> active.stream().noneMatch(ticket -> needs(ticket, message)))
                        .map(OldMessage::id)
                        .toList());
    }

    private static boolean needs(Ticket ticket, OldMessage message) {
        return Objects.equals(ticket.id().value(), message.ticket())
                || ticket.resident().equals(message.resident())
                        && !message.createdAt().isBefore(ticket.openedAt().minus(Duration.ofDays(1)));
    }

    private Mono<Void> deleteMessages(List<Long> ids) {
        return expiredMessages
                .mediaOnlyOf(ids)
                .collectList()
                .delayUntil(unused ->
                        Flux.fromIterable(stores).concatMap(store -> store.eraseMessages(ids.toArray(Long[]::new))))
                .flatMap(media::delete);
    }
}
