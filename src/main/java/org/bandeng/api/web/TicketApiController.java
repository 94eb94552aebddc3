package org.bandeng.api.web;

import java.net.URI;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.EventResource;
import org.bandeng.api.TicketResource;
import org.bandeng.api.rest.Caller;
import org.bandeng.api.rest.IdempotencyService;
import org.bandeng.api.rest.Page;
import org.bandeng.api.rest.StrictRequest;
import org.bandeng.api.rest.TicketChangeService;
import org.bandeng.api.rest.TicketOpenService;
import org.bandeng.api.rest.TicketReadService;
import org.bandeng.api.rest.TicketRequests.AssignRequest;
import org.bandeng.api.rest.TicketRequests.CommentRequest;
import org.bandeng.api.rest.TicketRequests.ExternalNumberRequest;
import org.bandeng.api.rest.TicketRequests.OpenRequest;
import org.bandeng.api.rest.TicketRequests.ResolveRequest;
import org.bandeng.api.rest.TicketSearch;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The calls that read and change tickets. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@RequiredArgsConstructor
class TicketApiController {

    static final String KEY = "Idempotency-Key";

    private final TicketReadService reads;
    private final TicketOpenService openings;
    private final TicketChangeService changes;
    private final IdempotencyService idempotency;
    private final TicketRepository tickets;
    private final TicketActions actions;

    @GetMapping("/tickets")
    Mono<Page<TicketResource>> searchTickets(
            @RequestAttribute Caller caller,
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable Boolean open,
            @RequestParam(required = false) @Nullable String category,
            @RequestParam(required = false) @Nullable Long placeId,
            @RequestParam(required = false) @Nullable Long assigneeId,
            @RequestParam(required = false) @Nullable String openedFrom,
            @RequestParam(required = false) @Nullable String openedUntil,
            @RequestParam(required = false) @Nullable String cursor,
            @RequestParam(required = false) @Nullable Integer limit,
            ServerWebExchange exchange) {
        return reads.search(
                        caller,
                        new TicketSearch(q, status, open, category, placeId, assigneeId, openedFrom, openedUntil),
                        cursor,
                        limit)
                .map(page -> page.warningOf(QueryParameters.warnings(exchange)));
    }

    @GetMapping("/tickets/{number}")
    Mono<TicketResource> readTicket(
            @RequestAttribute Caller caller, @PathVariable String number, ServerWebExchange exchange) {
        return reads.find(caller, number).flatMap(ticket -> show(caller, ticket, exchange));
    }

    @GetMapping("/tickets/by-external-number")
    Mono<TicketResource> readTicketByExternalNumber(
            @RequestAttribute Caller caller,
            @RequestParam String system,
            @RequestParam String number,
            ServerWebExchange exchange) {
        return reads.findExternal(caller, new ExternalNumberRequest(system, number))
                .flatMap(ticket -> show(caller, ticket, exchange));
    }

    @GetMapping("/tickets/{number}/events")
    Mono<Page<EventResource>> listEvents(
            @RequestAttribute Caller caller, @PathVariable String number, ServerWebExchange exchange) {
        return reads.find(caller, number)
                .doOnNext(ticket -> TokenFilter.shows(exchange, ticket))
                .flatMap(ticket -> reads.history(caller, ticket))
                .map(events -> Page.whole(events).warningOf(QueryParameters.warnings(exchange)));
    }

    @PostMapping("/tickets")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<TicketResource> openTicket(
            @RequestAttribute Caller caller,
            @RequestBody OpenRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(caller, key, request, exchange, () -> openings.open(caller, request))
                .doOnNext(ticket -> exchange.getResponse()
                        .getHeaders()
                        .setLocation(URI.create("/api/v1/tickets/" + ticket.number())));
    }

    @PostMapping("/tickets/{number}/comments")
    Mono<TicketResource> commentOnTicket(
            @RequestAttribute Caller caller,
            @PathVariable String number,
            @RequestBody CommentRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(
                caller,
                key,
                request,
                exchange,
                () -> reads.find(caller, number).flatMap(ticket -> changes.comment(caller, ticket, request)));
    }

    @PostMapping("/tickets/{number}/assign")
    Mono<TicketResource> assignTicket(
            @RequestAttribute Caller caller,
            @PathVariable String number,
            @RequestBody AssignRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(
                caller,
                key,
                request,
                exchange,
                () -> reads.find(caller, number).flatMap(ticket -> changes.assign(caller, ticket, request)));
    }

    @PostMapping("/tickets/{number}/resolve")
    Mono<TicketResource> resolveTicket(
            @RequestAttribute Caller caller,
            @PathVariable String number,
            @RequestBody ResolveRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(
                caller,
                key,
                request,
                exchange,
                () -> reads.find(caller, number).flatMap(ticket -> changes.resolve(caller, ticket, request)));
    }

    @PostMapping("/tickets/{number}/external-numbers")
    Mono<TicketResource> addExternalNumber(
            @RequestAttribute Caller caller,
            @PathVariable String number,
            @RequestBody ExternalNumberRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(
                caller,
                key,
                request,
                exchange,
                () -> reads.find(caller, number)
                        .flatMap(ticket -> openings.addExternalNumber(caller, ticket, request)));
    }

    @PostMapping("/tickets/{number}/external-numbers/remove")
    Mono<TicketResource> removeExternalNumber(
            @RequestAttribute Caller caller,
            @PathVariable String number,
            @RequestBody ExternalNumberRequest request,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            ServerWebExchange exchange) {
        return change(
                caller,
                key,
                request,
                exchange,
                () -> reads.find(caller, number)
                        .flatMap(ticket -> openings.removeExternalNumber(caller, ticket, request)));
    }

    private Mono<TicketResource> change(
            Caller caller,
            @Nullable String key,
            StrictRequest request,
            ServerWebExchange exchange,
            Supplier<Mono<Ticket>> change) {
        return idempotency
                .once(
                        caller,
                        key,
                        exchange.getRequest().getPath().value() + request,
                        () -> change.get().map(ticket -> ticket.number().value()))
                .flatMap(number -> tickets.byNumber(new TicketNumber(number)))
                .as(actions::refreshPagesAfter)
                .flatMap(ticket -> show(caller, ticket, exchange));
    }

    private Mono<TicketResource> show(Caller caller, Ticket ticket, ServerWebExchange exchange) {
        TokenFilter.shows(exchange, ticket);
        return reads.show(caller, ticket);
    }
}
