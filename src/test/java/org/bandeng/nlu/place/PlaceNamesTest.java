package org.bandeng.nlu.place;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.nlu.ChineseNumbers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceNamesTest {

    private static final PlaceNames NAMES = new PlaceNames(new PlaceDirectory(List.of(
            place(1, 0, Place.Kind.COMPOUND, "阳光花园一期", "一期"),
            place(2, 0, Place.Kind.COMPOUND, "阳光花园二期", "二期"),
            place(3, 1, Place.Kind.BUILDING, "5号楼", "老锅炉房"),
            place(4, 1, Place.Kind.SPOT, "东门"),
            place(5, 1, Place.Kind.SPOT, "东门车棚"),
            place(6, 1, Place.Kind.SPOT, "广场"),
            place(7, 1, Place.Kind.SPOT, "儿童乐园", "滑梯那里"))));

    @ParameterizedTest
    @CsvSource({
        "老锅炉房漏水, 5号楼",
        "东们口堵了, 东门",
        "阳关花园二期, 阳光花园二期",
        "阳光花园停水了, 阳光花园一期 阳光花园二期",
        "东门车棚的灯, 东门车棚",
        "从广场到东门车棚, 广场 东门车棚",
        "滑梯旁边有碎玻璃, 儿童乐园",
        "一期没水了, 阳光花园一期"
    })
    void findsPlacesByNameAliasOrSound(String words, String places) {
        assertThat(String.join(" ", placesIn(words))).isEqualTo(places);
    }

    @ParameterizedTest
    @ValueSource(strings = {"广场舞太吵", "2栋门口", "滑梯裂了", "这一期的物业费", "下一期活动", "冬们", "冬天门关不上", "电动门坏了", "楼洞门坏了"})
    void wordsThatOnlyResembleANameAreNoPlace(String words) {
        assertThat(placesIn(words)).isEmpty();
    }

    private static List<String> placesIn(String words) {
        return NAMES.findAll(ChineseNumbers.toDigits(words)).stream()
                .flatMap(match -> match.places().stream())
                .map(Place::name)
                .toList();
    }

    private static Place place(long id, long parent, Place.Kind kind, String name, String... aliases) {
        return new Place(
                new PlaceId(id),
                parent == 0 ? null : new PlaceId(parent),
                kind,
                name,
                name,
                List.of(aliases),
                null,
                null,
                "");
    }
}
