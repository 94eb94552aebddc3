package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.BeforeEach;

/** Base class for stories in a town of several estates with the same building numbers. */
abstract class EstateStories extends TownStories {

    private static final String STAFF = """
            name,role,scope,rank,duty
            金保安,保安,金水湾,1,mon-sun 0:00-24:00
            北保安,保安,石油北苑,1,mon-sun 0:00-24:00
            新保安,保安,石油新村,1,mon-sun 0:00-24:00
            值班员,值班员,,1,mon-sun 0:00-24:00
            """;

    @BeforeEach
    void theTownGrows() {
        program.bean(DirectoryImportService.class)
                .importFiles(
                        List.of(new NamedFile("town.csv", SeveralEstates.town()), new NamedFile("duty.csv", STAFF)))
                .block();
    }

    /** Each row has the messages, the place of the last ticket, and words of the last reply. A place without an estate is marked with a ?. */
    static void assertTalks(String table) {
        assertThat(table.lines().map(EstateStories::mistakeIn).filter(mistake -> !mistake.isEmpty()))
                .isEmpty();
    }

    private static String mistakeIn(String row) {
        String[] cells = row.split(" \\| ", -1);
        TestResident resident = TestResident.of(program);
        StringBuilder talk = new StringBuilder("\n" + row);
        String reply = "";
        for (String words : cells[0].split(" / ", -1)) {
            reply = resident.says(words);
            reply = reply.contains("已经报过") || reply.contains("already reported")
                    ? resident.says(words.matches("\\p{ASCII}+") ? "no" : "不是")
                    : reply;
            talk.append("\n  ").append(reply.replaceAll("<a .*</a>|\n", " "));
        }
        List<String> places = placesOf(resident);
        boolean right = !places.isEmpty() && places.get(0).equals(cells[1]) && reply.contains(cells[2]);
        return right && (places.size() == 1 || cells[0].contains("6号楼2单元门口")) ? "" : talk + "\n  " + places;
    }

    /** The latest comes first. */
    static List<String> placesOf(TestResident resident) {
        return program
                .rows(
                        "select case when place_id is null then '?' else '' end || place_text as place from ticket where resident_id = "
                                + idOf(resident) + " order by id desc")
                .stream()
                .map(row -> (String) row.get("place"))
                .toList();
    }
}
