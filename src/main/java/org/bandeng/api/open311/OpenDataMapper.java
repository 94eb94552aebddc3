package org.bandeng.api.open311;

import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.chat.TicketFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Maps tickets and categories to public data: category, building and status, but no free text, rooms or names. Emergencies also
 * omit the place and time of day, because neighbours could identify the victim.
 */
@Component
@RequiredArgsConstructor
public class OpenDataMapper {

    private final PublishedDialogs dialogs;
    private final Open311Properties properties;
    private final Clock clock;

    /** Returns the categories that can be reported. */
    public List<Script> services() {
        return dialogs.scripts().all().stream()
                .filter(Script::opensTicket)
                .filter(properties::offers)
                .toList();
    }

    /** Returns the names of the categories whose tickets are published. */
    public Set<String> published() {
        return services().stream()
                .filter(properties::publishes)
                .map(Script::name)
                .collect(Collectors.toSet());
    }

    public Optional<Script> service(String code) {
        return services().stream().filter(script -> script.name().equals(code)).findFirst();
    }

    public Map<String, @Nullable Object> row(Script script) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("service_code", script.name());
        row.put("service_name", script.title());
        row.put("description", script.head().purpose());
        row.put("metadata", false);
        row.put("type", "realtime");
        row.put("keywords", String.join(", ", script.head().about()));
        row.put("group", script.head().owner());
        return row;
    }

    public Map<String, @Nullable Object> row(Ticket ticket, PlaceDirectory directory) {
        ChronoUnit exact = ticket.urgent() ? ChronoUnit.DAYS : ChronoUnit.SECONDS;
        Optional<Place> building = Optional.ofNullable(ticket.place())
                .filter(place -> !ticket.urgent())
                .flatMap(directory::place)
                .map(place -> publicPlace(place, directory));
        Position position = building.map(place -> position(place, directory)).orElse(null);
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("service_request_id", ticket.number().toString());
        row.put("status", isOpen(ticket) ? "open" : "closed");
        row.put("status_notes", TicketFormatter.plainStatus(ticket, dialogs.notices()));
        row.put("service_name", ticket.title());
        row.put("service_code", ticket.category());
        row.put(
                "description",
                building.map(place -> ticket.title() + "，" + place.fullName()).orElse(ticket.title()));
        row.put("agency_responsible", ticket.office());
        row.put("service_notice", null);
        row.put("requested_datetime", time(ticket.openedAt(), exact));
        row.put("updated_datetime", time(ticket.updatedAt(), exact));
        row.put("expected_datetime", time(ticket.assignment().resolveBy(), exact));
        row.put("address", building.map(Place::fullName).orElse(null));
        row.put(
                "address_id",
                building.map(place -> String.valueOf(place.id().value())).orElse(null));
        row.put("zipcode", null);
        row.put("lat", position == null ? null : position.latitude());
        row.put("long", position == null ? null : position.longitude());
        row.put("media_url", null);
        return row;
    }

    /**
     * Returns whether the ticket is published as open. A resolved ticket counts as closed, even before its reporters confirm
     * it.
     */
    private static boolean isOpen(Ticket ticket) {
        return ticket.status().isOpen();
    }

    /** Generalizes a stairwell, or a place inside one, to its building. Other places are unchanged. */
    private static Place publicPlace(Place place, PlaceDirectory directory) {
        List<Place> around = directory.selfAndAncestors(place);
        return around.stream().noneMatch(each -> each.kind() == Place.Kind.UNIT)
                ? place
                : around.stream()
                        .filter(each -> each.kind() == Place.Kind.BUILDING)
                        .findFirst()
                        .orElse(place);
    }

    private static @Nullable Position position(Place place, PlaceDirectory directory) {
        return directory.selfAndAncestors(place).stream()
                .map(Place::position)
                .filter(Objects::nonNull)
                .findFirst()
                .map(Wgs84::fromGcj02)
                .orElse(null);
    }

    private @Nullable String time(@Nullable Instant instant, ChronoUnit exact) {
        return instant == null
                ? null
                : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                        instant.atZone(clock.getZone()).truncatedTo(exact));
    }
}
