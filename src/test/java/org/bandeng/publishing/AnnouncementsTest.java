package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncementsTest {

    private final List<Problem> problems = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "2026-12-01T17:00, 2026-12-01T07:59, 0",
        "2026-12-01T17:00, 2026-12-01T08:00, 1",
        "2026-12-01T17:00, 2026-12-01T17:00, 0",
        "2026-12-01 17:00, 2026-12-01T16:59, 1",
        "2026-12-01, 2026-12-01T23:59, 1",
        "2026-12-01, 2026-12-02T00:00, 0"
    })
    void showsAnAnnouncementOnlyDuringItsPeriod(String until, LocalDateTime now, int shown) {
        assertThat(read("今天停电", until, "").activeFor("lighting", true, now)).hasSize(shown);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', lighting, true, 1",
        "'', greeting, false, 0",
        "greeting, greeting, false, 1",
        "greeting, lighting, true, 0"
    })
    void reachesTheNamedScriptsOrElseEveryReport(String with, String dialog, boolean report, int shown) {
        LocalDateTime noon = LocalDateTime.of(2026, 12, 1, 12, 0);
        assertThat(read("今天停电", "2026-12-01", with).activeFor(dialog, report, noon))
                .hasSize(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-30, '', is not after",
        "12月2日, '', write 2026-11-24",
        "2026-12-32, '', is no time",
        "2026-12-01, lihgting, did you mean \"lighting\""
    })
    void reportsEachMistakeOnceWithAdvice(String until, String with, String advice) {
        read("今天停电", until, with);
        assertThat(problems).singleElement().asString().contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"200, 0", "201, 1"})
    void allowsAtMostTwoHundredCharacters(int length, int mistakes) {
        read("停".repeat(length), "2026-12-01", "");
        assertThat(problems).hasSize(mistakes);
    }

    private Announcements read(String text, String until, String with) {
        String yaml = """
                announcements:
                  - text: %s
                    from: 2026-12-01T08:00
                    until: %s
                    with: [%s]
                """.formatted(text, until, with);
        return Announcements.read("announcements.yaml", yaml, Set.of("lighting", "greeting"), problems);
    }
}
