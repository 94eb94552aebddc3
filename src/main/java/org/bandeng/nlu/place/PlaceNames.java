package org.bandeng.nlu.place;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.nlu.ChineseNumbers;

/** Indexes the place directory by number and name. Names also match by pronunciation. */
final class PlaceNames {

    private static final Pattern LEADING_NUMBER = Pattern.compile("([0-9]+|[a-z]).*");
    private static final TextPattern PHASE = TextPattern.compile("[0-9]期$");

    /** A name such as 滑梯那里 also matches 滑梯那边 and 滑梯那块. 滑梯 alone could be any slide. */
    private static final TextPattern THERE = TextPattern.compile("(?<=..)那里$");

    private static final List<String> BESIDE = List.of("那", "这", "旁", "边上", "附近", "对面", "门口", "跟前");

    /** Address characters, which never count as homophones: 2栋门口 is not 东门口. */
    private static final String NUMBERING = "栋幢号楼单期层";

    /** Words whose end sounds like the start of a gate's name: 电动门 is not 东门. */
    private static final Pattern SOUND_ALIKE_WORDS = Pattern.compile("[电自手活移滑推不]动|[楼门]洞|冷冻|[冲清]洗|休息|[困很太]难|[后靠]背");

    /** 那门 is "that door", although 南 has a rare reading that sounds like 那. */
    private static final String DETERMINERS = "那哪";

    /** A shorter name is part of too many words. */
    private static final int SHORTEST_BASE = 3;

    /** After these characters, 期 is not a construction phase: 这一期, 每1期. */
    private static final String NO_PHASE_BEFORE = "这那每上下首分几第";

    /** The name of a building is read as a number from here downwards that no building has. */
    private static final int FIRST_STAND_IN = 999;

    private static final TextPattern THREE_DIGIT_BUILDING = TextPattern.compile("(?<![0-9])[0-9]{3}(?=号楼|[栋幢座#])");
    private static final TextPattern NUMBERED_BUILDING = TextPattern.compile("[0-9](?:号楼|[栋幢座#])");
    private static final TextPattern NUMBERED_UNIT = TextPattern.compile("[0-9]单元|[0-9]-[0-9]{1,2}-[0-9]{3}");

    /** 3号楼2单元大门口 is the door of that unit, and not the compound's gate. */
    private static final Pattern OWN_DOOR = Pattern.compile("(?<=[0-9]单元的?)[东西南北正大]{1,2}门");

    /** 东楼道 and 房东楼上 name no building 东楼. */
    private static final Pattern PART_OF_HOUSE = Pattern.compile("楼[道梯]|(?<=房东)楼");

    private final Map<List<Place>, String> standIns = new HashMap<>();
    private final Map<String, String> namesByStandIn = new HashMap<>();
    private final Map<String, List<Place>> names = new LinkedHashMap<>();
    private final Map<String, List<Place>> bases = new LinkedHashMap<>();
    private final Map<String, List<Place>> buildings = new HashMap<>();
    private final Map<Place, List<Place>> inside = new HashMap<>();
    private final Map<PlaceId, Map<String, List<Place>>> units = new HashMap<>();
    private final Map<PlaceId, List<String>> formerNames;
    private final Garages garages;
    private final HalfNames halfNames;
    private final BuildingCodes codes;
    private final ProperNames properNames;
    private final List<Name> searched = new ArrayList<>();

    /** The positions of the searched names, by each syllable of their first character. */
    private final Map<String, List<Integer>> byFirstSound = new HashMap<>();

    private final Set<Place.Kind> kindsWithYards;

    private record Name(String text, List<Place> places, boolean base) {}

    PlaceNames(PlaceDirectory directory) {
        formerNames = directory.former().names();
        garages = new Garages(directory);
        halfNames = new HalfNames(directory);
        properNames = new ProperNames(directory);
        for (Place place : directory.places()) {
            directory
                    .place(place.parent() == null ? place.id() : place.parent())
                    .ifPresent(parent -> inside.computeIfAbsent(parent, key -> new ArrayList<>())
                            .add(place));
            switch (place.kind()) {
                case COMPOUND, SPOT -> indexNames(place);
                case BUILDING -> {
                    numbers(place)
                            .forEach(number -> buildings
                                    .computeIfAbsent(number, key -> new ArrayList<>())
                                    .add(place));
                    indexAliases(place);
                }
                case UNIT -> indexAliases(place);
            }
        }
        inside.forEach(this::indexUnits);
        kindsWithYards = inside.values().stream()
                .flatMap(List::stream)
                .filter(place -> allNames(place).anyMatch(name -> name.contains("号院")))
                .map(Place::kind)
                .collect(Collectors.toSet());
        names.values().stream()
                .filter(places -> places.stream().allMatch(place -> place.kind() == Place.Kind.BUILDING))
                .distinct()
                .forEach(places -> standIns.put(places, addStandIn(places)));
        codes = new BuildingCodes(directory, this::addStandIn);
        names.forEach((name, places) -> addSearched(new Name(name, places, false)));
        bases.forEach((name, places) -> addSearched(new Name(name, places, true)));
    }

    private void addSearched(Name name) {
        if (name.text().isEmpty()) {
            return;
        }
        for (String sound : FuzzyPinyin.of(name.text().charAt(0))) {
            byFirstSound.computeIfAbsent(sound, key -> new ArrayList<>()).add(searched.size());
        }
        searched.add(name);
    }

    private void indexUnits(Place parent, List<Place> children) {
        Map<String, List<Place>> byNumber = new HashMap<>();
        for (Place child : children) {
            if (child.kind() == Place.Kind.UNIT) {
                numbers(child)
                        .forEach(number -> byNumber.computeIfAbsent(number, key -> new ArrayList<>())
                                .add(child));
            }
        }
        units.put(parent.id(), byNumber);
    }

    private String addStandIn(List<Place> ofOneName) {
        int number = FIRST_STAND_IN;
        while (buildings.containsKey(String.valueOf(number))) {
            number--;
        }
        namesByStandIn.put(String.valueOf(number), ofOneName.get(0).name());
        buildings.put(String.valueOf(number), ofOneName);
        return String.valueOf(number);
    }

    /** Keeps a writer's own 999号楼 from being read as the building that this number stands for. */
    String withoutStandIns(String text) {
        return namesByStandIn.isEmpty()
                ? text
                : THREE_DIGIT_BUILDING
                        .matcher(text)
                        .replaceAll(number -> namesByStandIn.containsKey(number.group()) ? "000" : number.group());
    }

    /** Returns how a building's number or letter is written. */
    String buildingName(String number) {
        return namesByStandIn.getOrDefault(
                number, number.toUpperCase(Locale.ROOT) + (Character.isDigit(number.charAt(0)) ? "号楼" : "座"));
    }

    /** Writes a number for each building's name, so that units, lists and corrections work with it as with any number. */
    String withBuildingsNumbered(String text) {
        if (standIns.isEmpty()) {
            return text;
        }
        StringBuilder numbered = new StringBuilder(text);
        List<NameMatch> found = findAll(text);
        for (int i = found.size() - 1; i >= 0; i--) {
            NameMatch name = found.get(i);
            String number = standIns.get(name.places());
            if (number != null) {
                boolean afterDigit = name.from() > 0 && Character.isDigit(text.charAt(name.from() - 1));
                numbered.replace(name.from(), name.to(), (afterDigit ? " " : "") + number + "号楼");
            }
        }
        return numbered.toString();
    }

    private void indexNames(Place place) {
        allNames(place)
                .distinct()
                .forEach(name ->
                        names.computeIfAbsent(name, key -> new ArrayList<>()).add(place));
        String base = PHASE.replaceAll(ChineseNumbers.toDigits(place.name()), "");
        boolean phased = place.kind() == Place.Kind.COMPOUND && !base.equals(ChineseNumbers.toDigits(place.name()));
        if (phased && base.length() >= SHORTEST_BASE) {
            bases.computeIfAbsent(base, key -> new ArrayList<>()).add(place);
        }
    }

    /** Indexes the names that are no numbers, such as 教工楼, or 老锅炉房 for 5号楼. */
    private void indexAliases(Place place) {
        Stream.concat(place.kind() == Place.Kind.BUILDING ? Stream.of(place.name()) : Stream.empty(), otherNames(place))
                .map(ChineseNumbers::toDigits)
                .filter(name -> !LEADING_NUMBER.matcher(name).matches())
                .flatMap(PlaceNames::withSuffixVariants)
                .distinct()
                .forEach(name ->
                        names.computeIfAbsent(name, key -> new ArrayList<>()).add(place));
    }

    private Stream<String> otherNames(Place place) {
        return Stream.concat(place.aliases().stream(), formerNames.getOrDefault(place.id(), List.of()).stream());
    }

    private Stream<String> allNames(Place place) {
        return Stream.concat(Stream.of(place.name()), otherNames(place))
                .map(ChineseNumbers::toDigits)
                .flatMap(PlaceNames::withSuffixVariants);
    }

    private static Stream<String> withSuffixVariants(String name) {
        Matcher there = THERE.matcher(name);
        return there.find()
                ? Stream.concat(Stream.of(name), BESIDE.stream().map(each -> name.substring(0, there.start()) + each))
                : Stream.of(name);
    }

    private Stream<String> numbers(Place place) {
        return allNames(place)
                .filter(name -> place.kind() != Place.Kind.BUILDING
                        || BuildingCodes.codeOf(name).isEmpty())
                .map(LEADING_NUMBER::matcher)
                .filter(Matcher::matches)
                .map(leading -> number(leading.group(1)))
                .distinct();
    }

    /** Strips leading zeros. */
    private static String number(String written) {
        return written.startsWith("0") ? written.replaceFirst("^0+(?=.)", "") : written;
    }

    ProperNames properNames() {
        return properNames;
    }

    BuildingCodes codes() {
        return codes;
    }

    Garages garages() {
        return garages;
    }

    List<Place> buildings(String number) {
        return buildings.getOrDefault(number(number), List.of());
    }

    List<Place> units(Place building, String number) {
        return units.getOrDefault(building.id(), Map.of()).getOrDefault(number(number), List.of());
    }

    /** Whether the compound has no buildings. Streets are stored as such compounds. */
    boolean hasNoBuildings(Place compound) {
        return inside.getOrDefault(compound, List.of()).stream()
                .noneMatch(place -> place.kind() == Place.Kind.BUILDING);
    }

    /** Whether places of this kind have names such as 14号院. */
    boolean hasYards(Place.Kind kind) {
        return kindsWithYards.contains(kind);
    }

    boolean hasPhases() {
        return !bases.isEmpty();
    }

    /**
     * A place name found in a text.
     *
     * @param places all places with that name
     * @param from the start index
     * @param base whether only half the name matched: 幸福里 for 幸福里一期 and 幸福里二期
     * @param guessed whether the text only sounds like the name, which then yields to one that is spelled so
     */
    record NameMatch(List<Place> places, int from, int to, boolean base, boolean guessed) {
        int length() {
            return to - from;
        }

        boolean isCompound() {
            return places.get(0).kind() == Place.Kind.COMPOUND;
        }

        /** Unless they are a whole name as it is spelled, words may mean each estate that they sound like: 怡园小区. */
        private NameMatch withSoundAlikes(List<NameMatch> found) {
            Stream<Place> others = found.stream()
                    .filter(other -> (guessed || base)
                            && isCompound()
                            && other.isCompound()
                            && !other.base
                            && other.from == from)
                    .filter(other -> other.to == to || (guessed && !other.guessed))
                    .flatMap(other -> other.places.stream());
            return new NameMatch(
                    Stream.concat(places.stream(), others).distinct().toList(), from, to, base, guessed);
        }
    }

    /** Finds all place names, in text order. Of overlapping names, the longest wins. */
    List<NameMatch> findAll(String text) {
        List<NameMatch> found = new ArrayList<>();
        BitSet possible = occurringIn(text);
        for (int i = possible.nextSetBit(0); i >= 0; i = possible.nextSetBit(i + 1)) {
            Name name = searched.get(i);
            find(text, name.text(), name.places(), name.base(), found);
        }
        found.addAll(halfNames.findAll(text, found));
        found.sort(Comparator.comparingInt(NameMatch::length)
                .reversed()
                .thenComparing(NameMatch::guessed)
                .thenComparing(NameMatch::base));
        List<NameMatch> apart = new ArrayList<>();
        for (NameMatch each : found) {
            if (apart.stream().noneMatch(other -> each.from() < other.to() && other.from() < each.to())) {
                apart.add(each.withSoundAlikes(found));
            }
        }
        apart.sort(Comparator.comparingInt(NameMatch::from));
        return apart;
    }

    /** Returns the positions of the searched names that the text has, by letter or by sound. */
    private BitSet occurringIn(String text) {
        BitSet occurring = new BitSet();
        for (int at = 0; at < text.length(); at++) {
            for (String sound : FuzzyPinyin.of(text.charAt(at))) {
                for (int position : byFirstSound.getOrDefault(sound, List.of())) {
                    String name = searched.get(position).text();
                    if (at + name.length() <= text.length() && matchesAt(text, at, name)) {
                        occurring.set(position);
                    }
                }
            }
        }
        return occurring;
    }

    private static void find(String text, String name, Collection<Place> places, boolean base, List<NameMatch> found) {
        for (int at = 0; at + name.length() <= text.length(); at++) {
            int to = at + name.length();
            if (matchesAt(text, at, name)
                    && !text.startsWith("舞", to)
                    && !text.startsWith("间", to)
                    && !isEndOfOtherNumber(text, at, name)
                    && !isOtherPhase(text, at, name)
                    && !isEndOfOtherWord(text, at, name)
                    && (places.iterator().next().kind() == Place.Kind.COMPOUND || !yieldsToAddress(text, at, name))
                    && !(name.length() == 2 && startsAt(PART_OF_HOUSE, text, at + 1))) {
                found.add(new NameMatch(List.copyOf(places), at, to, base, !text.startsWith(name, at)));
            }
        }
    }

    /** A name that only sounds right is a guess, and the shorter it is, the less of an address outweighs it. */
    private static boolean yieldsToAddress(String text, int at, String name) {
        if (text.startsWith(name, at)) {
            return startsAt(OWN_DOOR, text, at);
        }
        if (name.length() == 2) {
            return DETERMINERS.indexOf(text.charAt(at)) >= 0
                    || NUMBERED_BUILDING.occursIn(text)
                    || NUMBERED_UNIT.occursIn(text);
        }
        return name.length() == SHORTEST_BASE
                && (DETERMINERS.indexOf(text.charAt(at)) >= 0 || NUMBERED_UNIT.occursIn(text));
    }

    static boolean startsAt(Pattern words, String text, int at) {
        return words.matcher(text)
                .region(at, text.length())
                .useTransparentBounds(true)
                .lookingAt();
    }

    private static boolean isEndOfOtherWord(String text, int at, String name) {
        return at > 0
                && text.charAt(at) != name.charAt(0)
                && SOUND_ALIKE_WORDS.matcher(text).region(at - 1, text.length()).lookingAt();
    }

    /** 14号院 is not 4号院. */
    private static boolean isEndOfOtherNumber(String text, int at, String name) {
        return at > 0 && Character.isDigit(name.charAt(0)) && Character.isDigit(text.charAt(at - 1));
    }

    private static boolean isOtherPhase(String text, int at, String name) {
        return PHASE.matcher(name).matches() && at > 0 && NO_PHASE_BEFORE.indexOf(text.charAt(at - 1)) >= 0;
    }

    /**
     * Whether the name occurs at the index, allowing homophones from speech or typing: 东们口, 阳关花园. At least one character must
     * match exactly.
     */
    static boolean matchesAt(String text, int at, String name) {
        boolean one = false;
        for (int i = 0; i < name.length() && !one; i++) {
            one = text.charAt(at + i) == name.charAt(i);
        }
        // Comparing sounds is slow, so it comes second.
        for (int i = 0; i < name.length() && one; i++) {
            char said = text.charAt(at + i);
            char meant = name.charAt(i);
            if (said != meant
                    && (NUMBERING.indexOf(said) >= 0
                            || (i > 0 && BESIDE.contains(String.valueOf(meant)))
                            || !isHan(said)
                            || !isHan(meant)
                            || !FuzzyPinyin.areAlike(said, meant))) {
                return false;
            }
        }
        return one;
    }

    private static boolean isHan(char each) {
        return Character.UnicodeScript.of(each) == Character.UnicodeScript.HAN;
    }
}
