package org.bandeng.ticket.search;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.community.Grid;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells under which key of a {@link Dimension} a place stands. A town has thousands of places, so the keys of one snapshot of the
 * directory are worked out only once.
 */
public final class PlaceKeys {

    private final PlaceDirectory directory;
    private final Organisations organisations;
    private final Optional<Organisation> own;
    private final Map<Dimension, Map<PlaceId, String>> keys = new ConcurrentHashMap<>();
    private final Map<Dimension, String> json = new ConcurrentHashMap<>();

    public PlaceKeys(PlaceDirectory directory, Organisations organisations) {
        this.directory = directory;
        this.organisations = organisations;
        this.own = organisations.own();
    }

    /** Returns whether it was made from these snapshots, and the settings still name the same office. */
    public boolean isOf(PlaceDirectory places, Organisations known) {
        return directory.equals(places) && organisations.equals(known) && own.equals(known.own());
    }

    public PlaceDirectory directory() {
        return directory;
    }

    public Organisations organisations() {
        return organisations;
    }

    /** Returns the key; {@link Dimension#NONE} if the place has none. A company's is that of the one that manages the place. */
    public String of(Dimension dimension, Place place) {
        return all(dimension).getOrDefault(place.id(), Dimension.NONE);
    }

    public static String of(Organisation organisation) {
        return String.valueOf(organisation.id().value());
    }

    /** Returns the keys as a JSON object, by the id of the place. */
    String asJson(Dimension dimension) {
        return json.computeIfAbsent(dimension, _ -> {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            all(dimension).forEach((place, key) -> object.put(String.valueOf(place.value()), key));
            return object.toString();
        });
    }

    /** Includes retired and merged places, which old tickets still name. */
    private Map<PlaceId, String> all(Dimension dimension) {
        return keys.computeIfAbsent(dimension, _ -> {
            Map<PlaceId, String> found = new HashMap<>();
            for (PlaceId id : directory.idsOf(_ -> true)) {
                directory.place(id).flatMap(place -> find(dimension, place)).ifPresent(key -> found.put(id, key));
            }
            return found;
        });
    }

    private Optional<String> find(Dimension dimension, Place place) {
        return switch (dimension) {
            case COMMUNITY -> communityAt(place).map(PlaceKeys::of);
            case COMPANY ->
                organisations
                        .named(place.office())
                        .filter(office -> organisations.isCompany(office.id()))
                        .map(PlaceKeys::of);
            case ESTATE ->
                Optional.of(String.valueOf(directory.compoundOf(place).id().value()));
            case GRID ->
                directory.gridsOf(place).stream()
                        .filter(grid -> grid.kind() == Grid.Kind.GRID)
                        .findFirst()
                        .map(Grid::fullName);
            case BUILDING ->
                Optional.ofNullable(directory.buildingOf(place.id())).map(id -> String.valueOf(id.value()));
            case CATEGORY, PERSON, MARK, NUMBER -> Optional.empty();
        };
    }

    /** An estate that names no community belongs to the office that runs the installation, if that is one. */
    private Optional<Organisation> communityAt(Place place) {
        return organisations
                .communityAt(place, directory)
                .or(() -> own.filter(office -> office.kind() == Organisation.Kind.COMMUNITY));
    }
}
