package org.bandeng.conversation.history;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.data.Sql;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.EngineResult;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.core.JacksonException;

/** The recorded turns of conversations, used for testing drafts, for stories and for dialog statistics. */
@Repository
@RequiredArgsConstructor
public class DialogHistory {

    /** The retention period, twice the period that pages show. */
    public static final Duration RETENTION = Duration.ofDays(60);

    private final Clock clock;
    private final Sql sql;

    /**
     * A recorded turn.
     *
     * @param first whether no dialog was open before it
     * @param played the engine's input
     * @param actions the names of the executed actions; their outcomes are among the inputs, in the same order
     * @param dialog the dialog's name
     * @param trace what was understood and why, as JSON
     */
    public record Turn(
            long resident,
            boolean first,
            DialogJson.TurnInput played,
            List<String> actions,
            String dialog,
            String trace,
            ConversationState state) {}

    /** Returns the names of the scripts that a resident has been in, finished or not, within the retention period. */
    public Flux<String> scriptsRunBy(ResidentId resident) {
        return sql.query(String.class, """
                select dialog from dialog_turn where resident_id = $1
                union select frame ->> 'dialog' from dialog_turn, json_array_elements(state::json -> 'stack') frame
                where resident_id = $1""", resident);
    }

    /** Deletes turns that are older than the retention period. */
    @Scheduled(fixedDelay = 6 * 60 * 60 * 1_000L, initialDelay = 60_000)
    Mono<Void> deleteExpired() {
        return Mono.defer(() -> sql.execute(
                "delete from dialog_turn where at < $1", clock.instant().minus(RETENTION)));
    }

    /**
     * Returns the turns since a time for up to {@code limit} residents, most recently active first. Each resident's turns are
     * together and in order.
     */
    public Flux<Turn> turnsSince(Instant since, int limit) {
        return sql.stream(Row.class, """
                        select t.* from dialog_turn t join (
                            select resident_id, max(id) as latest from dialog_turn where at >= $1
                            group by resident_id order by latest desc limit $2) r on r.resident_id = t.resident_id
                        where t.at >= $1 order by r.latest desc, t.id""", since, limit)
                .publishOn(Schedulers.boundedElastic())
                .flatMapSequential(row -> Mono.justOrEmpty(turn(row)));
    }

    /** The turns of the resident's last conversation, in order. */
    public Flux<Turn> lastConversationOf(String openId) {
        return sql.query(Row.class, """
                        select t.* from dialog_turn t join resident r on r.id = t.resident_id
                        where r.open_id = $1 and t.id >= (
                            select max(id) from dialog_turn where resident_id = r.id and first) order by t.id""", openId)
                .publishOn(Schedulers.boundedElastic())
                .flatMapSequential(row -> Mono.justOrEmpty(turn(row)));
    }

    private record Row(
            long resident,
            boolean first,
            String inputs,
            List<String> actions,
            String dialog,
            String trace,
            String state) {}

    /** Returns empty if the turn was stored in an outdated format. */
    private static Optional<Turn> turn(Row row) {
        try {
            return Optional.of(new Turn(
                    row.resident(),
                    row.first(),
                    DialogJson.readTurnInput(row.inputs()),
                    row.actions(),
                    row.dialog(),
                    row.trace(),
                    DialogJson.readState(row.state())));
        } catch (JacksonException outdated) {
            return Optional.empty();
        }
    }

    /**
     * The number of residents with a given event at a question.
     *
     * @param step the requested slot
     * @param what {@code asked}, {@code answered}, {@code corrected}, {@code waiting} (now), or how the dialog ended there:
     *     {@code person}, {@code cancelled}, {@code paused}
     */
    public record Count(String dialog, String step, String what, long times) {}

    /** Counts the events at the questions of all dialogs since a time. */
    public Flux<Count> counts(Instant since) {
        return sql.query(Count.class, """
                select dialog, step, what, count(distinct resident_id) as times from (
                    select resident_id, dialog, step, 'asked' as what from dialog_turn where at >= $1
                    union all select resident_id, dialog_before, step_before, ending from dialog_turn where at >= $1 and ending in ('person', 'cancelled', 'paused')
                    union all select resident_id, dialog_before, slot, case why when $2 then 'corrected' else 'answered' end
                        from dialog_turn, json_to_recordset(trace) note (what text, why text), split_part(what, ' = ', 1) slot
                        where at >= $1 and (why = $2 or slot = step_before and why <> $3 and what not like '%∅')
                    union all select w.resident_id, t.dialog, t.step, 'waiting' from conversation_wait w,
                        lateral (select dialog, step from dialog_turn where resident_id = w.resident_id order by id desc limit 1) t) events
                where step <> '' group by dialog, step, what""", since, EngineResult.Note.CORRECTED, EngineResult.Note.MISSED);
    }

    /** A text that was not understood. {@code dialog} and {@code step} are empty if it began a conversation. */
    public record Miss(String dialog, String step, String words, long times) {}

    /** Returns the 500 most frequent unrecognized answers and opening messages that only a catch-all script accepted. */
    public Flux<Miss> misses(Instant since, List<String> catchAll) {
        return sql.query(Miss.class, """
                select dialog_before as dialog, step_before as step, m.content as words, count(*) as times from dialog_turn t join message m on m.id = t.message_id
                where t.at >= $1 and m.kind in ('text', 'voice') and length(m.content) between 2 and 100 and (t.first and t.dialog = any($2)
                    or exists (select from json_to_recordset(trace) note (what text, why text) where why = $3 or t.first and substr(what, 3) = any($2)))
                group by 1, 2, 3 order by times desc, max(t.id) desc limit 500""", since, catchAll, EngineResult.Note.MISSED);
    }

    /**
     * Counts the conversations that have ended since a time, by dialog and ending: {@code done}, {@code person}, {@code
     * cancelled}, {@code paused}.
     */
    public Mono<Map<String, Map<String, Long>>> endings(Instant since) {
        return sql.query(Count.class, """
                        select case when ending = 'done' or dialog_before = '' then dialog else dialog_before end as dialog, ending as what, '' as step, count(*) as times
                        from dialog_turn where at >= $1 and ending <> '' group by 1, 2""", since).collectMultimap(Count::dialog).map(all -> {
            Map<String, Map<String, Long>> byDialog = new HashMap<>();
            all.forEach((dialog, counts) -> counts.forEach(count ->
                    byDialog.computeIfAbsent(dialog, key -> new HashMap<>()).put(count.what(), count.times())));
            return byDialog;
        });
    }
}
