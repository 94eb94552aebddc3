package org.bandeng.interpreter.clause;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.PlaceCompletion;
import org.bandeng.interpreter.Situation;

/**
 * The place of one matter, which the next matter shares as far as its words fit: the building and unit, but not the floor.
 *
 * @param detail the floor, room or bay
 * @param ofNeighbour whether the earlier matter complains about the people there
 */
public record EarlierPlace(MessageReader reader, Place place, String detail, boolean ofNeighbour) {

    private static final Pattern ROOM = Pattern.compile("[0-9]{3,4}[A-Z]?室?");

    public static Optional<EarlierPlace> of(MessageReader reader, PlaceMatch match, String script, String report) {
        return Optional.of(match)
                .filter(PlaceMatch::isOne)
                .map(one -> reader.placeWithId(one.one().value()))
                .map(place -> new EarlierPlace(
                        reader,
                        place,
                        new KnownPlace(reader, place, match.one().name()).detail(),
                        NeighbourComplaint.in(script, report).isPresent()));
    }

    /** Returns the place of the ticket that the resident is talking about. A message from staff makes even an old ticket recent. */
    public static Optional<EarlierPlace> inTalk(Situation situation, MessageReader reader) {
        return situation.ordinaryTickets().stream()
                .filter(ticket ->
                        !situation.sender().withStaff() && !ticket.place().isEmpty() && ticket.isInTalk())
                .findFirst()
                .flatMap(ticket ->
                        of(reader, ticket.locate(Input.Words.of("")).place(), ticket.script(), ticket.words()))
                .filter(earlier -> earlier.place.kind() != Place.Kind.COMPOUND);
    }

    /** Gives a report that has waited for its turn the place that was just named for the one before it. */
    public Input.Words waiting(Clause words, Input.Words request) {
        PlaceMatch known = request.place();
        String unplaced = known.unplaced();
        if (unplaced != null) {
            return new PlaceCompletion(reader, null, unplaced)
                    .with(reader.directory().compoundOf(place).fullName())
                    .map(request::at)
                    .orElse(request);
        }
        if (known.isClear()
                || (words.place().named() && !known.places().isEmpty())
                || !words.situation()
                        .isScript(request.script(), script -> script.opensTicket() && script.asksForPlace())) {
            return request;
        }
        return sharedWith(words, request.script())
                .filter(shared -> known.isOne()
                        ? shared.one().name().startsWith(known.one().name())
                        : words.hint() == PlaceHint.NONE && words.beginsWith(Cue.CONNECTIVE))
                .map(request::at)
                .orElseGet(() -> known.isOne() ? request : next(words, request, true));
    }

    /**
     * Gives the next report this place, if its words name a part of it or go on with 也.
     *
     * @param atOnce whether it follows the earlier report at once. It then needs no such words, and its receipt offers 改地点
     */
    public Input.Words next(Clause words, Input.Words request, boolean atOnce) {
        PlaceHint hint = words.hint();
        boolean announced = words.beginsWith(Cue.CONNECTIVE);
        boolean also = (announced ? words : words.first()).has(Cue.TOO);
        boolean fits = atOnce
                || hasPartIn(words)
                || (also && (hint == PlaceHint.NONE || (hint == PlaceHint.GROUNDS && !isIndoors())));
        boolean atHome = reader.home() != null
                && !words.place().named()
                && (words.has(Cue.MY_HOME) || !(also || hint == PlaceHint.BESIDE || announced));
        return fits && !atHome
                ? sharedWith(words, request.script()).map(request::at).orElse(request)
                : request;
    }

    /** Returns whether the words name a floor or a part that this place has, and so need nothing else to belong here. */
    public boolean hasPartIn(Clause words) {
        return switch (words.hint()) {
            case ELSEWHERE, GROUNDS -> false;
            case BESIDE, COMMON_PART -> true;
            case FLAT -> isOwnFlat() || !reader.detailAt(place, words.text()).isEmpty();
            case BUILDING, FITTING -> isIndoors() || words.has(Cue.LANDING);
            case NONE -> !reader.detailAt(place, words.text()).isEmpty();
        };
    }

    /** Returns the place of a matter that names no building or spot; empty if it cannot be here. */
    public Optional<PlaceMatch> sharedWith(Clause words, String script) {
        if (words.hasAddress()) {
            return Optional.of(reader.placeNear(words.text(), place.id())).filter(PlaceMatch::isClear);
        }
        String own = reader.detailAt(place, words.text());
        // The script turns 楼上 into a floor. Any other complaint would send staff to the complainant's door.
        boolean exposes =
                isOwnFlat() && words.accusesNeighbour(script) && !NeighbourComplaint.pointsAtNeighbour(words.text());
        PlaceMatch shared =
                MessageReader.only(place, own.isEmpty() && keepsDetail(words.hint()) && !exposes ? detail : own);
        boolean lacksUnit =
                place.kind() == Place.Kind.BUILDING && words.hint() == PlaceHint.BUILDING && !words.has(Cue.DOWNSTAIRS);
        return Optional.of(new PlaceMatch(shared.places(), !lacksUnit, true)).filter(any -> admits(words, own));
    }

    /** A garage has the doors of lifts and stairs, but no flats and no upper floors. */
    private boolean admits(Clause words, String own) {
        PlaceHint hint = words.hint();
        boolean inBuilding = hint == PlaceHint.FLAT
                || (hint == PlaceHint.BUILDING && !words.has(Cue.LANDING))
                || (own.endsWith("层") && !own.startsWith("负"));
        return hint != PlaceHint.ELSEWHERE && !(inBuilding && place.kind() == Place.Kind.SPOT);
    }

    private boolean keepsDetail(PlaceHint hint) {
        return switch (hint) {
            case BESIDE -> !ofNeighbour || !ROOM.matcher(detail).matches();
            case FLAT, FITTING, NONE -> isOwnFlat() || !isIndoors();
            case ELSEWHERE, BUILDING, COMMON_PART, GROUNDS -> false;
        };
    }

    public boolean isIndoors() {
        return KnownPlace.isIndoors(place);
    }

    private boolean isOwnFlat() {
        return isIndoors() && !ofNeighbour && ROOM.matcher(detail).matches();
    }
}
