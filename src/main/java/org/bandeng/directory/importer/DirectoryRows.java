package org.bandeng.directory.importer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.bandeng.chinese.FormulaEscaper;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Place;

/** Places and area roles, as files hold them. */
record DirectoryRows(List<DirectoryFile.Row> places, List<PeopleFile.Row> people) {

    static final DirectoryRows NONE = new DirectoryRows(List.of(), List.of());

    /** Returns these stored rows as they are after {@link DirectoryWriter} has saved others. */
    DirectoryRows with(DirectoryRows saved) {
        Map<List<String>, DirectoryFile.Row> byPath = new LinkedHashMap<>();
        places.forEach(row -> byPath.put(row.path(), row));
        for (DirectoryFile.Row row : saved.places) {
            for (int depth = 1; depth < row.path().size(); depth++) {
                List<Place.Kind> kinds = row.kinds().subList(0, depth);
                byPath.computeIfAbsent(
                        row.path().subList(0, depth),
                        path -> new DirectoryFile.Row(path, kinds, List.of(), null, List.of(), ""));
            }
            byPath.put(row.path(), row);
        }
        Set<String> named = saved.people.stream().map(PeopleFile.Row::code).collect(Collectors.toSet());
        Stream<PeopleFile.Row> others = people.stream().filter(row -> !named.contains(row.code()));
        return new DirectoryRows(
                List.copyOf(byPath.values()),
                Stream.concat(others, saved.people.stream()).toList());
    }

    /** Returns the places in the export's format. */
    String placesCsv() {
        return csv(Field.OF_PLACES.stream().map(Field::code), places.stream().map(DirectoryFile.Row::cells));
    }

    /** Returns the people in the export's format. */
    String peopleCsv() {
        return csv(Field.OF_PEOPLE.stream().map(Field::code), people.stream().map(PeopleFile.Row::cells));
    }

    /** Escapes cells that a spreadsheet program would take for formulas. The reader unescapes them. */
    static String csv(Stream<String> header, Stream<List<String>> rows) {
        return Stream.concat(Stream.of(header.toList()), rows)
                .map(cells -> CSVFormat.RFC4180.format(
                                cells.stream().map(FormulaEscaper::escape).toArray())
                        + "\n")
                .collect(Collectors.joining());
    }
}
