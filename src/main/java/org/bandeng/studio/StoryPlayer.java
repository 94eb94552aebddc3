package org.bandeng.studio;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/** Plays stories and compares the actual results with the expected ones. */
public final class StoryPlayer {

    /** Ends a story's attempts at a question that does not take its answer. */
    private static final int MAX_ADDED_TURNS = 10;

    private final DialogRelease release;
    private final PlaceDirectory directory;
    private final Coverage coverage;

    public StoryPlayer(DialogRelease release, PlaceDirectory directory, Coverage coverage) {
        this.release = release;
        this.directory = directory;
        this.coverage = coverage;
    }

    /**
     * A turn whose result differs from the story.
     *
     * @param what the key that differs: bot, does or opens
     */
    public record Mismatch(String file, int line, String title, String what, String expected, String found) {
        @Override
        public String toString() {
            return "%s:%d: “%s”: %s%n  expected %s%n  found    %s".formatted(file, line, title, what, expected, found);
        }
    }

    /** Plays a story and returns the mismatches. */
    List<Mismatch> play(Story story) {
        return new Play(story).run(waiting -> Optional.empty());
    }

    /** Plays a story and returns its turns with the actual results. */
    List<Story.Turn> record(Story story) {
        return record(story, waiting -> Optional.empty());
    }

    /** Like {@link #record(Story)}, with one more turn wherever the function answers the waiting question. */
    List<Story.Turn> record(Story story, Function<DialogFrame, Optional<String>> answers) {
        Play play = new Play(story);
        play.run(answers);
        return play.found;
    }

    private final class Play {

        private final List<Story.Turn> found = new ArrayList<>();
        private final Story story;
        private final DialogSimulator simulator;
        private final List<Mismatch> mismatches = new ArrayList<>();
        private boolean begun;

        Play(Story story) {
            this.story = story;
            List<Candidate> offered = story.offered().entrySet().stream()
                    .map(each -> new Candidate(each.getKey(), each.getValue()))
                    .toList();
            this.simulator = new DialogSimulator(
                    release, directory, coverage, story.dialog(), story.home(), story.outcome(), offered, story.now());
            simulator.setOffice(story.office());
        }

        List<Mismatch> run(Function<DialogFrame, Optional<String>> answers) {
            checkOffice();
            if (!mismatches.isEmpty()) {
                return mismatches;
            }
            if (!story.known().isEmpty()) {
                beginInTheMiddle();
            }
            for (Story.Turn turn : story.turns()) {
                compare(turn, playTurn(turn));
                addAnswers(turn, answers);
            }
            return mismatches;
        }

        private void addAnswers(Story.Turn last, Function<DialogFrame, Optional<String>> answers) {
            for (int i = 0; i < MAX_ADDED_TURNS; i++) {
                Optional<String> answer =
                        Optional.ofNullable(simulator.state().top()).flatMap(answers);
                if (answer.isEmpty()) {
                    return;
                }
                Story.Turn added = new Story.Turn(0, answer.get(), false, null, null, last.bot(), List.of(), null);
                compare(added, playTurn(added));
            }
        }

        private void checkOffice() {
            story.office().outages().values().stream()
                    .filter(place -> release.placeIn(place, directory).places().isEmpty())
                    .forEach(place -> mismatches.add(new Mismatch(
                            story.file(), story.line(), story.title(), "outages", "a place of the directory", place)));
            story.office().features().values().stream()
                    .filter(notice -> !release.notices().wording().containsKey(notice))
                    .forEach(notice -> mismatches.add(new Mismatch(
                            story.file(), story.line(), story.title(), "features", "the name of a notice", notice)));
        }

        private void beginInTheMiddle() {
            Map<String, String> all = new HashMap<>(story.given());
            all.putAll(story.known());
            begun = true;
            simulator.handle(new Input.Event("#" + story.dialog(), Input.Words.of(""), all, simulator.offered()));
        }

        private DialogSimulator.SimulatedTurn playTurn(Story.Turn turn) {
            if (turn.after() != null) {
                return simulator.silence(turn.after());
            }
            boolean first = !begun && !event().isEmpty();
            begun = true;
            if (turn.picture() && !first) {
                return simulator.handle(new Input.Picture("7"));
            }
            if (turn.position() != null) {
                return simulator.handle(simulator.reader().position(turn.position(), "112.9388,28.2282"));
            }
            String said = turn.words() == null ? "" : turn.words();
            if (!first) {
                return simulator.say(said);
            }
            Input.Words words = simulator.reader().words(said, "", null);
            return simulator.handle(new Input.Event(event(), words, story.given(), simulator.offered()));
        }

        private String event() {
            if (!story.event().isEmpty()) {
                return story.event();
            }
            Optional<Script> script = release.scripts().named(story.dialog());
            return script.filter(each -> each.head().starts().isEmpty()
                            && each.head().examples().isEmpty())
                    .flatMap(each -> each.head().events().stream().sorted().findFirst())
                    .orElse("");
        }

        private void compare(Story.Turn turn, DialogSimulator.SimulatedTurn turned) {
            Map<String, String> ticket = ticketAsMap(turned.opened());
            found.add(new Story.Turn(
                    turn.line(),
                    turn.words(),
                    turn.picture(),
                    turn.position(),
                    turn.after(),
                    matches(turn.bot(), turned.replies())
                            ? turn.bot()
                            : turned.replies().stream().map(String::strip).toList(),
                    turned.actions(),
                    ticket));
            if (!matches(turn.bot(), turned.replies())) {
                addMismatch(turn, "bot", String.valueOf(turn.bot()), String.valueOf(turned.replies()));
            }
            if (!turned.actions().equals(turn.does())) {
                addMismatch(turn, "does", String.valueOf(turn.does()), String.valueOf(turned.actions()));
            }
            Map<String, String> wanted = turn.opens();
            if (wanted == null
                    ? ticket != null
                    : ticket == null || !ticket.entrySet().containsAll(wanted.entrySet())) {
                addMismatch(turn, "opens", String.valueOf(wanted), String.valueOf(ticket));
            }
        }

        private void addMismatch(Story.Turn turn, String what, String expected, String found) {
            mismatches.add(new Mismatch(story.file(), turn.line(), story.title(), what, expected, found));
        }
    }

    private static boolean matches(List<String> expected, List<String> replies) {
        if (expected.size() != replies.size()) {
            return false;
        }
        for (int i = 0; i < expected.size(); i++) {
            String each = expected.get(i);
            boolean pattern = each.length() > 1 && each.startsWith("/") && each.endsWith("/");
            boolean fits = pattern
                    ? Pattern.compile(each.substring(1, each.length() - 1), Pattern.DOTALL)
                            .matcher(replies.get(i))
                            .find()
                    : each.equals(replies.get(i).strip());
            if (!fits) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Map<String, String> ticketAsMap(DialogAction.@Nullable OpenTicket opened) {
        if (opened == null) {
            return null;
        }
        Map<String, String> ticket = new LinkedHashMap<>();
        ticket.put("category", opened.category());
        ticket.put("place", opened.placeText());
        ticket.put("summary", opened.summary().strip());
        if (opened.urgent()) {
            ticket.put("urgent", "true");
        }
        return ticket;
    }
}
