package org.bandeng.reporting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.ticket.TicketNumber;

/** A piece of a report or of a page of figures: its words and numbers, without layout. */
public sealed interface Block {

    /** Returns the name by which the templates know it. */
    default String kind() {
        return getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** The heading of a section. */
    record Heading(String text) implements Block {}

    /** A heading within a section. */
    record Caption(String text) implements Block {}

    /** Running text. */
    record Paragraph(String text) implements Block {}

    /** Small print. */
    record Note(String text) implements Block {}

    /** Large figures side by side. */
    record Tiles(List<Tile> tiles) implements Block {}

    /**
     * One large figure.
     *
     * @param beforeLabel names the period before; empty if the figure is not compared
     */
    record Tile(String label, Cell value, String beforeLabel, Cell before, Change change) {

        Tile(String label, Cell value) {
            this(label, value, "", Cell.of(""), Change.NONE);
        }
    }

    /**
     * A figure or a name.
     *
     * @param link the page that lists what it counts; empty if there is none
     * @param counts of a rate, its part and its whole; otherwise empty
     */
    record Cell(String text, String link, List<Cell> counts) {
        static Cell of(Object text) {
            return new Cell(text.toString(), "", List.of());
        }

        /** Returns the counts of a rate as {@code 45/52}. */
        public String fraction() {
            return counts.stream().map(Cell::text).collect(Collectors.joining("/"));
        }

        /** Returns the text with its counts, for a file. */
        public String plain() {
            return counts.isEmpty() ? text : text + " (" + fraction() + ")";
        }
    }

    /**
     * A bar chart.
     *
     * @param upright whether the bars stand side by side
     * @param series names the values that each bar has
     */
    record Chart(String name, boolean upright, List<String> series, List<Bar> bars) implements Block {
        /** Returns a value's length in percent of the longest. A rate is a percentage already. */
        public long percent(Value value) {
            if (!value.cell().counts().isEmpty()) {
                return value.size();
            }
            long longest = bars.stream()
                    .flatMap(bar -> bar.values().stream())
                    .mapToLong(Value::size)
                    .max()
                    .orElse(1);
            return value.size() * 100 / Math.max(1, longest);
        }
    }

    /** One place of a chart, with a value for each series. */
    record Bar(String label, List<Value> values) {}

    /** The length of a bar, and what is written at it. */
    record Value(long size, Cell cell) {}

    /**
     * A table whose first column names the rows.
     *
     * @param widths of the columns, in percent
     */
    record Table(List<String> header, List<Integer> widths, List<List<Cell>> rows) implements Block {
        private static final int NAME_WIDTH = 20;

        /** Creates a table whose figures share the width that the names leave. */
        static Table even(List<String> header, List<List<Cell>> rows) {
            int figures = header.size() - 1;
            List<Integer> widths = new ArrayList<>(Collections.nCopies(figures, (100 - NAME_WIDTH) / figures));
            widths.addFirst(100 - figures * widths.getFirst());
            return new Table(header, widths, rows);
        }

        /** Returns it with only its first rows. */
        public Table first(int count) {
            return new Table(header, widths, rows.stream().limit(count).toList());
        }
    }

    /** Buildings, shaded by the number of their tickets. */
    record Buildings(List<Building> buildings) implements Block {
        /** Returns them in rows of at most that many. */
        public List<List<Building>> rows(int length) {
            return IntStream.iterate(0, from -> from < buildings.size(), from -> from + length)
                    .mapToObj(from -> buildings.subList(from, Math.min(buildings.size(), from + length)))
                    .toList();
        }
    }

    /**
     * A building with its tickets.
     *
     * @param heat the colour intensity, 0 to 5
     */
    record Building(String name, Cell count, int heat) {}

    /** A fixed problem with its photos, the earlier one first. */
    record Case(TicketNumber number, String title, String text, List<Photo> photos) implements Block {}

    /** A stored picture with its caption. */
    record Photo(long mediaId, String caption) {}
}
