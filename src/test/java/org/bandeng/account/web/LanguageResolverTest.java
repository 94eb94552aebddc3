package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpCookie;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;

class LanguageResolverTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /login                    | en-US,zh;q=0.8       | '' | en
            /inbox/tickets/1013       | de                   | '' | en
            /simulator                | zh;q=0,fr            | '' | en
            /inbox                    | ''                   | '' | zh_CN
            /inbox                    | *                    | '' | zh_CN
            /inbox                    | not a language       | '' | zh_CN
            /inbox                    | -                    | '' | zh_CN
            /inbox                    | de,en;q=0.5,zh-TW    | '' | zh_CN
            /inbox                    | en                   | zh | zh_CN
            /inbox                    | zh-CN                | en | en
            /r/me                     | en                   | '' | zh_CN
            /api/v1/tickets           | en                   | '' | zh_CN
            /inbox/topics/1/minutes   | en                   | '' | zh_CN
            /inbox/figures/month.docx | en                   | '' | zh_CN
            /inbox/tickets.csv        | en                   | '' | zh_CN
            /inbox/tickets.csv        | zh-CN                | en | en
            """)
    void onlyScreensWithoutAChoiceFollowTheBrowser(String path, String accepted, String chosen, String expected) {
        var request = MockServerHttpRequest.get(path).header("Accept-Language", accepted);
        if (!chosen.isEmpty()) {
            request.cookie(new HttpCookie("language", chosen));
        }

        var resolved = new LanguageResolver().resolveLocaleContext(MockServerWebExchange.from(request));

        assertThat(resolved.getLocale()).hasToString(expected);
    }
}
