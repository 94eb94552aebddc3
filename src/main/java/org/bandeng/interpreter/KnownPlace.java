package org.bandeng.interpreter;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/**
 * The place of a ticket or of an unfinished report, which later words may replace in part: after 8号楼3单元2层, 是9号楼 means
 * 9号楼3单元2层, and 是402 a flat in the same unit.
 *
 * @param place null if the directory does not have it
 * @param name the place as text, with its floor, room or bay
 */
public record KnownPlace(MessageReader reader, @Nullable Place place, String name) {

    /** A room that nothing marks as one. A correction often names the resident's own too: 703是我家 吵的是803. */
    private static final Pattern ROOM =
            Pattern.compile("(?<![0-9a-zA-Z:：.]|[编单箱]号 ?)([1-9][0-9]?0[1-9])(?![0-9年月元块点号个]|室?是我)");

    /** The reader takes 是6楼 for the height of a house, and 到6楼 for a way. */
    private static final Pattern BEFORE_FLOOR = Pattern.compile("(?:(?<![不共])是|改到)(?=[负0-9一二三四五六七八九十]{1,3}[楼层])");

    /** 4号楼旁边的5号楼 is a building, and not the ground beside one. */
    private static final Pattern BESIDE = Pattern.compile("(?:旁边|对面|边上|[前后东西南北][面边])(?=的那?个?[0-9一二三四五六七八九十])");

    private static final Pattern LEVEL = Pattern.compile("(?<![0-9、至])(负?[0-9]{1,2})层|([0-9]{1,2})[0-9]{2}[A-Z]?室?$");

    public static KnownPlace of(MessageReader reader, KnownTicket ticket) {
        return new KnownPlace(reader, reader.placeWithId(ticket.placeId()), ticket.place());
    }

    /** Returns whether nobody could go there, because it is nothing or only a compound. */
    public boolean isVague() {
        return name.isEmpty()
                || (place != null && place.kind() == Place.Kind.COMPOUND && name.equals(place.fullName()));
    }

    /** Returns whether there are several estates, and it is in none. */
    public boolean lacksEstate() {
        return place == null && reader.directory().hasSeveralEstates();
    }

    /** Gives words the place of a ticket, unless nobody could go there. */
    public static Input.Words locate(MessageReader reader, KnownTicket ticket, Input.Words words) {
        return of(reader, ticket).isVague() ? words : ticket.locate(words);
    }

    /** Returns whether it is the inside of one building that has units. */
    public boolean lacksUnit() {
        return place != null
                && place.kind() == Place.Kind.BUILDING
                && !detail().matches("[（、].*")
                && reader.directory().childrenOf(place).stream().anyMatch(KnownPlace::isIndoors);
    }

    /** Returns the name of another place without the compound that both are in, which nobody says. */
    public String nameOf(PlaceMatch other) {
        String compound =
                place == null ? "" : reader.directory().compoundOf(place).fullName();
        String full = other.one().name();
        return full.startsWith(compound) && !full.equals(compound) ? full.substring(compound.length()) : full;
    }

    /** Returns the place that the words put in the stead of this one. */
    public PlaceMatch correctedBy(String words) {
        PlaceMatch match = with(CorrectionParser.withoutNegatedPart(words));
        return match.named() ? match : reader.place(words, null).outdoors();
    }

    /** Returns this place with the parts that the words name; no place if they name none. */
    public PlaceMatch with(String words) {
        return new PlaceCompletion(reader, place, name)
                .with(words)
                .map(joined -> joined.isOne() ? new PlaceMatch(joined.places(), true, true) : joined.outdoors())
                .orElseGet(() -> inSameEstate(words));
    }

    private PlaceMatch inSameEstate(String words) {
        Place context = place == null ? null : reader.buildingOf(place);
        PlaceReading reading = reader.read(BEFORE_FLOOR.matcher(words).replaceAll(" "), context);
        if (place == null
                || isVague()
                || reading.places().size() > 1
                || (reading.named() && reading.places().isEmpty())) {
            return withKnownFloor(reading)
                    .orElseGet(() -> reader.place(words, context).outdoors());
        }
        if (reading.places().isEmpty()) {
            String detail = isIndoors(place) ? detailIn(words, reading) : bayIn(words, place);
            return detail.isEmpty() ? reader.place(words, context) : MessageReader.only(place, finer(detail));
        }
        Place named = reading.places().get(0);
        boolean unlistedSpot = named.kind() == Place.Kind.COMPOUND
                && !reading.written().inside().isEmpty();
        if (reader.directory().isWithin(place, named) && !unlistedSpot) {
            return MessageReader.only(place, finer(reading.detail()));
        }
        return named.kind() == Place.Kind.COMPOUND ? reader.place(words, context) : movedTo(named, reading, words);
    }

    /** A report at 五楼 or 2单元 keeps that when the building follows. */
    private Optional<PlaceMatch> withKnownFloor(PlaceReading reading) {
        return reading.places().stream()
                .filter(named -> !isVague()
                        && reading.places().size() == 1
                        && isIndoors(named)
                        && reading.detail().isEmpty())
                .map(named -> reader.placeNear(named.fullName() + " " + name, named.id()))
                .filter(match -> match.isOne()
                        && match.one().name().startsWith(reading.places().get(0).fullName()))
                .map(PlaceMatch::outdoors)
                .findFirst();
    }

    private PlaceMatch movedTo(Place named, PlaceReading reading, String words) {
        Place other = HomeAddress.isOutdoors(BESIDE.matcher(words).replaceAll(""))
                ? named
                : sameUnitIn(named).orElse(named);
        boolean keepsDetail = other.kind() == Place.Kind.UNIT && isIndoors(place) && !detail().matches("[（、].*");
        return MessageReader.only(other, reading.detail().isEmpty() && keepsDetail ? detail() : reading.detail());
    }

    /** Returns whether a match is another place, or says more than this one. */
    public boolean isChangedBy(PlaceMatch match) {
        return match.isClear() && !name.startsWith(match.one().name());
    }

    /** Returns whether a match lies within this place and contradicts nothing of it. */
    public boolean isRefinedBy(PlaceMatch match) {
        Place other = reader.placeWithId(match.one().value());
        if (place == null || other == null) {
            return isVague() || lacksEstate() || (place == null && isIndoors(other) && PlaceWords.fitAnyBuilding(name));
        }
        String added = match.one().name().substring(other.fullName().length());
        return reader.directory().isWithin(/* place= */ other, /* outer= */ place)
                && (added.startsWith(detail())
                        || (added.startsWith("负") && added.endsWith("层" + detail()))
                        || (detail().endsWith("区") && added.startsWith(detail().replace("区", "")))
                        || (detail().endsWith("层") && isOnSameFloor(added)));
    }

    private boolean isOnSameFloor(String other) {
        String floor = level(detail());
        return !floor.isEmpty()
                && (floor.equals(level(other)) || List.of(other.split("[、至层]")).contains(floor));
    }

    public String detail() {
        return place != null && name.startsWith(place.fullName())
                ? name.substring(place.fullName().length())
                : "";
    }

    /** A resident who only repeats the building or the floor must not lose the flat. */
    private String finer(String said) {
        boolean repeats = detail().startsWith(said)
                || (said.endsWith("层") && !level(said).isEmpty() && level(said).equals(level(detail())));
        if (repeats) {
            return detail();
        }
        return isIndoors(place) ? said : inGarage(said);
    }

    /** Level, zone and bay may come in any order. */
    private String inGarage(String said) {
        if (said.contains("层")) {
            return said.endsWith("层") && !detail().contains("层") ? said + detail() : said;
        }
        boolean within = detail().endsWith("层") || (detail().endsWith("区") && Character.isDigit(said.charAt(0)));
        return within ? detail() + said : said;
    }

    private String detailIn(String words, PlaceReading reading) {
        return ROOM.matcher(words)
                .results()
                .map(room -> room.group(1))
                .filter(room -> !name.contains(room) && (reading.room().isEmpty() || name.contains(reading.room())))
                .findFirst()
                .orElse(reading.room().endsWith("00") ? "" : reading.detail());
    }

    private String bayIn(String words, Place spot) {
        PlaceReading reading = reader.understanding().place(spot.fullName() + " " + words, reader.directory());
        // B2 may be a level or the beginning of a bay.
        return reading.floor().startsWith("-") && words.contains("负") ? reading.detail() : reading.bay();
    }

    private Optional<Place> sameUnitIn(Place building) {
        return reader.directory().places().stream()
                .filter(unit -> place != null
                        && place.kind() == Place.Kind.UNIT
                        && unit.name().equals(place.name()))
                .filter(unit -> building.id().equals(unit.parent()))
                .findFirst();
    }

    private static String level(String detail) {
        Matcher level = LEVEL.matcher(detail);
        return !level.find() ? "" : level.group(1) == null ? level.group(2) : level.group(1);
    }

    public static boolean isIndoors(@Nullable Place place) {
        return place != null && (place.kind() == Place.Kind.UNIT || place.kind() == Place.Kind.BUILDING);
    }
}
