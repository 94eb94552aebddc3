package org.bandeng.community.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.StringReader;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeopleFileTest {

    private static final Set<String> SCOPES = Set.of("幸福里");

    @Test
    void aNameAndARoleAreEnough() {
        CsvFile file = csv("王芳,红管家,,,,");

        assertThat(PeopleFile.read(file, SCOPES)).containsExactly(new PeopleFile.Row("王芳", "王芳", "红管家", "", 1, ""));
        assertThat(file.mistakes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"王芳,红管家,幸福里,,,A2", "王芳,网格长,幸福里,,,A1", "王芳,红管家,,,,A1"})
    void acceptsNamesakesAndFurtherRoles(String second) {
        CsvFile file = csv("王芳,红管家,幸福里,,,A1\n" + second);

        assertThat(PeopleFile.read(file, SCOPES)).hasSize(2);
        assertThat(file.mistakes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ,红管家,,,, | name | NAME
            李明,,,,, | role | NO_ROLE
            李明,红管家,幸福理,,, | scope | SCOPE
            李明,红管家,,0,, | rank | RANK
            李明,红管家,,,有空就来, | duty | DUTY
            李明,网格长,,,,A1 | code | CODE
            王芳,红管家,幸福里,2,,A1 | role | POST_TWICE
            """)
    void reportsAMistakeAtItsCell(String second, String column, DirectoryMistake.Kind kind) {
        CsvFile file = csv("王芳,红管家,幸福里,,,A1\n" + second);

        PeopleFile.read(file, SCOPES);

        assertThat(file.mistakes())
                .extracting(DirectoryMistake::row, DirectoryMistake::column, DirectoryMistake::kind)
                .containsExactly(tuple(3L, column, kind));
    }

    private static CsvFile csv(String rows) {
        return CsvFile.read("people.csv", new StringReader("姓名,职务,管哪里,先后,值班时间,工号\n" + rows));
    }
}
