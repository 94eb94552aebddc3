package org.bandeng.support;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okForContentType;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The tests of pages expect no findings, so they would not notice a check that finds nothing. */
@Tag(Tags.BROWSER)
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

    @ParameterizedTest
    @ValueSource(strings = {"a", "form button", "[hx-get]", "[onclick]"})
    void aClickWaitsForItsSlowAnswer(String clicked) throws IOException {
        FakeWeChat server = TestEnvironment.weChat();
        String htmx = new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/resources/webjars/htmx.org/*/dist/htmx.min.js")[0]
                        .getContentAsString(StandardCharsets.UTF_8);
        server.on(get("/htmx.js").willReturn(okForContentType("text/javascript", htmx)));
        server.on(get("/page").willReturn(okForContentType("text/html", """
                <script src=/htmx.js></script><a href=/slow>link</a><form action=/slow><button>form</button></form>
                <button hx-get=/slow>htmx</button>
                <button onclick="fetch('/slow').then(answer => answer.text()).then(text => this.append(text))">fetch</button>""")));
        server.on(get(urlPathEqualTo("/slow"))
                .willReturn(okForContentType("text/html", "arrived").withFixedDelay(500)));

        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(server.address() + "/page").click(clicked);

            assertThat(browser.text("body")).contains("arrived");
        }
    }

    @Test
    void aMissingElementIsNoEmptyText() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go("data:text/html,<p>").script("setTimeout(() => document.body.innerHTML = '<main>late', 500)");

            assertThat(browser.text("main")).isEqualTo("late");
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
