package org.bandeng.notification.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.support.MutableClock;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** A broadcast to a large community uses few SQL statements and reaches each resident once, even after a failure. */
@Tag(Tags.SLOW)
class BroadcastJobIT {

    private static final long RESIDENTS = 5000;
    private static final int FEW = 40;
    private static final Path DATA = PreparedData.directory();
    private static final MutableClock CLOCK = new MutableClock(Instant.parse("2026-11-23T12:00:00Z"));

    private static TestProgram program;

    static class Time {
        @Bean
        @Primary
        MutableClock movableClock() {
            return CLOCK;
        }
    }

    /** No job runs by itself, and PostgreSQL logs every statement. */
    @BeforeAll
    static void start() throws IOException {
        Files.writeString(
                DATA.resolve("postgresql/data/postgresql.conf"), "log_statement = all\n", StandardOpenOption.APPEND);
        program = TestProgram.start(
                DATA,
                List.of(Time.class),
                TestEnvironment.arguments("--bandeng.job-interval=1h", "--bandeng.conversation.broadcast-until=21:00"));
        program.bean(OutboxRelay.class).stop();

        program.rows("""
                insert into resident (open_id, account, followed, erased_at)
                select 'oMany' || n, 'gh', n <> 0, case when n = -1 then now() end from generate_series(-1, %d) n returning id""".formatted(RESIDENTS));
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @BeforeEach
    void aNewDayBegins() {
        CLOCK.becomes(LocalDate.now(CLOCK).plusDays(1) + "T12:00");
    }

    private static void asks(String question) {
        program.bean(NotificationService.class)
                .broadcast(null, List.of(), Notice.of("topic-open").with("title", question))
                .block();
    }

    private static long statements() throws IOException {
        try (Stream<String> log = Files.lines(DATA.resolve("postgresql/postgresql.log"))) {
            return log.filter(line -> line.matches(".* LOG:  (statement|execute).*"))
                    // The program has started before all its dialogs are stored.
                    .filter(line -> !line.contains("dialog_version"))
                    .count();
        }
    }

    private static void sends() {
        program.bean(BroadcastJob.class).send().block();
    }

    private static Map<String, Object> sent(String words) {
        return program.rows(
                        "select count(*) as messages, count(distinct d.resident_id) as residents from message m join delivery d on d.message_id = m.id where m.content like '%"
                                + words + "%'")
                .get(0);
    }

    private static Map<String, Object> eachOnce(long residents) {
        return Map.of("messages", residents, "residents", residents);
    }

    @Test
    void thousandsAreNotifiedWithFewStatements() throws IOException {
        asks("要不要充电桩");
        long before = statements();
        sends();
        long between = statements();
        assertThat(between - before).isBetween(2L, (long) FEW);
        assertThat(sent("要不要充电桩")).isEqualTo(eachOnce(RESIDENTS));
    }

    @Test
    void aFailedBroadcastResumesLaterAndDoesNotBlockOthers() {
        asks("要不要门禁");
        asks("换路灯");
        program.rows(
                "alter table message add constraint one_fails check (resident_id <> (4500) or content not like '%要不要门禁%')");

        sends();
        assertThat(sent("换路灯")).isEqualTo(eachOnce(RESIDENTS));
        assertThat((long) sent("要不要门禁").get("messages")).isBetween(1L, RESIDENTS - 1);

        program.rows("alter table message drop constraint one_fails");
        sends();
        assertThat((long) sent("要不要门禁").get("messages")).as("not at once").isLessThan(RESIDENTS);
        CLOCK.goOn(Duration.ofMinutes(2));
        sends();
        assertThat(sent("要不要门禁")).isEqualTo(eachOnce(RESIDENTS));
    }

    @Test
    void aBroadcastCreatedAtNightIsSentInTheMorning() {
        CLOCK.becomes(LocalDate.now(CLOCK) + "T21:00");
        asks("要不要长椅");
        sends();
        assertThat(sent("要不要长椅")).isEqualTo(eachOnce(0));

        CLOCK.becomes(LocalDate.now(CLOCK).plusDays(1) + "T08:00");
        sends();
        assertThat(sent("要不要长椅")).isEqualTo(eachOnce(RESIDENTS));
    }
}
