package org.bandeng.sample;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.WorkingTime;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;

/** The state of one load: whose step comes next, and who has appeared so far. */
final class Playback {
    /** Working time is counted from so long ago, which is before the first story. */
    private static final int ORIGIN_DAYS_AGO = 180;

    /** An emergency or a matter for today is dealt with so many times faster. */
    private static final int HASTE = 5;

    private static final Set<SampleStory.Action> AT_ANY_HOUR = Set.of(
            SampleStory.Action.SAYS, SampleStory.Action.RATES, SampleStory.Action.VOTES, SampleStory.Action.RESTORED);

    /** Routine steps of different stories that lie so close are played at once, which uses a second core. */
    private static final Duration TOGETHER = Duration.ofMinutes(70);

    private static final Set<SampleStory.Action> ROUTINE = Set.of(
            SampleStory.Action.SAYS, SampleStory.Action.ACCEPT, SampleStory.Action.FIXED, SampleStory.Action.RATES);

    final StaffId admin;
    final List<ResidentId> residents = new CopyOnWriteArrayList<>();

    /** Redis may still hold the dialogs of an earlier load, so each load has its own openids. */
    private final String prefix = SandboxCleanup.SAMPLE_OPEN_ID + RandomCodes.hex(4);

    private final Map<String, OpenId> phones = new HashMap<>();
    private final List<Cursor> cursors = new ArrayList<>();
    private final WorkingTime working;
    private final LocalDateTime end;

    /** A story that is being played. */
    static final class Cursor {
        final SampleStory story;
        LocalDateTime due;

        @Nullable Ticket ticket;
        /** The id of its topic, outage or activity. */
        long subject;

        private int played;

        private Cursor(SampleStory story, LocalDateTime due) {
            this.story = story;
            this.due = due;
        }

        SampleStory.Step step() {
            return story.steps().get(played);
        }

        private boolean isRoutine() {
            return !story.recent() && ROUTINE.contains(step().action());
        }

        private boolean hasStep() {
            return played < story.steps().size();
        }
    }

    Playback(List<SampleStory> stories, StaffId admin, WorkingTime working, LocalDateTime end) {
        this.admin = admin;
        this.working = working;
        this.end = end;
        LocalDateTime origin = end.minusDays(ORIGIN_DAYS_AGO);
        Duration all = working.between(origin, end);
        for (SampleStory story : stories) {
            cursors.add(new Cursor(
                    story, story.recent() ? end.minus(story.ago()) : working.deadline(origin, all.minus(story.ago()))));
        }
    }

    /** Returns the story whose step is due first; empty at the end. */
    Optional<Cursor> next() {
        return cursors.stream().filter(Cursor::hasStep).min(Comparator.comparing(cursor -> cursor.due));
    }

    /** Returns the next story with those that can be played beside it, which move up to its time. */
    List<Cursor> nextBatch() {
        Cursor first = next().orElseThrow();
        List<Cursor> batch = cursors.stream()
                .filter(Cursor::hasStep)
                .sorted(Comparator.comparing(cursor -> cursor.due))
                .takeWhile(cursor -> cursor.isRoutine() && cursor.due.isBefore(first.due.plus(TOGETHER)))
                .toList();
        batch.forEach(cursor -> cursor.due = first.due);
        return batch.isEmpty() ? List.of(first) : batch;
    }

    /** Schedules a story's next step, at the latest for the present. What cannot wait is also done after hours. */
    void advance(Cursor cursor) {
        cursor.played++;
        if (cursor.hasStep()) {
            boolean pressing = cursor.ticket != null && cursor.ticket.countsElapsedTime();
            Duration delay =
                    cursor.step().delay(cursor.story.resident().hashCode()).dividedBy(pressing ? HASTE : 1);
            boolean atAnyHour =
                    cursor.story.recent() || AT_ANY_HOUR.contains(cursor.step().action()) || pressing;
            LocalDateTime due = atAnyHour ? cursor.due.plus(delay) : working.deadline(cursor.due, delay);
            cursor.due = due.isAfter(end) ? end : due;
        }
    }

    int percent() {
        return 100
                * cursors.stream().mapToInt(cursor -> cursor.played).sum()
                / cursors.stream()
                        .mapToInt(cursor -> cursor.story.steps().size())
                        .sum();
    }

    LocalDateTime end() {
        return end;
    }

    synchronized OpenId phoneOf(String name) {
        return phones.computeIfAbsent(name, unknown -> new OpenId(prefix + phones.size()));
    }

    /** Returns the tickets of the residents with these names, as their stories last saw them. */
    List<Ticket> ticketsOf(List<String> names) {
        return cursors.stream()
                .filter(cursor -> names.contains(cursor.story.resident()))
                .flatMap(cursor -> Optional.ofNullable(cursor.ticket).stream())
                .toList();
    }
}
