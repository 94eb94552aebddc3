package org.bandeng.conversation.wording;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TicketSource;
import org.bandeng.conversation.answer.SenderClearance;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.data.Sql;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.Background.Exchange;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ModelGuard;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Loads what a language model is told of a sender. It never gets a turn that was withheld when it was made. */
@Repository
@RequiredArgsConstructor
class Backgrounds implements SenderClearance {

    private static final Duration ONE_CONVERSATION = Duration.ofHours(12);
    private static final int TURNS = 3;

    private final Sql sql;
    private final ChatClient model;
    private final ConfidentialMessages confidential;
    private final TicketSource tickets;
    private final Clock clock;

    private record Row(boolean shareable, String said, String reply) {}

    @Override
    public Mono<Background> of(MessageContext context, Situation situation) {
        return confidential
                .nameIfCleared(context.sender())
                .flatMap(name -> model.converses()
                        ? turns(context, situation)
                                .flatMap(turns -> tickets.hasReportedBefore(context, since())
                                        .map(earlier -> new Background(name, true, turns, earlier)))
                        : Mono.just(Background.onlyName(name)));
    }

    /** Words that seemed ordinary may have gone to a confidential ticket since, so no turns are sent beside a recent one. */
    private Mono<List<Exchange>> turns(MessageContext context, Situation situation) {
        boolean sensitive = ModelGuard.sensitiveTickets(situation)
                .anyMatch(ticket ->
                        ticket.changed().compareTo(ONE_CONVERSATION) <= 0 || ticket.isToldWithin(ONE_CONVERSATION));
        return Mono.just(context.sender())
                .filter(_ -> !sensitive)
                .filterWhen(
                        sender -> confidential.hasWrittenInConfidence(sender).map(secret -> !secret))
                .flatMapMany(sender -> sql.query(Row.class, """
                        select kind <> 'sealed' and coalesce(interpretation like '%"shareable":true%', false) as shareable,
                            case when interpretation like '%"exact":true%' then '' else content end as said,
                            coalesce((select content from message where resident_id = $1 and reply_to = m.id and author = 'bot' order by id limit 1), '') as reply
                        from message m where resident_id = $1 and id < $2 and direction = 'in' and kind not in ('image', 'report') and created_at > $3
                        order by id desc limit $4""", sender, context.messageId(), since(), TURNS))
                .collectList()
                .map(latestFirst -> latestFirst.stream()
                        .takeWhile(Row::shareable)
                        .map(row -> new Exchange(row.said, Markup.strip(row.reply)))
                        .toList()
                        .reversed());
    }

    private Instant since() {
        return clock.instant().minus(ONE_CONVERSATION);
    }
}
