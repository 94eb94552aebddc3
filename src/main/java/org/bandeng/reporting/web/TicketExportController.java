package org.bandeng.reporting.web;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Amount;
import org.bandeng.community.Grid;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.web.ListFilter;
import org.bandeng.reporting.DateRange;
import org.bandeng.ticket.CallerVisibility;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.Quote;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ticket.survey.Ratings;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Exports the filtered ticket list as CSV or XLSX. */
@Controller
@RequiredArgsConstructor
class TicketExportController {

    private static final List<String> COLUMNS = List.of(
            "number",
            "status",
            "outcome",
            "category",
            "place",
            "summary",
            "office",
            "level",
            "assignee",
            "opened",
            "due",
            "updated",
            "mark",
            "priority",
            "tags",
            "urgent",
            "reporter",
            "resolved",
            "late",
            "grid",
            "today",
            "appointment",
            "marks",
            "plate",
            "bay",
            "charger",
            "resolvers",
            "gist",
            "discarded",
            "quote",
            "quote-subject",
            "quote-answer",
            "payment");

    private final TicketQueries lists;
    private final AccessService access;
    private final PlaceRepository places;
    private final SurveyService surveys;
    private final TicketGists gists;
    private final PriceRepository prices;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final PhoneContacts contacts;
    private final HouseholdService households;
    private final CallerVisibility callers;
    private final MessageSource words;
    private final Clock clock;

    @GetMapping("/inbox/tickets.csv")
    ResponseEntity<Flux<DataBuffer>> csv(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute ListFilter filter, Locale locale) {
        DateRange.check(filter.from(), filter.until());
        return SpreadsheetDownloads.csv("tickets", header(locale), rows(user, filter, locale));
    }

    @GetMapping("/inbox/tickets.xlsx")
    ResponseEntity<Flux<DataBuffer>> xlsx(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute ListFilter filter, Locale locale) {
        DateRange.check(filter.from(), filter.until());
        return SpreadsheetDownloads.xlsx("tickets", header(locale), rows(user, filter, locale));
    }

    @ExceptionHandler
    ResponseEntity<String> refused(ValidationException problem, Locale locale) {
        return SpreadsheetDownloads.refusal(message("rejected." + problem.code(), locale));
    }

    private List<String> header(Locale locale) {
        return COLUMNS.stream()
                .map(column -> message("export." + column, locale))
                .toList();
    }

    /** Returns the rows in batches. */
    private Flux<List<List<Object>>> rows(StaffUser user, ListFilter filter, Locale locale) {
        return Mono.zip(access.visibilityOf(user), places.directory(), staff.names())
                .flatMapMany(known -> rows(known.getT1(), known.getT2(), known.getT3(), filter, locale));
    }

    private Flux<List<List<Object>>> rows(
            TicketVisibility visibility,
            PlaceDirectory directory,
            Map<StaffId, String> names,
            ListFilter filter,
            Locale locale) {
        return lists.all(filter.asTicketFilter(visibility, directory, clock.getZone()))
                .concatMap(batch -> lookUp(batch, visibility)
                        // Masking, formatting and compressing are too slow for the event loop.
                        .publishOn(Schedulers.boundedElastic())
                        .map(related -> batch.stream()
                                .map(ticket -> Stream.concat(
                                                row(visibility.mask(ticket), names, related.ratings, locale).stream(),
                                                details(ticket, related, names, directory, visibility, locale))
                                        .toList())
                                .toList()));
    }

    /** What the rows of one batch show besides their tickets. */
    private record Related(
            Map<ResidentId, String> reporters,
            Map<TicketId, Ratings> ratings,
            Map<TicketId, TicketQueries.Details> details,
            Set<TicketId> discarded,
            Map<TicketId, Price> prices) {}

    private Mono<Related> lookUp(List<Ticket> batch, TicketVisibility visibility) {
        List<ResidentId> residents = batch.stream().map(Ticket::resident).toList();
        return callers.hiddenAmong(residents, visibility)
                .flatMap(hidden -> namesOf(
                        residents.stream()
                                .filter(each -> !hidden.contains(each))
                                .toList(),
                        visibility))
                .flatMap(reporters -> surveys.ratingsOf(batch)
                        .flatMap(ratings -> lists.details(batch)
                                .collectMap(TicketQueries.Details::id)
                                .flatMap(details -> tickets.discardedAmong(batch)
                                        .zipWith(
                                                prices.of(batch.stream()
                                                        .map(Ticket::id)
                                                        .toList()),
                                                (discarded, priced) ->
                                                        new Related(reporters, ratings, details, discarded, priced)))));
    }

    private Mono<Map<ResidentId, String>> namesOf(List<ResidentId> residents, TicketVisibility visibility) {
        return households
                .registeredNames(visibility.seesResidents() ? residents : List.of(), visibility.scope())
                .concatWith(contacts.namesOf(residents))
                .collect(HashMap::new, Map::putAll);
    }

    private Stream<Object> details(
            Ticket ticket,
            Related related,
            Map<StaffId, String> names,
            PlaceDirectory directory,
            TicketVisibility visibility,
            Locale locale) {
        TicketQueries.Details details = Objects.requireNonNull(related.details.get(ticket.id()));
        String reporter = related.reporters.getOrDefault(
                ticket.resident(),
                words.getMessage(
                        "resident.title",
                        new Object[] {String.valueOf(ticket.resident().value())},
                        locale));
        String grid = Optional.ofNullable(ticket.place())
                .flatMap(directory::place)
                .flatMap(place -> directory.gridsOf(place).stream().findFirst())
                .map(Grid::fullName)
                .orElse("");
        ParkingDetails parking = visibility.mask(ticket).parking();
        Price price = visibility.mask(ticket, related.prices.getOrDefault(ticket.id(), Price.NONE));
        Optional<Quote> quote = Optional.ofNullable(price.quote());
        return Stream.of(
                ticket.urgent() ? message("inbox.urgent", locale) : "",
                visibility.mayWorkOn(ticket) ? reporter : "",
                time(details.resolvedAt()),
                time(details.lateSince()),
                grid,
                ticket.isForToday() ? message("priority.today", locale) : "",
                time(Optional.ofNullable(ticket.appointment())
                        .map(Appointment::start)
                        .orElse(null)),
                Stream.ofNullable(related.ratings.get(ticket.id()))
                        .flatMap(ratings -> ratings.scores().stream())
                        .map(String::valueOf)
                        .collect(Collectors.joining("、")),
                parking.plate(),
                parking.bay(),
                parking.charger(),
                Stream.ofNullable(related.ratings.get(ticket.id()))
                        .flatMap(ratings -> ratings.all().stream())
                        .map(rating -> Optional.ofNullable(rating.resolver())
                                        .map(names::get)
                                        .orElse("") + " " + rating.score())
                        .collect(Collectors.joining("、")),
                gists.of(visibility.mask(ticket)),
                related.discarded.contains(ticket.id()) ? message("export.discarded", locale) : "",
                yuan(quote.map(Quote::amount).orElse(null)),
                quote.map(Quote::subject).orElse(""),
                quote.map(each -> message("price.status." + each.status().code(), locale))
                        .orElse(""),
                yuan(price.paid()));
    }

    private static Object yuan(@Nullable Amount amount) {
        return amount == null ? "" : amount.yuan();
    }

    private List<Object> row(Ticket ticket, Map<StaffId, String> names, Map<TicketId, Ratings> marks, Locale locale) {
        return List.of(
                ticket.number().value(),
                message("status." + ticket.status().code(), locale),
                ticket.outcome() == null
                        ? ""
                        : message("outcome." + ticket.outcome().code(), locale),
                ticket.title(),
                ticket.placeText(),
                ticket.summary(),
                ticket.office(),
                message("level." + ticket.level().code(), locale),
                ticket.assignee() == null ? "" : names.getOrDefault(ticket.assignee(), ""),
                time(ticket.openedAt()),
                time(ticket.dueAt()),
                time(ticket.updatedAt()),
                marks.containsKey(ticket.id()) ? marks.get(ticket.id()).mark() : "",
                message("priority." + ticket.labels().priority().code(), locale),
                String.join("，", ticket.labels().tags()));
    }

    private Object time(@Nullable Instant time) {
        return time == null ? "" : LocalDateTime.ofInstant(time, clock.getZone());
    }

    private String message(String key, Locale locale) {
        return words.getMessage(key, null, locale);
    }
}
