package org.bandeng.reporting;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bandeng.community.Grid;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.ticket.search.TicketTimes;

/** Groups the tickets of a work report. The statistics page covers longer periods, so the database groups for it. Pure. */
public record Breakdown(List<TicketTimes> tickets) {

    private static final double MAX_HEAT = 5;

    /** The figures of the tickets that share a key. */
    public record Group<K>(K key, Summary summary) {}

    /** Groups the tickets, largest group first. Skips tickets without a key. */
    public <K> List<Group<K>> by(Function<TicketTimes, Optional<K>> key) {
        Map<K, List<TicketTimes>> groups = new LinkedHashMap<>();
        tickets.forEach(
                each -> key.apply(each).ifPresent(found -> groups.computeIfAbsent(found, none -> new ArrayList<>())
                        .add(each)));
        return groups.entrySet().stream()
                .map(group -> new Group<>(group.getKey(), Summary.of(group.getValue())))
                .sorted(Comparator.comparing((Group<K> group) -> group.summary().opened())
                        .reversed())
                .toList();
    }

    public List<Group<String>> byGrid(PlaceDirectory directory) {
        return by(each ->
                Optional.ofNullable(each.place()).flatMap(directory::place).flatMap(place -> gridOf(place, directory)));
    }

    /** Returns the name of the grid under which a place is counted. */
    public static Optional<String> gridOf(Place place, PlaceDirectory directory) {
        return directory.gridsOf(place).stream()
                .filter(grid -> grid.kind() == Grid.Kind.GRID)
                .findFirst()
                .map(Grid::fullName);
    }

    public List<Group<Place>> byBuilding(PlaceDirectory directory) {
        return by(
                each -> Optional.ofNullable(directory.buildingOf(each.place())).flatMap(directory::place));
    }

    /** Counts the tickets opened per day, including days with none. */
    public Map<LocalDate, Long> byDay(LocalDate first, LocalDate last, ZoneId zone) {
        Map<LocalDate, Long> days = new LinkedHashMap<>();
        first.datesUntil(last.plusDays(1)).forEach(day -> days.put(day, 0L));
        tickets.forEach(each -> days.merge(LocalDate.ofInstant(each.openedAt(), zone), 1L, Long::sum));
        return days;
    }

    /** Returns the colour intensity of a count beside the largest one: 0 for none, else 1 to 5. */
    public static int heat(long count, long most) {
        return count == 0 ? 0 : (int) Math.ceil(count * MAX_HEAT / most);
    }
}
