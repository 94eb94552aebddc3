package org.bandeng.api.open311;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.open311.web.Open311Controller.Open311Exception;
import org.bandeng.api.open311.web.Open311Response;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Position;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.chat.TicketFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.MultiValueMap;
import reactor.core.publisher.Mono;

/** Opens tickets for reports from other systems. */
@Component
@RequiredArgsConstructor
public class Open311ReportService {

    private static final int MAX_DESCRIPTION_LENGTH = 4000;
    private static final int MAX_NAME_LENGTH = 20;

    /** Coordinates match no place that is farther away than this. */
    private static final double MAX_DISTANCE_METRES = 1000;

    private final Open311Properties properties;
    private final OpenDataMapper data;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;
    private final PhoneContacts phoneContacts;
    private final TicketService ticketService;
    private final TicketFormatter formatter;
    private final TransactionalOperator transaction;

    /** The location of a report. */
    private record Location(@Nullable Place place, String text) {}

    /**
     * Opens a ticket.
     *
     * @param given the form fields
     * @return the response with the ticket number; fails with {@link Open311Exception} if a field is missing or invalid
     */
    public Mono<Open311Response> create(MultiValueMap<String, String> given) {
        requireKey(given);
        Script service = service(text(given, "service_code"));
        String description = text(given, "description");
        if (description.length() > MAX_DESCRIPTION_LENGTH) {
            throw new Open311Exception(HttpStatus.BAD_REQUEST, "description has more than 4000 characters");
        }
        String said = description.isEmpty() ? service.title() : description;
        return places.directory()
                .map(directory -> where(given, directory))
                .flatMap(where -> transaction.transactional(phoneContacts
                        .findOrAddCaller(name(given), phone(given), false)
                        .flatMap(reporter -> ticketService.open(
                                new NewTicket(
                                        reporter,
                                        service.name(),
                                        service.title(),
                                        said,
                                        description,
                                        where.place() == null
                                                ? null
                                                : where.place().id(),
                                        where.text(),
                                        service.head().events().contains("emergency")),
                                Actor.SYSTEM))))
                .map(this::created);
    }

    private Open311Response created(Ticket ticket) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("service_request_id", ticket.number().toString());
        row.put("service_notice", dialogs.notices().render("open311-created", formatter.notificationVariables(ticket)));
        row.put("account_id", null);
        return new Open311Response(HttpStatus.CREATED, "service_requests", "request", List.of(row));
    }

    private void requireKey(MultiValueMap<String, String> given) {
        byte[] key = text(given, "api_key").getBytes(StandardCharsets.UTF_8);
        boolean known = properties.apiKeys().stream()
                .anyMatch(each -> !each.isBlank() && MessageDigest.isEqual(each.getBytes(StandardCharsets.UTF_8), key));
        if (!known) {
            throw new Open311Exception(
                    HttpStatus.FORBIDDEN, "Missing or invalid api_key -- can't proceed with create_request.");
        }
    }

    private Script service(String code) {
        if (code.isEmpty()) {
            throw new Open311Exception(HttpStatus.BAD_REQUEST, "service_code was not provided");
        }
        return data.service(code)
                .orElseThrow(() -> new Open311Exception(HttpStatus.NOT_FOUND, "service_code was not found: " + code));
    }

    private Location where(MultiValueMap<String, String> given, PlaceDirectory directory) {
        String id = text(given, "address_id");
        String address = text(given, "address_string");
        Optional<Position> point =
                Position.parse(text(given, "long") + " " + text(given, "lat")).map(Wgs84::toGcj02);
        if (!id.isEmpty()) {
            Place place = Optional.of(id)
                    .filter(each -> each.matches("[0-9]{1,18}"))
                    .flatMap(each -> directory.place(new PlaceId(Long.parseLong(each))))
                    .orElseThrow(() -> new Open311Exception(HttpStatus.BAD_REQUEST, "address_id was not found: " + id));
            return new Location(place, withCoordinates(place.fullName(), point));
        }
        if (!address.isEmpty()) {
            Place near = point.map(there -> new PlaceReader(directory).at(there).estates())
                    .filter(estates -> estates.size() == 1)
                    .map(estates -> estates.get(0))
                    .orElse(null);
            PlaceReading read = dialogs.release().placeIn(address, directory, near);
            return new Location(commonAncestor(read.places(), directory), withCoordinates(address, point));
        }
        Position there = point.orElseThrow(() -> new Open311Exception(
                HttpStatus.BAD_REQUEST, "a location was not provided: lat and long, address_string or address_id"));
        return directory.nearest(there).stream()
                .filter(place -> place.position() != null && place.position().metresTo(there) < MAX_DISTANCE_METRES)
                .findFirst()
                .map(place -> new Location(place, withCoordinates(place.fullName(), point)))
                .orElseGet(() -> new Location(null, formatCoordinates(there)));
    }

    /** Returns the smallest place that contains all candidates. A building named without a stairwell matches all its stairwells. */
    private static @Nullable Place commonAncestor(List<Place> places, PlaceDirectory directory) {
        return places.stream()
                .limit(1)
                .flatMap(first -> directory.selfAndAncestors(first).stream())
                .filter(outer -> outer.kind() != Place.Kind.COMPOUND || places.size() == 1)
                .filter(outer -> places.stream()
                        .allMatch(place -> directory.selfAndAncestors(place).contains(outer)))
                .findFirst()
                .orElse(null);
    }

    /** Appends the coordinates to the address, because the assignee may need them. The maps in China expect GCJ-02. */
    private static String withCoordinates(String address, Optional<Position> point) {
        return point.map(there -> "%s（%s）".formatted(address, formatCoordinates(there)))
                .orElse(address);
    }

    private static String formatCoordinates(Position point) {
        return "%.6f, %.6f".formatted(point.latitude(), point.longitude());
    }

    private static String name(MultiValueMap<String, String> given) {
        String name = text(given, "last_name") + text(given, "first_name");
        return Excerpt.start(name, MAX_NAME_LENGTH);
    }

    /** The standard refuses no number. One that cannot be read is kept as it was written, unless it has no digit. */
    private static String phone(MultiValueMap<String, String> given) {
        String phone = Excerpt.start(Markup.strip(text(given, "phone")), PhoneNumber.MAX_FIELD_LENGTH);
        return phone.chars().anyMatch(Character::isDigit) ? phone : "";
    }

    private static String text(MultiValueMap<String, String> given, String name) {
        String text = given.getFirst(name);
        return text == null ? "" : text.strip();
    }
}
