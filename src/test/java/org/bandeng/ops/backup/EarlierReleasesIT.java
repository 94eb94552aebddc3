package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.bandeng.BandengCommand;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.ops.DeclaredRoutes;
import org.bandeng.ops.SampleStory;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.reactive.HandlerMapping;

/** Starts today's program on what each earlier release wrote, and goes back again. */
@Tag(Tags.UPDATES)
@Tag(Tags.BROWSER)
public class EarlierReleasesIT {

    /** A script of the office whose answer does not fit into one message. */
    private static final String TOO_LONG = """
            dialog: rules
            title: 公约
            purpose: 念一遍公约。
            owner: 居委会
            start: [念公约]
            steps:
              - when: request.contains("破")
                then:
                  - go to: abuse
              - say: %s
            """.formatted("约".repeat(700));

    /** Sets the clock back to when the sample was recorded, so that its polls are still open. */
    static class RecordingTime {
        @Bean
        @Primary
        Clock recordingClock(@Value("${sample.recorded}") String recorded) {
            return TestTime.runningFrom(Instant.parse(recorded));
        }
    }

    @ParameterizedTest
    @MethodSource("org.bandeng.ops.backup.ReleaseSample#all")
    @Timeout(value = 15, unit = TimeUnit.MINUTES) // It starts the program several times, and checks all its scripts.
    void everythingGoesOnAndTheUpdateCanBeUndone(ReleaseSample sample) throws Exception {
        try (SampleStores stores = new SampleStores()) {
            sample.loadInto(stores);
            Files.writeString(stores.dialogs().resolve("rules.yaml"), TOO_LONG);
            Snapshot before = Snapshot.of(stores);
            Set<String> declared = DeclaredRoutes.in(Path.of("target/classes"));

            boolean updated;
            try (TestProgram program = start(sample, stores)) {
                Snapshot started = Snapshot.of(stores);
                // Right after a release, today's program has nothing to update and so nothing to undo.
                updated = !started.version.equals(before.version) || !started.files.equals(before.files);
                Clock clock = program.bean(Clock.class);
                new SampleStory(program.address(), clock, stores, sample.pairs(ReleaseSample.VALUES))
                        .play(sample.storyAfter());
                assertThat(sample.lines(ReleaseSample.ROUTES))
                        .hasSizeGreaterThan(150)
                        .allMatch(route -> declared.contains(route) || isServed(route, program));
                assertThat(program.bean(NoticeTemplates.class)
                                .routesFor("visit-alarm")
                                .toString())
                        .contains("OFFICE-");
                assertThat(program.property("bandeng.conversation.broadcast-from"))
                        .isEqualTo("00:00");
                if (sample.equals(ReleaseSample.all().get(0))) {
                    assertThat(updated).isTrue();
                    assertThat(rollBack(sample, stores)).contains("Stop every Bandeng");
                    publishWithTheOldEditorForm(sample, program, stores);
                    resolveAConflictOnThePage(program, stores);
                    eraseFromTheArchive(program, stores);
                }
            }

            if (updated) {
                Path elsewhere = Files.move(stores.dialogs(), stores.dialogs().resolveSibling("elsewhere"));
                assertThat(rollBack(sample, stores)).contains("has no scripts", "Nothing was changed");
                Files.deleteIfExists(stores.dialogs());
                Files.move(elsewhere, stores.dialogs());
                long serial = Long.parseLong(
                        stores.query("select last_value from ticket_serial").replaceAll("\\D", ""));
                assertThat(rollBack(sample, stores)).contains("Start the previous release");
                assertThat(Long.parseLong(
                                stores.query("select nextval('ticket_serial')").replaceAll("\\D", "")))
                        .isGreaterThan(serial);
                assertThat(Snapshot.of(stores)).isEqualTo(before);
            }
        }
    }

    @Test
    void aFailedUpdateChangesNothing() throws Exception {
        ReleaseSample sample = ReleaseSample.all().get(0);
        try (SampleStores stores = new SampleStores()) {
            sample.loadInto(stores);
            Snapshot before = Snapshot.of(stores);

            assertThatThrownBy(() -> start(sample, stores, "--spring.flyway.locations=db/migration,db/failing-release"))
                    .hasStackTraceContaining("The tables could not be changed");
            assertThatThrownBy(() -> start(sample, stores, "--bandeng.wechat.encoding-aes-key=short"))
                    .hasStackTraceContaining("must have 43 letters");
            Path people = Files.writeString(
                    stores.data().resolve("people.csv"), "name,role,scope,rank,duty\n孙师傅,红管家,没有的小区,1,\n");
            assertThatThrownBy(() -> start(sample, stores, "--bandeng.community.import=" + people))
                    .hasStackTraceContaining("没有的小区");
            // The first release had no master key. This is a key that another one has encrypted.
            stores.execute("insert into secret (name, value) values ('other', ?)", "encrypted:" + "ab".repeat(64));
            assertThatThrownBy(() -> start(sample, stores)).hasStackTraceContaining("The master key is not the one");
            stores.execute("delete from secret where name = 'other'");
            Path own = Files.writeString(
                    stores.dialogs().resolve("laundry.yaml"), "dialog: laundry\nsteps:\n  - sya: 好\n");
            assertThatThrownBy(() -> start(sample, stores)).hasStackTraceContaining("laundry.yaml:3");

            Files.delete(own);
            assertThat(Snapshot.of(stores)).isEqualTo(before);
        }
    }

    /** The schema version, a digest of every table's rows, and the files of the dialog folder. */
    private record Snapshot(String version, String tables, Map<String, String> files) {
        static Snapshot of(SampleStores stores) throws IOException {
            try (Stream<Path> files = Files.list(stores.dialogs())) {
                return new Snapshot(
                        stores.query("select max(version::int) from flyway_schema_history"),
                        stores.query("""
                                select tablename || ' ' || md5(query_to_xml(format('select t::text from %I t order by 1', tablename), true, true, '')::text)
                                from pg_tables where schemaname = current_schema() and tablename <> 'flyway_schema_history' order by 1"""),
                        files.filter(Files::isRegularFile)
                                .collect(Collectors.toMap(
                                        file -> file.getFileName().toString(), Snapshot::revision)));
            }
        }

        private static String revision(Path file) {
            return DialogFiles.revision(Assertions.contentOf(file.toFile(), StandardCharsets.UTF_8));
        }
    }

    public static TestProgram start(ReleaseSample sample, SampleStores stores, String... more) {
        List<String> arguments = new ArrayList<>(stores.arguments());
        arguments.addAll(sample.arguments());
        arguments.add("--sample.recorded=" + sample.pairs(ReleaseSample.VALUES).get("recorded"));
        arguments.addAll(List.of(more));
        return TestProgram.start(stores.data(), List.of(RecordingTime.class), arguments.toArray(String[]::new));
    }

    private static String rollBack(ReleaseSample sample, SampleStores stores) throws IOException {
        String version = Rollback.versionOf(sample.folder().resolve(ReleaseSample.DATABASE));
        List<String> arguments = new ArrayList<>(List.of(
                "rollback",
                stores.data().resolve("backups/schema-" + version + ".zip").toString()));
        arguments.addAll(stores.arguments());
        arguments.addAll(sample.arguments());
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        BandengCommand.run(new PrintStream(said, true, StandardCharsets.UTF_8), arguments.toArray(String[]::new));
        return said.toString(StandardCharsets.UTF_8);
    }

    /** The webhook is a filter and has no mapping. The stories use it. */
    private static boolean isServed(String route, TestProgram program) {
        if (route.contains("{action}")) {
            return Stream.of("withdraw", "cancel", "close", "forget", "off")
                    .anyMatch(action -> isServed(route.replace("{action}", action), program));
        }
        String[] parts = route.split(" ", 2);
        String path = parts[1].replaceAll("\\{[a-zA-Z]+:([a-z-]+)(?:\\|[^}]*)?}", "$1")
                .replaceAll("\\{(?:[^{}]|\\{[^}]*})*}", "1");
        return path.equals("/wechat")
                || Stream.of("requestMappingHandlerMapping", "routerFunctionMapping")
                        .anyMatch(mapping -> program.bean(mapping, HandlerMapping.class)
                                .getHandler(MockServerWebExchange.from(
                                        MockServerHttpRequest.method(HttpMethod.valueOf(parts[0]), path)))
                                .onErrorComplete()
                                .blockOptional()
                                .isPresent());
    }

    /** A change has the scripts checked that lead to it. One of them, {@code rules.yaml}, was too long before. */
    private static void publishWithTheOldEditorForm(ReleaseSample sample, TestProgram program, SampleStores stores)
            throws IOException, InterruptedException {
        Path script = stores.dialogs().resolve("abuse.yaml");
        SampleStory staff = new SampleStory(
                program.address(), program.bean(Clock.class), stores, sample.pairs(ReleaseSample.VALUES));
        assertThat(ScriptChecker.checkChanged(
                                program.bean(PublishedDialogs.class).scripts(), Set.of("abuse"))
                        .problems()
                        .toString())
                .contains("rules.yaml", "bytes long");
        String edited = Files.readString(script).replace("您消消气", "您别着急");

        staff.submit(
                "/inbox/dialogs/abuse.yaml",
                Map.of("act", "check", "text", edited, "base", DialogFiles.revision(Files.readString(script))));
        assertThat(script).content(StandardCharsets.UTF_8).doesNotContain("您别着急");
        assertThat(staff.submit("/inbox/dialogs/abuse.yaml", Map.of("act", "publish", "text", edited)))
                .contains("said=published");
        assertThat(script).content(StandardCharsets.UTF_8).contains("您别着急");
    }

    private static void eraseFromTheArchive(TestProgram program, SampleStores stores) {
        PersonalDataStore archive = program.bean("formerRecordRepository", PersonalDataStore.class);
        String signedUp = stores.query("select resident_id from former_record where kind = 'meeting-sign-up'");
        String kinds = "select distinct kind from former_record order by 1";

        archive.erase(Long.parseLong(signedUp.replaceAll("\\D", ""))).block();
        assertThat(stores.query(kinds)).doesNotContain("meeting-sign-up").contains("works-finding", "ballot-entry");
        archive.expire(program.bean(Clock.class).instant().plus(Duration.ofDays(365)))
                .block();
        assertThat(stores.query(kinds)).isEqualTo("[ballot-slip, terms-duty, terms-hash, terms-item, works-check]");
    }

    private static void resolveAConflictOnThePage(TestProgram program, SampleStores stores) {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            browser.go(program.address() + "/login").logIn("admin");
            browser.go(program.address() + "/inbox/dialogs/updates").awaitWords(".conflict ins", "眼下没有");
            browser.photograph("update-conflicts");
            // Every dialog can be left through this script, so all of them are checked again.
            browser.click(".conflict button[name=replace]");
            browser.awaitWords(".conflict h2", "emergency.yaml");
        }
        assertThat(stores.dialogs().resolve("cancel.yaml"))
                .hasSameBinaryContentAs(Path.of("dialogs/conversation/cancel.yaml"));
    }
}
