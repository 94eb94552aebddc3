package org.bandeng.support;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Estates whose buildings have the same numbers, as rows of a directory file. */
public final class SeveralEstates {

    public static final String HEADER = "compound,building,unit,spot,aliases,office,position\n";

    private SeveralEstates() {}

    /** A town in which names and numbers are easily confused. Only 石油北苑 has a building 20. */
    public static String town() {
        return HEADER
                + estate("御景湾", "", numbered(8, "栋"))
                + estate("金水湾", "", numbered(8, "栋"))
                + "金水湾,,,东门,,,106.2000 37.9000\n"
                + estate("金水苑", "", numbered(6, "号楼"))
                + estate("梦园东小区", "梦东", numbered(6, "号楼"))
                + estate("梦园西小区", "", numbered(6, "号楼"))
                + "梦园西小区,,,车棚,,,\n"
                + estate("石油北苑", "北苑", numbered(20, "号楼"))
                + estate("石油南苑", "南苑", numbered(8, "号楼"))
                + estate("石油新村", "", List.of("2-3", "3-2"))
                + estate("阳光花园一期", "", numbered(6, "栋"))
                + estate("阳光花园二期", "", numbered(18, "栋"))
                + estate("永昌花园一期", "", numbered(6, "号楼"))
                + estate("朝阳小区A区", "", List.of("A1", "A5", "A12"))
                + estate("朝阳小区B区", "", List.of("B1", "B2"))
                + estate("怡园", "", numbered(6, "号楼"))
                + estate("颐园小区", "", numbered(6, "栋"))
                + estate("化肥厂家属院", "", List.of("甲1号", "1号楼"))
                + "风情街,,,,,居委会,\n风情街,,,老马家牛肉面,,,\n";
    }

    /** Each building has two units. */
    public static String estate(String name, String alias, List<String> buildings) {
        return buildings.stream()
                .flatMap(building ->
                        Stream.of("", "1单元", "2单元").map(unit -> "%s,%s,%s,,,,\n".formatted(name, building, unit)))
                .collect(Collectors.joining("", "%1$s,,,,%2$s,%1$s物业,\n".formatted(name, alias), ""));
    }

    public static List<String> numbered(int count, String word) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> number + word).toList();
    }
}
