package org.bandeng.ticket;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.routing.RequestKind;
import org.springframework.stereotype.Component;

/** Decides whose reporters are asked, weeks after the ticket was closed, whether the repair has lasted. */
@Component
@RequiredArgsConstructor
public class RepairChecks {

    private final PublishedDialogs dialogs;

    /** Returns whether the question was put, and the reporter has said nothing about the ticket since. */
    public boolean awaitsAnswer(Ticket ticket, List<TicketEvent> history) {
        return isFinishedRepair(ticket)
                && history.stream()
                        .filter(event -> isQuestion(event)
                                || event.actor().kind() == Actor.Kind.RESIDENT
                                || event.action().hasTargetStatus())
                        .reduce((earlier, later) -> later)
                        .filter(RepairChecks::isQuestion)
                        .isPresent();
    }

    /** Returns whether the ticket is closed and is no repair, so that its reminder would ask a pointless question. */
    boolean skips(Ticket ticket) {
        return ticket.status() == TicketStatus.CLOSED && !isFinishedRepair(ticket);
    }

    Ticket withoutPointlessCheck(Ticket ticket) {
        return skips(ticket) ? ticket.withAssignment(ticket.assignment().withoutReminder()) : ticket;
    }

    private boolean isFinishedRepair(Ticket ticket) {
        return ticket.status() == TicketStatus.CLOSED
                && ticket.outcome() == Resolution.FIXED
                && dialogs.scripts()
                        .named(ticket.category())
                        .filter(script ->
                                script.isConcrete() && script.opensOrdinaryTickets() && !script.answersQuestions())
                        .isPresent()
                && RequestKind.mayBeRepair(ticket.category(), ticket.summary())
                && !Confidentiality.of(dialogs.scripts()).covers(ticket);
    }

    private static boolean isQuestion(TicketEvent event) {
        return event.action() == TicketAction.REMIND
                && event.ticket().status() == TicketStatus.CLOSED
                && !event.isPrivate();
    }
}
