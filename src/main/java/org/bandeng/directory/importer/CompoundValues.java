package org.bandeng.directory.importer;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Place;
import org.bandeng.directory.importer.ColumnMapping.Dialect;

/** Finds what the rows of buildings say about their compound: its community, its company and its nicknames. */
final class CompoundValues {

    /** Stands for an office's cell that says "none". An empty cell says nothing. */
    static final String NO_COMPANY = "无物业";

    private final KnownOrganisations organisations;
    private final Map<String, Set<String>> buildingsByCompound = new HashMap<>();
    private final Map<String, List<String>> aliasesByCompound = new HashMap<>();

    /** A place with its first row, and the values that it will get. */
    record Part(DirectoryRow row, List<String> path, List<Place.Kind> kinds, Map<Field, String> values) {

        List<String> valuesOf(Field field) {
            String text = values.getOrDefault(field, "");
            return text.isEmpty() ? List.of() : field == Field.ALIASES ? List.of(text.split("\\|", -1)) : List.of(text);
        }
    }

    CompoundValues(KnownOrganisations organisations, List<DirectoryFile.Row> stored) {
        this.organisations = organisations;
        stored.forEach(row -> addBuilding(row.path(), row.kinds()));
        stored.stream()
                .filter(row -> row.path().size() == 1)
                .forEach(row -> aliasesByCompound.put(row.path().get(0), row.aliases()));
    }

    /** Returns the values of a compound, and removes them from its parts. The parts are those of one table. */
    Map<Field, String> takeFrom(List<Part> parts) {
        parts.forEach(part -> addBuilding(part.path, part.kinds));
        Map<Field, String> values = new EnumMap<>(Field.class);
        community(parts).ifPresent(name -> values.put(Field.COMMUNITY, name));
        if (!parts.get(0).row.is(Dialect.OFFICE)) {
            return values;
        }
        String compound = parts.get(0).path.get(0);
        take(parts, Field.OFFICE).forEach(office -> values.put(Field.OFFICE, office));
        List<String> nicknames = take(parts, Field.ALIASES);
        if (!nicknames.isEmpty()) {
            // The table has no row for the compound, so it cannot mean to remove the other aliases.
            values.put(
                    Field.ALIASES,
                    Stream.concat(aliasesByCompound.getOrDefault(compound, List.of()).stream(), nicknames.stream())
                            .distinct()
                            .collect(Collectors.joining("|")));
        }
        return values;
    }

    private void addBuilding(List<String> path, List<Place.Kind> kinds) {
        if (kinds.contains(Place.Kind.BUILDING)) {
            buildingsByCompound
                    .computeIfAbsent(path.get(0), any -> new HashSet<>())
                    .add(path.get(1));
        }
    }

    private Optional<String> community(List<Part> parts) {
        DirectoryRow first = parts.get(0).row;
        List<String> written = parts.stream()
                .map(part -> part.row.startsCompound() && !first.is(Dialect.EXPORT)
                        ? part.row.continuedCell(Field.COMMUNITY)
                        : part.row.cell(Field.COMMUNITY))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (written.size() > 1) {
            first.notice(
                    first.table().headerOf(Field.COMMUNITY),
                    Notice.SEVERAL_COMMUNITIES,
                    parts.get(0).path.get(0));
            return Optional.empty();
        }
        return written.stream()
                .map(name -> organisations.addCommunity(first, name))
                .findFirst();
    }

    private List<String> take(List<Part> all, Field field) {
        String compound = all.get(0).path.get(0);
        Set<String> buildings = buildingsByCompound.getOrDefault(compound, Set.of());
        // A street has only spots, and one spot alone says nothing about it.
        List<Part> parts = all.stream()
                .filter(part -> buildings.isEmpty() ? part.path.size() > 1 : part.kinds.contains(Place.Kind.BUILDING))
                .toList();
        boolean stated = all.stream()
                .anyMatch(part -> part.path.size() == 1 && !part.valuesOf(field).isEmpty());
        Map<String, Set<String>> byBuilding = new LinkedHashMap<>();
        parts.forEach(part -> byBuilding
                .computeIfAbsent(part.path.get(1), any -> new LinkedHashSet<>())
                .addAll(part.valuesOf(field)));
        int total = Math.max(buildings.isEmpty() ? 2 : buildings.size(), byBuilding.size());
        if (stated || !all.get(0).row.table().has(field) || 2 * byBuilding.size() <= total) {
            return List.of();
        }
        List<String> taken = isWrittenOnce(parts, field)
                ? parts.get(0).valuesOf(field)
                : field == Field.OFFICE ? company(byBuilding.values(), total) : nicknames(byBuilding.values(), total);
        for (Part part : parts) {
            // A unit would inherit another office that its building has.
            if (field == Field.ALIASES || taken.containsAll(byBuilding.getOrDefault(part.path.get(1), Set.of()))) {
                remove(part, field, taken);
            }
        }
        return taken;
    }

    /** A column before that of the buildings describes the compound, and may be filled in its first row only. */
    private static boolean isWrittenOnce(List<Part> parts, Field field) {
        DirectoryTable table = parts.get(0).row.table();
        return table.has(Field.BUILDING)
                && table.columnsOf(field).stream()
                        .allMatch(column -> column.index()
                                < table.columnsOf(Field.BUILDING).get(0).index())
                && parts.stream()
                        .allMatch(part -> part.row.equals(parts.get(0).row)
                                || part.valuesOf(field).isEmpty());
    }

    /** A building without a company would inherit the compound's, so then the compound gets none. An empty cell relies on the compound's. */
    private static List<String> company(Collection<Set<String>> buildings, int total) {
        if (!buildings.contains(Set.of()) && buildings.stream().anyMatch(offices -> offices.contains(NO_COMPANY))) {
            return List.of(NO_COMPANY);
        }
        return buildings.contains(Set.of())
                ? List.of()
                : counts(buildings).entrySet().stream()
                        .filter(each -> 2 * each.getValue() > total && !KnownOrganisations.isTitle(each.getKey()))
                        .map(Map.Entry::getKey)
                        .limit(1)
                        .toList();
    }

    /** Most buildings must have a nickname, and any other an alias of its own. 东区 and 西区 only name parts. */
    private static List<String> nicknames(Collection<Set<String>> buildings, int total) {
        Map<String, Long> counts = counts(buildings);
        return counts.entrySet().stream()
                .filter(each -> each.getValue() > 1 && 2 * each.getValue() > total)
                .map(Map.Entry::getKey)
                .filter(alias -> buildings.stream()
                        .allMatch(aliases -> aliases.contains(alias)
                                || aliases.stream().anyMatch(own -> counts.getOrDefault(own, 0L) == 1)))
                .toList();
    }

    private static Map<String, Long> counts(Collection<Set<String>> buildings) {
        return buildings.stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(value -> value, LinkedHashMap::new, Collectors.counting()));
    }

    private static void remove(Part part, Field field, List<String> taken) {
        part.valuesOf(field).stream()
                .filter(value -> taken.contains(value) && !value.equals(NO_COMPANY))
                .forEach(value -> part.row.notice(
                        part.row.table().headerOf(field), Notice.OF_COMPOUND, part.path.get(0) + " " + value));
        part.values.put(
                field,
                part.valuesOf(field).stream()
                        .filter(value -> !taken.contains(value))
                        .collect(Collectors.joining("|")));
    }
}
