package org.bandeng.studio;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.publishing.DialogRelease;

/**
 * Makes the stories follow a change that its author intends. A story that failed before the change stays as it is.
 *
 * @param directories those that a story may have been written for
 */
record StoryUpdater(DialogRelease before, DialogRelease after, List<PlaceDirectory> directories) {

    /** Returns the new text of each file in which a story changes, by name. */
    Map<String, String> update(List<Story> stories) {
        Map<String, String> texts = new TreeMap<>();
        stories.stream().collect(Collectors.groupingBy(Story::dialog)).forEach((dialog, own) -> {
            List<List<Story.Turn>> turns = own.stream().map(this::turnsOf).toList();
            if (!turns.equals(own.stream().map(Story::turns).toList())) {
                texts.put(dialog + ".test.yaml", StoryWriter.toYaml(own, turns));
            }
        });
        return texts;
    }

    private List<Story.Turn> turnsOf(Story story) {
        for (PlaceDirectory directory : directories) {
            StoryPlayer player = new StoryPlayer(after, directory, new Coverage());
            if (player.play(story).isEmpty()) {
                break;
            }
            if (new StoryPlayer(before, directory, new Coverage()).play(story).isEmpty()) {
                return player.record(story, this::answerIfNew);
            }
        }
        return story.turns();
    }

    private Optional<String> answerIfNew(DialogFrame waiting) {
        return after.scripts()
                .named(waiting.dialog())
                .flatMap(script -> script.question(script.nameOf(waiting.at())))
                .filter(question -> before.scripts()
                        .named(waiting.dialog())
                        .flatMap(script -> script.question(question.slot()))
                        .isEmpty())
                .map(question -> question.kind() instanceof ChoiceSlot ? "1" : "跳过");
    }
}
