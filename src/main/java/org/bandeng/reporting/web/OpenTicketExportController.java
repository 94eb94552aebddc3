package org.bandeng.reporting.web;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Grid;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Times;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Exports the open tickets by who must resolve them (清单办结), in the columns that the first release had. */
@Controller
@RequiredArgsConstructor
class OpenTicketExportController {

    /** Offices' spreadsheets refer to these, so they are the same in every language. */
    private static final List<String> HEADER = List.of("归谁", "编号", "事项", "地点", "负责", "第几天", "最晚", "超时");

    private static final Map<String, Grid.Kind> GRIDS =
            Map.of("branch", Grid.Kind.BRANCH, "grid", Grid.Kind.GRID, "micro_grid", Grid.Kind.MICRO_GRID);

    private final TicketQueries lists;
    private final AccessService access;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final Times times;

    /** Groups by {@code office}, {@code person}, {@code branch}, {@code grid} or {@code micro_grid}. */
    @GetMapping("/inbox/open-tickets.csv")
    ResponseEntity<Flux<DataBuffer>> csv(
            @AuthenticationPrincipal StaffUser user, @RequestParam(defaultValue = "office") String by) {
        return SpreadsheetDownloads.csv(
                "promises",
                HEADER,
                Mono.zip(access.visibilityOf(user), staff.names(), places.directory())
                        .flatMapMany(known ->
                                rows(known.getT1(), groupOf(by, known.getT2(), known.getT3()), known.getT2())));
    }

    private Flux<List<List<Object>>> rows(
            TicketVisibility visibility, Function<Ticket, String> groupOf, Map<StaffId, String> names) {
        return idsByGroup(visibility, groupOf)
                .flatMapIterable(Map::entrySet)
                .concatMap(group -> lists.inBatches(group.getValue().build().toArray(), visibility)
                        // Masking is too slow for the event loop.
                        .publishOn(Schedulers.boundedElastic(), 1)
                        .map(batch -> batch.stream()
                                .filter(ticket -> ticket.status().isOpen())
                                .map(ticket -> row(visibility.mask(ticket), group.getKey(), names))
                                .toList()));
    }

    /** Returns the ids of each group by deadline. The tickets without a group come last. */
    private Mono<Map<String, LongStream.Builder>> idsByGroup(
            TicketVisibility visibility, Function<Ticket, String> groupOf) {
        return lists.all(TicketFilter.in(TicketFilter.View.OPEN, visibility).withByDeadline(true))
                .concatMapIterable(batch -> batch, 1)
                .collect(
                        () -> new TreeMap<>(
                                Comparator.comparing(String::isEmpty).thenComparing(Comparator.naturalOrder())),
                        (groups, ticket) -> groups.computeIfAbsent(groupOf.apply(ticket), name -> LongStream.builder())
                                .add(ticket.id().value()));
    }

    private List<Object> row(Ticket ticket, String group, Map<StaffId, String> names) {
        Instant due = ticket.dueAt();
        return List.of(
                group,
                ticket.number().toString(),
                ticket.title(),
                ticket.placeText(),
                (ticket.office() + " " + assignee(ticket, names)).strip(),
                String.valueOf(Duration.between(ticket.openedAt(), times.now()).toDays() + 1),
                due == null ? "" : times.full(due),
                ticket.isOverdue(times.now()) ? "超时" : "");
    }

    private static Function<Ticket, String> groupOf(String by, Map<StaffId, String> names, PlaceDirectory directory) {
        if (GRIDS.containsKey(by)) {
            return ticket -> Optional.ofNullable(ticket.place()).flatMap(directory::place).stream()
                    .flatMap(place -> directory.gridsOf(place).stream())
                    .filter(grid -> grid.kind() == GRIDS.get(by))
                    .map(Grid::fullName)
                    .findFirst()
                    .orElse("");
        }
        return by.equals("person") ? ticket -> assignee(ticket, names) : Ticket::office;
    }

    private static String assignee(Ticket ticket, Map<StaffId, String> names) {
        return Optional.ofNullable(ticket.assignee()).map(names::get).orElse("");
    }
}
