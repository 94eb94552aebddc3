package org.bandeng.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.spreadsheet.Numbering;

/** Spells out a list of areas: 幸福里1、2栋, 3号楼1-2单元 or 东门、西门. A part inherits the compound and building before it. */
public final class AreaList {

    /** No compound's name is longer. */
    public static final int MAX_NAME_LENGTH = 40;

    /** The most areas in one cell. */
    private static final int MAX_AREAS = 500;

    private static final Pattern SEPARATOR = Pattern.compile(
            "[、,，;；\\n+＋]|(?<=[0-9楼栋幢座元#门])[/和及与]"
                    + "|(?<=[楼栋幢座#元])[ 　]?(?=[0-9]{1,3}(?:号楼|[栋幢座#]))|(?<=[0-9元])[ 　](?=[0-9])|(?<=[楼栋幢座#元])[ 　](?=\\p{IsHan}{2})");

    private static final String BUILDING = "(?:号楼|#楼|号栋|[栋幢座#号楼])";
    private static final String UNIT = "(?:单元|门|梯)";
    private static final String TO = "(?:[-~至到]" + Numbering.NUMBER + ")?";
    private static final String BUILDINGS =
            "第?(" + Numbering.NUMBER + "(?:" + BUILDING + "?[-~至到]" + Numbering.NUMBER + ")?" + BUILDING + ")";
    private static final String UNITS = "(" + Numbering.NUMBER + UNIT + "?" + TO + UNIT + "?)";

    /** Buildings with their word and perhaps units, or else numbers that the other parts explain. */
    private static final Pattern NUMBERS = Pattern.compile(BUILDINGS + "-?" + UNITS + "?|" + UNITS);

    private static final Pattern BUILDING_DASH_UNIT =
            Pattern.compile("(" + Numbering.NUMBER + ")" + BUILDING + "?-(" + Numbering.NUMBER + ")" + UNIT + "?");

    private final BooleanSupplier isRange;
    private final List<Area> areas = new ArrayList<>();
    private String prefix = "";
    private List<String> buildings = List.of();
    private boolean inUnits;

    /**
     * One area.
     *
     * @param optional whether it lies inside a range, which may have gaps: many compounds have no building 4
     */
    public record Area(String name, boolean optional) {}

    /** A part of the list. If it has no numbers, all of it is the prefix. */
    private record Part(String text, String prefix, String buildings, String rest) {

        boolean hasWord() {
            return !buildings.isEmpty() || endsInUnit();
        }

        boolean endsInUnit() {
            return rest.matches(".*" + UNIT);
        }
    }

    private AreaList(BooleanSupplier isRange) {
        this.isRange = isRange;
    }

    /**
     * Returns the areas; empty if there are too many.
     *
     * @param isRange decides whether 1-3 means three buildings, and not unit 3 of building 1
     */
    public static List<Area> parse(String text, BooleanSupplier isRange) {
        List<Part> parts = Stream.of(SEPARATOR.split(text.replaceAll("[(（]([^()（）]{1,30}单元)[)）]", "$1"), -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(AreaList::partOf)
                .toList();
        AreaList list = new AreaList(isRange);
        for (int i = 0; i < parts.size() && list.areas.size() <= MAX_AREAS; i++) {
            list.add(parts.get(i), parts.stream().skip(i).filter(Part::hasWord).findFirst());
        }
        return list.areas.size() > MAX_AREAS ? List.of() : list.areas;
    }

    private static Part partOf(String text) {
        for (int start = 0; start < Math.min(text.length(), MAX_NAME_LENGTH); start++) {
            Matcher numbers = NUMBERS.matcher(Numbering.normalize(text.substring(start)));
            if (numbers.matches()) {
                String rest = Objects.requireNonNullElse(numbers.group(numbers.group(1) == null ? 3 : 2), "");
                return new Part(
                        text, text.substring(0, start).strip(), Objects.requireNonNullElse(numbers.group(1), ""), rest);
            }
        }
        return new Part(text, text, "", "");
    }

    /** @param worded this or the next part that has a word; it tells what bare numbers are */
    private void add(Part part, Optional<Part> worded) {
        if (part.buildings.isEmpty() && part.rest.isEmpty()) {
            areas.add(new Area(part.text, false));
            buildings = List.of();
            prefix = "";
            return;
        }
        boolean units = part.prefix.isEmpty()
                && !buildings.isEmpty()
                && worded.map(next -> next.buildings.isEmpty()).orElse(inUnits);
        prefix = part.prefix.isEmpty() ? prefix : part.prefix;
        Matcher dashed = BUILDING_DASH_UNIT.matcher(part.rest);
        if (!part.buildings.isEmpty()) {
            add(part, part.buildings, part.rest);
        } else if (units) {
            addUnits(part, part.rest);
        } else if (dashed.matches() && (part.endsInUnit() || (worded.isEmpty() && !isRangeOfBuildings(part.rest)))) {
            add(part, dashed.group(1), dashed.group(2));
            // In 3-1、3-2 each part has its own building.
            buildings = List.of();
        } else {
            add(part, part.rest, "");
        }
    }

    private boolean isRangeOfBuildings(String text) {
        return NumberList.of(text, Numbering.BUILDING).size() > 1 && (!text.contains("-") || isRange.getAsBoolean());
    }

    private void add(Part part, String writtenBuildings, String units) {
        buildings = NumberList.of(writtenBuildings, Numbering.BUILDING);
        if (units.isEmpty()) {
            inUnits = false;
            addAll(part, buildings.stream().map(Numbering.BUILDING::spell).toList());
        } else {
            addUnits(part, units);
        }
    }

    private void addUnits(Part part, String written) {
        inUnits = true;
        List<String> units = NumberList.of(written, Numbering.UNIT);
        addAll(
                part,
                buildings.stream()
                        .flatMap(building -> units.stream()
                                .map(unit -> Numbering.BUILDING.spell(building) + Numbering.UNIT.spell(unit)))
                        .limit(MAX_AREAS + 1)
                        .toList());
    }

    private void addAll(Part part, List<String> names) {
        if (names.isEmpty()) {
            areas.add(new Area(part.text, false));
        }
        for (int i = 0; i < names.size(); i++) {
            areas.add(new Area(prefix + names.get(i), i > 0 && i < names.size() - 1));
        }
    }
}
