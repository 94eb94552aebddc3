package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.dialog.yaml.ReleaseArchive;
import org.bandeng.nlu.TodayList;
import org.bandeng.support.Tags;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Updates the folders that earlier releases really shipped. */
@Tag(Tags.UPDATES)
class DialogUpdaterTest {

    /** The last release without the script for repairs in a flat. */
    private static final int RELEASE_0_7 = 6;

    private static final String OWN_REPAIRS = """
            dialog: %s
            title: 入户维修
            purpose: 登记家里的维修。
            owner: 物业
            start: [入户维修]
            examples: [请师傅来家里一趟]
            steps:
              - ticket: open
                summary: "{request}"
              - say: 师傅会给您打电话。
            """;

    @TempDir
    private Path folder;

    static IntStream releases() {
        return IntStream.range(0, ReleaseArchive.read().size());
    }

    @Test
    void anEmptyFolderGetsEverything() {
        update();

        assertThat(DialogFileStore.texts(folder)).isEqualTo(ShippedDialogs.texts());
        assertThat(folder.resolve("dialog.schema.json")).exists();
        Path ours = Path.of("dialogs");
        assertThat(DialogFolder.files(ours))
                .filteredOn(DialogFileStore::isContent)
                .allSatisfy(file ->
                        assertThat(folder.resolve(ours.relativize(file))).exists());
    }

    @Test
    void aFileIsUpdatedInItsSubfolder() throws IOException {
        install(0);
        Path moved = Files.createDirectory(folder.resolve("conversation")).resolve("progress.yaml");
        Files.move(folder.resolve("progress.yaml"), moved);

        update();

        assertThat(moved).content().isEqualTo(ShippedDialogs.text("progress.yaml"));
        assertThat(folder.resolve("progress.yaml")).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void anUntouchedFolderBecomesTodays(int release) {
        install(release);

        update();

        assertThat(DialogFileStore.texts(folder)).isEqualTo(ShippedDialogs.texts());
        assertThat(conflicts().count()).isZero();
        assertThat(DialogFolder.files(folder)).as("it stays flat").allMatch(file -> folder.equals(file.getParent()));
    }

    /** Whichever file an office keeps, it must work beside today's other files. */
    @ParameterizedTest
    @MethodSource("releases")
    void everyEarlierFileWorksAmongTodays(int release) {
        Map<String, String> today = ShippedDialogs.texts();
        ReleaseArchive.read().get(release).forEach((file, text) -> {
            if (today.containsKey(file) && !text.equals(today.get(file)) && !file.endsWith(DialogFiles.EXAMPLES)) {
                Map<String, String> mixed = new TreeMap<>(today);
                mixed.put(file, text);
                assertThat(DialogRelease.of("dialogs", mixed).texts()).containsEntry(file, text);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("releases")
    void changedHoursMeetNextYearsHolidays(int release) throws IOException {
        install(release);
        edit("calendar.yaml", "workdays: [01-04, ", "workdays: [01-04, 01-10, ");

        update();

        assertThat(folder.resolve("calendar.yaml")).content().contains("01-04, 01-10,", "2027:");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void noTemplateIdIsLost(int release) throws IOException {
        install(release);
        AtomicInteger count = new AtomicInteger();
        Path file = folder.resolve("templates.yaml");
        Files.writeString(
                file,
                Pattern.compile("template: sandbox-.*")
                        .matcher(Files.readString(file))
                        .replaceAll(id -> "template: id" + count.incrementAndGet() + "x"));

        update();

        assertThat(file)
                .content()
                .contains(IntStream.rangeClosed(1, count.get())
                        .mapToObj("id%dx"::formatted)
                        .toList());
    }

    @Test
    void aConflictStaysUntilItIsResolved() throws IOException {
        install(0);
        String own = edit("progress.yaml", "您还没有登记过事情。", "您还没有报过事。");

        update();
        update();

        assertThat(folder.resolve("progress.yaml")).hasContent(own);
        assertThat(conflicts().conflicts()).singleElement().satisfies(conflict -> {
            assertThat(conflict.own()).singleElement().asString().contains("您还没有报过事");
            assertThat(conflict.ours()).isNotEmpty();
        });
        conflicts().resolve("progress.yaml");
        update();
        assertThat(conflicts().count()).isZero();
        assertThat(folder.resolve("progress.yaml")).hasContent(own);
    }

    @Test
    void whatTheOfficeDoesAfterAnUpdateStays() throws IOException {
        install(0);
        update();
        String earlier = Files.readString(folder.resolve("earlier/progress.yaml"));
        Files.writeString(folder.resolve("progress.yaml"), earlier);
        Files.delete(folder.resolve("advertising.yaml"));
        Files.delete(folder.resolve("advertising.examples.yaml"));

        assertThat(update().hasChanges()).isFalse();
    }

    @Test
    void aDeletedScriptStaysDeletedUnlessItIsNeeded() throws IOException {
        install(1);
        for (String file : new String[] {"advertising.yaml", "first-aid.yaml", "emergency-reply.yaml"}) {
            Files.delete(folder.resolve(file));
        }

        update();

        assertThat(DialogFileStore.names(folder))
                .contains("first-aid.yaml", "emergency-reply.yaml")
                .doesNotContain("advertising.yaml");
    }

    @Test
    void aScriptOfTheOfficeKeepsTheOldLanguage() throws IOException {
        install(0);
        Files.writeString(folder.resolve("laundry.yaml"), """
                dialog: laundry
                title: 洗衣
                purpose: 问洗什么。
                owner: 社区
                start: [洗衣]
                spreads: true
                steps:
                  - ask: command
                    text: 洗什么？
                  - cancel:
                  - when: command == "被子" && cancelled.matter
                    then:
                      - say: 好的，{command}。
                  - say: 再见。
                """);

        update();

        assertThat(DialogRelease.read(folder)
                        .scripts()
                        .named("laundry")
                        .orElseThrow()
                        .head()
                        .spreads())
                .anyMatch("任何话"::contains);
    }

    @ParameterizedTest
    @CsvSource({"home-repair, 1", "door-to-door, 0", "visit-repair, 0"})
    void anOwnScriptForRepairsKeepsItsStartPhrase(String name, int conflicts) {
        install(RELEASE_0_7);
        DialogFileStore.save(folder, name + ".yaml", OWN_REPAIRS.formatted(name));

        update();

        assertThat(update().hasChanges()).isFalse();
        assertThat(folder.resolve(name + ".yaml")).hasContent(OWN_REPAIRS.formatted(name));
        assertThat(conflicts().count()).isEqualTo(conflicts);
        Scripts scripts = DialogRelease.read(folder).scripts();
        assertThat(scripts.startedBy("入户维修").map(Script::name)).contains(name);
        assertThat(ScriptChecker.checkChanged(scripts, Set.of("home-repair")).problems())
                .isEmpty();
    }

    @Test
    void aStartPhraseThatTheOfficeGaveAShippedScriptStaysThere() throws IOException {
        install(RELEASE_0_7);
        edit("facilities.yaml", "start: [健身器材, 公共设施]", "start: [健身器材, 公共设施, 入户维修]");

        update();

        Scripts scripts = DialogRelease.read(folder).scripts();
        assertThat(scripts.startedBy("入户维修").map(Script::name)).contains("facilities");
        assertThat(ScriptChecker.checkChanged(scripts, Set.of("home-repair")).problems())
                .isEmpty();
    }

    @Test
    void repairsInAFlatNeedNoScriptForFacilities() throws IOException {
        install(RELEASE_0_7);
        Files.delete(folder.resolve("facilities.yaml"));
        Files.delete(folder.resolve("facilities.examples.yaml"));
        edit("routing.yaml", " facilities,", "");

        update();

        assertThat(conflicts().count()).isZero();
        assertThat(DialogRelease.read(folder).scripts().ticketScripts())
                .extracting(Script::name)
                .contains("home-repair")
                .doesNotContain("facilities");
    }

    @Test
    void anEditedListForTodayLearnsStoredFuelAndAccidents() throws IOException {
        install(6);
        edit(
                "today.yaml",
                "unlike: [遛狗不拴绳]",
                "unlike: [遛狗不拴绳]\n  locker: { name: 快递柜, examples: [快递柜坏了, 柜门不弹开, 取不了件] }");

        update();

        TodayList list = DialogRelease.read(folder).understanding().todayList();
        assertThat(Stream.of("快递柜坏了", "饭店在后门放了几吨甲醇", "上周的车祸伤了两个人"))
                .map(words -> list.find(words, LocalDate.of(2026, 7, 1))
                        .map(match -> match.row().id())
                        .orElse(""))
                .containsExactly("locker", "fire-risk", "accident");
    }

    @Test
    void aFolderWithAnErrorIsNotTouched() throws IOException {
        install(0);
        Files.writeString(folder.resolve("laundry.yaml"), "dialog: laundry\n");
        Map<String, String> before = DialogFileStore.texts(folder);

        assertThatThrownBy(this::update).isInstanceOf(ProblemsException.class).hasMessageContaining("laundry.yaml");
        assertThat(DialogFileStore.texts(folder)).isEqualTo(before);
    }

    private void install(int release) {
        ReleaseArchive.read().get(release).forEach((file, text) -> DialogFileStore.save(folder, file, text));
    }

    private String edit(String file, String words, String replacement) throws IOException {
        assertThat(folder.resolve(file)).content().contains(words);
        String text = Files.readString(folder.resolve(file)).replace(words, replacement);
        Files.writeString(folder.resolve(file), text);
        return text;
    }

    private UpdatePlan update() {
        DialogUpdater updater = new DialogUpdater(new DialogProperties(folder));
        UpdatePlan plan = updater.plan(release -> {}, true);
        updater.apply(plan);
        return plan;
    }

    private UpdateConflicts conflicts() {
        return new UpdateConflicts(new DialogUpdater(new DialogProperties(folder)));
    }
}
