package org.bandeng.ticket;

import java.util.function.BiFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Labels.Priority;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Changes priorities. Only "today" has effects: other deadlines, and an assignee who is on duty. */
@Service
@RequiredArgsConstructor
public class PriorityService {

    private final TicketService ticketService;
    private final PriceRepository prices;
    private final Reassignments reassignments;
    private final TriageService triages;

    /** Sets a ticket's priority. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> prioritize(TicketNumber number, int version, Priority priority, StaffId staff) {
        TicketCommand command = command(Actor.staff(staff), priority.code());
        return ticketService.changeIfVersionMatches(number, version, ticket -> {
            Ticket changed = ticket.withPriority(priority);
            if (changed.isForToday() == ticket.isForToday() || !ticket.status().isOpen()) {
                return ticketService.apply(changed, command);
            }
            return changed.isForToday()
                    ? raise(ticket, command)
                    : restartDeadlines(changed, command.because(ChangeReason.NOT_TODAY));
        });
    }

    /**
     * Raises a ticket to a matter for today at a resident's word. An emergency stays what it is.
     *
     * @return the ticket; empty if nothing changes
     */
    @Transactional
    public Mono<Ticket> makeForToday(TicketNumber number, Actor resident, String words) {
        TicketCommand command = command(resident, words);
        return ticketService
                .lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen() && !ticket.countsElapsedTime())
                .map(ticket -> resident.equals(Actor.RESIDENT) ? ticket.appendToSummary(command.note()) : ticket)
                .flatMap(ticket -> raise(ticket, command));
    }

    /** Returns the ticket with at least this priority. Call it with the ticket locked. */
    Mono<Ticket> raiseTo(Ticket ticket, Priority priority, Actor actor) {
        if (ticket.urgent() || priority.compareTo(ticket.labels().priority()) <= 0) {
            return Mono.just(ticket);
        }
        return priority == Priority.TODAY
                ? raise(ticket, command(actor, ""))
                : ticketService.apply(ticket.withPriority(priority), command(actor, ""));
    }

    /**
     * Makes a ticket an emergency, because its reporter tells of a danger. It is dispatched like a new one, even if somebody has
     * accepted the repair.
     *
     * @param words come first in the summary, which alerts quote
     * @return the ticket; empty if it has ended, is an emergency already, or is kept from the company
     */
    @Transactional
    public Mono<Ticket> raiseAlarm(TicketNumber number, String words) {
        return raiseAlarm(number, Actor.RESIDENT, words, AssignmentPolicy::anew);
    }

    Mono<Ticket> raiseAlarm(
            TicketNumber number, Actor actor, String words, BiFunction<AssignmentPolicy, Ticket, Assignment> route) {
        TicketCommand command = command(actor, words);
        return ticketService
                .lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen() && !ticket.urgent())
                // The company's guard must hear of a danger, but not read what was told to the community.
                .filterWhen(ticket -> reassignments
                        .loadAssignmentPolicy()
                        .map(policy -> !actor.equals(Actor.RESIDENT)
                                || !policy.holders().isKeptFromCompany(ticket)))
                .flatMap(this::withoutHold)
                .map(ticket ->
                        ticket.withUrgent(true).withSummary(command.note()).appendToSummary(ticket.summary()))
                .flatMap(raised -> ticketService.apply(raised, command))
                .flatMap(raised -> reassignments
                        .loadAssignmentPolicy()
                        .map(policy -> dispatch(route.apply(policy, raised)).because(ChangeReason.DANGER))
                        .flatMap(dispatch -> ticketService.apply(raised, dispatch)));
    }

    /**
     * Lowers an emergency to a matter for today, after its reporter has confirmed that nobody is in danger.
     *
     * @return the ticket; empty if it is no open emergency, or only staff can lower it
     */
    @Transactional
    public Mono<Ticket> lowerAlarm(TicketNumber number, String words) {
        TicketCommand command = command(Actor.RESIDENT, words);
        return ticketService
                .lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen() && ticket.urgent())
                .filterWhen(ticket -> triages.allowsLowering(ticket, words))
                .flatMap(ticket -> lower(ticket.appendToSummary(command.note()), command));
    }

    /** Lowers any emergency to a matter for today. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> lowerAlarm(TicketNumber number, int version, StaffId staff) {
        TicketCommand command = command(Actor.staff(staff), Priority.TODAY.code());
        return ticketService.changeIfVersionMatches(
                number,
                version,
                ticket -> ticket.urgent()
                        ? lower(ticket, command)
                        : Mono.error(new IllegalTicketActionException(ticket, command.action(), command.actor())));
    }

    private Mono<Ticket> lower(Ticket ticket, TicketCommand command) {
        return restartDeadlines(
                ticket.withUrgent(false).withPriority(Priority.TODAY), command.because(ChangeReason.NO_DANGER));
    }

    private static TicketCommand command(Actor actor, String note) {
        return TicketCommand.of(TicketAction.PRIORITIZE, actor, note).inPrivate();
    }

    /** A hold would outlast the day. */
    private Mono<Ticket> withoutHold(Ticket ticket) {
        return ticket.waiting() == null
                ? Mono.just(ticket)
                : prices.isAwaited(ticket)
                        .flatMap(quoted -> ticketService.apply(
                                ticket,
                                TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, "")
                                        .because(quoted ? ChangeReason.QUOTE_UNANSWERED : null)
                                        .inPrivate()));
    }

    private Mono<Ticket> raise(Ticket ticket, TicketCommand command) {
        return withoutHold(ticket)
                .map(each -> each.withPriority(Priority.TODAY))
                .flatMap(raised ->
                        reassignments.loadAssignmentPolicy().flatMap(policy -> assign(raised, command, policy)));
    }

    /** Somebody who raises their own ticket keeps it, even outside their hours. */
    private Mono<Ticket> assign(Ticket raised, TicketCommand command, AssignmentPolicy policy) {
        StaffId actor = command.actor().staff();
        return policy.forToday(raised)
                .filter(next -> actor == null || !actor.equals(raised.assignee()))
                .map(next -> ticketService
                        .apply(raised, command)
                        .flatMap(changed -> ticketService.apply(changed, dispatch(next))))
                .orElseGet(() -> ticketService.apply(
                        raised,
                        command.because(ChangeReason.TODAY)
                                .withAssignment(
                                        policy.restartDeadlines(raised).withEarlierDeadlines(raised.assignment()))));
    }

    private static TicketCommand dispatch(Assignment next) {
        return TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, next.office())
                .because(ChangeReason.TODAY)
                .withAssignment(next);
    }

    /** A ticket on hold stays due on the day that the resident was told. */
    private Mono<Ticket> restartDeadlines(Ticket ticket, TicketCommand command) {
        return reassignments.loadAssignmentPolicy().flatMap(policy -> {
            Assignment old = ticket.assignment();
            Assignment next = policy.restartDeadlines(ticket);
            return ticketService.apply(
                    ticket,
                    command.withAssignment(
                            ticket.waiting() == null
                                    ? next
                                    : old.withDeadlines(old.remindAt(), old.dueAt(), next.resolveBy())));
        });
    }
}
