package org.bandeng.simulation;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * When a steward or repairer is on duty. Nobody is at night.
 *
 * @param daily whether the shift goes on at weekends and on holidays
 */
record Shift(Person person, String title, int rank, boolean daily, int from, int until) {

    static final List<Shift> ALL = List.of(
            new Shift(Person.ZHAO, "物业维修", 1, false, 8, 17),
            new Shift(Person.QIAN, "物业维修", 2, true, 8, 20),
            new Shift(Person.SUN, "物业维修", 3, true, 13, 21),
            new Shift(Person.CHEN, "红管家", 1, true, 7, 21));

    static String peopleFile() {
        return ALL.stream()
                .map(shift -> "%s,%s,幸福里,%d,mon-%s %d:00-%d:00\n"
                        .formatted(
                                shift.person.fullName,
                                shift.title,
                                shift.rank,
                                shift.daily ? "sun" : "fri",
                                shift.from,
                                shift.until))
                .collect(Collectors.joining("", "name,role,scope,rank,duty\n", ""));
    }

    /** Returns the shifts of those whose job a ticket is. A repairer stands in for the 红管家, but she repairs nothing. */
    static Stream<Shift> fitting(TicketState ticket) {
        // Every shift is for 幸福里, so any other ticket is left to the office.
        return ALL.stream()
                .filter(shift -> ticket.stairwell().startsWith("幸福里"))
                .filter(shift -> !ticket.staysWithCommunity())
                .filter(shift -> shift.title.equals("物业维修") || (ticket.isDispute() && !ticket.urgent()));
    }

    boolean covers(LocalDateTime time) {
        boolean works = daily || OfficeHours.countsAs(time.toLocalDate()).compareTo(DayOfWeek.FRIDAY) <= 0;
        return works && time.getHour() >= from && time.getHour() < until;
    }
}
