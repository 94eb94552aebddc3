package org.bandeng.interpreter.policy;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;

/**
 * The place of one matter, which the next matter shares as far as its words fit: the building and unit, but not the floor.
 *
 * @param detail the floor, room or bay
 * @param ofNeighbour whether the earlier matter complains about the people there
 */
record EarlierPlace(MessageReader reader, Place place, String detail, boolean ofNeighbour) {

    private static final Pattern ROOM = Pattern.compile("[0-9]{3,4}[A-Z]?室?");

    static Optional<EarlierPlace> of(MessageReader reader, PlaceMatch match, String script, String report) {
        return Optional.of(match)
                .filter(PlaceMatch::isOne)
                .map(one -> reader.placeWithId(one.one().value()))
                .map(place -> new EarlierPlace(
                        reader,
                        place,
                        new KnownPlace(reader, place, match.one().name()).detail(),
                        NeighbourComplaint.in(script, report).isPresent()));
    }

    /** Returns the place of the ticket that the resident is talking about. */
    static Optional<EarlierPlace> inTalk(Situation situation, Message message) {
        return situation.ownOpenTickets().stream()
                // A message from staff makes even an old ticket recent, and its place was not just said.
                .filter(ticket -> !situation.sender().withStaff())
                .filter(ticket -> !ticket.urgent() && !ticket.place().isEmpty())
                .filter(ticket -> ticket.isToldWithin(CommandPolicy.ONE_TALK))
                .findFirst()
                .flatMap(ticket -> of(
                        message.reader(),
                        ticket.locate(Input.Words.of("")).analysis().place(),
                        ticket.script(),
                        ticket.words()))
                .filter(earlier -> earlier.place.kind() != Place.Kind.COMPOUND);
    }

    /** Returns whether the words name a floor or a part that this place has, and so need nothing else to belong here. */
    boolean hasPartIn(String words) {
        return switch (PlaceHint.in(words)) {
            case ELSEWHERE, GROUNDS -> false;
            case BESIDE, COMMON_PART -> true;
            case FLAT -> isOwnFlat() || !reader.detailAt(place, words).isEmpty();
            case BUILDING, FITTING -> isIndoors() || words.contains("梯口");
            case NONE -> !reader.detailAt(place, words).isEmpty();
        };
    }

    /** Returns the place of a matter that names no building or spot; empty if it cannot be here. */
    Optional<PlaceMatch> sharedWith(String words, String script) {
        if (reader.understanding().place(words, reader.directory()).named()) {
            return Optional.of(reader.placeNear(words, place.id())).filter(PlaceMatch::isClear);
        }
        PlaceHint hint = PlaceHint.in(words);
        String own = reader.detailAt(place, words);
        // The script turns 楼上 into a floor. Any other complaint would send staff to the complainant's door.
        boolean exposes = isOwnFlat()
                && NeighbourComplaint.in(script, words).isPresent()
                && !NeighbourComplaint.pointsAtNeighbour(words);
        PlaceMatch shared = MessageReader.only(place, own.isEmpty() && keepsDetail(hint) && !exposes ? detail : own);
        boolean lacksUnit = place.kind() == Place.Kind.BUILDING && hint == PlaceHint.BUILDING && !words.contains("楼下");
        return Optional.of(new PlaceMatch(shared.places(), !lacksUnit, true)).filter(any -> admits(hint, own, words));
    }

    /** A garage has the doors of lifts and stairs, but no flats and no upper floors. */
    private boolean admits(PlaceHint hint, String own, String words) {
        boolean inBuilding = hint == PlaceHint.FLAT
                || (hint == PlaceHint.BUILDING && !words.contains("梯口"))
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

    boolean isIndoors() {
        return KnownPlace.isIndoors(place);
    }

    private boolean isOwnFlat() {
        return isIndoors() && !ofNeighbour && ROOM.matcher(detail).matches();
    }
}
