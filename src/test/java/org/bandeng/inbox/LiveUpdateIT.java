package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Browser;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** A page updates itself while a clerk works on it, and disturbs nothing that the clerk is doing. */
@Tag(Tags.BROWSER)
class LiveUpdateIT {

    /** Puts something into every field of the page, as a person would: with the events that follow. */
    private static final String FILL_IN = """
            const photo = new DataTransfer();
            photo.items.add(new File(['photo'], 'photo.jpg'));
            document.querySelectorAll('details').forEach(part => { part.open = true; });
            window.fields = [...document.querySelectorAll('main :is(input, select, textarea):not([type=hidden])')];
            fields.forEach(field => {
              switch (field.type) {
                case 'checkbox': case 'radio': field.click(); return;
                case 'file': field.files = photo.files; break;
                case 'select-one': field.selectedIndex = field.options.length - 1; break;
                case 'date': field.value = '2030-01-31'; break;
                case 'search': return; // It would change the queue.
                default: field.value = '写到一半';
              }
              field.dispatchEvent(new Event('input', { bubbles: true }));
            });""";

    private static final String WHAT_STANDS_IN_THE_FIELDS = """
            return fields.map(field =>
                [field.form?.action, field.name, field.isConnected ? field.value : 'is gone', field.checked].join(' ')).join('\\n')""";

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);
    private final Staff wangFang = Staff.wangFang(program);
    private TicketNumber number;
    private long resident;
    private Browser desk;

    @BeforeEach
    void aClerkIsAtWork() {
        TestEnvironment.weChat().works();
        number = auntLi.reports("12号楼1单元楼道灯坏了");
        resident = (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'");
        wangFang.does(TicketAction.ACCEPT, number, "");
        desk = Browser.open(Browser.DESKTOP);
        desk.go(program.address() + "/inbox?text=" + number);
        desk.logIn("admin");
        desk.awaitWords("#rows", number.toString());
    }

    @AfterEach
    void theClerkGoesHome() {
        desk.close();
    }

    private void opens(String page) {
        desk.go(program.address()
                + page.replace("{number}", number.toString()).replace("{resident}", String.valueOf(resident)));
    }

    /** A colleague starts work on the ticket, which updates the list, the ticket and the conversation. */
    private void aColleagueStarts() {
        wangFang.does(TicketAction.START, number, "");
        program.bean(ChangeFeed.class).publish(new ResidentId(resident)).block();
    }

    @ParameterizedTest
    @CsvSource({
        "/inbox?text={number},        #rows,   处理中",
        "/inbox/tickets/{number},     #panel,  处理中",
        "/inbox/residents/{resident}, #thread, 正在处理"
    })
    void aLiveUpdateKeepsAllFormValues(String page, String part, String news) {
        opens(page);
        desk.find("#rows");
        desk.script(FILL_IN);
        Object before = desk.script(WHAT_STANDS_IN_THE_FIELDS);

        aColleagueStarts();
        desk.awaitWords(part, news);

        assertThat(before).asString().contains("写到一半", "true");
        assertThat(desk.script(WHAT_STANDS_IN_THE_FIELDS)).isEqualTo(before);
    }

    @Test
    void aChangeIsShownAlthoughTheStreamOpensLate() {
        desk.holdingBack("*/inbox/live*", () -> {
            opens("/inbox/tickets/{number}");
            Duration age = Duration.ofMillis((long) desk.script("return Math.ceil(performance.now()) + 200"));
            aColleagueStarts();
            await("the change arrives")
                    .until(() -> program.bean(ChangeFeed.class).changedWithin(age));
            await("the change is older than the page said it was")
                    .until(() -> !program.bean(ChangeFeed.class).changedWithin(age));
        });

        desk.awaitWords("#panel", "处理中");
    }

    @Test
    void aLiveUpdateKeepsTheFocusAndCursorPosition() {
        opens("/inbox/tickets/{number}");
        desk.press("内部备注");
        desk.type("#note", "ring first" + Keys.HOME);

        aColleagueStarts();
        desk.awaitWords("#panel", "处理中");
        desk.keys("r: ");

        assertThat(desk.find("#note").getDomProperty("value")).isEqualTo("r: ring first");
        assertThat((String) desk.script("return reply.value"))
                .as("r is also the key that leads here")
                .isEmpty();
    }

    @Test
    void aNoteIsSavedAlthoughTheTicketHasChanged() {
        opens("/inbox/tickets/{number}");
        desk.press("内部备注");
        desk.type("#note", "先打电话");

        aColleagueStarts();
        desk.awaitWords("#panel", "处理中");
        desk.click("#note-form button");

        desk.awaitWords(".history-private", "先打电话");
    }

    @Test
    void aLiveUpdateKeepsTheScrollPosition() {
        wangFang.writes(number, "师傅在路上。\n".repeat(60));
        opens("/inbox/tickets/{number}");
        await("the clerk scrolls up")
                .until(() -> desk.script("thread.scrollTop = 0; return thread.dataset.bottom"), "left"::equals);

        aColleagueStarts();
        desk.awaitWords("#thread", "正在处理");

        assertThat(desk.script("return thread.scrollTop")).isEqualTo(0L);
    }
}
