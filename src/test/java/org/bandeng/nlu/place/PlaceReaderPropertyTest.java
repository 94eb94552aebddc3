package org.bandeng.nlu.place;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.support.Tags;
import org.bandeng.support.Texts;
import org.bandeng.support.Texts.Numeral;

/** The sandbox's directory has twelve buildings with four units each. */
@PropertyDefaults(tries = 1_000)
@Tag(Tags.FUZZING)
class PlaceReaderPropertyTest {

    private static final PlaceDirectory DIRECTORY = FileDirectory.demo();

    private final PlaceReader reader = new PlaceReader(DIRECTORY);

    @Property(seed = "1")
    void anAddressIsReadInEverySpelling(
            @ForAll("sentences") String sentence,
            @ForAll Numeral numeral,
            @ForAll @IntRange(min = 1, max = 12) int building,
            @ForAll @IntRange(min = 1, max = 4) int unit) {
        assertThat(reader.read(sentence.formatted(numeral.of(building), numeral.of(unit)), null)
                        .places())
                .extracting(Place::fullName)
                .containsExactly("幸福里%d号楼%d单元".formatted(building, unit));
    }

    @Property(seed = "2")
    void anUnknownBuildingIsNotTakenForAnother(
            @ForAll("sentences") String sentence,
            @ForAll Numeral numeral,
            @ForAll @IntRange(min = 13, max = 99) int building) {
        PlaceReading reading = reader.read(sentence.formatted(numeral.of(building), numeral.of(1)), null);

        assertThat(reading.places()).allMatch(place -> place.kind() == Place.Kind.COMPOUND);
        assertThat(reading.named()).isTrue();
    }

    @Property(seed = "3", tries = 5_000)
    void anyTextGivesOnlyKnownPlaces(@ForAll("scraps") String text, @ForAll("places") Place within) {
        assertThat(reader.read(text, null).places()).doesNotHaveDuplicates().isSubsetOf(DIRECTORY.places());
        assertThat(reader.read(text, within).places()).doesNotHaveDuplicates().isSubsetOf(DIRECTORY.places());
    }

    @Provide
    Arbitrary<String> sentences() {
        return Arbitraries.of("%s号楼%s单元", "%s栋%s单元楼道灯坏了", "我住幸福里%s幢%s单元，漏水三天了", "%s号楼 %s单元501", "你好，%s号楼%s门的电梯停了");
    }

    @Provide
    Arbitrary<String> scraps() {
        return Texts.joined(
                8,
                List.of("0 1 3 12 501 99999999999 ３ 零 一 两 十 百 千 万 负 B - # 号 号楼 栋 单元 门 层 楼 室 期 区 幸福里 东门 地库 不是 和 ， 😭 ٣"
                        .split(" ", -1)));
    }

    @Provide
    Arbitrary<Place> places() {
        return Arbitraries.of(List.copyOf(DIRECTORY.places()));
    }
}
