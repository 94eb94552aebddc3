package org.bandeng.community;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.BusinessCalendar.Hours;

/** The times at which the office is open, or one of certain people is on duty. An instance serves one ticket. */
@RequiredArgsConstructor
public final class StaffedHours implements OpeningHours {

    /** Calendars write the end of the day as 23:59, with or without seconds. */
    private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

    private final BusinessCalendar office;
    private final RoleAssignments roles;
    private final Set<StaffId> people;

    /** A ticket's deadlines and reminder ask for the same days many times. */
    private final Map<LocalDate, List<Hours>> days = new ConcurrentHashMap<>();

    @Override
    public List<Hours> hoursOn(LocalDate day) {
        return days.computeIfAbsent(day, this::staffedOn);
    }

    private List<Hours> staffedOn(LocalDate day) {
        List<LocalTime> changes = Stream.concat(changes(), Stream.of(LocalTime.MIN, LocalTime.MAX))
                .distinct()
                .sorted()
                .toList();
        return IntStream.range(1, changes.size())
                .mapToObj(i -> new Hours(changes.get(i - 1), changes.get(i)))
                .filter(hours -> isStaffed(day.atTime(hours.from())))
                .toList();
    }

    /** Returns every time of day at which somebody may come or go. */
    private Stream<LocalTime> changes() {
        Stream<BusinessCalendar> duties =
                people.stream().flatMap(each -> roles.of(each).stream()).map(AreaRole::duty);
        return Stream.concat(duties, Stream.of(office))
                .flatMap(calendar -> calendar.week().values().stream())
                .flatMap(List::stream)
                .flatMap(hours -> Stream.of(hours.from(), hours.to()))
                .filter(LAST_MINUTE::isAfter);
    }

    private boolean isStaffed(LocalDateTime time) {
        return !office.hasHours()
                || office.isOpen(time)
                || people.stream().anyMatch(each -> roles.isOnDuty(each, office, time));
    }
}
