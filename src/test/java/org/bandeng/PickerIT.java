package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Ticket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The pickers' search and keys, in a real browser. */
@Tag(Tags.BROWSER)
class PickerIT extends CompanyStories {
    private static final String LIST = "#picker-list";
    private static final String PERSON = "#new-leave [role=combobox]";

    private Browser desk;

    @BeforeEach
    void logIn() {
        desk = Browser.open(Browser.DESKTOP);
        desk.go(program.address() + "/inbox").logIn("feng");
    }

    @AfterEach
    void close() {
        try (Browser used = desk) {
            assertThat(used.complaints()).isEmpty();
        }
    }

    @Test
    void enterDispatchesToTheColleagueWhoWasFound() {
        Ticket ticket = reports(livingAt("石油北苑3号楼2单元501"), "3号楼2单元楼道灯坏了");
        desk.go(program.address() + path(ticket) + "#more-dispatch");

        desk.type("#dispatch-to", "长庆 保安" + Keys.ENTER);
        await().until(() -> "张保安".equals(valueOf("#dispatch-to")));
        desk.keys(Keys.ENTER.toString());

        await().until(() -> id("张保安").equals(ticket(ticket.number()).assignee()));
    }

    @Test
    void arrowsChooseAPlaceAndEscapeKeepsTheText() {
        desk.resize(Browser.PHONE).go(program.address() + "/inbox/report");

        desk.type("#place", "金水3栋" + Keys.ARROW_DOWN + Keys.ARROW_DOWN);
        desk.awaitWords(LIST + " .is-active", "金水湾3号楼1单元");
        assertThat(desk.seriousViolations()).isEmpty();
        assertThat(desk.overflow()).isZero();
        desk.keys(Keys.ENTER.toString());
        await().until(() -> "金水湾3号楼1单元".equals(valueOf("#place")));

        desk.keys("501");
        desk.find(LIST);
        desk.keys(Keys.ESCAPE.toString());
        assertThat(desk.script("return [document.activeElement.value, document.activeElement.ariaExpanded].join()"))
                .isEqualTo("金水湾3号楼1单元501,false");
    }

    @Test
    void theEnterOfAnInputMethodChoosesNothing() {
        desk.go(program.address() + "/inbox/leave");
        desk.fill(PERSON, "");
        desk.type(PERSON, "电工");
        desk.awaitWords(LIST + " .is-active", "朱电工");

        desk.script(
                "arguments[0].dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', isComposing: true, bubbles: true }))",
                desk.find(PERSON));

        assertThat(valueOf(PERSON)).isEqualTo("电工");
        assertThat(desk.script("return arguments[0].validity.valid", desk.find(PERSON)))
                .isEqualTo(false);
    }

    @Test
    void aRejectedFormKeepsTheChosenName() {
        desk.go(program.address() + "/inbox/leave");
        desk.pick(PERSON, "朱电工");
        desk.script("document.querySelector('#new-leave').noValidate = true");

        desk.click("#new-leave button");

        assertThat(desk.address()).contains("problem=");
        assertThat(valueOf(PERSON)).isEqualTo("朱电工");
        assertThat(valueOf("#new-leave [name=person]")).isEqualTo(staffId("朱电工"));
    }

    @Test
    void aCommunityAddsItsEstatesAndOneIsTakenOutAgain() {
        desk.go(program.address() + "/inbox/announcements");

        desk.type("[data-name=places] [role=combobox]", "石油社区" + Keys.ENTER);
        desk.awaitWords(".picker-chips", "家属院");
        desk.pick("[data-name=places] [role=combobox]", "金水湾2号楼");
        assertThat(desk.seriousViolations()).isEmpty();
        desk.keys(Keys.ESCAPE.toString());
        desk.click(".picker-chips input");

        assertThat(desk.text(".picker-chips label:has([name=places]:checked)")).isEqualTo("家属院\n金水湾2号楼");
    }

    @Test
    void aPlaceThatIsTypedAndNotChosenStopsTheForm() {
        String field = "[data-name=places] [role=combobox]";
        desk.go(program.address() + "/inbox/announcements");

        desk.type(field, "3号楼" + Keys.TAB);

        assertThat(valueOf(field)).isEqualTo("3号楼");
        assertThat(desk.script("return arguments[0].validity.valid", desk.find(field)))
                .isEqualTo(false);
    }

    private Object valueOf(String css) {
        return desk.script("return document.querySelector(arguments[0]).value", css);
    }
}
