package org.bandeng.conversation.correction;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;

/** Reads what the bot made of messages, and stores the corrections of staff. */
@Repository
@RequiredArgsConstructor
public class CorrectionRepository {

    /** The bot goes by this many corrections, the latest. It bounds the time for each message. */
    private static final int MAX_LEARNED = 500;

    private final Sql sql;
    private final Clock clock;

    private record MessageRow(
            long id,
            String kind,
            String text,
            Instant at,
            String interpretation,
            String corrections,
            boolean learned,
            @Nullable Long ticketId) {}

    /** Returns those of a resident's messages that were interpreted. A confidential one never was. */
    public Flux<InterpretedMessage> messages(ResidentId resident, List<Long> ids) {
        return sql.query(MessageRow.class, """
                        select m.id, m.kind, m.content as text, m.created_at as at, m.interpretation, m.ticket_id,
                            coalesce((select string_agg(command, ' ' order by id) from message_correction where message_id = m.id), '') as corrections,
                            exists (select 1 from message_correction where message_id = m.id and turn is not null) as learned
                        from message m
                        where m.resident_id = $1 and m.id = any($2::bigint[]) and m.interpretation is not null and m.kind <> 'sealed'""", resident, ids)
                .concatMap(row -> Mono.justOrEmpty(StoredInterpretation.parse(row.interpretation))
                        .map(stored -> new InterpretedMessage(
                                row.id,
                                List.of("text", "voice").contains(row.kind) ? row.text : "",
                                row.at,
                                stored,
                                List.of(row.corrections.split(" ", -1)).stream()
                                        .flatMap(code -> CommandSummary.parse(code).stream())
                                        .toList(),
                                row.learned,
                                row.ticketId)));
    }

    /**
     * A sender's last message.
     *
     * @param interpretation as JSON; empty if it was not interpreted
     * @param scripted whether a script has run for it
     */
    public record LastMessage(String interpretation, boolean scripted) {
        public Optional<List<String>> rules() {
            return Optional.of(interpretation)
                    .filter(json -> !json.isEmpty())
                    .flatMap(StoredInterpretation::parse)
                    .map(StoredInterpretation::rules);
        }
    }

    public Mono<LastMessage> lastMessageOf(String openId) {
        return sql.queryFirst(LastMessage.class, """
                select coalesce(m.interpretation, '') as interpretation,
                       exists (select from dialog_turn where resident_id = r.id and message_id = m.id) as scripted
                from message m join resident r on r.id = m.resident_id
                where r.open_id = $1 and m.direction = 'in' order by m.id desc limit 1""", openId);
    }

    /** Stores a correction in the caller's transaction. It replaces what was learned from the message before. */
    public Mono<Void> add(long message, CommandSummary command, Optional<LabelledTurn> turn, StaffId staff) {
        return withdraw(message)
                .then(sql.execute(
                        """
                        insert into message_correction (message_id, command, turn, staff_id, corrected_at)
                        values ($1, $2, nullif($3, ''), $4, $5)""",
                        message,
                        command.code(),
                        turn.map(LabelledTurn::toJson).orElse(""),
                        staff,
                        clock.instant()));
    }

    /** Deletes the labelled turn of a message. What was carried out stays on record. */
    public Mono<Void> withdraw(long message) {
        return sql.execute("update message_correction set turn = null where message_id = $1", message);
    }

    /**
     * A correction that the bot goes by.
     *
     * @param turn a line of a file in {@code understanding/turns}
     */
    public record Learned(
            long id, ResidentId resident, long message, String command, String turn, StaffId staff, Instant at) {

        /** Returns the message without personal data. */
        public String words() {
            return LabelledTurn.parse(turn).message();
        }

        /** Returns the command without its ticket, as the bot has learned it. */
        public CommandSummary meaning() {
            CommandSummary given = CommandSummary.parse(command).orElseThrow();
            return CommandSummary.of(given.verb(), given.kind(), "");
        }
    }

    /** Returns the corrections that the bot goes by, the latest first. */
    public Flux<Learned> learned() {
        return learnedBefore(Long.MAX_VALUE).filter(CorrectionRepository::isReadable);
    }

    /** Returns all corrections, the latest first, also those that are too old for the bot. It reads them as they are asked for. */
    public Flux<Learned> all() {
        return learnedBefore(Long.MAX_VALUE)
                .collectList()
                .expand(batch -> batch.size() < MAX_LEARNED
                        ? Mono.empty()
                        : learnedBefore(batch.get(batch.size() - 1).id).collectList())
                .concatMapIterable(batch -> batch, 1)
                .filter(CorrectionRepository::isReadable);
    }

    private Flux<Learned> learnedBefore(long id) {
        return sql.query(Learned.class, """
                select c.id, (select resident_id from message where id = c.message_id) as resident, c.message_id as message,
                    c.command, c.turn, c.staff_id as staff, c.corrected_at as at
                from message_correction c where c.turn is not null and c.id < $1 order by c.id desc limit $2""", id, MAX_LEARNED);
    }

    /** A later release may have stored a command that this one does not know. That must not prevent the start. */
    private static boolean isReadable(Learned correction) {
        try {
            LabelledTurn.parse(correction.turn);
            return true;
        } catch (JacksonException unknown) {
            return false;
        }
    }

    Flux<Long> learnedIds() {
        return sql.query(
                Long.class,
                "select id from message_correction where turn is not null order by id desc limit $1",
                MAX_LEARNED);
    }
}
