package org.bandeng.ticket.routing;

import org.bandeng.community.BusinessCalendar;

/** The rules that hold now; whoever keeps the files implements it. */
public interface RoutingRules {

    Routing routing();

    BusinessCalendar calendar();
}
