package org.bandeng.ticket.web;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Grid;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Times;
import org.bandeng.web.StaffUser;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Exports the open tickets by who must resolve them (清单办结), in the columns that the first release had. */
@Controller
@RequiredArgsConstructor
class OpenTicketExportController {

    private static final int MAX_ROWS = 5_000;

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
    Mono<ResponseEntity<byte[]>> csv(
            @AuthenticationPrincipal StaffUser user, @RequestParam(defaultValue = "office") String by) {
        Mono<List<Ticket>> open = access.visibilityOf(user)
                .flatMap(visibility -> lists.all(TicketFilter.in(TicketFilter.View.OPEN, visibility), MAX_ROWS)
                        .map(visibility::mask)
                        .collectList());
        return open.flatMap(tickets -> staff.names()
                        .zipWith(
                                places.directory(),
                                (names, directory) -> text(tickets, groupOf(by, names, directory), names)))
                .map(text -> ResponseEntity.ok()
                        .header("Content-Type", "text/csv; charset=utf-8")
                        .header("Content-Disposition", "attachment; filename=\"promises.csv\"")
                        .body(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String text(List<Ticket> tickets, Function<Ticket, String> group, Map<StaffId, String> names) {
        return tickets.stream()
                .sorted(Comparator.comparing(
                                (Ticket ticket) -> group.apply(ticket).isEmpty())
                        .thenComparing(group)
                        .thenComparing(ticket -> Objects.requireNonNullElse(ticket.dueAt(), Instant.MAX)))
                .map(ticket -> TicketExportController.line(row(ticket, group.apply(ticket), names)))
                .collect(Collectors.joining("", "\uFEFF" + TicketExportController.line(HEADER), ""));
    }

    private List<String> row(Ticket ticket, String group, Map<StaffId, String> names) {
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
