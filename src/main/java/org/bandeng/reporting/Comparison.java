package org.bandeng.reporting;

import java.util.List;
import java.util.OptionalLong;
import org.bandeng.ticket.search.Dimension;

/** The figures of several communities, companies or estates side by side. */
record Comparison(Dimension dimension, List<Row> rows) {

    /**
     * One of them.
     *
     * @param group has no name if it holds the tickets that belong to none
     * @param households empty if the register does not tell
     */
    record Row(Group group, OptionalLong households) {}
}
