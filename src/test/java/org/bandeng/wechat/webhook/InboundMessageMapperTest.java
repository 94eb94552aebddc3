package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundMessageMapperTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                    | false
            failed: user block    | true
            failed: system failed | false
            """)
    void onlyABlockedTemplateCountsAsRefused(String problem, boolean refused) {
        assertThat(content(new WeChatMessage.TemplateSendJobFinish("9", problem)))
                .isEqualTo(report(problem, refused));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0     | success | ''            | false
            43101 | refused | 43101 refused | true
            -1    | busy    | -1 busy       | false
            """)
    void aSubscriptionReportDistinguishesRefusalFromFailure(int code, String status, String problem, boolean refused) {
        assertThat(content(new WeChatMessage.SubscribeMsgSent(
                        List.of(new WeChatMessage.Sent("progress", "9", code, status)))))
                .isEqualTo(report(problem, refused));
    }

    @Test
    void onlyAScanAwaitingAReplyBecomesText() {
        assertThat(content(new WeChatMessage.ScanCode("scan", "qrcode", "3号楼", true)))
                .isEqualTo(new Content.Text("3号楼", ""));
        assertThat(content(new WeChatMessage.ScanCode("scan", "qrcode", "3号楼", false)))
                .isInstanceOf(Content.Silent.class);
    }

    @Test
    void aProfileChangeWithdrawsNoConsent() {
        assertThat(InboundMessageMapper.toInboundMessage(
                        call(new WeChatMessage.UserAuthorization(new OpenId("oWang"), false, "user_info_modified"))))
                .isEmpty();
    }

    @Test
    void aFailedVerificationGoesOnlyToStaff() {
        WeChatMessage call = call(new WeChatMessage.Verification("naming_verify_fail", "", "材料不全"));

        assertThat(InboundMessageMapper.toAccountEvent(call).orElseThrow().detail())
                .isEqualTo("材料不全");
        assertThat(InboundMessageMapper.toInboundMessage(call)).isEmpty();
    }

    private static Content report(String problem, boolean refused) {
        return new Content.DeliveryReports(List.of(new Content.DeliveryReport("9", problem, refused)));
    }

    private static Content content(WeChatMessage.Body body) {
        return InboundMessageMapper.toInboundMessage(call(body)).orElseThrow().content();
    }

    private static WeChatMessage call(WeChatMessage.Body body) {
        return new WeChatMessage(new OpenId("oWang"), "gh_1", "1", Instant.EPOCH, body);
    }
}
