package org.bandeng.directory.register;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.bandeng.community.household.Occupant;
import org.bandeng.directory.editor.PlacePath;

/**
 * The flats of a file with their people, in the order of the file.
 *
 * @param gone the names of those who, by the file, no longer live in a flat
 */
public record Register(Map<Address, List<Occupant>> households, Map<Address, Set<String>> gone) {

    /** Two floors with two flats each. */
    private static final int FEWEST_FLATS_OF_A_DOOR = 4;

    /** Begins the stored line of somebody who is gone. No name has a control character. */
    private static final String GONE = "\t\177";

    /** A flat whose places need not exist yet. */
    public record Address(PlacePath door, String room) {}

    public long people() {
        return households.values().stream()
                .flatMap(List::stream)
                .filter(each -> !each.name().isEmpty())
                .count();
    }

    /** Whether the file takes a person out of a flat. Whoever also has a row as living there has come back. */
    boolean removes(Address flat, String name) {
        return gone.getOrDefault(flat, Set.of()).contains(name)
                && households.getOrDefault(flat, List.of()).stream()
                        .noneMatch(each -> each.name().equals(name));
    }

    /** Whether its doors have too few flats for a full list, as in a list of the people who live alone. */
    public boolean seemsPartial() {
        return households.size()
                < FEWEST_FLATS_OF_A_DOOR
                        * households.keySet().stream()
                                .map(Address::door)
                                .distinct()
                                .count();
    }

    /** Returns the stored form: a line for each flat, followed by an indented line for each of its people. */
    String toText() {
        StringBuilder text = new StringBuilder();
        households.forEach((address, occupants) -> {
            text.append(address.room)
                    .append('\t')
                    .append(String.join("\t", address.door.names()))
                    .append('\n');
            occupants.forEach(
                    occupant -> text.append('\t').append(occupant.toLine()).append('\n'));
            gone.getOrDefault(address, Set.of())
                    .forEach(name -> text.append(GONE).append(name).append('\n'));
        });
        return text.toString();
    }

    static Register fromText(String text) {
        Map<Address, List<Occupant>> households = new LinkedHashMap<>();
        List<Occupant> occupants = new ArrayList<>();
        Map<Address, Set<String>> gone = new LinkedHashMap<>();
        Address address = null;
        for (String line : text.lines().toList()) {
            if (line.startsWith(GONE)) {
                gone.computeIfAbsent(Objects.requireNonNull(address), key -> new HashSet<>())
                        .add(line.substring(GONE.length()));
            } else if (line.startsWith("\t")) {
                occupants.add(Occupant.fromLine(line.substring(1)));
            } else {
                List<String> parts = List.of(line.split("\t", -1));
                occupants = new ArrayList<>();
                address = new Address(new PlacePath(parts.subList(1, parts.size())), parts.get(0));
                households.put(address, occupants);
            }
        }
        return new Register(households, gone);
    }
}
