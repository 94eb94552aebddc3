package org.bandeng.api.open311.web;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.api.QueryWarning;
import org.bandeng.api.open311.Open311ReportService;
import org.bandeng.api.open311.OpenDataMapper;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.dialog.Script;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.search.TicketQueries;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The GeoReport v2 endpoints. There is only one jurisdiction, so {@code jurisdiction_id} is ignored. */
@RestController
@RequiredArgsConstructor
@Slf4j
public class Open311Controller {

    /** "Default query limit is a span of 90 days or first 1000 requests returned, whichever is smallest." */
    private static final Duration MAX_PERIOD = Duration.ofDays(90);

    private static final int MAX_RESULTS = 1000;
    private static final List<String> FILTERS = List.of(
            "service_request_id",
            "service_code",
            "start_date",
            "end_date",
            "status",
            "page",
            "page_size",
            "jurisdiction_id",
            "api_key");

    private static final Set<String> STATUSES = Set.of("open", "closed");

    private final OpenDataMapper data;
    private final Open311ReportService reports;
    private final TicketRepository tickets;
    private final TicketQueries lists;
    private final PlaceRepository places;
    private final OfficeSettings office;
    private final Clock clock;

    /** Rejects a request with a description and a status from the specification's error table. */
    public static final class Open311Exception extends RuntimeException {
        private final HttpStatus status;

        public Open311Exception(HttpStatus status, String description) {
            super(description);
            this.status = status;
        }
    }

    @GetMapping("/open311/v2/services.{format}")
    Mono<ResponseEntity<String>> services(@PathVariable String format) {
        return respond(
                format,
                () -> Mono.just(Open311Response.of(
                        "services",
                        "service",
                        data.services().stream().map(data::row).toList())));
    }

    /** Always returns 404, because no service has fields beyond the standard ones. */
    @GetMapping("/open311/v2/services/{code}.{format}")
    Mono<ResponseEntity<String>> definition(@PathVariable String code, @PathVariable String format) {
        return respond(format, () -> {
            Script service = data.service(code)
                    .orElseThrow(
                            () -> new Open311Exception(HttpStatus.NOT_FOUND, "service_code was not found: " + code));
            return Mono.error(new Open311Exception(
                    HttpStatus.NOT_FOUND,
                    "service_code " + service.name() + " has no definition: its metadata is false"));
        });
    }

    @GetMapping("/open311/v2/requests.{format}")
    Mono<ResponseEntity<String>> requests(
            @PathVariable String format,
            @RequestParam MultiValueMap<String, String> given,
            ServerHttpResponse response) {
        // The standard's body has no room for them.
        warnings(given).forEach(warning -> response.getHeaders().add(HttpHeaders.WARNING, warning.header()));
        return respond(format, () -> {
            List<String> ids = parameterValues(given, "service_request_id");
            Flux<Ticket> found = ids.isEmpty() ? lists.opened(query(given)) : byNumbers(ids);
            return rows(found);
        });
    }

    private List<QueryWarning> warnings(MultiValueMap<String, String> given) {
        List<QueryWarning> warnings = new ArrayList<>(QueryWarning.unknownParameters(given, FILTERS));
        if (!data.published().containsAll(parameterValues(given, "service_code"))) {
            warnings.add(QueryWarning.unknownValue("service_code", "is no published service"));
        }
        if (parameterValues(given, "service_request_id").stream()
                .map(TicketNumber::parse)
                .anyMatch(Optional::isEmpty)) {
            warnings.add(QueryWarning.unknownValue("service_request_id", "is no ticket number"));
        }
        return warnings;
    }

    private Flux<Ticket> byNumbers(List<String> ids) {
        return Flux.fromIterable(ids.subList(0, Math.min(MAX_RESULTS, ids.size())))
                .flatMap(id -> Mono.justOrEmpty(TicketNumber.parse(id)))
                .concatMap(tickets::byNumber)
                .filter(this::isPublic);
    }

    private boolean isPublic(Ticket ticket) {
        return ticket.status() != TicketStatus.WITHDRAWN && data.published().contains(ticket.category());
    }

    private Mono<Open311Response> rows(Flux<Ticket> found) {
        return places.directory()
                .flatMap(directory -> found.map(ticket -> row(ticket, directory))
                        .collectList()
                        .map(rows -> Open311Response.of("service_requests", "request", rows)));
    }

    private Map<String, @Nullable Object> row(Ticket ticket, PlaceDirectory directory) {
        return data.row(ticket, directory);
    }

    private TicketQueries.PeriodQuery query(MultiValueMap<String, String> given) {
        Instant now = Instant.now(clock);
        Optional<Instant> start = time(given, "start_date");
        Optional<Instant> end = time(given, "end_date");
        Instant until = end.orElseGet(
                () -> start.map(from -> earlier(from.plus(MAX_PERIOD), now)).orElse(now));
        Instant from = start.orElseGet(() -> until.minus(MAX_PERIOD));
        if (end.isPresent() && from.isAfter(until)) {
            throw new Open311Exception(HttpStatus.BAD_REQUEST, "start_date may not be after end_date");
        }
        if (Duration.between(from, until).compareTo(MAX_PERIOD) > 0) {
            throw new Open311Exception(
                    HttpStatus.BAD_REQUEST, "start_date and end_date may not span more than 90 days");
        }
        Set<String> status = Set.copyOf(parameterValues(given, "status"));
        if (!STATUSES.containsAll(status)) {
            throw new Open311Exception(HttpStatus.BAD_REQUEST, "status is open or closed");
        }
        Set<String> wanted = Set.copyOf(parameterValues(given, "service_code"));
        Set<String> shown = data.published().stream()
                .filter(name -> wanted.isEmpty() || wanted.contains(name))
                .collect(Collectors.toSet());
        int size = number(given, "page_size", MAX_RESULTS);
        return new TicketQueries.PeriodQuery(
                shown,
                from,
                until,
                status.size() == 1 ? status.contains("open") : null,
                (number(given, "page", 1) - 1) * size,
                size);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Optional<Instant> time(MultiValueMap<String, String> given, String name) {
        String text = given.getFirst(name);
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        try {
            // An unencoded plus sign arrives as a space.
            return Optional.of(
                    OffsetDateTime.parse(text.strip().replace(' ', '+')).toInstant());
        } catch (DateTimeException e) {
            throw new Open311Exception(HttpStatus.BAD_REQUEST, name + " must be like 2026-01-01T00:00:00Z");
        }
    }

    private static int number(MultiValueMap<String, String> given, String name, int otherwise) {
        String text = given.getFirst(name);
        if (text == null || text.isBlank()) {
            return otherwise;
        }
        if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > MAX_RESULTS) {
            throw new Open311Exception(
                    HttpStatus.BAD_REQUEST, "%s is a number from 1 to %d".formatted(name, MAX_RESULTS));
        }
        return Integer.parseInt(text);
    }

    /** Returns the values of a repeated or comma-separated parameter. */
    private static List<String> parameterValues(MultiValueMap<String, String> given, String name) {
        return given.getOrDefault(name, List.of()).stream()
                .flatMap(each -> Stream.of(each.split(",", -1)))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    @GetMapping("/open311/v2/requests/{id}.{format}")
    Mono<ResponseEntity<String>> request(@PathVariable String id, @PathVariable String format) {
        return respond(
                format,
                () -> byNumbers(List.of(id))
                        .next()
                        .switchIfEmpty(Mono.error(() ->
                                new Open311Exception(HttpStatus.NOT_FOUND, "service_request_id was not found: " + id)))
                        .flatMap(ticket -> rows(Flux.just(ticket))));
    }

    /** Resolves a token. Every report gets its ticket number at once, so the token is that number. */
    @GetMapping("/open311/v2/tokens/{token}.{format}")
    Mono<ResponseEntity<String>> token(@PathVariable String token, @PathVariable String format) {
        return respond(
                format,
                () -> byNumbers(List.of(token))
                        .next()
                        .switchIfEmpty(Mono.error(
                                () -> new Open311Exception(HttpStatus.NOT_FOUND, "token was not found: " + token)))
                        .map(ticket -> Open311Response.of(
                                "service_requests",
                                "request",
                                List.of(Map.of(
                                        "service_request_id", ticket.number().toString(), "token", token)))));
    }

    @PostMapping("/open311/v2/requests.{format}")
    Mono<ResponseEntity<String>> report(@PathVariable String format, ServerWebExchange exchange) {
        return respond(format, () -> exchange.getFormData().flatMap(reports::create));
    }

    @GetMapping("/open311/v2/discovery.{format}")
    Mono<ResponseEntity<String>> discovery(@PathVariable String format, ServerWebExchange exchange) {
        return respond(
                format,
                () -> Mono.just(Discovery.of(
                        exchange.getRequest().getURI(),
                        String.join(" ", office.name(), office.office(), office.phone())
                                .strip())));
    }

    /** Renders the result or error in the format named by the URL suffix. */
    private static Mono<ResponseEntity<String>> respond(String format, Supplier<Mono<Open311Response>> work) {
        Optional<Open311Response.Format> known = Stream.of(Open311Response.Format.values())
                .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(format))
                .findFirst();
        if (known.isEmpty()) {
            return Mono.just(Open311Response.error(HttpStatus.NOT_FOUND, "the formats are xml and json")
                    .render(Open311Response.Format.XML));
        }
        return Mono.defer(work)
                .onErrorResume(
                        Open311Exception.class,
                        refused ->
                                Mono.just(Open311Response.error(refused.status, String.valueOf(refused.getMessage()))))
                .onErrorResume(
                        ResponseStatusException.class,
                        unread -> Mono.just(Open311Response.error(
                                HttpStatus.valueOf(unread.getStatusCode().value()),
                                "the body could not be taken; send a shorter one, or try again in a minute")))
                .onErrorResume(problem -> {
                    log.warn("A call of Open311 could not be answered", problem);
                    return Mono.just(
                            Open311Response.error(HttpStatus.BAD_REQUEST, "General service error; please tell us"));
                })
                .map(answer -> answer.render(known.get()));
    }
}
