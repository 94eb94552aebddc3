package org.bandeng.inbox.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.QueuePreviews;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Says what and where an alert is about, for a desktop notification. That may show on a locked screen, so it has no private words. */
@RestController
@RequiredArgsConstructor
class HeadlineController {

    private final AccessService access;
    private final TicketRepository tickets;
    private final TicketGists gists;
    private final QueueRepository queue;
    private final QueuePreviews previews;
    private final ResidentRepository residents;
    private final PlaceRepository places;

    /** Either part may be empty. */
    record Headline(String what, String where) {}

    @GetMapping("/inbox/tickets/{number}/headline")
    Mono<Headline> ofTicket(@AuthenticationPrincipal StaffUser user, @PathVariable TicketNumber number) {
        return access.visibilityOf(user).zipWith(tickets.byNumber(number), (visibility, ticket) -> {
            Ticket seen = visibility.mask(ticket);
            String gist = gists.forLockedScreen(seen);
            return new Headline(number + " " + (gist.isEmpty() ? ticket.title() : gist), seen.placeText());
        });
    }

    /** It has the words of the resident's row in the queue, and their home if that is in the user's area. */
    @GetMapping("/inbox/residents/{id}/headline")
    Mono<Headline> ofConversation(@AuthenticationPrincipal StaffUser user, @PathVariable long id) {
        ResidentId resident = new ResidentId(id);
        return access.reader(user).flatMap(reader -> {
            Mono<String> home = residents
                    .find(resident)
                    .mapNotNull(Resident::home)
                    .filter(reader.visibility().scope()::contains)
                    .zipWith(places.directory(), (place, directory) -> directory.nameOf(place))
                    .defaultIfEmpty("");
            return queue.conversationsOf(reader, List.of(resident))
                    .collectList()
                    .flatMap(rows -> previews.asSeenBy(reader.visibility(), rows))
                    .map(rows -> rows.isEmpty()
                            ? ""
                            : TicketGists.forLockedScreen(rows.getFirst().title()))
                    .zipWith(home, Headline::new);
        });
    }
}
