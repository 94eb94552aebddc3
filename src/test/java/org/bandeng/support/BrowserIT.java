package org.bandeng.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The tests of pages expect no findings, so they would not notice a check that finds nothing. */
class BrowserIT {

    @Test
    void theAccessibilityCheckFindsAButtonWithoutAName() {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            browser.go("data:text/html,<button id=mute></button>");

            assertThat(browser.accessibility())
                    .filteredOn("id", "button-name")
                    .singleElement()
                    .satisfies(rule -> {
                        assertThat(rule.getImpact()).isEqualTo("critical");
                        assertThat(rule.getNodes().get(0).getHtml()).contains("mute");
                    });
        }
    }

    @Test
    void seriousViolationsLeaveOutTheLesserOnes() {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            browser.go("data:text/html,<html lang=en><title>t</title><button></button>");

            assertThat(browser.accessibility()).extracting("id").contains("button-name", "landmark-one-main");
            assertThat(browser.seriousViolations()).extracting("id").containsExactly("button-name");
        }
    }

    @Test
    void aPageThatIsTooWideIsNoticedAfterAResize() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(
                    "data:text/html,<!doctype html><meta name=viewport content=width=device-width><body style=margin:0><p style=width:500px>x");

            assertThat(browser.overflow()).isZero();
            assertThat(browser.resize(Browser.PHONE).overflow()).isGreaterThan(100);
        }
    }

    @Test
    void nothingIsLeftForTheNextTest() {
        String login = TestEnvironment.program().address() + "/login";
        try (Browser first = Browser.open(Browser.DESKTOP)) {
            first.go(login)
                    .script(
                            "localStorage.left = sessionStorage.left = 'over'; document.cookie = 'left=over'; console.error('left over')");
        }

        try (Browser next = Browser.open(Browser.DESKTOP)) {
            assertThat(next.go(login).script("return localStorage.left ?? sessionStorage.left ?? document.cookie"))
                    .asString()
                    .doesNotContain("over");
            assertThat(next.complaints()).isEmpty();
        }
    }
}
