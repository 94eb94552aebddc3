package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.bandeng.conversation.release.DialogRelease;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** A second message either goes on with the report or needs a ticket of its own. */
class SubjectChangeDetectorTest {

    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());

    @ParameterizedTest
    @CsvSource({
        "5号楼1单元301没电了, 邻居家有电, false",
        "地下车库有积水, C区电梯口那里, false",
        "9号楼3单元1801房顶漏水, 顶楼, false",
        "3号楼2单元楼道灯坏了, 楼道灯坏了, false",
        "3号楼2单元楼道灯坏了, 对了 我下午在家, false",
        "3号楼2单元楼道灯坏了, 门口堆满了垃圾, true",
        "2号楼1单元301马桶堵了, 另外楼下的井盖松了, true"
    })
    void tellsDetailsFromOtherProblems(String report, String message, boolean another) {
        assertThat(isAnotherProblem(report, message)).isEqualTo(another);
    }

    /** None of these messages is a training example. */
    @ParameterizedTest
    @CsvSource({"report, true, 0.85", "detail, false, 0.93"})
    void mostMessagesOfAnotherAuthorAreRight(String intent, boolean another, double share) throws IOException {
        double right = new ClassPathResource("replies/second-messages.tsv")
                .getContentAsString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("\t"))
                .filter(row -> row[2].equals(intent))
                .mapToInt(row -> isAnotherProblem(row[0], row[1]) == another ? 1 : 0)
                .average()
                .orElseThrow();

        assertThat(right).isGreaterThanOrEqualTo(share);
    }

    private static boolean isAnotherProblem(String report, String message) {
        String category = RELEASE.categoriesOf(report).get(0);
        return new SubjectChangeDetector(RELEASE)
                .isAnotherProblem(
                        message,
                        report,
                        RELEASE.scripts().named(category).orElseThrow().title());
    }
}
