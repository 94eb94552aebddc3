package org.bandeng.ticket.notification;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.emergency.EmergencyCards;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.JobsInHand;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.TriageService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Says what and where for each push about an open emergency, as far as its reader may know it. */
@Component
@RequiredArgsConstructor
class AlarmFacts {

    /** Leaves room for the label in a template's 20 characters. */
    private static final int LONGEST_NAME = 10;

    private static final int LATEST_TICKETS = 10;

    private final TriageService triages;
    private final JobsInHand jobs;
    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;

    /**
     * Returns the hazard as the label's prefix, and the place; empty for any other ticket.
     *
     * @param seen the ticket as the reader may see it
     */
    Mono<Map<String, String>> of(Ticket ticket, Ticket seen, TicketVisibility reader) {
        return !ticket.urgent() || !ticket.status().isOpen()
                ? Mono.empty()
                : what(ticket, seen, reader)
                        .zipWhen(
                                what -> places.directory().flatMap(directory -> where(ticket, seen, reader, directory)),
                                (what, where) ->
                                        Map.of(NoticeTemplates.LABEL_PREFIX, what, NoticeTemplates.PLACE, where));
    }

    /** An alarm that nobody has reported, such as that of a visit, says what in its title. */
    private Mono<String> what(Ticket ticket, Ticket seen, TicketVisibility reader) {
        return Mono.just(ticket)
                .filter(any -> !ticket.words().isEmpty())
                .flatMap(triages::readSummary)
                .map(triage -> !reader.mayWorkOn(ticket) && (triage.isPersonal() || reader.isSensitive(ticket))
                        ? text("alarm-personal", "")
                        : nameOf(triage.hazard(), seen))
                .filter(name -> !name.isEmpty())
                .map(name -> text("alarm-hazard", Excerpt.of(name, LONGEST_NAME)))
                .defaultIfEmpty("");
    }

    /** An unclear danger is told in the writer's words, unless the ticket has a category. A card's name may have examples in brackets. */
    private String nameOf(Hazard hazard, Ticket seen) {
        if (hazard == Hazard.GENERAL) {
            return seen.category().equals("emergency") ? seen.words() : "";
        }
        return EmergencyCards.of(dialogs.release()).card(hazard).name().replaceFirst("[（，].*", "");
    }

    private Mono<String> where(Ticket ticket, Ticket seen, TicketVisibility reader, PlaceDirectory directory) {
        String said = seen.placeText();
        // A report that has grown into an alarm may have been registered for the compound, because it named no place.
        boolean unnamed = isOnlyCompound(ticket, directory)
                && !dialogs.release().placeIn(ticket.summary(), directory).named();
        if (ticket.place() != null && !unnamed) {
            String place = said.isEmpty() ? directory.nameOf(ticket.place()) : said;
            return jobInHand(ticket, reader)
                    .filter(job -> job.placeText().equals(ticket.placeText())
                            && !dialogs.release()
                                    .placeIn(ticket.summary(), directory)
                                    .named())
                    .map(_ -> "alarm-at-job")
                    .switchIfEmpty(Mono.defer(() -> sourceOfGuess(ticket, reader, directory)))
                    .map(notice -> text(notice, place))
                    .defaultIfEmpty(place);
        }
        if (!ticket.placeText().isEmpty() && !unnamed) {
            return Mono.just(said.isEmpty() ? text("alarm-ask-place", "") : said);
        }
        boolean withRoom = reader.mayWorkOn(ticket);
        return residents
                .find(ticket.resident())
                .filter(writer -> writer.home() != null)
                .map(writer ->
                        text("alarm-at-home", directory.nameOf(writer.home()) + (withRoom ? writer.homeRoom() : "")))
                .switchIfEmpty(Mono.defer(() -> jobInHand(ticket, reader))
                        .map(job -> text("alarm-at-job", withRoom ? job.placeText() : directory.nameOf(job.place()))))
                .switchIfEmpty(Mono.defer(() -> latestWithPlace(ticket, reader, directory))
                        .map(latest -> text(
                                "alarm-at-latest", withRoom ? latest.placeText() : directory.nameOf(latest.place()))))
                .defaultIfEmpty(text("alarm-no-place", ""));
    }

    /** The chat gives an alarm without a place that of the writer's home or last report. Returns its mark; empty if somebody has named it. */
    private Mono<String> sourceOfGuess(Ticket alarm, TicketVisibility reader, PlaceDirectory directory) {
        if (!alarm.category().equals("emergency")
                || dialogs.release().placeIn(alarm.summary(), directory).named()) {
            return Mono.empty();
        }
        return tickets.history(alarm)
                .filter(event -> event.action() == TicketAction.RELOCATE)
                .count()
                .filter(corrections -> corrections == 0)
                .flatMap(none -> residents.find(alarm.resident()))
                .flatMap(writer -> alarm.placeText().equals(directory.nameOf(writer.home()) + writer.homeRoom())
                        ? Mono.just("alarm-at-home")
                        : latestWithPlace(alarm, reader, directory)
                                .filter(latest -> latest.placeText().startsWith(alarm.placeText()))
                                .map(latest -> "alarm-at-latest"));
    }

    private Mono<Ticket> jobInHand(Ticket alarm, TicketVisibility reader) {
        return jobs.of(alarm.resident(), alarm.openedAt(), reader.confidentiality());
    }

    /** The place of a confidential complaint would tell whom the writer has complained of. */
    private Mono<Ticket> latestWithPlace(Ticket alarm, TicketVisibility reader, PlaceDirectory directory) {
        return tickets.reportedBy(alarm.resident(), LATEST_TICKETS)
                .filter(each -> each.place() != null
                        && !isOnlyCompound(each, directory)
                        && !each.id().equals(alarm.id())
                        && !reader.confidentiality().covers(each))
                .collectList()
                .flatMap(all -> Mono.justOrEmpty(all.stream().findFirst()));
    }

    private static boolean isOnlyCompound(Ticket ticket, PlaceDirectory directory) {
        return directory.ofKind(Place.Kind.COMPOUND).stream()
                .anyMatch(compound -> compound.fullName().equals(ticket.placeText()));
    }

    private String text(String notice, String words) {
        return dialogs.notices().render(notice, Map.of("text", words));
    }
}
