package org.bandeng.ticket.routing;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.conversation.release.PublishedDialogs;
import org.springframework.stereotype.Component;

/** Provides the routing rules of the currently published dialogs. */
@Component
@RequiredArgsConstructor
class PublishedRouting implements RoutingRules {

    private final PublishedDialogs dialogs;

    @Override
    public Routing routing() {
        return dialogs.release().config(Routing.class);
    }

    @Override
    public BusinessCalendar calendar() {
        return dialogs.release().calendar();
    }
}
