package org.bandeng.ticket.chat;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketCorrections;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Carries out the {@link Repair}s of a resident's ticket page, with the services that the chat uses. */
@Service
@RequiredArgsConstructor
public class WebRepairs {

    private final TicketCorrections corrections;
    private final PriorityService priorities;
    private final WebComments comments;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;

    /** Returns whether the ticket is open and no emergency. */
    public static boolean isRepairable(Ticket ticket) {
        return ticket.status().isOpen() && !ticket.urgent();
    }

    /** Moves the ticket. Returns false if the directory has no such place; the words then go to staff. */
    public Mono<Boolean> relocate(Ticket ticket, String typed) {
        return places.directory()
                .filter(directory -> !directory.hasSeveralEstates()
                        || !dialogs.release().placeIn(typed, directory).places().isEmpty())
                .map(directory -> TypedPlace.read(
                        typed,
                        dialogs.release(),
                        directory,
                        Optional.ofNullable(ticket.place())
                                .flatMap(directory::place)
                                .orElse(null)))
                .filter(place -> place.id() != null)
                .flatMap(place -> corrections.locate(ticket.number(), place.id(), place.text()))
                .map(moved -> true)
                .switchIfEmpty(Mono.defer(
                        () -> comments.add(ticket.resident(), ticket.id(), caption(Repair.PLACE) + " " + typed, null)
                                .thenReturn(false)));
    }

    /** Makes the ticket a matter for today. Returns false if it was one. */
    public Mono<Boolean> makeForToday(Ticket ticket) {
        return priorities
                .makeForToday(ticket.number(), Actor.RESIDENT, caption(Repair.TODAY))
                .hasElement();
    }

    /** Corrects the ticket's text. Returns whether the category has changed too; if not, staff decide. */
    public Mono<Boolean> recategorize(Ticket ticket, String words) {
        DialogRelease release = dialogs.release();
        Optional<Script> script = Repair.category(words, release.scripts(), release.understanding())
                .filter(other -> !other.name().equals(ticket.category()));
        return corrections
                .correctText(ticket.number(), words)
                .then(Mono.justOrEmpty(script))
                .flatMap(other -> corrections.recategorizeByReporter(ticket.number(), other.name(), other.title()))
                .hasElement();
    }

    private String caption(Repair repair) {
        return repair.caption(dialogs.notices());
    }
}
