package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages compute some message keys from a setting or from their address. */
@Tag(Tags.SLOW)
class PageTextsIT {

    @Test
    void unusualRetentionPeriodsHaveWords() throws Exception {
        try (TestProgram program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments("--bandeng.retention.conversations=0", "--bandeng.audit.kept=12h"))) {
            assertThat(page(program, "/inbox/rules").select("#retention").text())
                    .contains("语音 一直留着", "审计 一直留着", "不到 1 天的期限");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"account", "account/second-factor", "qr", "staff", "wechat"})
    void anUnknownResultInTheAddressIsIgnored(String path) throws Exception {
        assertThat(page(TestEnvironment.program(), "/inbox/" + path + "?said=mistyped")
                        .expectFirst("main")
                        .text())
                .doesNotContain("mistyped");
    }

    private static Document page(TestProgram program, String path) throws Exception {
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        HttpResponse<String> answer = clerk.get(path);
        assertThat(answer.statusCode()).isEqualTo(200);
        return Jsoup.parse(answer.body());
    }
}
