package org.bandeng.interpreter.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkCommandReaderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            办结 1013 换了灯泡 | 1013 | 换了灯泡
            办结 1013 3楼的灯换了 | 1013 | 3楼的灯换了
            办结 1013楼道灯已换 | 1013 | 楼道灯已换
            办结1013单元门修好了 | 1013 | 单元门修好了
            办结 1013天花板补好了 | 1013 | 天花板补好了
            办结 1013室外的灯换了 | 1013 | 室外的灯换了
            办结 1013号，换了灯泡 | 1013 | 换了灯泡
            办结 1013号单元门修好了 | 1013 | 单元门修好了
            接单 1013号工单 | 1013 | ''
            办结 1013.换了灯泡 | 1013 | 换了灯泡
            办结 1013-3楼的灯换了 | 1013 | 3楼的灯换了
            办结。1013。换了灯泡 | 1013 | 换了灯泡
            办结 #1013 换了灯泡 | 1013 | 换了灯泡
            办结 单号1013 换了灯泡 | 1013 | 换了灯泡
            办结　１０１３　换了灯泡 | １０１３ | 换了灯泡
            办结 1014楼道灯已换 | 1014 | 楼道灯已换
            办结 101 换了灯泡 | 101 | 换了灯泡
            """)
    void separatesTheTicketNumberFromTheNote(String said, String number, String note) {
        Matcher command = command(said);
        assertThat(command.group("number")).isEqualTo(number);
        assertThat(command.group("told")).isEqualTo(note);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"12号楼的灯换了", "15天后到货", "12.5米的管子", "1013室的灯换了", "1200元已付", "1200.50元已付", "2026年再修", "2026-12-25到货"
            })
    void addressesAmountsAndDatesStayInTheNote(String note) {
        assertThat(command("办结 " + note).group("words")).isEqualTo(note);
    }

    private static Matcher command(String said) {
        Matcher command = WorkCommandReader.COMMAND.matcher(said);
        assertThat(command.matches()).as(said).isTrue();
        return command;
    }
}
