package org.bandeng.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.LongStream;
import org.bandeng.ticket.TicketNumber;
import org.springframework.core.io.ClassPathResource;

/** Fills the database of the demo town with five years of tickets. */
final class GeneratedTickets {

    /** Selects the town's units with their full names. */
    static final String UNITS = """
            select u.id, c.name || b.name || u.name as name, c.office, row_number() over (order by u.id) - 1 as position
            from place u join place b on b.id = u.parent_id join place c on c.id = b.parent_id order by u.id""";

    private GeneratedTickets() {}

    static void fill(Connection database, int tickets) throws SQLException, IOException {
        database.setAutoCommit(false);
        try (Statement statement = database.createStatement();
                PreparedStatement numbered = database.prepareStatement(
                        "create temporary table numbered as select * from unnest(?) with ordinality given (number, i)")) {
            numbered.setObject(
                    1,
                    LongStream.iterate(1_000_000, digits -> digits + 1)
                            .filter(digits ->
                                    TicketNumber.parse(Long.toString(digits)).isPresent())
                            .limit(tickets)
                            .toArray());
            numbered.execute();
            statement.execute("create temporary table spot as " + UNITS);
            statement.execute(new ClassPathResource("bench/tickets.sql").getContentAsString(StandardCharsets.UTF_8));
            database.setAutoCommit(true);
            statement.execute("vacuum analyze");
        }
    }
}
