package org.bandeng.api.rest;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.EventResource;
import org.bandeng.api.ExternalNumberRepository;
import org.bandeng.api.TicketResource;
import org.bandeng.api.TicketResourceMapper;
import org.bandeng.api.rest.TicketRequests.ExternalNumberRequest;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.ticket.CallerVisibility;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketCursor;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Reads tickets for a caller. A ticket outside the caller's scope does not exist, as on the pages. */
@Service
@RequiredArgsConstructor
public class TicketReadService {

    private final TicketRepository tickets;
    private final TicketQueries queries;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final PhoneContacts contacts;
    private final CallerVisibility callers;
    private final ExternalNumberRepository externalNumbers;
    private final TicketResourceMapper mapper;
    private final CorrectionOptions options;

    /** Finds a ticket, unmasked. Fails with {@link ApiException} if the caller may not see it. */
    public Mono<Ticket> find(Caller caller, String number) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .filter(caller.visibility()::covers)
                .switchIfEmpty(Mono.error(() -> ApiException.notFound("ticket " + Excerpt.start(number, 20))));
    }

    /** Like {@link #find}, by the number of another system. */
    public Mono<Ticket> findExternal(Caller caller, ExternalNumberRequest request) {
        return externalNumbers
                .find(request.checked(""))
                .flatMap(tickets::find)
                .filter(caller.visibility()::covers)
                .switchIfEmpty(Mono.error(() -> ApiException.notFound("ticket with this external number")));
    }

    /** Returns as much of a ticket as the caller may see, with its reporter. */
    public Mono<TicketResource> show(Caller caller, Ticket ticket) {
        TicketVisibility visibility = caller.visibility();
        return mapper.map(ticket, visibility::mask, visibility::mask)
                .flatMap(resource -> contacts.find(ticket.resident())
                        .filter(contact -> visibility.covers(ticket))
                        .flatMap(contact -> callers.limit(contact, ticket.resident(), visibility))
                        .map(contact -> visibility.mask(ticket, contact))
                        .map(contact -> resource.withReporter(new TicketResource.Reporter(
                                contact.name(), visibility.mayCall(ticket) ? contact.phone() : contact.masked())))
                        .defaultIfEmpty(resource));
    }

    public Mono<List<EventResource>> history(Caller caller, Ticket ticket) {
        return staff.names()
                .flatMap(names -> tickets.history(ticket)
                        .map(event -> EventResource.of(caller.visibility().mask(ticket, event), names))
                        .collectList());
    }

    public Mono<Page<TicketResource>> search(
            Caller caller, TicketSearch search, @Nullable String cursor, @Nullable Integer limit) {
        TicketCursor after = cursor == null ? null : TicketCursor.parse(cursor).orElseThrow(Page::badCursor);
        return places.directory()
                .flatMap(directory ->
                        nextFilled(search.toFilter(caller.visibility(), directory), after, Page.size(limit)))
                .flatMap(page -> mapper.map(page.tickets(), caller.visibility()::mask, caller.visibility()::mask)
                        .collectList()
                        .map(items -> new Page<>(
                                items, page.next() == null ? null : page.next().toString())))
                .zipWith(
                        staff.names(),
                        (page, names) -> page.warningOf(
                                search.warnings(options.categories().keySet(), names.keySet())));
    }

    /** Skips the pages that masking has emptied. Their cursor would tell a viewer that a guessed telephone number occurs. */
    private Mono<TicketQueries.Page> nextFilled(TicketFilter filter, @Nullable TicketCursor after, int size) {
        return queries.page(filter, after, size)
                .expand(page -> page.tickets().isEmpty() && page.next() != null
                        ? queries.page(filter, page.next(), size)
                        : Mono.empty())
                .last();
    }
}
