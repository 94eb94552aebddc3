package org.bandeng.ticket.notification;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.MergedTickets;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Tells the assignee of a ticket which report staff have merged into it, or taken out again. */
@Component
@RequiredArgsConstructor
public class MergeNotifications implements TicketListener {

    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final AssigneePushes pushes;
    private final PublishedDialogs dialogs;

    /** Returns a duplicate's number, place and words in one line. */
    public static String report(Ticket duplicate, NotificationTexts texts) {
        return texts.render(
                "merged-report",
                Map.of(
                        "number", duplicate.number().toString(),
                        "place", duplicate.placeText(),
                        "summary", duplicate.shortSummary()));
    }

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        boolean merged = TicketRelations.isMerge(event);
        boolean unmerged = event.action() == TicketAction.LINK && event.note().startsWith(MergedTickets.UNMERGED);
        if (!(merged || unmerged) || !ticket.status().isOpen() || event.actor().staff() == null) {
            return Mono.empty();
        }
        String number = event.note().substring(event.note().indexOf(' ') + 1);
        return Mono.justOrEmpty(ticket.assignee())
                .filter(assignee -> !assignee.equals(event.actor().staff()))
                .flatMap(staff::find)
                .flatMap(member -> Mono.justOrEmpty(TicketNumber.parse(number))
                        .flatMap(tickets::byNumber)
                        .flatMap(duplicate -> merged
                                ? pushes.sendAddition(
                                        member, "work-merged-in", event, report(duplicate, dialogs.notices()), number)
                                : pushes.sendAddition(member, "work-unmerged", event, number)));
    }
}
