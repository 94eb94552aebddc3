package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.Repair;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepairLinksTest {

    private static final NotificationTexts TEXTS = ForcedReadings.RELEASE.notices();

    @ParameterizedTest
    @CsvSource({
        "false, true, 改地点 · 今天就要 · 不是这类事",
        "true, true, 改地点 · 不是这类事",
        "false, false, 今天就要 · 不是这类事",
        "true, false, 不是这类事"
    })
    void aReceiptOffersOnlyWhatFits(boolean forToday, boolean hasPlace, String line) {
        assertThat(Repair.line(TEXTS, forToday, hasPlace)).isEqualTo(line);
    }

    @Test
    void eachRepairBecomesALinkWithItsTicket() {
        assertThat(RepairLinks.addTo("登记好了，编号 1013。\n改地点 · 不是这类事", TEXTS))
                .isEqualTo("登记好了，编号 1013。\n"
                        + "<a href=\"weixin://bizmsgmenu?msgmenucontent=改地点&msgmenuid=1013\">改地点</a> · "
                        + "<a href=\"weixin://bizmsgmenu?msgmenucontent=不是这类事&msgmenuid=1013\">不是这类事</a>");
    }

    @Test
    void aReceiptOfTwoTicketsNamesNeither() {
        assertThat(RepairLinks.addTo("编号 1013，编号 1021\n改地点", TEXTS)).contains("msgmenuid=0\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"您说：改地点", "改地点 · \"><b>", "改地点 · ", "", "好的\n\n再见"})
    void otherLinesStayText(String text) {
        assertThat(RepairLinks.addTo(text, TEXTS)).isEqualTo(text);
    }

    @Test
    void linksThatWouldBeCutAreLeftOut() {
        String almostFull = "灯".repeat(650) + "\n改地点 · 今天就要 · 不是这类事";

        assertThat(RepairLinks.addTo(almostFull, TEXTS)).isEqualTo(almostFull);
    }
}
