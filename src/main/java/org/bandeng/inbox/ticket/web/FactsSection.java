package org.bandeng.inbox.ticket.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.web.ThreadLine;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.appointment.VisitClashes;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Flux;

/** A ticket's own facts and pictures, the choices for correcting them, and other features' panels. */
@Component
@RequiredArgsConstructor
class FactsSection implements TicketPageSection {

    private final TicketFormatter formatter;
    private final Attachments attachments;
    private final CorrectionOptions corrections;
    private final Times times;
    private final TicketGists gists;
    private final List<TicketPanel> panels;
    private final VisitClashes clashes;
    private final TicketQueries lists;
    private final PlaceRepository places;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        model.addAttribute("ticket", visibility.mask(ticket))
                .addAttribute("gist", gists.of(visibility.mask(ticket)))
                .addAttribute("details", lists.details(List.of(ticket)).next())
                .addAttribute("opened", times.show(ticket.openedAt()))
                .addAttribute("due", formatter.due(ticket))
                .addAttribute("place", places.directory().map(directory -> directory.nameOf(ticket.place())))
                .addAttribute("map", visibility.mayWorkOn(ticket) ? ThreadLine.mapOf(ticket.placeText()) : "")
                .addAttribute("media", attachments.mediaOf(ticket.id().value()))
                .addAttribute("clashes", clashes.of(ticket))
                .addAttribute(
                        "panels",
                        Flux.fromIterable(panels)
                                .filter(panel -> user.isHandler())
                                .concatMap(panel -> panel.of(ticket)))
                .addAttribute("recategorizable", ticket.allows(TicketAction.RECATEGORIZE))
                .addAttribute("relocatable", ticket.allows(TicketAction.RELOCATE))
                .addAttribute("categories", corrections.categories())
                .addAttribute("guesses", corrections.suggestCategories(ticket));
    }
}
