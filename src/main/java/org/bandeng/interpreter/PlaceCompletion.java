package org.bandeng.interpreter;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/**
 * Joins what two messages say of one place where there are several estates: after 5号楼2单元, 金水湾 means 金水湾5栋2单元.
 *
 * @param place the earlier place; null if its estate is unknown
 * @param name the earlier place as text
 */
public record PlaceCompletion(
        MessageReader reader, @Nullable Place place, String name) {

    private static final Pattern FROM_UNIT = Pattern.compile("[0-9]+单元.*");

    /** Returns empty unless the words name another estate, or add to a place that has none. */
    public Optional<PlaceMatch> with(String words) {
        if (!reader.directory().hasSeveralEstates()) {
            return Optional.empty();
        }
        PlaceReading said = read(words, place);
        PlaceReading before = read(name, place);
        if (said.namesEstate()) {
            boolean same = place != null
                    && said.estates().equals(List.of(reader.directory().compoundOf(place)));
            // The flat of a stored home is in no other estate.
            HomeAddress home = reader.home();
            String inside =
                    home != null && home.name().equals(name) ? said.written().inside() : inside(said, before);
            return same
                    ? Optional.empty()
                    : Optional.of(inAnyOf(narrowed(said, before), said.written().estate(), inside));
        }
        boolean adds = place == null
                && !before.isOutside()
                && !said.isOutside()
                && !before.written().text().isEmpty()
                && !(said.written().inside() + said.detail()).isEmpty();
        return adds
                ? Optional.of(reader.place(before.written().estate() + inside(said, before), null))
                : Optional.empty();
    }

    /** The writer's home has been tried already, and must not choose among the estates that the answer names. */
    private PlaceReading read(String text, @Nullable Place context) {
        return reader.understanding().place(text, reader.directory(), context);
    }

    /** Half a name may choose among the estates that an earlier half has left: 阳光花园, then 二期. */
    private List<Place> narrowed(PlaceReading said, PlaceReading before) {
        List<Place> both =
                said.estates().stream().filter(before.estates()::contains).toList();
        return place == null && !both.isEmpty() ? both : said.estates();
    }

    private String inside(PlaceReading said, PlaceReading before) {
        String earlier = before.written().inside().isEmpty()
                ? rest(before)
                : before.written().inside();
        String later = said.written().inside();
        if (FROM_UNIT.matcher(later).matches()) {
            return FROM_UNIT.matcher(earlier).replaceFirst("") + later;
        }
        if (later.isEmpty() && !earlier.isEmpty() && before.detail().isEmpty()) {
            return Place.Kind.BUILDING.join(earlier, said.detail());
        }
        return earlier.startsWith(later) ? earlier : later;
    }

    /** Returns the earlier words for a spot that the directory lacks. */
    private String rest(PlaceReading before) {
        String estate = place == null
                ? before.written().estate()
                : reader.directory().compoundOf(place).fullName();
        return (name.startsWith(estate) ? name.substring(estate.length()) : name).replaceAll("[（）]", "");
    }

    private PlaceMatch inAnyOf(List<Place> estates, String half, String inside) {
        List<Place> having = estates.stream()
                .filter(estate -> partsOf(estate, inside).stream().anyMatch(part -> part.kind() != Place.Kind.SPOT))
                .toList();
        List<Place> left = having.isEmpty() ? estates : having;
        return left.size() == 1
                ? in(left.get(0), inside)
                : MessageReader.unplaced(
                        left.stream().map(estate -> in(estate, inside).one()).toList(),
                        half + inside,
                        inside.isEmpty());
    }

    /** Adds a report's building to a place that is only an estate. A bare B2 can be read only now. */
    public PlaceMatch withBuildingIn(String report, PlaceMatch found) {
        Place estate = found.isOne() ? reader.placeWithId(found.one().value()) : null;
        if (estate == null
                || !reader.directory().hasSeveralEstates()
                || estate.kind() != Place.Kind.COMPOUND
                || !estate.fullName().equals(found.one().name())) {
            return found;
        }
        PlaceReading said = read(report, estate);
        return said.places().isEmpty() || said.written().inside().isEmpty()
                ? found
                : in(estate, said.written().inside());
    }

    /** Returns the place that words for a building or a spot mean in an estate. If it has no such place, they stay in brackets. */
    public PlaceMatch in(Place estate, String inside) {
        if (inside.isEmpty()) {
            return new PlaceMatch(MessageReader.only(estate, "").places(), false, true, true);
        }
        List<Place> parts = partsOf(estate, inside);
        if (parts.isEmpty()) {
            return MessageReader.only(estate, "（" + inside + "）");
        }
        PlaceReading there = read(estate.fullName() + inside, null);
        String names = parts.stream().map(there::nameOf).collect(Collectors.joining("、"));
        boolean complete = parts.size() > 1 || parts.get(0).kind() != Place.Kind.BUILDING;
        return new PlaceMatch(List.of(MessageReader.candidate(parts.get(0), names)), complete, true);
    }

    private List<Place> partsOf(Place estate, String inside) {
        return read(estate.fullName() + inside, null).places().stream()
                .filter(part -> !part.equals(estate) && reader.directory().isWithin(part, estate))
                .toList();
    }
}
