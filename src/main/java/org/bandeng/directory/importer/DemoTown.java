package org.bandeng.directory.importer;

import java.util.List;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;

/**
 * A fictional town for demos and tests. Its size comes from the founding documents: 36 compounds (one branch each), 391
 * micro-grids and 675 units (one steward each). {@code directory demo FOLDER} writes its files.
 */
public final class DemoTown {

    /** The number of compounds. */
    public static final int COMPOUNDS = 36;

    /** The number of micro-grids. */
    public static final int MICRO_GRIDS = 391;

    /** The number of units. Each has a steward. */
    public static final int UNITS = 675;

    private static final int UNITS_OF_A_BUILDING = 3;
    private static final int MICRO_GRIDS_OF_A_GRID = 4;

    private static final List<String> FIRST = List.of("梦", "锦", "翠", "金", "紫", "和", "康", "福", "安");
    private static final List<String> SECOND = List.of("园", "绣苑", "竹苑", "桂苑");
    private static final String SURNAMES = "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗";
    private static final List<String> NAMES =
            List.of("秀英", "桂芳", "建国", "志强", "丽华", "玉兰", "国庆", "春梅", "文斌", "淑珍", "永福", "小红");

    private DemoTown() {}

    /** Generates the places file and the people file. */
    public static List<NamedFile> files() {
        StringBuilder places =
                new StringBuilder("compound,building,unit,spot,aliases,office,position,grid,community\n");
        StringBuilder people = new StringBuilder("name,role,scope,rank,duty,code,phone,employer\n");
        int unit = 0;
        int microGrid = 0;
        for (int i = 0; i < COMPOUNDS; i++) {
            String compound = FIRST.get(i % FIRST.size()) + SECOND.get(i / FIRST.size());
            places.append("%s,,,,%s小区,%s物业,,%s支部,%n".formatted(compound, compound, compound, compound));
            people.append("%s,物业维修,%s,1,mon-sat 8:00-12:00 13:30-18:00,M%03d,,%n"
                    .formatted(name(i * 7 + 3), compound, i + 1));
            int units = share(UNITS, i);
            int microGrids = share(MICRO_GRIDS, i);
            for (int each = 0; each < units; each++, unit++) {
                String building = each / UNITS_OF_A_BUILDING + 1 + "号楼";
                if (each % UNITS_OF_A_BUILDING == 0) {
                    places.append("%s,%s,,,,,,,%n".formatted(compound, building));
                }
                int part = each * microGrids / units;
                String grid =
                        "%s支部/第%d网格/%d号微网格".formatted(compound, part / MICRO_GRIDS_OF_A_GRID + 1, microGrid + part + 1);
                String name = each % UNITS_OF_A_BUILDING + 1 + "单元";
                places.append("%s,%s,%s,,,,,%s,%n".formatted(compound, building, name, grid));
                people.append("%s,红管家,%s%s%s,1,,G%03d,,%n".formatted(name(unit), compound, building, name, unit + 1));
            }
            microGrid += microGrids;
        }
        return List.of(new NamedFile("places.csv", lines(places)), new NamedFile("people.csv", lines(people)));
    }

    private static String lines(StringBuilder text) {
        return text.toString().replace(System.lineSeparator(), "\n");
    }

    /** Returns a compound's share of a total. The shares are nearly equal and add up to the total. */
    private static int share(int all, int compound) {
        return all * (compound + 1) / COMPOUNDS - all * compound / COMPOUNDS;
    }

    private static String name(int number) {
        return SURNAMES.charAt(number % SURNAMES.length()) + NAMES.get(number / SURNAMES.length() % NAMES.size());
    }
}
