package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.notification.staff.GroupRobot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.support.ResourceBundleMessageSource;
import reactor.core.publisher.Mono;

class FaultAnnouncerTest {

    private final Group group = new Group();

    @TempDir
    Path data;

    @ParameterizedTest
    @EnumSource
    void aRestartNeitherRepeatsAFaultNorLosesItsEnd(Fault fault) {
        start().observe(fault, true, "").block();
        start().observe(fault, true, "").block();
        assertThat(group.heard).hasSize(1);

        start().observe(fault, false, "").block();
        start().observe(fault, false, "").block();

        assertThat(group.heard).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void onlyTheBeginningOfAnUrgentFaultMentionsPeople() {
        FaultAnnouncer announcer = start();

        announcer.observe(Fault.REDIS, true, "").block();
        announcer.observe(Fault.REDIS, false, "").block();
        announcer.observe(Fault.DISK, true, "800").block();

        assertThat(group.heard).map(text -> text.startsWith("@")).containsExactly(true, false, false);
        assertThat(group.heard.get(2)).contains("只剩 800 MB");
    }

    @Test
    void newsThatTheRobotRefusedIsPostedAgain() {
        FaultAnnouncer announcer = start();
        group.refuses = true;
        announcer.observe(Fault.REDIS, true, "").block();

        group.refuses = false;
        announcer.observe(Fault.REDIS, true, "").block();

        assertThat(group.heard).singleElement().asString().contains("Redis 连不上");
    }

    @Test
    void aDiskThatTakesNoMarkIsAnnouncedOnlyOnce() throws IOException {
        Files.createFile(data.resolve("faults"));
        FaultAnnouncer announcer = start();

        announcer.observe(Fault.DISK, true, "0").block();
        announcer.observe(Fault.DISK, true, "0").block();

        assertThat(group.heard).hasSize(1);
    }

    private FaultAnnouncer start() {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasename("messages");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        return new FaultAnnouncer(group, texts, data, Duration.ZERO);
    }

    private static final class Group implements GroupRobot {

        private final List<String> heard = new ArrayList<>();
        private boolean refuses;

        @Override
        public boolean isConfigured() {
            return true;
        }

        @Override
        public Mono<Void> alert(String text) {
            return inform("@" + text);
        }

        @Override
        public Mono<Void> inform(String text) {
            return refuses ? Mono.error(PostException.refused("45009")) : Mono.fromRunnable(() -> heard.add(text));
        }

        @Override
        public Mono<Void> alertAt(String url, String secret, String text) {
            return alert(text);
        }
    }
}
