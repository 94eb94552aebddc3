package org.bandeng.poll;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;

/**
 * A row of a secret survey's table by building.
 *
 * @param buildings their names; an empty one stands for the voters whose building is not known
 */
public record BuildingRow(List<String> buildings, Tally tally) {

    /** Among fewer ballots, neighbours could work out each other's. */
    private static final int MIN_BALLOTS = 5;

    /**
     * Gives a building with enough ballots its own row, and pools the others. Every secret ballot is in a row, because the few that
     * were left out could be found by subtracting the rows from the total.
     */
    static List<BuildingRow> pooled(Tally all) {
        List<BuildingRow> rows = new ArrayList<>();
        BuildingRow none = new BuildingRow(List.of(), new Tally(all.poll(), List.of()));
        BuildingRow pool = none;
        for (BuildingRow building : ofEachBuilding(all)) {
            if (building.size() >= MIN_BALLOTS) {
                rows.add(building);
            } else if (pool.size() + building.size() >= MIN_BALLOTS) {
                rows.add(pool.plus(building));
                pool = none;
            } else {
                pool = pool.plus(building);
            }
        }
        if (pool.size() > 0 && !rows.isEmpty()) {
            int smallest = rows.indexOf(rows.stream()
                    .min(Comparator.comparingInt(BuildingRow::size))
                    .orElseThrow());
            rows.set(smallest, rows.get(smallest).plus(pool));
        }
        return rows;
    }

    private static List<BuildingRow> ofEachBuilding(Tally all) {
        Comparator<String> unknownLast = Comparator.comparing(String::isEmpty).thenComparing(NaturalOrder::compare);
        Map<String, List<Tally.Ballot>> groups = all.ballots().stream()
                .filter(ballot -> ballot.source() != Tally.Source.HAND)
                .collect(Collectors.groupingBy(
                        Tally.Ballot::origin, () -> new TreeMap<>(unknownLast), Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> new BuildingRow(List.of(group.getKey()), new Tally(all.poll(), group.getValue())))
                .toList();
    }

    private int size() {
        return tally.ballots().size();
    }

    private BuildingRow plus(BuildingRow other) {
        return new BuildingRow(
                Stream.concat(buildings.stream(), other.buildings.stream()).toList(),
                new Tally(
                        tally.poll(),
                        Stream.concat(tally.ballots().stream(), other.tally.ballots().stream())
                                .toList()));
    }
}
