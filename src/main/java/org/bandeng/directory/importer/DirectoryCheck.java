package org.bandeng.directory.importer;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.FormerPlaces;
import org.bandeng.community.Grid;
import org.bandeng.community.GridId;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;

/** Finds the mistakes of directory files before an update changes the tables. */
public final class DirectoryCheck {

    /** The queries must run on the tables of every release. Older ones have no former names. */
    private static final String PLACES = """
            select id, parent_id, kind, name, aliases,
              array(select jsonb_array_elements_text(to_jsonb(p) -> 'former_names')) as former_names
            from place p order by id""";

    private static final String GRIDS = """
            with recursive grids as (
                select id, name from grid where parent_id is null
                union all select g.id, a.name || '/' || g.name from grid g join grids a on a.id = g.parent_id)
            select id, name from grids""";

    private DirectoryCheck() {}

    /** Throws a {@link DirectoryMistakesException} with all mistakes, if the files have any. */
    public static void check(List<Path> paths, Connection connection) throws IOException, SQLException {
        List<NamedFile> files = paths.stream().map(NamedFile::read).toList();
        if (wereImported(files, connection)) {
            return;
        }
        Map<PlaceId, List<String>> formerNames = new HashMap<>();
        List<Place> places = places(connection, formerNames);
        PlaceDirectory stored =
                new PlaceDirectory(places, grids(connection), new FormerPlaces(Map.of(), Map.of(), formerNames));
        new DirectoryReader(stored, DirectoryRows.NONE, Set.of(), Map.of())
                .read(files)
                .completeRows();
    }

    /** The files of the last start never stop the next one. */
    private static boolean wereImported(List<NamedFile> files, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet table =
                        statement.executeQuery("select 1 where to_regclass('imported_directory_value') is not null")) {
            if (!table.next()) {
                return false;
            }
        }
        try (PreparedStatement statement =
                connection.prepareStatement("select 1 from imported_directory_value where digest = ?")) {
            statement.setString(1, DirectoryImportService.digestOf(files));
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    /** The reader needs only the names and the hierarchy. */
    private static List<Place> places(Connection connection, Map<PlaceId, List<String>> formerNames)
            throws SQLException {
        List<Place> places = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(PLACES)) {
            while (row.next()) {
                formerNames.put(new PlaceId(row.getLong("id")), List.of((String[])
                        row.getArray("former_names").getArray()));
                places.add(new Place(
                        new PlaceId(row.getLong("id")),
                        row.getObject("parent_id") == null ? null : new PlaceId(row.getLong("parent_id")),
                        Place.Kind.valueOf(row.getString("kind").toUpperCase(Locale.ROOT)),
                        row.getString("name"),
                        "",
                        List.of((String[]) row.getArray("aliases").getArray()),
                        null,
                        null,
                        ""));
            }
        }
        return places;
    }

    private static List<Grid> grids(Connection connection) throws SQLException {
        List<Grid> grids = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(GRIDS)) {
            while (row.next()) {
                grids.add(new Grid(new GridId(row.getLong("id")), null, Grid.Kind.GRID, "", row.getString("name")));
            }
        }
        return grids;
    }
}
