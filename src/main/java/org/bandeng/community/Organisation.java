package org.bandeng.community;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import lombok.With;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.data.Coded;

/**
 * A party that holds tickets or employs staff.
 *
 * @param phone empty if unknown
 * @param hours its opening hours as a clerk has written them; empty if unknown
 * @param checked false while its kind is only a guess of the update
 */
@With
public record Organisation(OrganisationId id, String name, Kind kind, String phone, String hours, boolean checked) {

    /** With less, the longest limit would not end within the horizon of {@link WorkingTime}. */
    private static final Duration SHORTEST_WEEK = Duration.ofHours(7);

    /** Reads hours as a clerk has written them. Returns empty if they are none, or too few to count deadlines in. */
    public static Optional<BusinessCalendar> weekOf(String hours) {
        return Optional.of(hours)
                .filter(text -> !text.isBlank())
                .flatMap(OfficeFacts::parseHours)
                .filter(calendar -> calendar.week().values().stream()
                                .flatMap(List::stream)
                                .map(span -> Duration.between(span.from(), span.to()))
                                .reduce(Duration.ZERO, Duration::plus)
                                .compareTo(SHORTEST_WEEK)
                        >= 0);
    }

    /** What an organisation is to the residents. */
    public enum Kind implements Coded {
        /** 镇 or 街道. */
        TOWN,
        /** 社区. */
        COMMUNITY,
        /** 物业公司. */
        COMPANY,
        /** A firm or service team that works on tickets, and never holds one. */
        CONTRACTOR
    }
}
