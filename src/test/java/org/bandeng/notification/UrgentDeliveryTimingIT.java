package org.bandeng.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.notification.UrgentDeliveryIT.TEMPLATE;
import static org.bandeng.notification.UrgentDeliveryIT.awaitStatus;
import static org.bandeng.notification.UrgentDeliveryIT.put;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The case of {@link UrgentDeliveryIT} that depends on real time. */
@Isolated("An alarm races with sends that take 2.5 seconds")
@Tag(Tags.FAULTS)
class UrgentDeliveryTimingIT extends TownStories {

    @Test
    void overtakesABacklogOfSlowSends() {
        ResidentId steward = new ResidentId(Long.parseLong(idOf(livingAt("5号楼1单元101"))));
        TestResident neighbour = livingAt("5号楼1单元102");
        weChat.on(post(urlPathEqualTo(TEMPLATE))
                .withRequestBody(containing(neighbour.openId()))
                .willReturn(okJson("{}").withFixedDelay(2_500)));
        program.rows("delete from service_window where resident_id = " + idOf(neighbour));
        program.bean(NotificationService.class)
                .send(
                        List.of(new ResidentId(Long.parseLong(idOf(neighbour)))),
                        Notice.of("works-announced").with("number", 1).with("title", "停水"))
                .repeat(19)
                .blockLast();
        await().until(() -> !weChat.postsTo(TEMPLATE, neighbour.openId()).isEmpty());
        long alarm = put(OutgoingMessage.ofSystem(steward, "reply", "着火了").urgent());
        int started = weChat.postsTo(TEMPLATE, neighbour.openId()).size();

        awaitStatus(alarm, "sent");
        assertThat(weChat.postsTo(TEMPLATE, neighbour.openId())).hasSizeLessThanOrEqualTo(started + 1);
        program.rows("delete from delivery where resident_id = " + idOf(neighbour));
    }
}
