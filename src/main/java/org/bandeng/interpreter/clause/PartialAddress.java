package org.bandeng.interpreter.clause;

import java.util.List;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Place;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.nlu.place.PlaceReading;

/**
 * The unit, floor or room that a report has named before its building: 五楼灯坏了, then 3号楼2单元.
 *
 * @param coarse the part of the place that a script has kept while it asks for the rest; may be empty
 */
public record PartialAddress(MessageReader reader, String script, String report, String coarse) {

    /** Completes the one place that a later text names. */
    public PlaceMatch addedTo(PlaceMatch said, String text) {
        Place named = reader.placeWithId(said.one().value());
        if (named == null || !KnownPlace.isIndoors(named) || HomeAddress.isOutdoors(text)) {
            return said;
        }
        PlaceReading opening = reader.understanding().place(report, reader.directory(), named);
        Place place = opening.places().size() == 1
                        && reader.directory().isWithin(opening.places().get(0), named)
                ? opening.places().get(0)
                : named;
        String own = new KnownPlace(reader, named, said.one().name()).detail();
        return new PlaceMatch(
                MessageReader.only(place, own.isEmpty() ? earlierDetail(place) : own)
                        .places(),
                said.complete() || !place.equals(named) || HomeAddress.needsNoUnit(report),
                true);
    }

    /** A room beside a neighbour's doings or a problem outside the flat may be the resident's own. */
    private String earlierDetail(Place place) {
        String partial = new KnownPlace(reader, reader.buildingOf(place), coarse).detail();
        // A bare room has answered the question for the place.
        String room = Clauses.of(report).stream()
                .filter(PlaceWords::isRoom)
                .findFirst()
                .orElse(report);
        String detail = partial.isEmpty() ? reader.detailAt(place, room) : partial;
        boolean complains = NeighbourComplaint.in(script, report).isPresent();
        boolean outside = List.of(PlaceHint.ELSEWHERE, PlaceHint.BUILDING, PlaceHint.GROUNDS)
                .contains(PlaceHint.in(report));
        return (complains || (outside && detail.chars().allMatch(Character::isDigit))) && !detail.endsWith("层")
                ? ""
                : detail;
    }
}
