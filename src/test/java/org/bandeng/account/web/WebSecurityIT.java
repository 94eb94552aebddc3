package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;

/** Security headers, cookies and sessions protect pages from other sites and from later users of the browser. */
@Tag(Tags.SLOW)
class WebSecurityIT {

    private final TestProgram program = TestEnvironment.program();
    private final HttpClient browser = HttpClient.newHttpClient();

    @Test
    void everyPageHasTheSecurityHeaders() throws Exception {
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);

        for (String path : List.of("/login", "/inbox", "/inbox/nothing", "/r/t/nonsense", "/assets/bandeng.css")) {
            HttpHeaders headers = clerk.get(path).headers();
            assertThat(headers.firstValue("x-content-type-options")).as(path).hasValue("nosniff");
            assertThat(headers.firstValue("x-frame-options")).as(path).hasValue("DENY");
            assertThat(headers.firstValue("referrer-policy")).as(path).hasValue("same-origin");
            assertThat(headers.firstValue("content-security-policy").orElse(""))
                    .as(path)
                    .contains("default-src 'none'");
        }
        assertThat(clerk.get("/inbox").headers().firstValue("cache-control").orElse(""))
                .contains("no-store");
        assertThat(byHttps("/login", "", "").headers().firstValue("strict-transport-security"))
                .isPresent();
    }

    @Test
    void theSessionCookieIsForThisHostAlone() throws Exception {
        String http = sessionCookie(new Clerk(program).get("/login"));
        String https = sessionCookie(byHttps("/login", "", ""));

        assertThat(http.toLowerCase(Locale.ROOT))
                .startsWith("session=")
                .contains("path=/;", "httponly", "samesite=lax")
                .doesNotContain("secure");
        assertThat(https).startsWith("__Host-SESSION=");
        assertThat(https.toLowerCase(Locale.ROOT))
                .contains("path=/;", "httponly", "samesite=lax", "secure")
                .doesNotContain("domain=");
    }

    @Test
    void aSessionLastsMinutesUntilSomebodyLogsIn() throws Exception {
        assertThat(life(new Clerk(program).get("/login"))).isLessThanOrEqualTo(Duration.ofMinutes(15));
        assertThat(life(new Clerk(program).get("/inbox"))).isLessThanOrEqualTo(Duration.ofMinutes(15));
        assertThat(life(new Clerk(program).logIn("admin", Staff.PASSWORD))).isGreaterThan(Duration.ofHours(11));
    }

    @Test
    void aLoginPageThatWasOpenForTooLongIsShownOnceMore() throws Exception {
        Clerk late = new Clerk(program);

        assertThat(late.postForm("/login", "username=admin&password=any")
                        .headers()
                        .firstValue("location"))
                .hasValue("/login?expired");
        assertThat(late.get("/login?expired").body()).contains("登录页开得太久了");
    }

    @Test
    void logoutClearsTheBrowsersData() throws Exception {
        HttpResponse<String> login = byHttps("/login", "", "");
        String cookie = sessionCookie(login).replaceFirst(";.*", "");
        String token =
                Jsoup.parse(login.body()).selectFirst("input[name=_csrf]").val();

        HttpResponse<String> logout =
                byHttps("/logout", cookie, "_csrf=" + URLEncoder.encode(token, StandardCharsets.UTF_8));

        HttpHeaders headers = logout.headers();
        assertThat(logout.statusCode())
                .as(logout.toString() + headers + logout.body())
                .isEqualTo(302);
        assertThat(headers.firstValue("location")).hasValue("/login?logout");
        assertThat(headers.firstValue("clear-site-data").orElse("")).contains("\"cache\"", "\"storage\"");
        assertThat(sessions(cookie)).isEmpty();
    }

    @Test
    @ExtendWith(ConsoleCapture.class)
    void aLineBreakForgesNoLineOfTheLog(ConsoleCapture.Output console) {
        LoggerFactory.getLogger(WebSecurityIT.class).info("typed: {}", "x\n2026-01-01T00:00:00.000+08:00  INFO forged");

        assertThat(console.all()).contains("typed: x\n 2026-01-01");
    }

    /** Sends a request as a local HTTPS proxy forwards it; posts the form, if any. */
    private HttpResponse<String> byHttps(String path, String cookie, String form) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(program.address() + path))
                .header("Accept", "text/html")
                .header("X-Forwarded-Proto", "https");
        if (!cookie.isEmpty()) {
            request.header("Cookie", cookie);
        }
        if (!form.isEmpty()) {
            request.header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form));
        }
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String sessionCookie(HttpResponse<String> answer) {
        return answer.headers().allValues("set-cookie").stream()
                .filter(cookie -> cookie.contains("SESSION="))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the time to live of the session that the response created. */
    private Duration life(HttpResponse<String> answer) {
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        return redis.getExpire(sessions(sessionCookie(answer)).get(0)).block();
    }

    private List<String> sessions(String cookie) {
        String id = cookie.replaceFirst("[^=]*=([^;]*).*", "$1");
        return program.bean(ReactiveStringRedisTemplate.class)
                .keys("*:sessions:" + id)
                .collectList()
                .block();
    }
}
