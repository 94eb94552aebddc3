package org.bandeng.nlu.place;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.support.SeveralEstates;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstateResolverTest {

    private static PlaceDirectory town;

    @BeforeAll
    static void readsTheTown(@TempDir Path folder) throws Exception {
        town = FileDirectory.read(Files.writeString(folder.resolve("town.csv"), SeveralEstates.town()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            金水湾5号楼2单元         | 御景湾   | 金水湾5栋2单元
            5号楼2单元               | 御景湾   | 御景湾5栋2单元
            20号楼                   | 御景湾   | 石油北苑20号楼
            金水5号楼                | 御景湾   | 金水湾5栋 金水苑5号楼
            金水5号楼                | 金水苑   | 金水苑5号楼
            金水8号楼                | 金水苑   | 金水湾8栋
            一期3栋                  |          | 永昌花园一期3号楼 阳光花园一期3栋
            阳光二期3栋              |          | 阳光花园二期3栋
            阳光花园18栋             |          | 阳光花园二期18栋
            西小区停水了             | 御景湾   | 梦园西小区
            怡园小区3号楼            |          | 怡园3号楼 颐园小区3栋
            颐园小区3号楼            | 怡园     | 颐园小区3栋
            御景湾和金水湾都停水了   | 御景湾   | 御景湾 金水湾
            车棚的灯坏了             | 御景湾   | 御景湾（车棚）
            车棚的灯坏了             | 梦园西小区 | 梦园西小区车棚
            御景湾5栋旁边的车棚      |          | 御景湾5栋
            老马家牛肉面油烟大       | 御景湾   | 风情街老马家牛肉面
            朝阳小区A区A5栋着火了    |          | 朝阳小区A区A5栋
            朝阳A12一单元            |          | 朝阳小区A区A12栋1单元
            B2电梯坏了               | 朝阳小区B区 | 朝阳小区B区B2栋
            3-2楼1单元               |          | 石油新村3-2号楼1单元
            石油新村2-3-2-501        |          | 石油新村2-3号楼2单元501
            3-2-501                  | 石油新村 | 石油新村3-2号楼501
            3-2-501                  | 御景湾   | 御景湾3栋2单元501
            甲一栋2单元              | 御景湾   | 化肥厂家属院甲1号2单元
            """)
    void takesTheFirstEvidence(String words, String presumed, String places) {
        PlaceReading reading = settle(words, presumed);

        assertThat(reading.places().stream().map(reading::nameOf).collect(Collectors.joining(" ")))
                .isEqualTo(places);
    }

    @ParameterizedTest
    @CsvSource({"楼顶有人搭了阳光房", "楼道里石油味很重", "丢了东西小区不管", "B2电梯坏了", "有辆奥迪A5挡路", "B区车位被占了", "2-3楼的灯坏了", "5号楼4单元"})
    void wordsThatResembleAnotherEstateStayAtHome(String words) {
        assertThat(settle(words, "御景湾").estates()).extracting(Place::name).containsExactly("御景湾");
    }

    @ParameterizedTest
    @CsvSource({"6号楼1单元502着火了, 6号楼1单元502", "金水6栋, 金水6号楼", "车棚的灯坏了, 车棚", "3-2停水了, 3-2"})
    void keepsTheWordsWhileTheEstateIsUnknown(String words, String kept) {
        PlaceReading reading = settle(words, null);

        assertThat(reading.estates()).hasSizeGreaterThan(1);
        assertThat(reading.written().text()).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({"紫薇阁B座楼顶有人搭了阳光房, 紫薇阁B座", "我住在翠竹苑2栋1单元, 翠竹苑2号楼1单元", "听涛轩C座漏水, 听涛轩C座"})
    void anUnknownNameIsInNoEstate(String words, String kept) {
        PlaceReading reading = settle(words, "御景湾");

        assertThat(reading.estates()).isEmpty();
        assertThat(reading.written().text()).isEqualTo(kept);
    }

    @Test
    void aLocationBeatsTheHomeAndTheHomeAnEarlierName() {
        EstateResolver estates = new EstateResolver(town);

        assertThat(estates.presumed(estate("怡园"), estate("御景湾"), estate("金水湾"))).isEqualTo(estate("怡园"));
        assertThat(estates.presumed(null, estate("御景湾"), estate("金水湾"))).isEqualTo(estate("御景湾"));
        assertThat(estates.presumed(null, null, null)).isNull();
    }

    private static PlaceReading settle(String words, String presumed) {
        PlaceReader reader = new PlaceReader(town);
        Place within = presumed == null ? null : estate(presumed);
        return reader.settle(words, reader.resolve(reader.normalize(words), within), within);
    }

    private static Place estate(String name) {
        return town.estates().stream()
                .filter(estate -> estate.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
