package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;
import org.springframework.util.ObjectUtils;

/**
 * Decides what a start takes from the configured files: the cells that differ from the last start. All other cells stay as
 * they are stored, because staff may have changed them.
 *
 * <p>The last start is known by digests, so that no second copy of people's names is kept. Without any, nobody can tell which
 * side has changed a row, and the stored one stays.
 */
final class DirectoryMerge {

    private final Set<String> lastDigests;
    private final Set<String> digests = new HashSet<>();
    private final Map<String, String> lastKeys = new HashMap<>();
    private final DirectoryRows changes;
    private int undecided;

    DirectoryMerge(Set<String> lastDigests, DirectoryRows stored, DirectoryRows files) {
        this(lastDigests, stored, files, new PlaceDirectory(List.of()));
    }

    /** @param lastDigests {@link #digests()} of the last start; empty if none was recorded */
    DirectoryMerge(Set<String> lastDigests, DirectoryRows stored, DirectoryRows files, PlaceDirectory directory) {
        this.lastDigests = lastDigests;
        findLastKeys(directory, Stream.concat(stored.people().stream(), files.people().stream()));
        changes = new DirectoryRows(
                mergePlaces(stored.places(), files.places()), mergePeople(stored.people(), files.people()));
    }

    /** Returns the rows to save. They include all roles of a person whose roles change. */
    DirectoryRows changes() {
        return changes;
    }

    /** Returns what the next start needs to know about these files. */
    Set<String> digests() {
        return Set.copyOf(digests);
    }

    /** Returns how many places and people differ from the files and were kept for lack of a last start. */
    int undecided() {
        return undecided;
    }

    /** The last start knew a place that was renamed since by its old name. Its rows must not count as new. */
    private void findLastKeys(PlaceDirectory directory, Stream<PeopleFile.Row> roles) {
        Map<String, List<String>> scopes = new HashMap<>();
        for (Place place : directory.places()) {
            List<String> names = directory.fullNamesOf(place);
            scopes.put(names.get(0), names);
            findLastKey(pathsOf(place, directory).stream().map(path -> "place " + path));
        }
        roles.forEach(row -> {
            List<String> names = scopes.getOrDefault(row.scope(), List.of());
            findLastKey(names.stream().map(name -> keyOf(row, name)));
        });
    }

    /** @param presentFirst the present key of a row, then its former ones */
    private void findLastKey(Stream<String> presentFirst) {
        List<String> keys = presentFirst.toList();
        keys.stream()
                .filter(key -> lastDigests.contains(digest(key)))
                .findFirst()
                .ifPresent(key -> lastKeys.put(keys.get(0), key));
    }

    private static List<List<String>> pathsOf(Place place, PlaceDirectory directory) {
        List<List<String>> paths = List.of(List.of());
        for (Place step : directory.selfAndAncestors(place)) {
            List<String> names = new ArrayList<>(directory.formerNamesOf(step));
            names.add(0, step.name());
            List<List<String>> longer = new ArrayList<>();
            for (List<String> inner : paths) {
                for (String name : names) {
                    longer.add(Stream.concat(Stream.of(name), inner.stream()).toList());
                }
            }
            paths = longer;
        }
        return paths;
    }

    private List<DirectoryFile.Row> mergePlaces(List<DirectoryFile.Row> stored, List<DirectoryFile.Row> files) {
        Map<List<String>, DirectoryFile.Row> storedByPath = byKey(stored, DirectoryFile.Row::path);
        List<DirectoryFile.Row> changed = new ArrayList<>();
        for (DirectoryFile.Row row : byKey(files, DirectoryFile.Row::path).values()) {
            DirectoryFile.Row present = storedByPath.get(row.path());
            DirectoryFile.Row merged = merge(present == null ? row : present, row);
            if (merged.equals(present)) {
                continue;
            }
            if (lastDigests.isEmpty() && present != null) {
                undecided++;
            } else {
                changed.add(merged);
            }
        }
        return changed;
    }

    private DirectoryFile.Row merge(DirectoryFile.Row stored, DirectoryFile.Row file) {
        String key = "place " + file.path();
        return new DirectoryFile.Row(
                file.path(),
                file.kinds(),
                (isChanged(key, "aliases", file.aliases()) ? file : stored).aliases(),
                (isChanged(key, "position", file.position()) ? file : stored).position(),
                (isChanged(key, "grid", file.grid()) ? file : stored).grid(),
                (isChanged(key, "office", file.office()) ? file : stored).office(),
                (isChanged(key, "community", file.community()) ? file : stored).community());
    }

    private List<PeopleFile.Row> mergePeople(List<PeopleFile.Row> stored, List<PeopleFile.Row> files) {
        Map<String, List<PeopleFile.Row>> storedByCode = byPerson(stored);
        List<PeopleFile.Row> changed = new ArrayList<>();
        byPerson(files).forEach((code, roles) -> {
            List<PeopleFile.Row> present = storedByCode.getOrDefault(code, List.of());
            List<PeopleFile.Row> merged = mergeRoles(present, roles);
            if (present.isEmpty()) {
                changed.addAll(roles);
            } else if (!Set.copyOf(merged).equals(Set.copyOf(present))) {
                if (lastDigests.isEmpty()) {
                    undecided++;
                } else {
                    changed.addAll(merged);
                }
            }
        });
        return changed;
    }

    /** Merges the roles of one person. */
    private List<PeopleFile.Row> mergeRoles(List<PeopleFile.Row> stored, List<PeopleFile.Row> file) {
        PeopleFile.Row person = file.get(0);
        boolean renamed = isChanged("person " + person.code(), "name", person.name());
        String name = (renamed || stored.isEmpty() ? person : stored.get(0)).name();
        Map<String, PeopleFile.Row> unlisted = new HashMap<>(byKey(stored, DirectoryMerge::keyOf));
        List<PeopleFile.Row> merged = new ArrayList<>();
        for (PeopleFile.Row row : file) {
            PeopleFile.Row present = unlisted.remove(keyOf(row));
            PeopleFile.Row old = Objects.requireNonNullElse(present, row);
            boolean newRank = isChanged(keyOf(row), "rank", row.rank());
            boolean newDuty = isChanged(keyOf(row), "duty", row.duty());
            // A role that staff have taken away returns only if its row has changed.
            if (present != null || newRank || newDuty) {
                merged.add(role(row, name, (newRank ? row : old).rank(), (newDuty ? row : old).duty()));
            }
        }
        // A role that the last files had was removed from them. Any other was given by staff.
        unlisted.values().stream()
                .filter(row -> !lastDigests.contains(digest(lastKeys.getOrDefault(keyOf(row), keyOf(row)))))
                .forEach(row -> merged.add(role(row, name, row.rank(), row.duty())));
        String phone = (isPhoneChanged(person) || stored.isEmpty() ? person : stored.get(0)).phone();
        String employer = (isEmployerChanged(person) || stored.isEmpty() ? person : stored.get(0)).employer();
        // An import cannot take away a person's last role.
        return merged.isEmpty()
                ? file
                : merged.stream()
                        .map(row -> row.withPhone(phone).withEmployer(employer))
                        .toList();
    }

    /** An employer hides tickets. An update alone must not do that, so a start that has recorded none counts as unchanged. */
    private boolean isEmployerChanged(PeopleFile.Row person) {
        String key = "employer " + person.code();
        return isChanged(key, "name", person.employer()) && lastDigests.contains(digest(key));
    }

    /** All numbers could be tried against a digest, so only twelve bits of one are recorded. */
    private boolean isPhoneChanged(PeopleFile.Row person) {
        return isChanged(
                "person " + person.code(),
                "phone",
                person.phone().isEmpty() ? "" : person.phone().hashCode() & 0xfff);
    }

    private static PeopleFile.Row role(PeopleFile.Row row, String name, int rank, String duty) {
        return new PeopleFile.Row(row.code(), name, row.role(), row.scope(), rank, duty);
    }

    private static String keyOf(PeopleFile.Row row) {
        return keyOf(row, row.scope());
    }

    private static String keyOf(PeopleFile.Row row, String scope) {
        return "role " + List.of(row.code(), row.role(), scope);
    }

    /** Records a cell and compares it with the last start. In a row that is new, an empty cell is no change. */
    private boolean isChanged(String row, String column, @Nullable Object value) {
        String cell = "\n" + column + "\n" + value;
        digests.add(digest(row));
        digests.add(digest(row + cell));
        String last = lastKeys.getOrDefault(row, row);
        return lastDigests.contains(digest(last))
                ? !lastDigests.contains(digest(last + cell))
                : !ObjectUtils.isEmpty(value);
    }

    private static String digest(String text) {
        return DigestUtils.md5DigestAsHex(text.getBytes(UTF_8));
    }

    /** If two files have the same row, the later one counts. */
    private static <K, R> Map<K, R> byKey(List<R> rows, Function<R, K> key) {
        return rows.stream().collect(Collectors.toMap(key, row -> row, (first, later) -> later, LinkedHashMap::new));
    }

    private static Map<String, List<PeopleFile.Row>> byPerson(List<PeopleFile.Row> rows) {
        return byKey(rows, DirectoryMerge::keyOf).values().stream()
                .collect(Collectors.groupingBy(PeopleFile.Row::code, LinkedHashMap::new, Collectors.toList()));
    }
}
