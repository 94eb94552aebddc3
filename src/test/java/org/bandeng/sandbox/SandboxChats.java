package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;

/** Writes and reads on the sandbox's phones. */
record SandboxChats(TestProgram program) {

    Phone newPhone() {
        Phone phone = program.bean(Phones.class)
                .find("oSandbox" + RandomCodes.hex(10))
                .orElseThrow();
        phone.setFollowing(true);
        return phone;
    }

    /** Returns what the phone showed meanwhile. */
    String says(Phone phone, String words) {
        int before = phone.lines().size();
        phone.renewQuota(Phone.Interaction.WROTE, TestTime.now());
        program.bean(WebhookClient.class)
                .sendMessage(phone, "text", Map.of("Content", words))
                .block();
        return shown(phone, before);
    }

    /** Returns all that the phone shows, once that has these words. */
    static String hears(Phone phone, String words) {
        await().untilAsserted(() -> assertThat(shown(phone, 0)).contains(words));
        return shown(phone, 0);
    }

    static String shown(Phone phone, int from) {
        return phone.lines().stream().skip(from).map(Phone.Line::text).collect(Collectors.joining("\n"));
    }
}
