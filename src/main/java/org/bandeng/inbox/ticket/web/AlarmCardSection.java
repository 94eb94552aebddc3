package org.bandeng.inbox.ticket.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.FormDangers;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** The card to read aloud, on an emergency that staff have registered. A quick clerk sends the form before it can show the card. */
@Component
@RequiredArgsConstructor
class AlarmCardSection implements TicketPageSection {

    private final TicketRepository tickets;
    private final FormDangers dangers;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        if (ticket.urgent() && ticket.status().isOpen() && visibility.mayWorkOn(ticket)) {
            model.addAttribute(
                    "readAloud",
                    tickets.history(ticket)
                            .next()
                            .filter(opened -> user.id().equals(opened.actor().staff()))
                            .flatMap(opened -> dangers.find(ticket.words()))
                            .map(FormDangers.Danger::advice));
        }
    }
}
