package org.bandeng.ticket.routing;

import org.bandeng.community.BusinessCalendar;

/** Provides the current routing rules and business calendar. */
public interface RoutingRules {

    Routing routing();

    BusinessCalendar calendar();
}
