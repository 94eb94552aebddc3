package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.READER;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.clause.ReportPlace;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPlaceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lighting | 楼道灯坏了 | waits
            lighting | 三楼的灯坏了 | waits
            lighting | 路灯不亮 | waits
            lighting | 3号楼楼道灯坏了 | 幸福里3号楼 UNIT
            lighting | 3号楼后面的路灯不亮 | 幸福里3号楼 NOTHING
            lighting | 18号楼楼道灯坏了 | 幸福里 BUILDING
            lighting | 幸福里3楼的灯坏了 | 幸福里 BUILDING
            lighting | 小区路灯不亮 | 幸福里 PLACE
            lighting | 解放路上的路灯不亮 | 幸福里 NOTHING
            elevator | 小区里的电梯三天两头出故障，修了好几回也不见好 | 幸福里 BUILDING
            elevator | 好几栋的电梯都有毛病 | 幸福里 NOTHING
            elevator | 3号楼和5号楼的电梯都有异响 | 幸福里3号楼、幸福里5号楼 NOTHING
            parking  | 有辆车停了半年了一直没人管，轮胎都瘪了，上面全是灰尘 | 幸福里 PLACE
            parking  | 停车费扣了两次 | 幸福里 NOTHING
            """)
    void inOneCompound(String category, String report, String expected) {
        assertThat(outcome(READER, category, report)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                         | 我们小区车位太少，外面的车还老进来停 | waits
                         | 1号楼门口有车乱停好几个月了，一直没人管 | waits
                         | 松风苑的车位太少，外面的车还老进来停 | 松风苑 NOTHING
            梅园1号楼1单元 | 我们小区车位太少，外面的车还老进来停 | 梅园 NOTHING
            梅园1号楼1单元 | 松风苑的车位太少，外面的车还老进来停 | 松风苑 NOTHING
            """)
    void amongSeveralCompounds(String home, String report, String expected, @TempDir Path folder) throws IOException {
        PlaceDirectory directory = FileDirectory.read(Files.writeString(folder.resolve("places.csv"), """
                compound,building,unit,spot,aliases,office
                松风苑,1号楼,1单元,,,
                梅园,1号楼,1单元,,,
                """));
        HomeAddress address = directory.places().stream()
                .filter(place -> place.fullName().equals(home))
                .map(place -> new HomeAddress(place, home, directory))
                .findFirst()
                .orElse(null);
        MessageReader reader = new MessageReader(READER.understanding(), directory, address, READER.now());

        assertThat(outcome(reader, "parking", report)).isEqualTo(expected);
    }

    private static String outcome(MessageReader reader, String category, String report) {
        ReportPlace rule = new ReportPlace(reader, category, report);
        PlaceMatch named = reader.words(report, "", null).place();
        return rule.settled(named, RELEASE.scripts().named(category).orElseThrow())
                .filter(match -> !match.lacksEstate())
                .map(match -> rule.ofTicket(match.isOne() ? match.one().answer() : Answer.NOTHING))
                .map(place -> place.text() + " "
                        + rule.missingIn(new KnownPlace(reader, reader.placeWithId(place.value()), place.text())))
                .orElse("waits");
    }
}
