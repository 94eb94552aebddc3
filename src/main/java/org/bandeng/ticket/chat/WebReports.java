package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Opens tickets from residents' web reports. The text is analysed like a chat message, but no questions are asked. */
@Component
@RequiredArgsConstructor
public class WebReports {

    /** An identical report within this time is a duplicate submission. */
    private static final Duration DUPLICATE_WINDOW = Duration.ofMinutes(10);

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final FormDangers dangers;
    private final ResidentRepository residents;
    private final Attachments attachments;
    private final TicketService ticketService;
    private final TicketRepository tickets;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** Returns whether the report is an emergency or has a location: in the place field, in the text or as the resident's home. */
    public Mono<Boolean> isComplete(Resident resident, String words, String where) {
        return places.directory()
                .map(directory -> !where.isEmpty()
                        || resident.home() != null
                        || dialogs.release().placeIn(words, directory).named())
                .flatMap(located ->
                        located ? Mono.just(true) : dangers.alarmIn(words).hasElement());
    }

    /** Returns whether a report that is no emergency could be in several estates. */
    public Mono<Boolean> lacksEstate(Resident resident, String words, String where) {
        return places.directory()
                .filter(directory -> {
                    Place near = near(resident, words, directory);
                    return dialogs.release()
                                            .placeIn(where.isEmpty() ? words : where, directory, near)
                                            .estates()
                                            .size()
                                    > 1
                            && directory.hasSeveralEstates();
                })
                .flatMap(any -> dangers.alarmIn(words).hasElement().map(alarm -> !alarm))
                .defaultIfEmpty(false);
    }

    private @Nullable Place near(Resident resident, String words, PlaceDirectory directory) {
        Place home =
                Optional.ofNullable(resident.home()).flatMap(directory::place).orElse(null);
        return TypedPlace.estateIn(words, dialogs.release(), directory, home);
    }

    /**
     * Opens a ticket. A duplicate submission within ten minutes returns the existing one.
     *
     * @param words the problem; not empty
     * @param where the place as typed; empty to use the place in the text or the resident's home
     * @param picture the internal media id, or null
     */
    public Mono<Ticket> open(Resident resident, String words, String where, @Nullable Long picture) {
        return places.directory()
                .zipWith(
                        dangers.alarmIn(words).hasElement(),
                        (directory, urgent) -> newTicket(resident, words, where, urgent, directory))
                .flatMap(newTicket -> openOnce(resident, newTicket, picture));
    }

    private Mono<Ticket> openOnce(Resident resident, NewTicket newTicket, @Nullable Long picture) {
        return transaction
                .transactional(residents
                        .lock(resident.id())
                        .thenMany(tickets.reportedBy(resident.id(), 1))
                        .next()
                        .filter(last -> isDuplicate(last, newTicket))
                        // A resubmission may carry another picture, so attach it.
                        .flatMap(last -> attachPicture(resident, last, picture).thenReturn(last))
                        .switchIfEmpty(Mono.defer(() -> ticketService
                                .open(newTicket, Actor.RESIDENT)
                                .flatMap(ticket -> addToTranscript(resident, ticket, newTicket.words(), picture)
                                        .thenReturn(ticket)))))
                .flatMap(opened -> live.publish(resident.id()).thenReturn(opened));
    }

    /** Opens an emergency for a comment that calls for help. Returns empty for any other comment, or if the ticket is that emergency. */
    public Mono<Ticket> openIfEmergency(Ticket commented, String words, @Nullable Long picture) {
        if (commented.urgent() && commented.status().isOpen()) {
            return Mono.empty();
        }
        return dangers.alarmIn(words)
                .flatMap(danger -> residents.find(commented.resident()))
                .zipWith(places.directory())
                .flatMap(found -> open(found.getT1(), words, placeOfComment(commented, words, found.getT2()), picture));
    }

    /** Opens a ticket with the community for a comment that the company must not read. Returns empty for any other comment. */
    public Mono<Ticket> openIfPrivate(Ticket commented, String words, @Nullable Long picture) {
        // A ticket of the building's steward goes on to the company when it is late.
        boolean mayReachCompany = commented.company() != null || commented.level() == Level.BUILDING;
        if (!mayReachCompany || commented.aboutCompany() || commented.urgent()) {
            return Mono.empty();
        }
        DialogRelease release = dialogs.release();
        return places.directory()
                .map(directory ->
                        MatterKind.ofRemark(release.understanding().mask(words, directory), new TextAnalyses()))
                .flatMap(kind -> Mono.justOrEmpty(kind.script().flatMap(release.scripts()::named)))
                .map(script -> new NewTicket(
                        commented.resident(),
                        script.name(),
                        script.title(),
                        words,
                        words,
                        commented.place(),
                        commented.placeText(),
                        false))
                .flatMap(apart ->
                        residents.find(commented.resident()).flatMap(writer -> openOnce(writer, apart, picture)));
    }

    /** A building in a comment is in its ticket's estate. */
    private String placeOfComment(Ticket commented, String words, PlaceDirectory directory) {
        Place near =
                Optional.ofNullable(commented.place()).flatMap(directory::place).orElse(null);
        PlaceReading said = dialogs.release().placeIn(words, directory, near);
        return said.named()
                ? TypedPlace.inReport(said, directory).map(TypedPlace::text).orElse("")
                : commented.placeText();
    }

    /** Opens an emergency for words on a page that has no ticket. Returns empty if they do not call for help. */
    public Mono<Ticket> openIfEmergency(Resident writer, String words) {
        return dangers.alarmIn(words).flatMap(danger -> open(writer, words, "", null));
    }

    private boolean isDuplicate(Ticket last, NewTicket newTicket) {
        return last.status().isOpen()
                && last.words().equals(newTicket.words())
                && last.placeText().equals(newTicket.placeText())
                && last.openedAt().plus(DUPLICATE_WINDOW).isAfter(clock.instant());
    }

    private Mono<Void> addToTranscript(Resident resident, Ticket ticket, String words, @Nullable Long picture) {
        return attachments
                .addFromPage(resident.id(), ticket.id().value(), "text", words, null)
                .then(attachPicture(resident, ticket, picture));
    }

    private Mono<Void> attachPicture(Resident resident, Ticket ticket, @Nullable Long picture) {
        return picture == null
                ? Mono.empty()
                : attachments.addFromPage(resident.id(), ticket.id().value(), "image", "", picture);
    }

    private NewTicket newTicket(
            Resident resident, String words, String where, boolean urgent, PlaceDirectory directory) {
        DialogRelease release = dialogs.release();
        Optional<HomeAddress> home = HomeAddress.at(resident.home(), resident.homeRoom(), directory);
        Analysis analysis = release.understanding()
                .understand(words, directory, home.map(HomeAddress::place).orElse(null), LocalDateTime.now(clock));
        Script script = urgent
                ? release.scripts().forEvent("emergency").orElseThrow()
                : release.forCommunityIfPrivate(
                        mostLikelyScript(release, analysis),
                        release.understanding().mask(words, directory));
        Place near = near(resident, words, directory);
        PlaceReading said = release.placeIn(words, directory, near);
        TypedPlace place = where.isEmpty()
                        || (isOnlyHome(where, home)
                                && isElsewhere(said, home, directory)
                                && TypedPlace.isAboutNamedEstate(words, release, directory))
                ? TypedPlace.inReport(said, directory).orElseGet(() -> atHome(said, home))
                : TypedPlace.read(where, release, directory, near);
        String placeText = NeighbourComplaint.in(script.name(), words)
                .filter(complaint -> !urgent)
                .map(complaint -> complaint.locate(
                        place.text(), home.map(HomeAddress::name).orElse("")))
                .orElse(place.text());
        return new NewTicket(
                resident.id(),
                script.name(),
                script.title(),
                words,
                words,
                place.id(),
                placeText,
                urgent,
                release.cannotWait(words, directory, LocalDate.now(clock)));
    }

    /** The form comes with the home filled in, and people leave it there when their text names another estate. */
    private static boolean isOnlyHome(String where, Optional<HomeAddress> home) {
        return home.filter(own -> own.name().equals(where)).isPresent();
    }

    private static boolean isElsewhere(PlaceReading said, Optional<HomeAddress> home, PlaceDirectory directory) {
        return directory.hasSeveralEstates()
                && said.namesEstate()
                && home.filter(own -> !said.estates().contains(directory.compoundOf(own.place())))
                        .isPresent();
    }

    /** Returns the resident's home, unless the report's text names a place. */
    private static TypedPlace atHome(PlaceReading said, Optional<HomeAddress> home) {
        return home.filter(any -> !said.named())
                .map(own -> new TypedPlace(
                        own.place().id(),
                        said.detail().isEmpty() ? own.name() : own.place().fullName() + said.detail()))
                .orElse(new TypedPlace(null, ""));
    }

    /** Returns the script of the most probable category. The resident is not asked; staff correct mistakes. */
    private static Script mostLikelyScript(DialogRelease release, Analysis analysis) {
        List<Script> ticketScripts =
                release.scripts().all().stream().filter(Script::opensTicket).toList();
        return analysis.guesses().stream()
                .map(Analysis.Guess::category)
                .flatMap(category ->
                        ticketScripts.stream().filter(script -> script.name().equals(category)))
                .findFirst()
                .orElseGet(() -> ticketScripts.get(0));
    }
}
