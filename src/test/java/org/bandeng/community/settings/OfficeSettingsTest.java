package org.bandeng.community.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.LocalFacts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfficeSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "请打值班电话 0551-65550102，24 小时有人接, 0551-65550102",
        "18:00-8:00 138 0000 1111, 138 0000 1111",
        "找3号楼101-102的门卫，电话（0551）6555 0102, (0551)6555 0102",
        "打400-555-0102, 400-555-0102",
        "电话：６５５５０１０２, 65550102",
        "找门卫, 5550100",
        "'', 5550100"
    })
    void theNightTelephoneComesFromTheAnswer(String answer, String number) {
        Map<String, String> stored = Map.of("bandeng.facts.night-repairs", answer, OfficeSettings.PHONE, "5550100");

        assertThat(LocalFacts.common(new OfficeSettings(name -> stored.getOrDefault(name, "")))
                        .nightPhone())
                .isEqualTo(number);
    }
}
