package org.bandeng.directory.importer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.jspecify.annotations.Nullable;

/** Builds a place directory from a file, without a database, for trying out dialog scripts. */
public final class FileDirectory {

    private FileDirectory() {}

    /** Loads the sandbox's fictional community 幸福里. */
    public static PlaceDirectory demo() {
        return read(NamedFile.packaged("demo.csv"));
    }

    /**
     * Reads a directory from a file of places.
     *
     * @throws DirectoryMistakesException with all errors in the file
     */
    public static PlaceDirectory read(Path file) {
        return read(NamedFile.read(file));
    }

    private static PlaceDirectory read(NamedFile file) {
        return of(DirectoryReader.offline(Set.of(), Map.of())
                .read(List.of(file))
                .completeRows()
                .places());
    }

    private static PlaceDirectory of(List<DirectoryFile.Row> rows) {
        Map<List<String>, Place> places = new HashMap<>();
        List<Place> ordered = new ArrayList<>();
        for (DirectoryFile.Row row : rows) {
            for (int depth = 1; depth <= row.path().size(); depth++) {
                List<String> path = row.path().subList(0, depth);
                Place parent = places.get(path.subList(0, depth - 1));
                boolean last = depth == row.path().size();
                if (places.containsKey(path) && !last) {
                    continue;
                }
                String office = last && !row.office().isEmpty() ? row.office() : parent == null ? "" : parent.office();
                @Nullable Place before = places.get(path);
                Place place = new Place(
                        before == null ? new PlaceId(ordered.size() + 1L) : before.id(),
                        parent == null ? null : parent.id(),
                        row.kinds().get(depth - 1),
                        path.get(depth - 1),
                        parent == null ? path.get(0) : parent.nameWith(path.get(depth - 1)),
                        last ? row.aliases() : List.of(),
                        last ? row.position() : null,
                        null,
                        office);
                places.put(path, place);
                ordered.removeIf(each -> each.id().equals(place.id()));
                ordered.add(place);
            }
        }
        return new PlaceDirectory(ordered);
    }
}
