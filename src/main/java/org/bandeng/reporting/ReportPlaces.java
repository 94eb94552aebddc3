package org.bandeng.reporting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.reporting.Block.Buildings;
import org.bandeng.reporting.Block.Caption;
import org.bandeng.reporting.Block.Note;
import org.bandeng.reporting.Block.Table;
import org.bandeng.ticket.search.Figure;

/** The report's section on buildings and grids. A large area shows only its busiest. Pure. */
record ReportPlaces(Figures figures, PlaceDirectory directory, Scope scope) {

    /** More buildings than these would fill pages with zeros. */
    private static final int MAX_BUILDINGS = 120;

    /** A town's busiest buildings lie in so many estates that a heading for each would fill pages too. */
    static final int MAX_OF_SEVERAL_ESTATES = 30;

    /** Returns its blocks; none if there is nothing to tell. */
    List<Block> blocks(ReportWording words) {
        List<Block> blocks = new ArrayList<>(figures.buildings().isEmpty() ? List.of() : buildings(words));
        Table grids = new FigureBlocks(words).grids(figures);
        if (!grids.rows().isEmpty()) {
            blocks.add(new Caption(words.shared("figures.byGrid")));
            blocks.add(grids);
        }
        return blocks;
    }

    /** Shows all buildings of the scope in the order of their names, if there is room. */
    private List<Block> buildings(ReportWording words) {
        List<Place> all = Stream.concat(
                        figures.buildings().keySet().stream(),
                        directory.ofKind(Place.Kind.BUILDING).stream().filter(each -> scope.contains(each.id())))
                .distinct()
                .toList();
        if (all.size() > MAX_BUILDINGS && directory.hasSeveralEstates()) {
            return List.of(
                    new Caption(words.own("busiest")),
                    FigureBlocks.busiestBuildings(figures, MAX_OF_SEVERAL_ESTATES),
                    legend(FigureBlocks.busiest(figures, MAX_OF_SEVERAL_ESTATES), words));
        }
        List<Place> busiest = FigureBlocks.busiest(figures, MAX_BUILDINGS);
        List<Block> blocks = byEstate(all.size() <= MAX_BUILDINGS ? all : busiest);
        blocks.add(legend(busiest, words));
        return blocks;
    }

    private List<Block> byEstate(List<Place> buildings) {
        List<Block> blocks = new ArrayList<>();
        buildings.stream()
                .sorted(Comparator.comparing(Place::fullName, NaturalOrder::compare))
                .collect(Collectors.groupingBy(
                        directory::compoundOf,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                each -> FigureBlocks.building(each, each.name(), figures), Collectors.toList())))
                .forEach((compound, own) -> {
                    blocks.add(new Caption(compound.name()));
                    blocks.add(new Buildings(own));
                });
        return blocks;
    }

    private Note legend(List<Place> counted, ReportWording words) {
        long elsewhere = figures.total().count(Figure.OPENED)
                - counted.stream()
                        .mapToLong(each -> Objects.requireNonNull(
                                        figures.buildings().get(each))
                                .count(Figure.OPENED))
                        .sum();
        return new Note(words.own(elsewhere == 0 ? "heat" : "heat.elsewhere", elsewhere));
    }
}
