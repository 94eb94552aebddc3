package org.bandeng.nlu.place;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.nlu.Labelled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceReaderTest {

    private final PlaceDirectory directory = FileDirectory.demo();
    private final PlaceReader reader = new PlaceReader(directory);

    @ParameterizedTest
    @CsvSource({
        "3号楼2单元楼道灯坏了, 幸福里3号楼2单元, ''",
        "三号楼二单元的灯, 幸福里3号楼2单元, ''",
        "３栋２单元501漏水, 幸福里3号楼2单元, 501",
        "3幢2单元五零一室, 幸福里3号楼2单元, 501",
        "3-2-501 灯不亮, 幸福里3号楼2单元, 501",
        "十二号楼一单元, 幸福里12号楼1单元, ''",
        "三号楼2门, 幸福里3号楼2单元, ''",
        "3号2单元, 幸福里3号楼2单元, ''",
        "我家那门铃不响 6号楼1单元402, 幸福里6号楼1单元, 402",
        "东们关不上 2号楼3单元, 幸福里2号楼3单元, ''",
        "3号楼2单元大门口有冰, 幸福里3号楼2单元, ''",
        "二、5号楼1单元灯坏了, 幸福里5号楼1单元, ''",
        "2.10号楼1单元门禁坏了, 幸福里10号楼1单元, ''",
        "①3号楼2单元灯坏了, 幸福里3号楼2单元, ''",
        "1、7号楼的灯不亮了 2、垃圾没人清, 幸福里7号楼, ''",
        "8栋1单元 我住602 好像是702, 幸福里8号楼1单元, 702",
        "东门进去那条水泥路上有坑, 幸福里东门, ''",
        "健身器材那块的灯, 幸福里健身园, ''",
        "健身器材跟前, 幸福里健身园, ''",
        "是8号楼对面的9号楼, 幸福里9号楼, ''",
        "车位被占了 B区23号 车牌宁A12345, 幸福里地下车库, ''",
        "我的车位A056上有别人的车, 幸福里地下车库, ''",
        "幸福里03号楼2单元, 幸福里3号楼2单元, ''",
        "五号楼门口有车, 幸福里5号楼, ''",
        "东门口停满了车, 幸福里东门, ''",
        "地库的灯不亮, 幸福里地下车库, ''",
        "5号楼2单元负一层, 幸福里5号楼2单元, ''",
        "6栋1单元负一楼进水了, 幸福里6号楼1单元, ''",
        "5号楼2单元负一层B12, 幸福里地下车库, ''",
        "5号楼业主反映负一层的灯不亮, 幸福里地下车库, ''",
        "负一层的灯不亮, 幸福里地下车库, ''",
        "5号楼负一层车位被占了, 幸福里地下车库, ''",
        "3-501, 幸福里3号楼, 501",
        "14号院3号楼2单元, 幸福里3号楼2单元, ''",
        "3幢2梯, 幸福里3号楼2单元, ''",
        "别去3号楼，去5号楼, 幸福里5号楼, ''",
        "我住3号楼，坏的是5号楼, 幸福里5号楼, ''",
        "我在4号楼，坏的是9号楼, 幸福里9号楼, ''",
        "不是3号楼是5号楼, 幸福里5号楼, ''",
        "灯坏了.5号楼2单元, 幸福里5号楼2单元, ''",
        "没在东门 在西门, 幸福里西门, ''",
        "保安没在东门值班 在屋里睡觉, 幸福里东门, ''",
        "我没在现场3号楼着火了, 幸福里3号楼, ''",
        "我现在不在3号楼 在5号楼, 幸福里5号楼, ''",
        "不是5号楼是3号楼能改吗, 幸福里3号楼, ''",
        "我住3号楼2单元501 楼上天天吵, 幸福里3号楼2单元, ''",
        "我住3号楼2单元501 601天天吵, 幸福里3号楼2单元, 601",
        "我住3号楼2单元501 楼上漏水, 幸福里3号楼2单元, 501"
    })
    void readsThePlace(String words, String place, String room) {
        PlaceReading reading = reader.read(words, null);

        assertThat(reading.places()).extracting(Place::fullName).containsExactly(place);
        assertThat(reading.room()).isEqualTo(room);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "灯坏了三天了",
                "2026-3-2就报过了",
                "打13812345678找我",
                "住3楼的邻居很吵",
                "两个灯都坏了",
                "一号桩坏了",
                "那门关不上",
                "商铺A区108",
                "充电桩能装在自己车位上吗",
                "有一栋楼在掉砖",
                "大院共十一栋楼",
                "B2-120被占了",
                "充电扣了20块钱"
            })
    void findsNoPlaceInATextWithoutOne(String words) {
        assertThat(reader.read(words, null).places()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3、4号楼", "3号楼和4号楼", "3.4号楼停水了", "三四栋都停水了"})
    void aListGivesEveryBuilding(String words) {
        assertThat(reader.read(words, null).places())
                .extracting(Place::fullName)
                .containsExactly("幸福里3号楼", "幸福里4号楼");
    }

    @ParameterizedTest
    @CsvSource({"14号院3号楼, 14号院3号楼", "4号院3号楼, 4号院3号楼", "24号院3号楼, ?"})
    void aYardIsBindingIfTheDirectoryHasYards(String words, String place, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("places.csv"),
                "compound,building,unit,spot,aliases,office\n4号院,3号楼,,,,物业\n14号院,3号楼,,,,物业\n");

        assertThat(written(new PlaceReader(FileDirectory.read(file)).read(words, null)))
                .isEqualTo(place + "//");
    }

    @ParameterizedTest
    @CsvSource({
        "东楼2单元501漏水, 大院东楼2单元//501",
        "东楼二门, 大院东楼2单元//",
        "教工楼3单元四楼的灯, 大院教工楼3单元/4/",
        "不是东楼是教工楼3单元, 大院教工楼3单元//",
        "我住东楼，坏的是教工楼, 大院教工楼//",
        "东楼和教工楼停水了, 大院东楼|大院教工楼//",
        "老锅炉房1单元, 大院5号楼1单元//",
        "东楼7单元, ?//",
        "999号楼, ?//",
        "5号楼东楼道的灯, 大院5号楼//",
        "房东楼上漏水, //"
    })
    void aBuildingsNameWorksLikeItsNumber(String words, String place, @TempDir Path folder) throws Exception {
        String rows = """
                大院,东楼,2单元,,,物业
                大院,教工楼,3单元,,,物业
                大院,5号楼,,,老锅炉房,物业
                大院,5号楼,1单元,,,物业
                """;

        assertThat(written(readerOf(rows, folder).read(words, null))).isEqualTo(place);
    }

    @ParameterizedTest
    @CsvSource({"B区23号被占了, 大院北车库", "车位C12有人停, 大院南车库", "A区5号车位, 大院北车库|大院南车库", "D区9号车位, ''"})
    void aBayNamesTheGaragesThatHaveItsZone(String words, String place, @TempDir Path folder) throws Exception {
        String rows = """
                大院,,,北车库,北车库A区|北车库B区,物业
                大院,,,南车库,南车库A区|南车库C区,物业
                """;

        assertThat(written(readerOf(rows, folder).read(words, null))).isEqualTo(place + "//");
    }

    private static PlaceReader readerOf(String rows, Path folder) throws Exception {
        return new PlaceReader(FileDirectory.read(Files.writeString(
                folder.resolve("places.csv"), "compound,building,unit,spot,aliases,office\n" + rows)));
    }

    /** The messages are by other authors and contain typos, speech recognition errors and unrelated numbers. */
    @ParameterizedTest
    @CsvSource({"places.tsv, 800", "places-hard.tsv, 240"})
    void readsNineteenOfTwentyPlaces(String file, int fewestRows) throws Exception {
        PlaceDirectory town = FileDirectory.read(Path.of(PlaceReaderTest.class
                .getResource("/understanding/places-directory.csv")
                .toURI()));
        Map<String, Place> byName =
                town.places().stream().collect(Collectors.toMap(Place::fullName, Function.identity()));
        List<Labelled> rows = Labelled.rows(file);
        List<Labelled> wrong = rows.stream()
                .filter(row -> !written(new PlaceReader(town).read(row.text(), byName.get(row.get("within"))))
                        .equals(row.get("place") + "/" + row.get("floor") + "/" + row.get("room")))
                .toList();

        assertThat(rows).hasSizeGreaterThan(fewestRows);
        assertThat(wrong).hasSizeLessThanOrEqualTo(rows.size() / 20);
    }

    private static String written(PlaceReading reading) {
        String places = reading.places().isEmpty()
                ? reading.named() ? "?" : ""
                : reading.places().stream().map(Place::fullName).collect(Collectors.joining("|"));
        return places + "/" + reading.floor() + "/" + reading.room();
    }

    @ParameterizedTest
    @CsvSource({"地下车库B区的灯不亮, B区", "地库B12车位有人占了, B12", "在地下车库负二层, 负2层"})
    void keepsTheLocationWithinTheGarage(String words, String detail) {
        assertThat(reader.read(words, null).detail()).isEqualTo(detail);
    }

    @Test
    void findsTheNearestPlaceOfASharedPosition() throws Exception {
        PlaceDirectory town = FileDirectory.read(Path.of(PlaceReaderTest.class
                .getResource("/understanding/places-directory.csv")
                .toURI()));
        PlaceReader there = new PlaceReader(town);

        assertThat(there.at(new Position(113.0119, 28.2001)).places())
                .extracting(Place::fullName)
                .containsExactly("幸福里一期东门");
        assertThat(there.at(new Position(113.0104, 28.1995)).places()).hasSizeGreaterThan(1);
        assertThat(there.at(new Position(112.5, 28.2)).places()).isEmpty();
    }

    @Test
    void knowsThatAPlaceWasNamedThatIsNotInTheDirectory() {
        PlaceReading reading = reader.read("99号楼的灯", null);

        assertThat(reading.named()).isTrue();
        assertThat(reading.places()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2单元", "二单元", "2", "二", "第二单元", "2 单元的"})
    void resolvesAUnitWithinTheKnownBuilding(String words) {
        Place building = reader.read("3号楼", null).places().get(0);

        assertThat(reader.read(words, building).places())
                .extracting(Place::fullName)
                .containsExactly("幸福里3号楼2单元");
    }
}
