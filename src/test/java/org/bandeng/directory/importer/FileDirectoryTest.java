package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileDirectoryTest {

    @TempDir
    private Path folder;

    @Test
    void createsEachEnclosingPlaceOnce() throws IOException {
        assertThat(read("幸福里,3号楼,1单元,,,", "幸福里,3号楼,2单元,,,", "幸福里,3号楼,,,,").places())
                .map(Place::fullName)
                .containsExactlyInAnyOrder("幸福里", "幸福里3号楼", "幸福里3号楼1单元", "幸福里3号楼2单元");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | 幸福物业
            自管会 | 自管会
            """)
    void aUnitInheritsTheNearestOffice(String ofBuilding, String office) throws IOException {
        assertThat(read("幸福里,,,,,幸福物业", "幸福里,3号楼,,,," + ofBuilding, "幸福里,3号楼,1单元,,,")
                        .ofKind(Place.Kind.UNIT))
                .map(Place::office)
                .containsExactly(office);
    }

    private PlaceDirectory read(String... rows) throws IOException {
        return FileDirectory.read(Files.writeString(
                folder.resolve("places.csv"),
                "compound,building,unit,spot,aliases,office\n" + String.join("\n", rows)));
    }
}
