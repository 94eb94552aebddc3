package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Plays the stories of the shipped scripts: {@code dialogs/NAME.test.yaml}. */
class StoriesTest {

    private static final Path FOLDER = Path.of("dialogs").toAbsolutePath();
    private static final DialogRelease RELEASE = DialogRelease.read(FOLDER);
    private static final List<Story> STORIES = StoryFile.readAll(FOLDER);

    @TestFactory
    Stream<DynamicTest> stories() {
        StoryPlayer player = new StoryPlayer(RELEASE, FileDirectory.demo(), new Coverage());
        return STORIES.stream()
                .map(story -> DynamicTest.dynamicTest(
                        story.dialog() + ": " + story.title(),
                        () -> assertThat(player.play(story)).isEmpty()));
    }

    @Test
    void everyScriptPassesTheRecoveryScenarios() {
        RecoveryScenarios scenarios = new RecoveryScenarios(RELEASE, FileDirectory.demo());

        assertThat(scenarios.playAll()).isEmpty();
        assertThat(scenarios.played()).isGreaterThan(200);
    }

    @Test
    void everyScriptHasStories() {
        Set<String> told = STORIES.stream().map(Story::dialog).collect(Collectors.toSet());

        assertThat(RELEASE.scripts().all())
                .filteredOn(script -> !script.isSubDialog())
                .extracting(Script::name)
                .allSatisfy(name -> assertThat(told).contains(name));
    }

    @Test
    void everyStepAndBranchOfTheShippedScriptsIsInAStory() {
        Coverage coverage = new Coverage();
        StoryPlayer player = new StoryPlayer(RELEASE, FileDirectory.demo(), coverage);
        STORIES.forEach(player::play);

        assertThat(RELEASE.scripts().all())
                .allSatisfy(script ->
                        assertThat(coverage.missing(script)).as(script.name()).isEmpty());
    }
}
