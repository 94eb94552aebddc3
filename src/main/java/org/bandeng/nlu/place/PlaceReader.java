package org.bandeng.nlu.place;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.jspecify.annotations.Nullable;

/**
 * Finds the place in a message: 3号楼2单元501, 三栋二但元, 3-2-501, 东们口, 幸福里一期地库, and 2单元 if the building is known.
 *
 * <p>A name in the message is binding: 二期3号楼 is an unknown place if phase 2 has no building 3. The conversation context only
 * helps to choose among matches. The place of the trouble wins over the speaker's, and a list of buildings gives several places.
 */
public final class PlaceReader {

    /** The distance within which a shared position counts as at a place. It allows for positioning errors between buildings. */
    private static final double HERE_METRES = 60;

    private static final double NEAR_METRES = 250;
    private static final int MAX_NEARBY = 4;

    /** Bounds the work for a message that is full of addresses. */
    private static final int MAX_SIDE_ADDRESSES = 3;

    /** Unless the message names another place, it is about the one where somebody is missing: 保安没在东门值班. */
    private static final TextPattern ABSENT = TextPattern.compile("(?<=\\p{IsHan})没在");

    /** Caches one index per version of the directory. */
    private static final LoadingCache<PlaceDirectory, PlaceNames> NAMES =
            Caffeine.newBuilder().weakKeys().build(PlaceNames::new);

    private final PlaceDirectory directory;
    private final PlaceNames names;
    private final AddressResolver resolver;
    private final EstateResolver estates;

    public PlaceReader(PlaceDirectory directory) {
        this.directory = directory;
        this.names = NAMES.get(directory);
        this.resolver = new AddressResolver(directory, names);
        this.estates = new EstateResolver(directory);
    }

    /** @param within the place mentioned earlier in the conversation, or null */
    public PlaceReading read(String words, @Nullable Place within) {
        return withCodes(words, resolve(normalize(words), within), within);
    }

    /** Completes what {@link #resolve} has found in the words, and settles its estate. */
    public PlaceReading settle(String words, PlaceReading found, @Nullable Place within) {
        return estates.settle(withCodes(words, found, within), within);
    }

    /** What 3-2 or B2 means depends on the estate. Where that is unknown, each meaning stays a candidate. */
    private PlaceReading withCodes(String words, PlaceReading plain, @Nullable Place within) {
        BuildingCodes.Numbered code = names.codes().numberIn(words).orElse(null);
        if (code == null) {
            return plain;
        }
        PlaceReading coded =
                resolve(withBuildingsNumbered(PlaceText.normalize(ListMarks.blankOut(code.text()))), within);
        if ((code.marked() && !code.numeric()) || isInKnownEstate(coded, within)) {
            return coded;
        }
        if (isInKnownEstate(plain, within) || coded.places().isEmpty() || !code.numeric()) {
            return plain;
        }
        return plain.places().isEmpty()
                ? (code.marked() ? coded : plain)
                : PlaceReading.anyOf(List.of(plain, coded)).withWritten(plain.written());
    }

    private boolean isInKnownEstate(PlaceReading reading, @Nullable Place within) {
        return !reading.places().isEmpty()
                && (!directory.hasSeveralEstates()
                        || reading.namesEstate()
                        || (within != null
                                && estates.estatesOf(reading.places()).contains(directory.compoundOf(within))));
    }

    /** Returns the words with each of the directory's names of an estate, a street or a building replaced. */
    public String replaceNames(String words, UnaryOperator<String> replacement) {
        return names.properNames().replace(words, replacement);
    }

    /** Returns the words without those names, for a model that reads them outside a turn. */
    public String withoutNames(String words) {
        return replaceNames(words, name -> "");
    }

    /** Returns the words in the directory's spelling, which is the same in every context. */
    public String normalize(String words) {
        return withBuildingsNumbered(names.withoutStandIns(PlaceText.normalize(ListMarks.blankOut(words))));
    }

    private String withBuildingsNumbered(String plain) {
        String numbered = names.withBuildingsNumbered(plain);
        return numbered.equals(plain) ? plain : PlaceText.normalize(numbered);
    }

    /** Looks up words that are {@linkplain #normalize normalized} already. */
    public PlaceReading resolve(String normalized, @Nullable Place within) {
        String text = Corrections.apply(normalized);
        PlaceReading meant = readText(text, within);
        if (meant.named()) {
            return meant;
        }
        // The correction may not concern the place, so try the whole text: 健身园那个 不对 是扭腰的圆盘.
        String all = Corrections.withoutDenied(ABSENT.replaceAll(normalized, "在"));
        return all.equals(text) ? meant : readText(all, within);
    }

    private PlaceReading readText(String words, @Nullable Place within) {
        if (words.chars().noneMatch(each -> each < 0x80 && Character.isLetterOrDigit(each))) {
            // Most messages have no numbered address, so there is nothing to choose from.
            return resolver.resolve(words, within);
        }
        String text = AddressList.writeOut(words);
        List<Mention> mentions = Mention.findAll(text, names);
        Optional<Mention> side = SideAddress.among(mentions);
        PlaceReading context = PlaceReading.NOWHERE;
        for (int i = 0; i < MAX_SIDE_ADDRESSES && side.isPresent(); i++) {
            context = resolveNear(context, side.get().text(), within);
            text = side.get().textWithoutIt();
            mentions = Mention.findAll(text, names);
            side = SideAddress.among(mentions);
        }
        List<PlaceReading> readings = new ArrayList<>();
        for (String member : AddressList.textsPerMember(text, mentions)) {
            context = resolveNear(context, member, within);
            readings.add(context);
        }
        return PlaceReading.anyOf(readings);
    }

    /** Resolves a text with an earlier address of the same message as its context: 3单元 after 我住6号楼1单元. */
    private PlaceReading resolveNear(PlaceReading earlier, String text, @Nullable Place within) {
        return earlier.places().isEmpty()
                ? resolver.resolve(text, within)
                : PlaceReading.anyOf(earlier.places().stream()
                        .map(place -> resolver.resolve(text, place))
                        .toList());
    }

    /** Finds the place at a shared position. The result has several places if it is ambiguous, and none if nothing is near. */
    public PlaceReading at(Position position) {
        List<Place> near = directory.nearest(position).stream()
                .filter(place -> place.kind() != Place.Kind.COMPOUND)
                .filter(place -> metres(place, position) <= NEAR_METRES)
                .limit(MAX_NEARBY)
                .toList();
        if (near.isEmpty()) {
            return PlaceReading.NOWHERE;
        }
        boolean clear = metres(near.get(0), position) <= HERE_METRES
                && (near.size() == 1 || metres(near.get(1), position) > 2 * metres(near.get(0), position) + 20);
        List<Place> found = clear ? near.subList(0, 1) : near;
        return new PlaceReading(found, "", "", "", true).withEstates(estates.estatesOf(found));
    }

    private static double metres(Place place, Position from) {
        Position position = place.position();
        return position == null ? Double.MAX_VALUE : position.metresTo(from);
    }
}
