package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Channel;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.Priority;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageTemplatesTest {

    private static final DeliveryRoute ROUTE = new DeliveryRoute(Channel.TEMPLATE, "progress-id");
    private static final Map<String, String> FACTS = Map.of("ticket.number", "1010", "page", "https://example.org/r");

    @TempDir
    private Path folder;

    @Test
    void buildsTheBodyThatWeChatDocuments() throws IOException {
        assertThat(templateFor("resolved").fill(resolved(FACTS), ROUTE).templateBody("m7"))
                .isEqualTo(Map.of(
                        "touser",
                        "o-zhang",
                        "template_id",
                        "progress-id",
                        "url",
                        "https://example.org/r",
                        "client_msg_id",
                        "m7",
                        "data",
                        Map.of("number1", Map.of("value", "1010"))));
    }

    @Test
    void aSubscriptionCallsItsLinkPage() throws IOException {
        assertThat(templateFor("resolved").fill(resolved(FACTS), ROUTE).subscribeBody())
                .containsEntry("page", "https://example.org/r")
                .doesNotContainKeys("url", "client_msg_id");
    }

    @Test
    void omitsTheLinkWithoutAPage() throws IOException {
        assertThat(templateFor("resolved")
                        .fill(resolved(Map.of("ticket.number", "1010")), ROUTE)
                        .templateBody("m7"))
                .doesNotContainKey("url");
    }

    @Test
    void aMissingFactMakesTheTemplateUnfit() {
        assertThatThrownBy(() -> templateFor("resolved").fill(resolved(Map.of()), ROUTE))
                .isInstanceOf(TemplateField.UnfitException.class)
                .hasMessageContaining("number1");
    }

    @Test
    void refusesATemplateReassignedToAnotherNotice() {
        assertThatThrownBy(() -> templateFor("accepted").fill(resolved(FACTS), ROUTE))
                .isInstanceOf(TemplateField.UnfitException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            care-visit | visit-asked
            care-silent | visit-call
            """)
    void oldNoticeNamesSurviveAnUpgrade(String old, String current) throws IOException {
        assertThat(templateFor(old).routesFor(current)).containsExactly(ROUTE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            work-offered | work-today    | true
            work-offered | work-reminder | false
            work-offered | work-voice    | false
            progress     | relocated     | true
            progress     | resolved      | false
            """)
    void aLaterNoticeBorrowsATemplate(String listed, String notice, boolean borrows) throws IOException {
        assertThat(templateFor(listed).routesFor(notice).contains(ROUTE)).isEqualTo(borrows);
    }

    private MessageTemplates templateFor(String notice) throws IOException {
        Files.writeString(folder.resolve("templates.yaml"), """
                progress:
                  template: progress-id
                  channel: template
                  for: [%s]
                  fields: { number1: "{ticket.number}" }
                """.formatted(notice));
        return new MessageTemplates(folder, false);
    }

    private static PendingMessage resolved(Map<String, String> facts) {
        return new PendingMessage(
                7,
                new ResidentId(1),
                new OpenId("o-zhang"),
                "resolved",
                facts,
                "修好了",
                Map.of(),
                null,
                false,
                false,
                "",
                1,
                Priority.NORMAL,
                false,
                false,
                false);
    }
}
