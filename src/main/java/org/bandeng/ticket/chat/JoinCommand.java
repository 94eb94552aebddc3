package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.JoinOffer;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.OpenReport;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Subject;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.issue.SimilarTickets;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes a receipt's offer to join a neighbour's ticket. The ticket is searched again, so a forged tap cannot choose one. */
@Component
@RequiredArgsConstructor
class JoinCommand implements ChatFeature {

    /** The id of a link under a receipt for several tickets. */
    private static final String NO_TICKET = "0";

    private static final int MOST_OF_ONE_MESSAGE = 3;

    private final TicketRepository tickets;
    private final SimilarTickets similarTickets;
    private final TicketRelations relations;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(JoinOffer.COMMAND, (_, context) -> join(context), ChatCommand.Flag.SPOKEN));
    }

    private Mono<Notice> join(MessageContext context) {
        // The same words answer the script's own question.
        if (OpenReport.waitsToJoin(context.scripts(), context.dialogState())) {
            return Mono.empty();
        }
        return meant(context)
                .filter(ticket -> ticket.resident().equals(context.sender())
                        && ticket.status().isOpen())
                .collectList()
                .filter(own -> !own.isEmpty())
                .flatMap(own -> Flux.fromIterable(own)
                        .concatMap(ticket -> join(ticket, context), 0)
                        .next()
                        .defaultIfEmpty(Notice.of("join-impossible")
                                .with("ticket.number", own.getFirst().number())));
    }

    /**
     * A tap names its receipt's ticket. Other words mean those of the latest report, because the resident may have refused to join
     * with an earlier one.
     */
    private Flux<Ticket> meant(MessageContext context) {
        Optional<TicketNumber> tapped = context.content() instanceof InboundMessage.Content.Text text
                ? TicketNumber.parse(text.choice()).filter(_ -> !text.choice().equals(NO_TICKET))
                : Optional.empty();
        Instant since = clock.instant().minus(Subject.OURS);
        return tapped.map(number -> tickets.byNumber(number).flux())
                .orElseGet(() -> tickets.reportedOrFollowedBy(context.sender(), MOST_OF_ONE_MESSAGE)
                        .filter(ticket -> ticket.openedAt().isAfter(since))
                        .collectList()
                        .flatMapMany(latest ->
                                Flux.fromIterable(latest).filter(ticket -> cameWith(ticket, latest.getFirst()))));
    }

    private static boolean cameWith(Ticket ticket, Ticket newest) {
        return !ticket.openedAt().isBefore(newest.openedAt().minus(KnownTicket.ONE_TURN));
    }

    private Mono<Notice> join(Ticket own, MessageContext context) {
        return Mono.justOrEmpty(own.place())
                .filter(_ -> !Confidentiality.of(context.scripts()).covers(own))
                .flatMap(id -> Mono.justOrEmpty(context.directory().place(id)))
                .flatMap(place -> similarTickets.find(
                        own.resident(),
                        own.category(),
                        place,
                        context.directory(),
                        own.words(),
                        context.reader().understanding().analyses()))
                .flatMap(neighbours -> relations.joinNeighbour(own.number(), neighbours.number()))
                .map(joined ->
                        Notice.of("join-done").with("number", own.number()).with("ticket.number", joined.number()));
    }
}
