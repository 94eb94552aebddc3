package org.bandeng.ticket;

import java.util.List;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.history.Attachments;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Moves a duplicate's reporters, plate, bay and charger to the ticket that stays, and back. Its words and pictures stay its own. */
@Service
@RequiredArgsConstructor
public class MergedTickets {

    /** The note of the event that records a merge on the ticket that stays. The duplicate's number follows. */
    public static final String MERGED = "← ";

    /** Likewise for a merge that was taken back. */
    public static final String UNMERGED = "≠ ";

    private final TicketService service;
    private final TicketStore store;
    private final TicketRepository tickets;
    private final Attachments attachments;

    /** Ends the duplicate. Returns the target with the duplicate's parking details, for the caller to store with its event. */
    Mono<Ticket> merge(Ticket duplicate, Ticket target, Actor who) {
        TicketCommand merge = TicketCommand.of(TicketAction.MERGE, who, "→ " + target.number());
        return service.apply(duplicate.withMergedInto(target.id()), merge)
                .delayUntil(merged -> store.copyFollowers(merged, target, service.now()))
                .delayUntil(merged -> store.addMergedParking(target, merged))
                .flatMap(merged -> service.lockAndLoad(target.number()))
                .map(kept -> kept.withParking(kept.parking().plus(duplicate.parking())));
    }

    /** Returns the duplicate, which goes on as before. */
    Mono<Ticket> unmerge(TicketNumber number, Actor who) {
        return service.lockAndLoad(number)
                .flatMap(merged -> service.takeBack(merged, TicketAction.UNMERGE, who)
                        .delayUntil(restored -> targetOf(merged)
                                .expand(this::targetOf)
                                .concatMap(target -> takeOut(merged, target, who))));
    }

    /** The target may have been merged in turn, and has then passed its followers on. */
    private Mono<Ticket> targetOf(Ticket ticket) {
        return Mono.justOrEmpty(ticket.mergedInto()).flatMap(tickets::find);
    }

    private Mono<Ticket> takeOut(Ticket merged, Ticket from, Actor who) {
        TicketCommand note = TicketCommand.of(TicketAction.LINK, who, UNMERGED + merged.number());
        return store.removeFollowers(merged, from)
                .then(Mono.defer(() -> service.lockAndLoad(from.number())))
                .delayUntil(target -> returnMessages(merged, target))
                .flatMap(target -> mergedParkingExcept(target, duplicate -> true)
                        .delayUntil(gone -> store.removeMergedParking(target, gone))
                        .map(gone -> target.withParking(target.parking().without(gone))))
                .flatMap(target -> target.allows(TicketAction.LINK)
                        ? service.apply(target, note)
                        : store.update(target, TicketAction.LINK).thenReturn(target));
    }

    /** What the duplicate's reporters have sent since the merge was about their own report. */
    private Mono<Void> returnMessages(Ticket merged, Ticket target) {
        return tickets.reportersOf(merged)
                .filterWhen(resident ->
                        tickets.isReporterOrFollower(target, resident).map(stays -> !stays))
                .collectList()
                .flatMapIterable(gone -> gone)
                .concatMap(resident -> attachments.move(
                        resident, target.id().value(), merged.id().value()))
                .then();
    }

    /** Returns the ticket without the plates, bays and chargers that only neighbours have named. */
    public Mono<Ticket> asSeenByReporter(Ticket ticket) {
        return ticket.parking().isEmpty()
                ? Mono.just(ticket)
                : mergedParkingExcept(ticket, duplicate -> duplicate.resident().equals(ticket.resident()))
                        .map(theirs -> ticket.withParking(ticket.parking().without(theirs)));
    }

    /** Returns the values that a ticket has only from merges, without those of the chosen duplicates. */
    private Mono<List<String>> mergedParkingExcept(Ticket ticket, Predicate<Ticket> chosen) {
        return tickets.duplicatesOf(ticket)
                .filter(chosen)
                .flatMapIterable(duplicate -> duplicate.parking().values())
                .collectList()
                .flatMap(named -> store.mergedParking(ticket)
                        .filter(value -> !named.contains(value))
                        .collectList());
    }
}
