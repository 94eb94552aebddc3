package org.bandeng.ticket;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.community.ResidentId;
import org.bandeng.data.UnitOfWork;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The tickets that one unit of work has read or changed, so that it reads each of them once and sees its own changes. */
public final class LoadedTickets {

    private final Map<TicketId, StoredTicket> tickets = new HashMap<>();
    private final Map<TicketId, List<TicketEvent>> earlierEvents = new HashMap<>();
    private @Nullable ResidentId completeFor;

    /** Returns those of the caller's unit; empty unless one is collecting its changes. */
    public static Mono<LoadedTickets> current() {
        return UnitOfWork.memory(LoadedTickets.class, LoadedTickets::new);
    }

    /** Remembers a ticket that has been read, unless the unit has it already. */
    public synchronized StoredTicket add(StoredTicket read) {
        return tickets.computeIfAbsent(read.ticket().id(), id -> read);
    }

    /** Notes that every ticket which the resident has reported or follows has been added. */
    public synchronized void markCompleteFor(ResidentId resident) {
        completeFor = resident;
    }

    /** Returns whether the unit has opened or changed no ticket. */
    public synchronized boolean isUnchanged() {
        return earlierEvents.isEmpty();
    }

    synchronized Optional<StoredTicket> find(Predicate<Ticket> wanted) {
        return tickets.values().stream()
                .filter(each -> wanted.test(each.ticket()))
                .findAny();
    }

    /** Returns the tickets that a resident has reported or follows, latest first; empty if some may be missing. */
    synchronized Optional<List<Ticket>> allOf(ResidentId resident) {
        return Optional.of(resident)
                .filter(one -> one.equals(completeFor))
                .map(one -> tickets.values().stream()
                        .filter(each -> each.ticket().resident().equals(one)
                                || each.followers().contains(one.value()))
                        .map(StoredTicket::ticket)
                        .sorted(Comparator.comparingLong(ticket -> -ticket.id().value()))
                        .toList());
    }

    synchronized void apply(TicketEvent event) {
        StoredTicket before = add(new StoredTicket(event.ticket(), null, List.of(), null, ""));
        before.lastEvent()
                .ifPresent(earlierEvents.computeIfAbsent(event.ticket().id(), id -> new ArrayList<>())::add);
        tickets.put(event.ticket().id(), before.after(event));
    }

    synchronized void addFollower(TicketId ticket, ResidentId resident) {
        tickets.computeIfPresent(
                ticket,
                (id, stored) ->
                        stored.withFollowers(Stream.concat(stored.followers().stream(), Stream.of(resident.value()))
                                .toList()));
    }

    synchronized Optional<TicketEvent> eventBefore(Ticket ticket) {
        return earlierEvents.getOrDefault(ticket.id(), List.of()).stream()
                .filter(event -> event.version() == ticket.version() - 1)
                .findAny();
    }
}
