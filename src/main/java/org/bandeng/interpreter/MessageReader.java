package org.bandeng.interpreter;

import java.time.LocalDateTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Position;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.place.EstateResolver;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes a resident's text and reads its places and times.
 *
 * @param home the resident's address; null if unknown
 * @param now the time in the community's zone
 * @param estate the {@linkplain EstateResolver#presumed presumed} estate; null if there is none
 */
public record MessageReader(
        Understanding understanding,
        PlaceDirectory directory,
        @Nullable HomeAddress home,
        LocalDateTime now,
        @With @Nullable Place estate) {

    private static final Pattern ADDRESS =
            Pattern.compile("[0-9一二三四五六七八九十]{1,3}(?:号楼|栋|幢)(?: ?[0-9一二三四五六七八九十]{1,2}单元)?(?:[0-9]{3,4})?");

    /** The floor that somebody lives on or climbs to is not the problem's, and the room after 我家 is. */
    private static final Pattern OF_SPEAKER = Pattern.compile(
            "(?:住在?|家在|爬[了的上到]?)[0-9一二两三四五六七八九十]{1,3}[楼层]|^(?:还有|另外)?(?:我们?家|就?[是在])?(?=[0-9]{1,2}0[1-9])");

    /** 全小区业主 are people, and 整个小区就我们楼 is one building. */
    private static final TextPattern EVERYWHERE = TextPattern.compile(
            "(?:[全整]个?小区|每一?[栋幢]楼?|每个楼|所有楼栋|不[止只光仅]是?一[栋幢]楼?|好几[栋幢]楼?)(?![楼的]?(?:业主|居民|住户|人)|[都也]?[就只])");

    private static final TextPattern INTRODUCTION = TextPattern.compile(
            "^(?:.{0,4}好[，,！! ])?(?:(?:我|本人)家?[是住][^，,。 ]{0,20}(?:[0-9室楼栋幢]|单元)的?|[^，,。 诉报]{2,24}(?:居民|业主|住户|租户))[，,。 ]");

    /** Creates a reader that knows only the home of its writer. */
    public MessageReader(
            Understanding understanding, PlaceDirectory directory, @Nullable HomeAddress home, LocalDateTime now) {
        this(
                understanding,
                directory,
                home,
                now,
                new EstateResolver(directory).presumed(null, home == null ? null : home.place(), null));
    }

    /** Returns a reader whose messages share their analyses. It is meant for one turn. */
    public MessageReader forOneTurn() {
        Understanding ofTurn = understanding.forOneTurn();
        return ofTurn.equals(understanding) ? this : new MessageReader(ofTurn, directory, home, now, estate);
    }

    /** Hides the directory's names, which carry no meaning. Only a reader {@link #forOneTurn} can read their places afterwards. */
    public String mask(String text) {
        return understanding.mask(text, directory);
    }

    public Situation mask(Situation situation) {
        return situation.withWordsChanged(this::mask);
    }

    /** Returns a text with its place and time. */
    public Input.Words words(String text, String tap, @Nullable Place context) {
        Object input = context == null ? text : List.of(text, context.id());
        return new Input.Words(text, tap, understanding.analyses().once(this, input, () -> analyse(text, context)));
    }

    private MessageAnalysis analyse(String text, @Nullable Place context) {
        TimeMatch time = understanding
                .analyses()
                .time(text, now)
                .map(found -> new TimeMatch(found.value(), found.text(), found.past()))
                .orElse(null);
        return new MessageAnalysis(place(text, context), time, "", "");
    }

    /** Until the office has imported its places, an address is accepted as written. */
    PlaceMatch place(String written, @Nullable Place context) {
        String text = understanding.analyses().isEnglish()
                ? understanding
                        .analyses()
                        .gloss(understanding.analyses().names().unmask(written))
                : written;
        if (directory.places().isEmpty()) {
            Matcher address = ADDRESS.matcher(CorrectionParser.withoutNegatedPart(text));
            if (address.find()) {
                return new PlaceMatch(List.of(new Candidate("", address.group())), true, true);
            }
        }
        PlaceReading reading = read(text, context);
        if (directory.hasSeveralEstates()
                && reading.estates().size() > 1
                && !reading.places().isEmpty()) {
            return unplaced(
                    reading.places().stream()
                            .collect(Collectors.toMap(
                                    directory::compoundOf,
                                    place -> candidate(place, reading.nameOf(place)),
                                    (first, next) -> first,
                                    LinkedHashMap::new))
                            .values(),
                    reading.written().text(),
                    reading.written().inside().isEmpty());
        }
        // Outdoors, any of several buildings will do, but not those of several compounds.
        PlaceMatch match =
                reading.estates().size() > 1 ? HomeAddress.match(reading) : HomeAddress.match(text, reading, home);
        return (match.wide() || !match.named()) && isEverywhere(text)
                ? wholeEstate(match, context)
                : spotAfterIntroduction(text, match).orElse(match);
    }

    /** Finds a text's place in the directory. Without a context, the presumed estate is one. */
    public PlaceReading read(String text, @Nullable Place context) {
        return understanding.place(text, directory, context == null ? estate : context);
    }

    /** Returns the estate that a text names beyond doubt; null if it names none, or there is no choice. */
    public @Nullable Place estateNamedIn(String text) {
        PlaceReading reading = directory.hasSeveralEstates() ? read(text, null) : PlaceReading.NOWHERE;
        return reading.namesEstate()
                        && reading.estates().size() == 1
                        && directory.estates().containsAll(reading.estates())
                ? reading.estates().get(0)
                : null;
    }

    /** Returns a place that may be in any of some estates. */
    public static PlaceMatch inAnyOf(List<Place> estates, String words) {
        return unplaced(
                estates.stream().map(each -> candidate(each, each.fullName())).toList(), words, true);
    }

    static PlaceMatch unplaced(Collection<Candidate> perEstate, String words, boolean wide) {
        return new PlaceMatch(List.copyOf(perEstate), false, true, wide, words);
    }

    static Candidate candidate(Place place, String name) {
        return new Candidate(String.valueOf(place.id().value()), name);
    }

    /** The writer's address only says in which estate the spot is: 我是3号楼的业主，篮球场的灯坏了. */
    private Optional<PlaceMatch> spotAfterIntroduction(String text, PlaceMatch match) {
        Place address = match.isOne() ? placeWithId(match.one().value()) : null;
        if (address == null || buildingOf(address).kind() != Place.Kind.BUILDING || !INTRODUCTION.occursIn(text)) {
            return Optional.empty();
        }
        String report = INTRODUCTION.replaceAll(text, "");
        return Optional.of(PlaceWords.spotIn(report))
                .filter(spot -> !spot.isEmpty()
                        && !PlaceWords.fitAnyBuilding(report)
                        && !understanding.place(report, directory).named())
                .map(spot -> only(directory.compoundOf(address), "（" + spot + "）"));
    }

    /** It is the estate that is named, or else the one that is being talked about, or the resident's. */
    private PlaceMatch wholeEstate(PlaceMatch named, @Nullable Place context) {
        if (!named.named() && estatesNear(context).size() > 1) {
            return inAnyOf(estatesNear(context), "");
        }
        List<Candidate> places = named.named()
                ? named.places()
                : HomeAddress.match(new PlaceReading(estatesNear(context), "", "", "", true))
                        .places();
        return places.isEmpty() ? named : new PlaceMatch(places, places.size() == 1, true, true);
    }

    /** Returns whether a problem is said to be all over the compound. */
    public static boolean isEverywhere(String text) {
        return EVERYWHERE.occursIn(text);
    }

    /** Returns the compound of a place, or else the presumed one or the resident's, or else all estates. */
    public List<Place> estatesNear(@Nullable Place context) {
        Place near = context != null ? context : estate != null || home == null ? estate : home.place();
        return near != null ? List.of(directory.compoundOf(near)) : directory.estates();
    }

    /** Returns the floor, room or bay that the words name at a place; empty if they name none. */
    public String detailAt(Place place, String text) {
        String words = OF_SPEAKER.matcher(understanding.analyses().gloss(text)).replaceAll("");
        return understanding.place(place.fullName() + " " + words, directory).detail();
    }

    public static PlaceMatch only(Place place, String detail) {
        return new PlaceMatch(List.of(candidate(place, place.nameWith(detail))), true, true);
    }

    /** Gives words the place of a ticket. A floor or a room that they name replaces the ticket's: 四楼的灯也坏了. */
    public Input.Words atPlaceOf(KnownTicket ticket, Input.Words words) {
        Place before = placeWithId(ticket.placeId());
        String detail = before == null ? "" : detailAt(before, words.text());
        return before == null || detail.isEmpty() ? ticket.locate(words) : words.at(only(before, detail));
    }

    /** Reads a place next to an earlier one: after 6号楼3单元, 4单元 is in the same building. */
    public PlaceMatch placeNear(String text, @Nullable PlaceId earlier) {
        Place before = placeWithId(earlier);
        return HomeAddress.match(read(text, before == null ? null : buildingOf(before)));
    }

    /** Returns whether a match is a building or unit that neither contains the place nor lies in it. */
    public boolean isOtherBuilding(PlaceMatch match, @Nullable PlaceId id) {
        Place first = placeWithId(id);
        Place second = match.isOne() ? placeWithId(match.one().value()) : null;
        return first != null
                && second != null
                && (second.kind() == Place.Kind.BUILDING || second.kind() == Place.Kind.UNIT)
                && !directory.isWithin(second, first)
                && !directory.isWithin(first, second);
    }

    /**
     * Resolves a shared map position to the place in its label, or else to a nearby place.
     *
     * @param position longitude and latitude in degrees, separated by a comma
     */
    public Input.Position position(String label, String position) {
        PlaceReading named = read(label, null);
        PlaceReading place = named.named()
                ? named
                : Position.parse(position)
                        .map(at -> understanding.placeAt(at, directory))
                        .orElse(named);
        return new Input.Position(label, position, HomeAddress.match(place));
    }

    public @Nullable Place placeWithId(String id) {
        return id.isEmpty() ? null : placeWithId(new PlaceId(Long.parseLong(id)));
    }

    public @Nullable Place placeWithId(@Nullable PlaceId id) {
        return id == null ? null : directory.place(id).orElse(null);
    }

    public Place buildingOf(Place place) {
        return place.kind() != Place.Kind.UNIT || place.parent() == null
                ? place
                : directory.place(place.parent()).orElse(place);
    }
}
