package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalTime;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ConfiguredBroadcastHoursTest {

    @ParameterizedTest
    @CsvSource({
        "bandeng.wechat.app-id, wx1, 07:59, false",
        "bandeng.wechat.app-id, wx1, 08:00, true",
        "bandeng.wechat.app-id, wx1, 21:00, false",
        "bandeng.wechat.app-id, '', 23:00, true",
        "bandeng.conversation.broadcast-until, 22:00, 21:30, true",
        "bandeng.conversation.broadcast-until, 22:00, 23:00, false",
        "bandeng.conversation.broadcast-from, 09:00, 08:30, false"
    })
    void onlyAPlainSandboxBroadcastsAtNight(String setting, String value, LocalTime time, boolean allowed) {
        Map<String, String> settings = Map.of(setting, value);
        ConversationProperties properties = new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("bandeng.conversation", ConversationProperties.class);

        assertThat(new ConfiguredBroadcastHours(properties, name -> settings.getOrDefault(name, ""))
                        .allowsBroadcastAt(time))
                .isEqualTo(allowed);
    }
}
