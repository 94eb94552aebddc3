package org.bandeng.reporting.web;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.reporting.Breakdown;
import org.bandeng.reporting.Summary;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ticket.search.TicketStatistics.Dimension;
import org.bandeng.ticket.search.TicketStatistics.Group;
import org.bandeng.ticket.search.TicketStatistics.Inflow;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** 数字: shows statistics for a date range. */
@Controller
@RequiredArgsConstructor
class StatisticsController {

    private static final int MAX_BUILDINGS = 60;
    private static final double MINUTES = 60;

    private final TicketStatistics ticketStatistics;
    private final AccessService access;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final Times times;

    /** A table row for a category, grid area or person. */
    record Line(String name, Summary summary) {
        public Span accepted() {
            return new Span(summary.untilAccepted());
        }

        public Span resolved() {
            return new Span(summary.untilResolved());
        }
    }

    /** A duration, shown in minutes or hours. */
    record Span(@Nullable Duration time) {

        public boolean isKnown() {
            return time != null;
        }

        public boolean isShort() {
            return time != null && time.toHours() < 1;
        }

        public String minutes() {
            return time == null ? "" : String.valueOf(time.toMinutes());
        }

        /** Returns the hours with one decimal place. */
        public String hours() {
            return time == null ? "" : "%.1f".formatted(time.toMinutes() / MINUTES);
        }
    }

    /**
     * A building on the heat map.
     *
     * @param heat the colour intensity, 0 to 5
     */
    record Building(String name, long opened, long open, int heat) {}

    @GetMapping("/inbox/figures")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam(defaultValue = "") String from,
            @RequestParam(defaultValue = "") String until,
            Model model) {
        try {
            DateRange days = DateRange.forStatistics(from, until, today());
            return fill(user, days.first(), days.last(), model).thenReturn("inbox/figures");
        } catch (ValidationException refused) {
            model.addAttribute("first", from).addAttribute("last", until).addAttribute("refusal", refused.code());
            return Mono.just("inbox/figures");
        }
    }

    private Mono<Void> fill(StaffUser user, LocalDate first, LocalDate last, Model model) {
        List<LocalDate> days = first.datesUntil(last.plusDays(1)).toList();
        Instant from = start(first);
        Instant until = start(last.plusDays(1));
        model.addAttribute("first", first).addAttribute("last", last);
        return Mono.zip(access.visibilityOf(user), places.directory()).flatMap(known -> {
            TicketVisibility visibility = known.getT1();
            PlaceDirectory directory = known.getT2();
            return Mono.zip(
                            ticketStatistics
                                    .groups(from, until, visibility, grids(directory))
                                    .collectList(),
                            ticketStatistics.counts(start(first.minusDays(days.size())), from, visibility),
                            ticketStatistics
                                    .inflow(days.stream().map(this::start).toList(), until, visibility)
                                    .collectList(),
                            ticketStatistics.openByAge(visibility),
                            staff.names())
                    .doOnNext(found -> addGroups(found.getT1(), found.getT5(), model)
                            .addAttribute("previous", new Line("", Summary.of(found.getT2())))
                            .addAttribute("days", byDay(found.getT3(), days))
                            .addAttribute("buildings", buildings(found.getT3(), directory))
                            .addAttribute("ages", found.getT4()))
                    .then();
        });
    }

    private Instant start(LocalDate day) {
        return day.atStartOfDay(times.zone()).toInstant();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(times.now(), times.zone());
    }

    /** Includes retired and merged places, which old tickets still name. */
    private static Map<PlaceId, String> grids(PlaceDirectory directory) {
        Map<PlaceId, String> grids = new HashMap<>();
        directory.idsOf(place -> true).forEach(id -> directory
                .place(id)
                .flatMap(place -> Breakdown.gridOf(place, directory))
                .ifPresent(grid -> grids.put(id, grid)));
        return grids;
    }

    private static Model addGroups(List<Group> groups, Map<StaffId, String> names, Model model) {
        Group all = groups.stream()
                .filter(group -> group.dimension() == Dimension.NOTHING)
                .findFirst()
                .orElseThrow();
        return model.addAttribute("total", new Line("", Summary.of(all.totals())))
                .addAttribute("categories", lines(groups, Dimension.CATEGORY, title -> title))
                .addAttribute("grids", lines(groups, Dimension.AREA, name -> name))
                .addAttribute(
                        "people",
                        lines(
                                groups,
                                Dimension.ASSIGNEE,
                                id -> names.getOrDefault(new StaffId(Long.parseLong(id)), "")));
    }

    private static List<Line> lines(List<Group> groups, Dimension dimension, UnaryOperator<String> name) {
        return groups.stream()
                .filter(group -> group.dimension() == dimension)
                .flatMap(group -> Stream.ofNullable(group.key())
                        .map(key -> new Line(name.apply(key), Summary.of(group.totals()))))
                .toList();
    }

    private static Map<LocalDate, Long> byDay(List<Inflow> inflow, List<LocalDate> days) {
        Map<LocalDate, Long> counts = new LinkedHashMap<>();
        days.forEach(day -> counts.put(day, 0L));
        inflow.forEach(
                each -> Optional.ofNullable(each.day()).ifPresent(day -> counts.put(days.get(day), each.opened())));
        return counts;
    }

    private static List<Building> buildings(List<Inflow> inflow, PlaceDirectory directory) {
        Map<Place, Long> opened = new HashMap<>();
        Map<Place, Long> open = new HashMap<>();
        inflow.forEach(each -> Optional.ofNullable(directory.buildingOf(each.place()))
                .flatMap(directory::place)
                .ifPresent(building -> {
                    opened.merge(building, each.opened(), Long::sum);
                    open.merge(building, each.open(), Long::sum);
                }));
        long most = opened.values().stream().max(Long::compare).orElse(0L);
        return opened.entrySet().stream()
                .map(each -> new Building(
                        each.getKey().fullName(),
                        each.getValue(),
                        open.getOrDefault(each.getKey(), 0L),
                        Breakdown.heat(each.getValue(), most)))
                .sorted(Comparator.comparing(Building::opened).reversed().thenComparing(Building::name))
                .limit(MAX_BUILDINGS)
                .toList();
    }
}
