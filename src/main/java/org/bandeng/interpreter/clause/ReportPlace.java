package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Place;
import org.bandeng.data.Coded;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.nlu.FeeDispute;
import org.bandeng.nlu.place.PlaceReading;

/**
 * Decides whether a report waits for its place, where it is registered, and what its receipt still asks. Many people never answer a
 * question, so the ticket comes first wherever it can.
 *
 * @param report all that the resident has said of the problem
 */
public record ReportPlace(MessageReader reader, String category, String report) {

    /** A longer list of buildings is no address to go to. */
    private static final int MAX_LISTED = 3;

    private static final List<PlaceHint> INDOORS = List.of(PlaceHint.FLAT, PlaceHint.BUILDING, PlaceHint.FITTING);

    public ReportPlace {
        // The name of a compound such as 电梯苑 says nothing of where a problem is.
        reader = reader.forOneTurn();
        report = reader.understanding().analyses().gloss(reader.mask(report));
    }

    /** What a repairer still needs to find the problem. */
    public enum Missing implements Coded {
        NOTHING,
        ESTATE,
        PLACE,
        BUILDING,
        UNIT,
        ROOM,
        /** The unit and the room of a repair in a flat, and perhaps its building. */
        FLAT
    }

    /** Returns the place with which the report needs no question; empty if the script is to take the resident's home, or else to ask. If it lacks only its estate, the script asks for that. */
    public Optional<PlaceMatch> settled(PlaceMatch named, Script script) {
        if (named.isClear()) {
            return Optional.of(named);
        }
        if (named.places().isEmpty()
                && reading().isOutside()
                && !reading().written().inside().isEmpty()) {
            return Optional.of(PlaceMatch.inWords(reading().written().text()));
        }
        // Words that name only a subject are asked what is wrong, and the answer may say where.
        if (AnswerPatterns.isVague(report, script) || named.lacksEstate()) {
            return Optional.empty();
        }
        String written = reader.understanding().analyses().names().unmask(report);
        return PlaceSlot.spotIn(Input.Words.of(written).at(named))
                .map(spot -> spot.value().isEmpty() && isEstateOpen()
                        ? MessageReader.inAnyOf(estates(), spot.text())
                        : one(spot.value(), spot.text()))
                .or(() -> withoutSpot(named, script));
    }

    private Optional<PlaceMatch> withoutSpot(PlaceMatch named, Script script) {
        List<Place> compounds = named.places().isEmpty()
                ? estates()
                : named.places().stream()
                        .flatMap(each -> compoundOf(each.value()).stream())
                        .distinct()
                        .toList();
        if (!named.named() && isAwayFromHome()) {
            return Optional.of(PlaceMatch.NOT_NEEDED);
        }
        boolean fee = FeeDispute.isIn(category, report);
        if (named.places().isEmpty() && isEstateOpen() && (fee || !needsBuilding(named, script))) {
            return Optional.of(MessageReader.inAnyOf(compounds, ""));
        }
        if ((compounds.size() > 1 || isLeftToScript(named, script)) && !fee) {
            return Optional.empty();
        }
        if (compounds.size() == 1 && areBuildings(named)) {
            return Optional.of(one(
                    named.one().value(),
                    named.places().stream().map(Candidate::name).collect(Collectors.joining("、"))));
        }
        // Only an outage or the like is the same problem wherever in the compound a neighbour has reported it.
        boolean spreads = script.head().spreads().stream().anyMatch(report::contains);
        return Optional.of(
                spreads && compounds.size() == 1 ? MessageReader.only(compounds.get(0), "") : PlaceMatch.NOT_NEEDED);
    }

    private List<Place> estates() {
        return reader.directory().hasSeveralEstates() ? reading().estates() : reader.estatesNear(null);
    }

    /** A shared location or a colleague's job outranks the home. */
    private boolean isAwayFromHome() {
        HomeAddress home = reader.home();
        Place estate = reader.estate();
        return home != null && estate != null && !reader.directory().isWithin(home.place(), estate);
    }

    private boolean isEstateOpen() {
        return estates().size() > 1;
    }

    /** Returns whether a place's words name a building or an estate, although no place of the directory: 6号楼, 紫薇阁B座. */
    public boolean isAddress(String words) {
        PlaceReading said = reader.read(words, null);
        return !said.written().estate().isEmpty()
                || (said.estates().size() > 1 && !said.places().isEmpty());
    }

    private boolean needsBuilding(PlaceMatch named, Script script) {
        return isIndoors() || isLeftToScript(named, script);
    }

    /** The script takes the writer's home, or asks if it is not known. */
    private boolean isLeftToScript(PlaceMatch named, Script script) {
        boolean atHome = reader.home() != null && script.takesHome() && !named.named() && isIndoors();
        return atHome || (named.places().isEmpty() && isShort() && saysNothingOfWhere());
    }

    /** Returns the place of the ticket. Without a building or a spot, it is the named compound, the writer's or the only one. */
    public Answer ofTicket(Answer given) {
        Place place = reader.placeWithId(given.value());
        if (place != null) {
            // A floor or a room means nothing without its building, and stays in the text.
            boolean floor = new KnownPlace(reader, place, given.text()).detail().matches("负?[0-9].*");
            return place.kind() == Place.Kind.COMPOUND && floor ? new Answer(given.value(), place.fullName()) : given;
        }
        if (PlaceWords.fitAnyBuilding(given.text()) && !isAddress(given.text())) {
            return given;
        }
        if (reader.directory().hasSeveralEstates()) {
            return inSettledEstate(given);
        }
        List<Place> named = reading().places().stream()
                .map(reader.directory()::compoundOf)
                .distinct()
                .toList();
        List<Place> compounds = named.isEmpty() ? reader.estatesNear(null) : named;
        if (compounds.size() != 1) {
            return given;
        }
        Place compound = compounds.get(0);
        return new Answer(
                String.valueOf(compound.id().value()), given.text().isEmpty() ? compound.fullName() : given.text());
    }

    /** The place's text begins with the estate, so that the receipt names it. */
    private Answer inSettledEstate(Answer given) {
        PlaceReading own = reader.read(given.text(), null);
        PlaceReading said = isAddress(given.text()) ? own : reading();
        if (said.estates().size() != 1) {
            return given.text().isEmpty() && isAddress(report)
                    ? new Answer("", said.written().text())
                    : given;
        }
        String spot = given.text().isEmpty() ? "" : "（" + given.text() + "）";
        return MessageReader.only(said.estates().get(0), spot).one().answer();
    }

    /** Returns what a ticket's place lacks. */
    public Missing missingIn(KnownPlace known) {
        if (known.lacksEstate()) {
            return reader.read(known.name(), null).isOutside() ? Missing.NOTHING : Missing.ESTATE;
        }
        if (HomeRepair.is(category)) {
            return missingOfFlat(known);
        }
        if (FeeDispute.isIn(category, report) || MessageReader.isEverywhere(report)) {
            return Missing.NOTHING;
        }
        if (known.place() == null && PlaceWords.fitAnyBuilding(known.name())) {
            return Missing.BUILDING;
        }
        if (known.isVague()) {
            return missingInCompound(known);
        }
        boolean lacksUnit = known.lacksUnit()
                && (isShort() || isIndoors())
                && !(HomeAddress.isOutdoors(report) || HomeAddress.needsNoUnit(report))
                && !AnswerPatterns.isUnknown(report);
        return lacksUnit ? Missing.UNIT : Missing.NOTHING;
    }

    private Missing missingOfFlat(KnownPlace known) {
        if (!KnownPlace.isIndoors(known.place())) {
            return known.isVague() || PlaceWords.fitAnyBuilding(known.name()) ? Missing.FLAT : Missing.NOTHING;
        }
        boolean lacksRoom = known.detail().isEmpty() || known.detail().endsWith("层");
        if (known.lacksUnit()) {
            return lacksRoom ? Missing.FLAT : Missing.UNIT;
        }
        return lacksRoom ? Missing.ROOM : Missing.NOTHING;
    }

    private Missing missingInCompound(KnownPlace known) {
        PlaceReading named = reading();
        if (isIndoors() || !named.detail().isEmpty()) {
            return Missing.BUILDING;
        }
        // 小区路灯不亮 is one lamp. 小区车位太少 is about all of the compound.
        boolean oneFault = isShort()
                && AnswerPatterns.describesProblem(report)
                && !(named.named() && named.places().isEmpty());
        return known.place() == null || oneFault || saysNothingOfWhere() ? Missing.PLACE : Missing.NOTHING;
    }

    public boolean lacksPart(KnownPlace known) {
        return missingIn(known) != Missing.NOTHING;
    }

    private boolean saysNothingOfWhere() {
        return !namesPlace() && !report.contains("小区") && !MessageReader.isEverywhere(report);
    }

    /** The directory need not know it: 桂花路口, 99号楼. */
    private boolean namesPlace() {
        return reading().named() || !PlaceWords.spotIn(report).isEmpty();
    }

    private PlaceReading reading() {
        return reader.read(report, null);
    }

    /** Returns whether the report is so short that a question may come before its ticket. */
    public boolean isShort() {
        return reader.understanding().analyses().withoutAddress(report).length() <= Clause.SHORT;
    }

    /** The first clause with a hint counts, because a story goes on to tell whose flat suffers. A lift is indoors, also 小区里. */
    private boolean isIndoors() {
        return (HomeRepair.is(category) && PlaceHint.in(report) != PlaceHint.ELSEWHERE)
                || Clauses.of(report.replace("小区里", "")).stream()
                        .map(PlaceHint::in)
                        .filter(hint -> hint != PlaceHint.NONE)
                        .limit(1)
                        .anyMatch(hint -> INDOORS.contains(hint)
                                || (hint == PlaceHint.COMMON_PART && !HomeAddress.isOutdoors(report)));
    }

    /** Returns whether it is one building or spot, or a few buildings. */
    private boolean areBuildings(PlaceMatch named) {
        if (named.wide() || named.places().size() < 2) {
            return named.isOne() && !named.wide();
        }
        return named.places().size() <= MAX_LISTED
                && named.places().stream().allMatch(each -> KnownPlace.isIndoors(reader.placeWithId(each.value())));
    }

    private Optional<Place> compoundOf(String id) {
        return Optional.ofNullable(reader.placeWithId(id)).map(reader.directory()::compoundOf);
    }

    private static PlaceMatch one(String id, String name) {
        return new PlaceMatch(List.of(new Candidate(id, name)), true, true);
    }
}
