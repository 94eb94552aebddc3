package org.bandeng.reporting;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.bandeng.ticket.TicketNumber;

/**
 * A finished report: every word and figure, without layout. The page and the Word file both show it, so they cannot differ.
 *
 * @param signOff the lines at the bottom right
 */
public record WorkReport(String title, String subtitle, List<Block> blocks, List<String> signOff) {

    /** Returns the blocks of one kind in their order. */
    public <B extends Block> List<B> all(Class<B> kind) {
        return blocks.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** A piece of a report. */
    public sealed interface Block {
        /** Returns the name by which the templates know it. */
        default String kind() {
            return getClass().getSimpleName().toLowerCase(Locale.ROOT);
        }
    }

    /** The heading of a section. */
    public record Heading(String text) implements Block {}

    /** A heading within a section. */
    public record Caption(String text) implements Block {}

    /** Running text. */
    public record Paragraph(String text) implements Block {}

    /** Small print. */
    public record Note(String text) implements Block {}

    /** Large figures side by side. */
    public record Tiles(List<Tile> tiles) implements Block {}

    /**
     * One large figure.
     *
     * @param remark such as the figure of the period before; may be empty
     */
    public record Tile(String label, String value, String remark) {}

    /**
     * A bar chart of one series.
     *
     * @param upright whether the bars stand side by side
     */
    public record Chart(String name, boolean upright, List<Bar> bars) implements Block {
        /** Returns a bar's length in percent of the longest. */
        public long percent(Bar bar) {
            return bar.value()
                    * 100
                    / Math.max(1, bars.stream().mapToLong(Bar::value).max().orElse(1));
        }
    }

    /** One value of a chart. */
    public record Bar(String label, long value) {}

    /**
     * A table whose first column names the rows.
     *
     * @param widths of the columns, in percent
     */
    public record Table(List<String> header, List<Integer> widths, List<List<String>> rows) implements Block {}

    /** The buildings of one compound. */
    public record Buildings(List<Building> buildings) implements Block {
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
    public record Building(String name, long count, int heat) {}

    /** A fixed problem with its photos, the earlier one first. */
    public record Case(TicketNumber number, String title, String text, List<Photo> photos) implements Block {}

    /** A stored picture with its caption. */
    public record Photo(long mediaId, String caption) {}
}
