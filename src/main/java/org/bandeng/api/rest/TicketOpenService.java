package org.bandeng.api.rest;

import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.ExternalNumber;
import org.bandeng.api.ExternalNumberRepository;
import org.bandeng.api.rest.TicketRequests.ExternalNumberRequest;
import org.bandeng.api.rest.TicketRequests.OpenRequest;
import org.bandeng.api.rest.TicketRequests.ReporterRequest;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.dialog.Script;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.chat.TypedPlace;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Opens tickets for a caller, like the page for phone reports, and keeps the caller's numbers. Call it in a transaction. */
@Service
@RequiredArgsConstructor
public class TicketOpenService {

    /** A work order of the hotline is longer than what staff type. */
    private static final int MAX_DESCRIPTION_LENGTH = 2000;

    private static final int MAX_PLACE_LENGTH = 200;
    private static final int MAX_NAME_LENGTH = 20;

    private final TicketService service;
    private final TicketRepository tickets;
    private final ExternalNumberRepository externalNumbers;
    private final PlaceRepository places;
    private final PhoneContacts contacts;
    private final CorrectionOptions options;
    private final PublishedDialogs dialogs;

    public Mono<Ticket> open(Caller caller, OpenRequest request) {
        caller.require(StaffMember.Role.DISPATCHER);
        String words = Fields.forResidents(
                "description", Fields.text("description", request.description(), MAX_DESCRIPTION_LENGTH));
        Script script = script(request.category() == null ? options.categoryOf(words) : request.category());
        boolean urgent =
                Boolean.TRUE.equals(request.urgent()) || script.head().events().contains("emergency");
        Optional<ExternalNumber> external =
                Optional.ofNullable(request.externalNumber()).map(given -> given.checked("externalNumber."));
        return places.directory()
                .map(directory -> place(request, directory, caller.visibility().scope()))
                .flatMap(place -> reporter(caller, request.reporter())
                        .map(id -> new NewTicket(
                                id, script.name(), script.title(), words, words, place.id(), place.text(), urgent)))
                .flatMap(ticket -> service.open(ticket, caller.actor()))
                .delayUntil(ticket -> Mono.justOrEmpty(external).flatMap(number -> add(caller, ticket, number)));
    }

    public Mono<Ticket> addExternalNumber(Caller caller, Ticket ticket, ExternalNumberRequest request) {
        caller.require(StaffMember.Role.HANDLER);
        return add(caller, ticket, request.checked("")).thenReturn(ticket);
    }

    public Mono<Ticket> removeExternalNumber(Caller caller, Ticket ticket, ExternalNumberRequest request) {
        caller.require(StaffMember.Role.HANDLER);
        return externalNumbers.remove(ticket.id(), request.checked("")).thenReturn(ticket);
    }

    private Mono<Void> add(Caller caller, Ticket ticket, ExternalNumber external) {
        return externalNumbers
                .add(ticket.id(), external)
                .filter(holder -> !holder.equals(ticket.id()))
                .flatMap(tickets::find)
                .map(holder -> caller.visibility().covers(holder) ? "Ticket " + holder.number() : "Another ticket")
                .flatMap(holder -> Mono.error(ApiException.conflict(
                        "external-number-taken", holder + " has this external number already. Nothing was changed.")));
    }

    private Script script(String category) {
        return dialogs.scripts()
                .named(category)
                .filter(Script::opensTicket)
                .orElseThrow(
                        () -> Fields.notOneOf("category", options.categories().keySet()));
    }

    private TypedPlace place(OpenRequest request, PlaceDirectory directory, Scope scope) {
        String words = Fields.forResidents("place", Fields.optional("place", request.place(), MAX_PLACE_LENGTH));
        if (request.placeId() != null) {
            Place place = Fields.place("placeId", request.placeId(), directory, scope);
            Fields.require(!directory.isRetired(place), "placeId", "names a retired place");
            return new TypedPlace(place.id(), words.startsWith(place.fullName()) ? words : place.fullName() + words);
        }
        Fields.require(!words.isEmpty(), "place", "or \"placeId\" is required");
        Place named =
                TypedPlace.estateIn(Objects.toString(request.description(), ""), dialogs.release(), directory, null);
        TypedPlace read = TypedPlace.read(words, dialogs.release(), directory, named);
        Fields.require(scope.contains(read.id()), "place", "must name one place in the area of the token's account");
        return read;
    }

    /** Without a person, the ticket is in the name of the token. */
    private Mono<ResidentId> reporter(Caller caller, @Nullable ReporterRequest reporter) {
        if (reporter == null) {
            return contacts.addInsider(caller.name());
        }
        String phone = Fields.optional("reporter.phone", reporter.phone(), PhoneNumber.MAX_FIELD_LENGTH);
        Fields.require(
                phone.isEmpty() || !PhoneNumber.allIn(phone).isEmpty(),
                "reporter.phone",
                "must have 7 to 15 digits in each number, and at most 6 in an extension");
        return contacts.findOrAddCaller(
                Fields.optional("reporter.name", reporter.name(), MAX_NAME_LENGTH),
                phone,
                caller.visibility().scope().isUnrestricted());
    }
}
