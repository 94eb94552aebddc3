package org.bandeng.nlu.time;

import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The colloquial parts of the day and their hours. */
enum DayPart {
    BEFORE_DAWN(0, 6, "凌晨"),
    DAWN(5, 8, "清晨", "一大早", "大清早", "清早"),
    EARLY(6, 9, "早上", "早晨", "早"),
    MORNING(8, 12, "上午"),
    NOON(11, 14, "中午"),
    AFTERNOON(12, 18, "下午"),
    DUSK(17, 20, "傍晚"),
    /** Until midnight. */
    EVENING(18, 24, "晚上", "晚"),
    /** Into the next day. */
    NIGHT(22, 30, "半夜", "大半夜", "后半夜", "深夜", "夜里", "夜间", "夜");

    private static final int HALF_DAY = 12;

    /** Hours below this are after midnight, as in 晚上2点. */
    private static final int SMALL_HOURS = 5;

    private final int from;
    private final int to;
    private final List<String> names;

    DayPart(int from, int to, String... names) {
        this.from = from;
        this.to = to;
        this.names = List.of(names);
    }

    static Optional<DayPart> named(String name) {
        return Arrays.stream(values()).filter(part -> part.names.contains(name)).findFirst();
    }

    /** Returns the usual Chinese name. */
    String displayName() {
        return names.get(0);
    }

    /** Finds the part of the day that covers exactly this period. */
    static Optional<DayPart> covering(LocalDateTime from, LocalDateTime to) {
        LocalDateTime day = from.toLocalDate().atStartOfDay();
        return Arrays.stream(values())
                .filter(part -> day.plusHours(part.from).equals(from)
                        && day.plusHours(part.to).equals(to))
                .findFirst();
    }

    /** Returns the start hour. */
    int from() {
        return from;
    }

    /** Returns the end hour; 24 or more means the next day. */
    int to() {
        return to;
    }

    /**
     * Converts an hour in this part of the day to the 24-hour clock.
     *
     * @param said from 0 to 24
     * @return the hour; 24 or more means the next day
     */
    int hour(int said) {
        return switch (this) {
            case BEFORE_DAWN -> said % HALF_DAY;
            case DAWN, EARLY, MORNING -> said;
            case NOON -> said < SMALL_HOURS ? said + HALF_DAY : said;
            case AFTERNOON, DUSK -> said < HALF_DAY ? said + HALF_DAY : said;
            case EVENING, NIGHT ->
                said < SMALL_HOURS || said == HALF_DAY || this == NIGHT && said <= HALF_DAY / 2
                        ? said % HALF_DAY + 24
                        : said < HALF_DAY ? said + HALF_DAY : said;
        };
    }
}
