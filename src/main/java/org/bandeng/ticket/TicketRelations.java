package org.bandeng.ticket;

import java.util.List;
import org.bandeng.community.StaffId;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** What belongs together and what does not: merges, splits and links tickets, and labels them. */
@Service
public class TicketRelations {

    private final TicketService ticketService;
    private final TicketStore store;
    private final TicketRepository tickets;
    private final TransactionalOperator transaction;

    TicketRelations(
            TicketService ticketService,
            TicketStore store,
            TicketRepository tickets,
            TransactionalOperator transaction) {
        this.ticketService = ticketService;
        this.store = store;
        this.tickets = tickets;
        this.transaction = transaction;
    }

    /**
     * Ends a ticket in favour of another about the same thing: who reported it follows that one from now on.
     *
     * @param version the version of it that was seen
     * @return the ticket that goes on; fails as {@link TicketService#change(TicketNumber, int, Command)}, also if the other is not open
     *     or is the same; empty if either is not known
     */
    public Mono<Ticket> merge(TicketNumber number, int version, TicketNumber into, StaffId staff) {
        Actor who = Actor.staff(staff);
        return transaction.transactional(ticketService.locked(into).flatMap(other -> {
            TicketCommand merge = TicketCommand.of(TicketAction.MERGE, who, "→ " + into);
            if (number.equals(into) || !other.allows(TicketAction.JOIN)) {
                return Mono.error(new IllegalTicketActionException(other, TicketAction.MERGE, who));
            }
            return ticketService
                    .changed(number, version, ticket -> ticketService.apply(ticket.mergedInto(other.id()), merge))
                    .flatMap(merged -> store.followToo(merged, other, ticketService.now())
                            .then(ticketService.change(into, TicketCommand.of(TicketAction.LINK, who, "← " + number))));
        }));
    }

    /**
     * Makes a second ticket of what one speaks of, too; both are linked.
     *
     * @param matter what the second is opened with
     * @return the second ticket
     */
    public Mono<Ticket> split(TicketNumber number, NewTicket matter, StaffId staff) {
        return transaction.transactional(
                ticketService.open(matter, Actor.staff(staff)).flatMap(second -> tie(number, second.number(), staff)
                        .thenReturn(second)));
    }

    /**
     * Notes that two tickets belong together.
     *
     * @return the first; empty if either is not known, or they are the same
     */
    public Mono<Ticket> link(TicketNumber one, TicketNumber other, StaffId staff) {
        return one.equals(other) ? Mono.empty() : transaction.transactional(tie(one, other, staff));
    }

    private Mono<Ticket> tie(TicketNumber one, TicketNumber other, StaffId staff) {
        Actor who = Actor.staff(staff);
        return Mono.zip(tickets.byNumber(one), tickets.byNumber(other))
                .flatMap(both -> store.link(both.getT1().id(), both.getT2().id(), ticketService.now())
                        .then(ticketService.change(other, TicketCommand.of(TicketAction.LINK, who, "— " + one)))
                        .then(ticketService.change(one, TicketCommand.of(TicketAction.LINK, who, "— " + other))));
    }

    /**
     * Sticks other tags on a ticket, as it was seen.
     *
     * @param tags at most {@link Labels#MOST_TAGS}, each at most {@link Labels#LONGEST_TAG} characters; longer ones are cut
     * @return as {@link TicketService#change(TicketNumber, int, Command)}
     */
    public Mono<Ticket> tag(TicketNumber number, int version, List<String> tags, StaffId staff) {
        List<String> clean = tags.stream()
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .map(tag -> tag.length() > Labels.LONGEST_TAG ? tag.substring(0, Labels.LONGEST_TAG) : tag)
                .distinct()
                .limit(Labels.MOST_TAGS)
                .toList();
        return ticketService.changed(
                number,
                version,
                ticket -> ticketService.apply(
                        ticket.labelled(new Labels(ticket.labels().priority(), clean)),
                        TicketCommand.of(TicketAction.TAG, Actor.staff(staff), String.join("，", clean))
                                .inPrivate()));
    }

    /** Says how early a ticket comes among others, as {@link #tag}. */
    public Mono<Ticket> prioritize(TicketNumber number, int version, Labels.Priority priority, StaffId staff) {
        return ticketService.changed(
                number,
                version,
                ticket -> ticketService.apply(
                        ticket.labelled(new Labels(priority, ticket.labels().tags())),
                        TicketCommand.of(TicketAction.PRIORITIZE, Actor.staff(staff), priority.code())
                                .inPrivate()));
    }
}
