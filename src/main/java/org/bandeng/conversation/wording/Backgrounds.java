package org.bandeng.conversation.wording;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TicketSource;
import org.bandeng.conversation.answer.SenderClearance;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.data.Sql;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.Background.Exchange;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ModelGuard;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Loads what a language model is told of a sender. It never gets a turn that was withheld when it was made. */
@Repository
@RequiredArgsConstructor
class Backgrounds implements SenderClearance {

    private static final Duration ONE_CONVERSATION = Duration.ofHours(12);
    private static final int TURNS = 3;
    private static final int TICKETS = 5;

    private final Sql sql;
    private final ChatClient model;
    private final ConfidentialMessages confidential;
    private final TicketSource tickets;
    private final DialogActionExecutor actions;
    private final Clock clock;

    private record Row(boolean shareable, String said, String reply) {}

    @Override
    public Mono<Background> of(MessageContext context, Situation situation) {
        return confidential
                .nameIfCleared(context.sender())
                .flatMap(name ->
                        model.converses() ? load(name, context, situation) : Mono.just(Background.onlyName(name)));
    }

    private Mono<Background> load(String name, MessageContext context, Situation situation) {
        return turns(context, situation)
                .flatMap(turns -> variables(context, situation)
                        .flatMap(variables -> tickets.hasReportedBefore(context, since())
                                .map(earlier -> new Background(name, true, turns, variables, earlier))));
    }

    private Mono<List<Map<String, String>>> variables(MessageContext context, Situation situation) {
        List<KnownTicket> withheld = ModelGuard.sensitiveTickets(situation).toList();
        return Flux.fromIterable(situation.reported())
                .filter(ticket -> !withheld.contains(ticket))
                .take(TICKETS)
                .concatMap(ticket -> actions.execute(new DialogAction.FindTicket(ticket.number()), context))
                .map(Input.Outcome::values)
                .filter(values -> !values.isEmpty())
                .map(values -> withDeadlineInWords(values, context))
                .collectList();
    }

    /** The guard lets a model say only what a source says, and a bare time does not say what it is for. */
    private static Map<String, String> withDeadlineInWords(Map<String, String> variables, MessageContext context) {
        Map<String, String> worded = new HashMap<>(variables);
        worded.computeIfPresent(
                "ticket.done", (_, time) -> time.isEmpty() ? "" : context.render("done-by", Map.of("time", time)));
        return worded;
    }

    /**
     * Words that seemed ordinary may have gone to a confidential ticket since. And a company reads the replies about its own ticket,
     * so those must not take up what the resident has told the community.
     */
    private static boolean mayHoldSecret(MessageContext context, Situation situation) {
        List<KnownTicket> recent = situation.reported().stream()
                .filter(ticket ->
                        ticket.changed().compareTo(ONE_CONVERSATION) <= 0 || ticket.isToldWithin(ONE_CONVERSATION))
                .toList();
        boolean withCommunity =
                context.resident().isWithStaff() || !recent.stream().allMatch(KnownTicket::withCompany);
        return ModelGuard.sensitiveTickets(situation).anyMatch(recent::contains)
                || (withCommunity && situation.reported().stream().anyMatch(KnownTicket::withCompany));
    }

    private Mono<List<Exchange>> turns(MessageContext context, Situation situation) {
        return Mono.just(context.sender())
                .filter(_ -> !mayHoldSecret(context, situation))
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
