package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.community.Utility;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.interpreter.clause.UtilityReader;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UtilityReaderTest {

    private final UtilityReader reader;

    UtilityReaderTest() throws IOException {
        YamlMap file = new YamlFile("notices-outage.yaml")
                .read(Files.readString(Path.of("dialogs/notices/notices-outage.yaml")))
                .orElseThrow();
        Map<String, Template> wording =
                file.names().stream().collect(Collectors.toMap(name -> name, name -> new Template(file.text(name))));
        reader = new UtilityReader(new NotificationTexts(wording));
    }

    @ParameterizedTest
    @CsvSource({
        "幸福里3号楼停水了吗？, WATER",
        "我家怎么没水了, WATER",
        "自来水停了, WATER",
        "什么时候来水, WATER",
        "明天停不停水, WATER",
        "五栋2单元501突然停电了, POWER",
        "电梯停运了, LIFT",
        "没有暖气了, HEATING",
        "天然气停了, GAS"
    })
    void readsABareOutage(String text, Utility utility) {
        assertThat(reader.read(text, List.of("幸福里"))).contains(new UtilityReader.Mention(utility, true, true));
    }

    @ParameterizedTest
    @CsvSource({
        "水龙头一滴水都不出, WATER",
        "电梯咋不动了, LIFT",
        "暖气咋凉了, HEATING",
        "灶打不着 没气了, GAS",
        "停水又停电,",
        "还要停多久,",
        "8、9号楼停水了,",
        "停电了 138-0000-0011,"
    })
    void findsTheOneSubjectOfAnOutage(String text, Utility utility) {
        assertThat(reader.subjectOf(text).orElse(null)).isEqualTo(utility);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "停水了，水管爆了",
                "停水了家里都是水",
                "停水两天了",
                "就我家没水",
                "停电了 制氧机停了",
                "停电了我在电梯里",
                "幸福里电梯停了 我在里",
                "电梯停了有人",
                "电梯不停",
                "水不停",
                "家里有煤气",
                "家里都是水",
                "充电桩没电",
                "停水又停电",
                "8号楼9号楼都停水了",
                "8、9号楼停水了",
                "全小区停水了",
                "电梯停了 119",
                "停电了 138-0000-0011",
                "停电了 help"
            })
    void anyOtherWordIsNews(String text) {
        assertThat(reader.read(text, List.of("幸福里")).filter(UtilityReader.Mention::bare))
                .isEmpty();
    }
}
