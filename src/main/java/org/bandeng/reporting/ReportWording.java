package org.bandeng.reporting;

import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.ui.CategoryNames;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Words the texts, dates and figures of a report in one language. */
record ReportWording(MessageSource messages, Locale locale) {

    static final String UNKNOWN = "—";

    private static final double MINUTES_PER_HOUR = 60;

    /** Returns a text of the report itself. */
    String own(String key, Object... values) {
        return shared("work-report." + key, values);
    }

    /** Returns a text that the report shares with other pages. */
    String shared(String key, Object... values) {
        return messages.getMessage(key, Stream.of(values).map(String::valueOf).toArray(), locale);
    }

    String category(String title) {
        return new CategoryNames(messages).of(title, locale);
    }

    /** Formats a time with the pattern that a text holds. */
    String time(String pattern, TemporalAccessor time) {
        return DateTimeFormatter.ofPattern(own("pattern." + pattern), locale).format(time);
    }

    /** Words a rate with its counts, for a sentence. */
    String rate(Cell rate) {
        return rate.counts().isEmpty() ? rate.text() : own("rate", rate.text(), rate.fraction());
    }

    String duration(@Nullable Duration time) {
        if (time == null) {
            return UNKNOWN;
        }
        return time.toHours() < 1
                ? shared("rules.minutes", time.toMinutes())
                : shared("figures.hours", String.format(locale, "%.1f", time.toMinutes() / MINUTES_PER_HOUR));
    }

    /** Joins whole sentences. Chinese puts no blank between them. */
    String sentences(List<String> sentences) {
        return String.join(own("between-sentences"), sentences);
    }
}
