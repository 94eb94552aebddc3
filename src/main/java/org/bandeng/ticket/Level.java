package org.bandeng.ticket;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.data.Coded;
import org.bandeng.ticket.routing.Routing;

/**
 * The escalation levels, lowest first: 小事不出楼栋、大事不出社区. A stalled ticket is escalated to the next level configured in {@link
 * Routing}.
 */
public enum Level implements Coded {
    /** 楼栋: the people of the stairwell. This level has no office, so a ticket is escalated at once if nobody is on duty. */
    BUILDING,
    /** 小区: the office responsible for the place. */
    COMPOUND,
    /** 社区: the community office. Its dispatchers get the tickets that match no rule. */
    COMMUNITY,
    /** 街道: the office above the community. */
    STREET;

    public static Optional<Level> of(String code) {
        return Stream.of(values()).filter(level -> level.code().equals(code)).findFirst();
    }
}
