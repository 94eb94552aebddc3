package org.bandeng.inbox;

import org.bandeng.community.Place;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.release.DialogPublisher;
import org.bandeng.live.ChangeFeed;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.learning.StaffCorrections;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * The ticket desk with what follows a change: the resident is told at once, open pages are refreshed, and from a correction is
 * learned.
 */
@Component
public class TicketActions {

    private final TicketService ticketService;
    private final StaffCorrections staffCorrections;
    private final DialogPublisher dialogs;
    private final TransactionalOperator transaction;
    private final ChangeFeed live;

    TicketActions(
            TicketService ticketService,
            StaffCorrections staffCorrections,
            DialogPublisher dialogs,
            TransactionalOperator transaction,
            ChangeFeed live) {
        this.ticketService = ticketService;
        this.staffCorrections = staffCorrections;
        this.dialogs = dialogs;
        this.transaction = transaction;
        this.live = live;
    }

    public Mono<Ticket> change(TicketNumber number, int version, TicketCommand command) {
        return told(ticketService.change(number, version, command));
    }

    /** Puts a ticket under another category, and learns that words like its own are about that. */
    public Mono<Ticket> recategorize(TicketNumber number, int version, String category, String title, StaffId staff) {
        return told(transaction.transactional(ticketService
                        .recategorize(number, version, category, title, staff)
                        .flatMap(ticket ->
                                staffCorrections.learnCategory(ticket, staff).thenReturn(ticket))))
                .doOnNext(changed -> learnInBackground());
    }

    /**
     * Puts a ticket at another place.
     *
     * @param name what residents call the place, to be learned; empty: nothing is
     */
    public Mono<Ticket> relocate(TicketNumber number, int version, Place place, String name, StaffId staff) {
        return told(transaction.transactional(ticketService
                        .relocate(number, version, place.id(), place.fullName(), staff)
                        .flatMap(ticket -> (name.isEmpty()
                                        ? Mono.<Void>empty()
                                        : staffCorrections.learnName(name, place, ticket, staff))
                                .thenReturn(ticket))))
                .doOnNext(changed -> learnInBackground());
    }

    /** Asks the next in line to take what somebody had who works here no longer. */
    public Mono<Void> passOn(StaffId left) {
        return ticketService
                .passOn(left)
                .concatMap(changed -> told(Mono.just(changed)))
                .then();
    }

    /** Takes a lesson back. */
    public Mono<Boolean> withdraw(long lesson, StaffId staff) {
        return staffCorrections.withdraw(lesson, staff).doOnNext(withdrawn -> learnInBackground());
    }

    /** Nobody at a page waits for it: learning takes some seconds. */
    private void learnInBackground() {
        dialogs.learn().subscribe();
    }

    /** Refreshes open pages after a change. */
    public Mono<Ticket> told(Mono<Ticket> change) {
        return change.flatMap(changed -> live.changed(changed.resident()).thenReturn(changed));
    }
}
