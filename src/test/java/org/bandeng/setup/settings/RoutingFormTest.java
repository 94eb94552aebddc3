package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.publishing.FixedDialogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

class RoutingFormTest {

    private static final String ROUTING = """
    levels:
      building: { role: 红管家, accept: 2h, resolve: 14h }
      street: { office: 街道办事处, accept: 7h, resolve: 35h }
    urgent: { accept: 15m, resolve: 4h }
    routes:
      - { urgent: 'true', level: street }
      - { for: [noise, pets], places: [幸福里], hours: closed, level: building }
    after: { remind: 1d, unconfirmed: 3d, share: 50%, check: 28d }
    remind: 75%
    reasons: [按规定不能这样办]
    photo: [sanitation]
    longest-wait: 10d
    """;

    private final RoutingForm form = new RoutingForm(new FixedDialogs(Map.of()), null);

    @Test
    void savingAnUntouchedFormChangesNothing() {
        Map<String, Object> original = new Yaml().load(ROUTING);
        assertThat(form.write(form.read(ROUTING))).isEqualTo(original);
    }

    @Test
    void deadlinesAreShownInChineseUnits() {
        assertThat(form.read(ROUTING).get(2).rows()).containsExactly(Map.of("accept", "15分钟", "resolve", "4小时"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            15分钟 | 15m
            2个小时 | 2h
            3 天 | 3d
            4h | 4h
            """)
    void deadlinesMayBeTypedInChinese(String typed, String stored) {
        assertThat(write(2, List.of(Map.of("accept", typed)))).containsEntry("urgent", Map.of("accept", stored));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | 3 | 4 | 急甲乙丙
            2 | 3 | 2 | 急丙甲乙
            3 | 3 | 4 | 急乙甲丙
            99 | 3 | 4 | 急乙丙甲
            2 | 3 | '' | 急丙甲乙
            2 | 3 | 1 | 丙急甲乙
            """)
    void aRenumberedRuleTakesThatPosition(String second, String third, String fourth, String roles) {
        String saved = SettingsForm.dump(write(
                0,
                List.of(
                        Map.of("order", "1", "role", "急", "urgent", "true"),
                        Map.of("order", second, "role", "甲"),
                        Map.of("order", third, "role", "乙"),
                        Map.of("order", fourth, "role", "丙"))));
        assertThat(form.read(saved).get(0).rows())
                .extracting(row -> row.get("role"))
                .containsExactly(roles.split(""));
    }

    private Map<String, Object> write(int section, List<Map<String, String>> rows) {
        Table shown = form.read(ROUTING).get(section);
        return form.write(List.of(new Table(shown.name(), shown.columns(), rows, shown.blankRows())));
    }
}
