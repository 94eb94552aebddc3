package org.bandeng.privacy;

import java.util.List;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.data.DueJob;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.media.MediaService;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.TicketDataStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Erases residents who left or withdrew their consent (公众号运营规范: the data of whoever unsubscribes must be deleted). Each feature erases its own tables. */
@Component
class ErasureJob {

    private static final Logger LOG = LoggerFactory.getLogger(ErasureJob.class);

    private final ResidentRepository residents;
    private final TicketDataStore tickets;
    private final NotificationService notifications;
    private final MediaService media;
    private final List<PersonalDataStore> stores;
    private final TransactionalOperator transaction;

    ErasureJob(
            ResidentRepository residents,
            TicketDataStore tickets,
            NotificationService notifications,
            MediaService media,
            List<PersonalDataStore> stores,
            TransactionalOperator transaction) {
        this.residents = residents;
        this.tickets = tickets;
        this.notifications = notifications;
        this.media = media;
        this.stores = stores;
        this.transaction = transaction;
    }

    @DueJob
    Mono<Void> eraseDue() {
        return Flux.defer(residents::dueForErasure)
                .concatMap(resident -> inOwnTransaction(residents
                        .lockIfDue(resident)
                        .delayUntil(this::eraseRows)
                        .delayUntil(residents::anonymize)
                        .doOnNext(done -> LOG.info("Resident {} is forgotten", done.value()))
                        .then()))
                .thenMany(tickets.withWordsToErase())
                // Messages about an open ticket may have been written after its resident was erased.
                .concatMap(ticket -> inOwnTransaction(tickets.eraseWords(ticket)
                        .then(notifications.eraseCopies(ticket.id(), ticket.number()))
                        .then(eraseRows(ticket.residentId()))))
                .then();
    }

    /** Runs one erasure in its own transaction, so that a failure does not block the others. */
    private Mono<Void> inOwnTransaction(Mono<Void> work) {
        return transaction
                .transactional(work)
                .doOnError(problem -> LOG.error("Somebody could not be forgotten, trying again", problem))
                .onErrorComplete();
    }

    private Mono<Void> eraseRows(ResidentId resident) {
        return Flux.fromIterable(stores)
                .concatMap(store -> store.erase(resident.value()))
                .then(media.deleteAllOf(resident));
    }
}
