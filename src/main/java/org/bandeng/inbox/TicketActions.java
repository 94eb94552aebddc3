package org.bandeng.inbox;

import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.Place;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.staff.StaffCorrectionRepository;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Changes tickets through the ticket service, so the resident is notified at once. Also refreshes open pages and learns from
 * corrections.
 */
@Component
@RequiredArgsConstructor
public class TicketActions {

    private final TicketService ticketService;
    private final TicketCorrections ticketCorrections;
    private final StaffCorrectionRepository staffCorrections;
    private final DialogPublisher dialogs;
    private final TransactionalOperator transaction;
    private final ChangeFeed live;
    private final TicketRepository tickets;

    public Mono<Ticket> change(TicketNumber number, int version, TicketCommand command) {
        return refreshPagesAfter(ticketService.change(number, version, command));
    }

    /**
     * Resolves a ticket, and accepts it first if nobody has.
     *
     * @param attachPhoto runs in between, because only a photo after the acceptance shows the work
     */
    public Mono<Ticket> resolve(Ticket ticket, int version, TicketCommand resolution, Mono<?> attachPhoto) {
        TicketCommand accept =
                TicketCommand.of(TicketAction.ACCEPT, resolution.actor(), "").inPrivate();
        Mono<Integer> accepted = ticket.allows(TicketAction.ACCEPT)
                ? ticketService.change(ticket.number(), version, accept).map(Ticket::version)
                : Mono.just(version);
        return accepted.delayUntil(any -> attachPhoto)
                .flatMap(present -> ticketService.change(ticket.number(), present, resolution))
                .as(transaction::transactional);
    }

    /** Replaces a running hold with another. The resumption between them is private, so the resident hears only of the new end. */
    public Mono<Ticket> extendHold(TicketNumber number, int version, TicketCommand hold) {
        TicketCommand resume =
                TicketCommand.of(TicketAction.RESUME, hold.actor(), "").inPrivate();
        return ticketService
                .change(number, version, resume)
                .flatMap(running -> ticketService.change(number, running.version(), hold))
                .as(transaction::transactional);
    }

    /** Withdraws a ticket that is no request, without a word to its reporter. Fails like {@link #checkDiscardable}. */
    public Mono<Ticket> discard(Ticket ticket, int version, StaffId staff) {
        TicketCommand discard = TicketCommand.of(TicketAction.WITHDRAW, Actor.staff(staff), "")
                .because(ChangeReason.DISCARDED)
                .inPrivate();
        return checkDiscardable(ticket).then(ticketService.change(ticket.number(), version, discard));
    }

    /** Fails with a {@link ValidationException} if the ticket is an emergency or clearly a request, or somebody counts on it. */
    public Mono<Void> checkDiscardable(Ticket ticket) {
        if (ticket.urgent()) {
            return ValidationException.error("discard-emergency");
        }
        Mono<Boolean> relied = tickets.followersOf(ticket.id())
                .hasElements()
                .map(followed -> followed || ticket.appointment() != null || ticket.proposal() != null);
        // A result or a complaint shows that it was a request, and its rating must stay in the figures.
        Mono<Boolean> request = tickets.history(ticket)
                .any(event -> event.action() == TicketAction.RESOLVE || event.cause() == ChangeReason.COMPLAINT);
        return relied.doOnNext(yes -> ValidationException.require(!yes, "discard-relied-on", ""))
                .then(request)
                .doOnNext(yes -> ValidationException.require(!yes, "discard-request", ""))
                .then();
    }

    /** Changes a ticket's category and learns its text as an example of that category. */
    public Mono<Ticket> recategorize(TicketNumber number, int version, String category, String title, StaffId staff) {
        return refreshPagesAfter(transaction.transactional(ticketCorrections
                        .recategorize(number, version, category, title, staff)
                        .flatMap(ticket ->
                                staffCorrections.learnCategory(ticket, staff).thenReturn(ticket))))
                .doOnNext(changed -> learnInBackground());
    }

    /**
     * Changes a ticket's place.
     *
     * @param name the residents' alias for the place, to be learned; empty to learn nothing
     */
    public Mono<Ticket> relocate(TicketNumber number, int version, Place place, String name, StaffId staff) {
        return refreshPagesAfter(transaction.transactional(ticketCorrections
                        .relocate(number, version, place.id(), place.fullName(), staff)
                        .flatMap(ticket -> (name.isEmpty()
                                        ? Mono.<Void>empty()
                                        : staffCorrections.learnPlaceAlias(name, place, ticket, staff))
                                .thenReturn(ticket))))
                .doOnNext(changed -> learnInBackground());
    }

    /** Dispatches the tickets of a staff member who has left to the next candidates. */
    public Mono<Void> reassignTicketsOf(StaffId left) {
        return reassign(left, ticket -> true, ChangeReason.LEFT);
    }

    /** Passes on what new rights take away: all tickets of a new viewer, and those in an area that is no longer theirs. */
    public Mono<Void> reassignTicketsLostBy(StaffMember before, Scope scopeBefore, StaffMember.Role role, Scope scope) {
        boolean demoted = role == StaffMember.Role.VIEWER && before.role().isAtLeast(StaffMember.Role.HANDLER);
        return reassign(
                before.id(),
                ticket -> demoted || (scopeBefore.contains(ticket.place()) && !scope.contains(ticket.place())),
                ChangeReason.RIGHTS_CHANGED);
    }

    private Mono<Void> reassign(StaffId former, Predicate<Ticket> lost, ChangeReason reason) {
        return ticketService
                .reassignAllOf(former, lost, reason)
                .concatMap(changed -> refreshPagesAfter(Mono.just(changed)))
                .then();
    }

    /** Withdraws a learned correction. */
    public Mono<Boolean> withdrawCorrection(long correction, StaffId staff) {
        return staffCorrections.withdraw(correction, staff).doOnNext(withdrawn -> learnInBackground());
    }

    /** Learning takes several seconds, so the request does not wait for it. */
    private void learnInBackground() {
        dialogs.learn().subscribe();
    }

    /** Refreshes open pages after a change. */
    public Mono<Ticket> refreshPagesAfter(Mono<Ticket> change) {
        return change.flatMap(changed -> live.publish(changed.resident()).thenReturn(changed));
    }
}
