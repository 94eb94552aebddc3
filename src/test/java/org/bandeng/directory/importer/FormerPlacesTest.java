package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.community.Place.Kind.BUILDING;
import static org.bandeng.community.Place.Kind.COMPOUND;
import static org.bandeng.community.Place.Kind.UNIT;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.FormerPlaces;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Files from before 荷塘里 became 荷园, its buildings 1 and 2 became building 8, and building 3 was retired. */
class FormerPlacesTest {

    private static final String PLACES = "compound,building,unit,spot,aliases,office¶";
    private static final String PEOPLE = "name,role,scope,rank,duty¶";

    @Test
    void anOldNameMeansThePresentPlace() {
        assertThat(Readings.rows(read(PLACES + "荷塘里,1号楼,1单元,,,¶荷塘里,1栋,2单元,,,"))).isEqualTo("荷园,8号楼,1单元¶荷园,8号楼,2单元");
        assertThat(Readings.rows(read(PEOPLE + "何一,红管家,荷塘里1号楼1单元,1,"))).isEqualTo("何一,红管家,荷园8号楼1单元,1");
    }

    @Test
    void rowsOfMergedPlacesAreJoined() {
        assertThat(Readings.rows(read(PLACES + "荷塘里,1号楼,,,,甲物业¶荷塘里,2号楼,,,,乙物业")))
                .isEqualTo("荷园,8号楼,,,,乙物业");
        assertThat(Readings.rows(read(PEOPLE + "何一,红管家,荷塘里1号楼,1,¶何一,红管家,荷塘里2号楼,2,")))
                .isEqualTo("何一,红管家,荷园8号楼,1");
    }

    @Test
    void rowsAboutARetiredPlaceAreLeftOutAndNamed() {
        for (String text : List.of(PLACES + "荷塘里,3号楼,9单元,,,", PEOPLE + "何三,红管家,荷塘里3号楼,1,", "小区,楼栋,红管家¶荷园,3栋,何三")) {
            DirectoryReader.Result result = read(text);

            assertThat(Readings.rows(result)).isEmpty();
            assertThat(Readings.warnings(result)).contains("row 2: left out, because the place is retired: 荷园3号楼");
        }
    }

    @Test
    void aStartAfterARenameKeepsWhatStaffHaveChanged() {
        String text = PLACES + "荷塘里,1号楼,,,,甲物业";
        DirectoryRows before = Readings.read(text).completeRows();
        Set<String> last = new DirectoryMerge(Set.of(), DirectoryRows.NONE, before).digests();

        DirectoryMerge merge = new DirectoryMerge(last, stored(), read(text).completeRows(), directory());

        assertThat(merge.changes()).isEqualTo(DirectoryRows.NONE);
    }

    private static DirectoryReader.Result read(String text) {
        return new DirectoryReader(directory(), stored(), Readings.ROLES, Map.of())
                .read(List.of(new NamedFile("表.csv", text.replace('¶', '\n'))));
    }

    private static PlaceDirectory directory() {
        Place compound = place(1, null, COMPOUND, "荷园");
        Place eight = place(2, compound, BUILDING, "8号楼");
        Place three = place(3, compound, BUILDING, "3号楼");
        Map<PlaceId, List<String>> names = Map.of(compound.id(), List.of("荷塘里"), eight.id(), List.of("1号楼", "2号楼"));
        FormerPlaces former = new FormerPlaces(Map.of(three.id(), three), Map.of(), names);
        return new PlaceDirectory(List.of(compound, eight, place(4, eight, UNIT, "1单元")), List.of(), former);
    }

    private static DirectoryRows stored() {
        DirectoryFile.Row row = new DirectoryFile.Row(
                List.of("荷园", "8号楼"), List.of(COMPOUND, BUILDING), List.of(), null, List.of(), "乙物业");
        return new DirectoryRows(List.of(row), List.of());
    }

    private static Place place(long id, @Nullable Place parent, Place.Kind kind, String name) {
        PlaceId outer = parent == null ? null : parent.id();
        String fullName = parent == null ? name : parent.fullName() + name;
        return new Place(new PlaceId(id), outer, kind, name, fullName, List.of(), null, null, "");
    }
}
