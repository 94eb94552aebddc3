package org.bandeng.studio;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/** Converts a recorded conversation into a story for a {@code NAME.test.yaml} file. */
public final class StoryRecorder {

    private static final Duration REMIND_AFTER = Duration.ofMinutes(30);
    private static final Duration PAUSE_AFTER = Duration.ofHours(12);

    /** The action results that the simulator fakes, so a story does not record them. */
    private static final List<String> SIMULATED_RESULTS = List.of(
            "ticket.number",
            "ticket.office",
            "ticket.title",
            "ticket.category",
            "ticket.subject",
            "ticket.line",
            "ticket.status",
            "ticket.due",
            "ticket.done",
            "ticket.place",
            "ticket.fresh",
            "ticket.today");

    private StoryRecorder() {}

    /**
     * A story as YAML.
     *
     * @param dialog the script that the story tests
     */
    public record RecordedStory(String dialog, String yaml) {}

    public static RecordedStory record(
            List<DialogHistory.Turn> turns, DialogRelease release, PlaceDirectory directory) {
        DialogHistory.Turn first = turns.get(0);
        Variables variables = first.played().facts();
        String dialog = dialogOf(first);
        String event = "";
        Map<String, String> given = Map.of();
        Map<String, String> offered = new LinkedHashMap<>();
        Map<String, String> outcome = new LinkedHashMap<>();
        List<Story.Turn> told = new ArrayList<>();
        for (DialogHistory.Turn turn : turns) {
            Input input = turn.played().inputs().get(0);
            if (input instanceof Input.Event happened && !happened.name().equals("emergency")) {
                if (turn != first) {
                    // A story has at most one event, at its start. A later event belongs to a separate story.
                    break;
                }
                event = happened.name();
                given = happened.known();
                happened.offered().forEach(each -> offered.put(each.value(), each.name()));
            }
            told.add(
                    turn.played().message().isEmpty()
                            ? turn(input)
                            : turn(turn.played().message(), false, null, null));
            collectActionResults(turn, outcome, offered);
        }
        Candidate home = variables.home();
        Story story = new Story(
                dialog + ".test.yaml",
                1,
                dialog,
                "照模拟手机上的对话",
                LocalDateTime.parse(variables.values().get("now")),
                home == null ? "" : home.name(),
                event,
                given,
                offered,
                Map.of(),
                outcome,
                Story.Office.EMPTY,
                told);
        List<Story.Turn> played = new StoryPlayer(release, directory, new Coverage()).record(story);
        return new RecordedStory(dialog, StoryWriter.toYaml(List.of(story), List.of(played)));
    }

    private static String dialogOf(DialogHistory.Turn turn) {
        List<DialogFrame> stack = turn.state().stack();
        return stack.isEmpty() ? turn.dialog() : stack.get(0).dialog();
    }

    private static Story.Turn turn(Input input) {
        if (input instanceof Input.Silence silence) {
            return turn(null, false, null, silence.last() ? PAUSE_AFTER : REMIND_AFTER);
        }
        if (input instanceof Input.Picture) {
            return turn(null, true, null, null);
        }
        if (input instanceof Input.Position position) {
            return turn(null, false, position.label(), null);
        }
        String words = input instanceof Input.Words said
                ? said.text()
                : input instanceof Input.Event event ? event.words().text() : "";
        return turn(words, false, null, null);
    }

    private static Story.Turn turn(
            @Nullable String words, boolean picture, @Nullable String position, @Nullable Duration after) {
        return new Story.Turn(0, words, picture, position, after, List.of(), List.of(), null);
    }

    private static void collectActionResults(
            DialogHistory.Turn turn, Map<String, String> outcome, Map<String, String> offered) {
        turn.played().inputs().stream()
                .filter(Input.Outcome.class::isInstance)
                .map(Input.Outcome.class::cast)
                .forEach(each -> {
                    each.values().forEach((name, value) -> {
                        boolean telling =
                                !SIMULATED_RESULTS.contains(name) && !name.startsWith("answer") && !value.isEmpty();
                        if (telling && !(name.equals("reopened") && value.equals("false"))) {
                            outcome.put(name, value);
                        }
                    });
                    each.offered().forEach(ticket -> offered.put(ticket.value(), ticket.name()));
                });
    }
}
