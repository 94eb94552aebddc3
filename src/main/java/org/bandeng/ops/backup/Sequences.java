package org.bandeng.ops.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a restore from giving out a number or an id twice. They live on in links, taps, QR codes, sessions and unfinished dialogs,
 * where they would come to mean somebody else's ticket, picture or account.
 *
 * <p>The database that is replaced knows how far it has counted, but a new machine does not. So each sequence also skips more
 * than an office can have used since the backup. The skip grows with the backup's age, so that a second restore of the same
 * file lands beyond the first.
 *
 * @param saved the last values in the backup
 * @param replaced the last values in the database that the backup replaces
 * @param lost the time for which neither may know what was given out
 */
record Sequences(Map<String, Long> saved, Map<String, Long> replaced, Duration lost) {

    /** People read and type these numbers, so they skip less than the ids, which skip one for each second. */
    private static final Set<String> TYPED = Set.of("ticket_serial", "topic_id_seq", "activity_id_seq");

    /** Typed numbers grow more slowly after this time, because seven digits would read as a telephone number. */
    private static final Duration FIRST_WEEK = Duration.ofDays(7);

    private static final Pattern SAVED = Pattern.compile("select setval\\('(\\w+)', ([0-9]+), '([tf])'\\)");

    /** Reads the statements that {@link Backup} wrote, and returns the last value of each sequence. */
    static Map<String, Long> parse(String statements) {
        return SAVED.matcher(statements)
                .results()
                .collect(Collectors.toMap(
                        found -> found.group(1),
                        found ->
                                Long.parseLong(found.group(2)) - (found.group(3).equals("t") ? 0 : 1)));
    }

    /** Returns the last value of each sequence; for an unused one, the value before its first. */
    static Map<String, Long> read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select sequencename, coalesce(last_value, start_value - 1) from pg_sequences where schemaname = current_schema()")) {
            Map<String, Long> values = new HashMap<>();
            while (rows.next()) {
                values.put(rows.getString(1), rows.getLong(2));
            }
            return values;
        }
    }

    /** Returns the highest value that a sequence may have given out. */
    long highest(String sequence) {
        long skip = TYPED.contains(sequence) ? typedSkip() : lost.toSeconds();
        return Math.max(saved.getOrDefault(sequence, 0L) + skip, replaced.getOrDefault(sequence, 0L));
    }

    /** One for each minute of the first week, and one for every ten minutes after it. */
    private long typedSkip() {
        long early = Math.min(lost.toMinutes(), FIRST_WEEK.toMinutes());
        return early + (lost.toMinutes() - early) / 10;
    }

    /** Moves each sequence of the database past what it may have given out. None goes back. */
    void advance(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select setval(quote_ident(?), ?)")) {
            for (Map.Entry<String, Long> present : read(connection).entrySet()) {
                long highest = highest(present.getKey());
                if (highest > present.getValue()) {
                    statement.setString(1, present.getKey());
                    statement.setLong(2, highest);
                    statement.execute();
                }
            }
        }
    }
}
