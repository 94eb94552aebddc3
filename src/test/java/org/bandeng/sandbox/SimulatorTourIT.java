package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A visitor with an English browser plays all three people in one window. */
@Tag(Tags.BROWSER)
class SimulatorTourIT {

    private final TestProgram program = TestEnvironment.sandbox();
    private final Browser browser = Browser.open(Browser.DESKTOP).prefer("en-US");

    @AfterEach
    void close() {
        browser.close();
    }

    @Test
    void aLampIsReportedAndRepairedByTapping() {
        SandboxChats chats = new SandboxChats(program);
        assertThat(chats.says(chats.newPhone(), "东门的路灯不亮了")).contains("登记好了");

        String number = reportTwice();
        repair(number);
        browser.press("Resident");
        assertThat(browser.awaitWords("#chat", "repaired and tested")).doesNotContain("楼道灯不亮了", "派给您");
        checkBothLanguages();
        readTheInbox(number);

        assertThat(browser.complaints()).isEmpty();
    }

    private String reportTwice() {
        browser.go(program.address() + "/simulator").press("The stairwell lamp is broken");
        String number =
                TestResident.numberIn(browser.awaitWords("#chat", "登记好了")).toString();
        browser.press("Neighbour");
        browser.press("The same stairwell lamp is out");
        browser.awaitWords("#chat", "您的邻居已经报过了");
        browser.press("Yes, keep me informed too");
        browser.awaitWords("#chat", number);
        return number;
    }

    private void repair(String number) {
        browser.press("Repairer");
        browser.press("My jobs");
        assertThat(browser.awaitWords("#chat", "您手上要办的")).contains("东门", number);
        browser.press("Accept the job");
        browser.awaitWords("#chat", "接单了，编号 " + number);
        browser.photograph("simulator-repairer");
        browser.press("Done: repaired and tested");
        browser.awaitWords("#chat", "编号 " + number + " 办结了");
    }

    private void checkBothLanguages() {
        browser.press("What the bot thinks");
        browser.awaitWords("#trace", "Lighting");
        checkAccessibility("simulator-english");
        browser.follow("中文");
        assertThat(browser.awaitWords("#sentences", "居住证怎么办")).doesNotContain("Any news?");
        browser.script("document.documentElement.dataset.bsTheme = 'dark'");
        checkAccessibility("simulator-chinese-dark");
        browser.follow("English");
    }

    private void checkAccessibility(String name) {
        browser.resize(Browser.PHONE).photograph(name + "-phone");
        browser.script("document.getAnimations().forEach(transition => transition.finish())");
        assertThat(browser.overflow()).isZero();
        assertThat(browser.accessibility()).isEmpty();
        browser.resize(Browser.DESKTOP).photograph(name);
        assertThat(browser.accessibility()).isEmpty();
    }

    private void readTheInbox(String number) {
        browser.go(program.address() + "/inbox").logIn("admin");
        browser.go(program.address() + "/inbox/tickets/" + number).awaitWords(".panel-what", "Lighting");
        browser.awaitWords("#entries", "Lighting");
        browser.photograph("inbox-english");
        browser.go(program.address() + "/inbox/figures#categories").awaitWords("#categories", "Lighting");
        browser.go(program.address() + "/inbox/figures/month?of=2026-11-24").awaitWords("body", "Lighting");
    }
}
