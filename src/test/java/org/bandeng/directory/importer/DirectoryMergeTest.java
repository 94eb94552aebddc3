package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Place;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has the file at the last start, what is stored, the file now, and what is saved; empty for nothing. */
class DirectoryMergeTest {

    /** A place is written as alias/office. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            an edit of staff stays             | 南区/物业 | 南苑/物业 | 南区/物业   |
            a cell that staff emptied stays so | 南区/物业 | /物业     | 南区/物业   |
            a changed file takes effect        | 南区/物业 | 南区/物业 | 南区/居委会 | 南区/居委会
            an emptied cell takes effect       | 南区/物业 | 南区/物业 | /物业       | /物业
            changes of two cells are merged    | 南区/物业 | 南苑/物业 | 南区/居委会 | 南苑/居委会
            the file wins in one cell          | 南区/物业 | 南苑/物业 | 南园/物业   | 南园/物业
            a new row is added                 |           |           | 南区/物业   | 南区/物业
            a new row empties nothing          |           | 南苑/     | /物业       | 南苑/物业
            """)
    void places(String rule, String last, String stored, String file, String saved) {
        assertThat(merge(place(last), place(stored), place(file))).as(rule).isEqualTo(place(saved));
    }

    /** The roles of one person are written as building:rank. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a role that staff gave stays       | 1:1     | 1:1 2:1 | 1:1     |
            a role that staff took stays away  | 1:1 2:1 | 1:1     | 1:1 2:1 |
            a rank that staff changed stays    | 1:1     | 1:2     | 1:1     |
            a new role joins those of staff    | 1:1     | 1:2 2:1 | 1:1 3:1 | 1:2 3:1 2:1
            a role that the file drops goes    | 1:1 2:1 | 1:1 2:1 | 1:1     | 1:1
            a changed rank takes effect        | 1:1     | 1:1 2:1 | 1:3     | 1:3 2:1
            a person whom the file omits stays | 1:1     | 1:1     |         |
            a new person is added              |         |         | 1:1     | 1:1
            """)
    void roles(String rule, String last, String stored, String file, String saved) {
        assertThat(merge(roles(last), roles(stored), roles(file))).as(rule).isEqualTo(roles(saved));
    }

    @Test
    void withoutALastStartTheStoredRowsStay() {
        DirectoryRows stored =
                new DirectoryRows(place("南苑/物业").places(), roles("1:2").people());
        DirectoryRows file =
                new DirectoryRows(place("南区/物业").places(), roles("1:1").people());

        DirectoryMerge merge = new DirectoryMerge(Set.of(), stored, file);

        assertThat(merge.changes()).isEqualTo(place(null));
        assertThat(merge.undecided()).isEqualTo(2);
        assertThat(new DirectoryMerge(merge.digests(), stored, file).undecided())
                .isZero();
    }

    private static DirectoryRows merge(DirectoryRows last, DirectoryRows stored, DirectoryRows file) {
        Set<String> digests = new DirectoryMerge(Set.of(), last, last).digests();
        return new DirectoryMerge(digests.isEmpty() ? Set.of("of another row") : digests, stored, file).changes();
    }

    private static DirectoryRows place(@Nullable String written) {
        List<DirectoryFile.Row> rows = Stream.ofNullable(written)
                .map(cells -> cells.split("/", -1))
                .map(cells -> new DirectoryFile.Row(
                        List.of("幸福里"),
                        List.of(Place.Kind.COMPOUND),
                        cells[0].isEmpty() ? List.of() : List.of(cells[0]),
                        null,
                        List.of(),
                        cells[1]))
                .toList();
        return new DirectoryRows(rows, List.of());
    }

    private static DirectoryRows roles(@Nullable String written) {
        List<PeopleFile.Row> rows = Stream.ofNullable(written)
                .flatMap(all -> Stream.of(all.split(" ", -1)))
                .map(role -> role.split(":", -1))
                .map(cells -> new PeopleFile.Row("G1", "陈秀英", "红管家", cells[0] + "号楼", Integer.parseInt(cells[1]), ""))
                .toList();
        return new DirectoryRows(List.of(), rows);
    }
}
