package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.bandeng.dialog.Template;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateValuesTest {

    private static final String HOME = "幸福里3号楼2单元501";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thing1={ticket.title}                              | 派给您：漏水 幸福里3号楼2单元501
            thing1={ticket.place}                              | 派给您：幸福里3号楼2单元501
            thing1={ticket.title};thing2={ticket.place}        | 派给您：漏水;幸福里3号楼2单元501
            thing1={ticket.place};thing2={ticket.title}        | 幸福里3号楼2单元501;派给您：漏水
            thing1={ticket.title};thing2=请查看                  | 派给您：漏水;请查看 幸福里3号楼2单元501
            thing1={summary}，{ticket.place}                    | 派给您：厨房的…幸福里3号楼2单元501
            thing1=急：社区有要紧的消息给您                        | 派给您：急：幸福里3号楼2单元501
            character_string1={ticket.number};phrase2=请查看    | 1010/3-2-501;请查看
            name1=社区工作人员;number2={ticket.number}           | 3-2-501;1010
            number1={ticket.number}                            | 1010
            """)
    void anyTemplateCarriesThePlace(String fields, String values) {
        assertThat(filled(fields, "派给您：", HOME, true)).isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''             | 金色阳光翡翠湾花园二期东区12号楼3单元1502     | …翠湾花园二期东区12号楼3单元1502
            ''             | 幸福里3号楼2单元501厨房水槽下面靠墙的那根管子  | 幸福里3号楼2单元501厨房水槽下面靠…
            ''             | 金色阳光翡翠湾花园二期地下车库负二层东北角水泵房 | 金色阳光翡翠湾花园…库负二层东北角水泵房
            已转走，不用办：  | 长宁区天山路888弄12号501室的厨房            | 已转走，不用办：…888弄12号501室
            已转走，不用办：  | 宁夏大学家属院教工楼3单元502                 | 已转走，不用办：…属院教工楼3单元502
            已转走，不用办：  | 幸福里101号楼12单元25层2501室               | 已转走，101-12-25-2501
            """)
    void theCutSparesTheDoor(String label, String place, String value) {
        assertThat(filled("thing1={ticket.place}", label, place, true)).isEqualTo(value);
    }

    @Test
    void anEmergencyWithoutAPlaceIsStillSent() {
        assertThat(filled("thing1={ticket.title};thing2={ticket.place}", "", "", true))
                .isEqualTo("漏水;-");
    }

    @Test
    void aResidentGetsNoPlaceThatTheOfficeLeftOut() {
        assertThat(filled("thing1={ticket.title}", "", HOME, false)).isEqualTo("漏水");
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "54")
    void theDoorSurvivesWordsOfAnyLength(
            @ForAll @IntRange(max = 25) int label,
            @ForAll @IntRange(max = 25) int compound,
            @ForAll @IntRange(max = 25) int rest) {
        String place = "园".repeat(compound) + "12号楼3单元1502" + "🚿".repeat(rest);

        String value = filled("thing1={summary}", "派".repeat(label), place, true);

        assertThat(value).contains("12号楼3单元1502");
        assertThat(TemplateField.Kind.THING.takes(value)).isTrue();
    }

    private static String filled(String fields, String label, String place, boolean forStaff) {
        Map<String, String> facts = Map.of(
                "ticket.number", "1010",
                "ticket.title", "漏水",
                "ticket.place", place,
                "summary", "厨房的水管爆了\n满地都是水",
                "label", label);
        List<TemplateField> declared = Stream.of(fields.split(";", -1))
                .map(field -> field.split("=", 2))
                .map(field -> new TemplateField(
                        field[0], TemplateField.Kind.ofKey(field[0]).orElseThrow(), new Template(field[1]), List.of()))
                .toList();
        return String.join(
                ";",
                new TemplateValues(declared, name -> facts.getOrDefault(name, ""), forStaff)
                        .byKey()
                        .values());
    }
}
