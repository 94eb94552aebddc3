package org.bandeng.community.importer;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the mistakes of directory files before an update changes the tables. */
public final class DirectoryCheck {

    /** It reads only columns that every release has. */
    private static final String FULL_NAMES = """
            with recursive places as (
                select id, name from place where parent_id is null
                union all select p.id, a.name || p.name from place p join places a on a.id = p.parent_id),
            grids as (
                select id, name from grid where parent_id is null
                union all select g.id, a.name || '/' || g.name from grid g join grids a on a.id = g.parent_id)
            select name from places union select name from grids""";

    private DirectoryCheck() {}

    /** Throws a {@link DirectoryMistakesException} with all mistakes, if the files have any. */
    public static void check(List<Path> paths, Connection connection) throws IOException, SQLException {
        List<DirectoryImportService.NamedFile> files = new ArrayList<>();
        for (Path path : paths) {
            files.add(DirectoryImportService.read(path));
        }
        Set<String> stored = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet names = statement.executeQuery(FULL_NAMES)) {
            while (names.next()) {
                stored.add(names.getString(1));
            }
        }
        DirectoryImportService.parse(files, stored);
    }
}
