package org.bandeng.directory.importer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.directory.Titles;
import org.bandeng.directory.editor.KnownPlaces;

/** Finds the name of a compound in a sheet's name, a title or a heading. */
@RequiredArgsConstructor
final class CompoundHints {

    private final KnownPlaces known;

    /** Whether a whole text is the name of a compound. */
    boolean isCompound(String text) {
        return known.compound(text).isPresent() || Titles.isCompound(text);
    }

    /** Returns the compound that a row's heading, or else a title of its table, names. */
    Optional<String> of(DirectoryRow row) {
        List<String> titles = row.heading().isEmpty() ? row.table().titles() : List.of(row.heading());
        return titles.stream().flatMap(title -> in(title).stream()).findFirst();
    }

    private Optional<String> in(String title) {
        // Offices number their sheets: 1翠竹苑.
        return Stream.of(title, title.replaceFirst("^[0-9]{1,2}", ""))
                .filter(whole -> known.compound(whole).isPresent())
                .findFirst()
                .or(() -> Titles.compoundIn(title));
    }
}
