package org.bandeng.inbox;

import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.util.HashMap;
import java.util.Map;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.web.reactive.function.client.WebClient;

/** Tests what the robot posts. No store is running. */
class WebhookGroupRobotTest {

    private static final String PATH = "/send?key=K";

    @RegisterExtension
    static final WireMockExtension GROUP = WireMockExtension.newInstance()
            .options(wireMockConfig().dynamicPort().bindAddress("127.0.0.1"))
            .build();

    @BeforeEach
    void theRobotTakesEverything() {
        GROUP.stubFor(post(PATH).willReturn(okJson("{\"errcode\":0}")));
    }

    @Test
    void mentionsEverybodyByDefault() {
        robot(Map.of()).alert("有急事").block();

        assertPosted("""
                {"msgtype": "text",
                 "text": {"content": "【板凳】有急事", "mentioned_list": ["@all"], "mentioned_mobile_list": []},
                 "at": {"isAtAll": true, "atUserIds": [], "atMobiles": []}}""");
    }

    @Test
    void mentionsPeopleByMobileOrUserId() {
        robot(Map.of("mention", "13900001111, wangfang")).alert("【板凳】有急事").block();

        assertPosted("""
                {"msgtype": "text",
                 "text": {"content": "【板凳】有急事", "mentioned_list": ["wangfang"], "mentioned_mobile_list": ["13900001111"]},
                 "at": {"isAtAll": false, "atUserIds": ["wangfang"], "atMobiles": ["13900001111"]}}""");
    }

    @Test
    void anEmptySettingMentionsNobody() {
        robot(Map.of("mention", "")).alert("有急事").block();

        assertPosted("""
                {"msgtype": "text",
                 "text": {"content": "【板凳】有急事", "mentioned_list": [], "mentioned_mobile_list": []},
                 "at": {"isAtAll": false, "atUserIds": [], "atMobiles": []}}""");
    }

    @Test
    void shortensALongTextBetweenCharacters() {
        robot(Map.of()).alert("火" + "🔥".repeat(600)).block();

        GROUP.verify(postRequestedFor(urlEqualTo(PATH))
                .withRequestBody(matchingJsonPath("$.text.content", WireMock.equalTo("【板凳】火" + "🔥".repeat(508)))));
    }

    @Test
    void aRefusalIsAnError() {
        GROUP.stubFor(post(PATH).willReturn(okJson("{\"errcode\":45009,\"errmsg\":\"api freq out of limit\"}")));

        assertThatThrownBy(() -> robot(Map.of()).alert("有急事").block()).hasMessageContaining("45009");
    }

    @Test
    void newsThatCanWaitMentionsNobody() {
        robot(Map.of()).inform("好了").block();

        assertPosted("""
                {"msgtype": "text",
                 "text": {"content": "【板凳】好了", "mentioned_list": [], "mentioned_mobile_list": []},
                 "at": {"isAtAll": false, "atUserIds": [], "atMobiles": []}}""");
    }

    @Test
    void anAnswerOfSomethingElseThanARobotIsAnErrorWithoutTheKey() {
        GROUP.stubFor(post(PATH).willReturn(okJson("{\"code\":19002,\"msg\":\"params error\"}")));

        assertThatThrownBy(() -> robot(Map.of()).alert("有急事").block())
                .hasMessageContaining("no robot answered")
                .hasMessageNotContaining("key=");
    }

    @Test
    void withoutAnAddressNothingIsPosted() {
        GroupRobot robot = robot(Map.of("url", ""));

        robot.alert("有急事").block();

        assertThat(robot.isConfigured()).isFalse();
        assertThat(GROUP.getAllServeEvents()).isEmpty();
    }

    private static void assertPosted(String json) {
        GROUP.verify(1, postRequestedFor(urlEqualTo(PATH)).withRequestBody(equalToJson(json)));
    }

    private static GroupRobot robot(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>(Map.of("robot.url", "http://127.0.0.1:" + GROUP.getPort() + PATH));
        changes.forEach((name, value) -> settings.put("robot." + name, value));
        RobotProperties properties =
                new Binder(new MapConfigurationPropertySource(settings)).bindOrCreate("robot", RobotProperties.class);
        return new WebhookGroupRobot(
                properties, name -> "", mock(RobotStatus.class), WebClient.builder(), TestTime.CLOCK);
    }
}
