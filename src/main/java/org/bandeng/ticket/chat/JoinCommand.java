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
import org.bandeng.interpreter.Subject;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.issue.SimilarTickets;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes a receipt's offer to join a neighbour's ticket. The ticket is searched again, so a forged tap cannot choose one. */
@Component
@RequiredArgsConstructor
class JoinCommand implements ChatFeature {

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
                .flatMap(own -> join(own, context)
                        .defaultIfEmpty(Notice.of("join-impossible").with("ticket.number", own.number())));
    }

    /** A tap names its receipt's ticket. Typed words mean the latest, because they may have refused to join with an earlier one. */
    private Mono<Ticket> meant(MessageContext context) {
        Optional<TicketNumber> tapped = context.content() instanceof InboundMessage.Content.Text text
                ? TicketNumber.parse(text.choice())
                : Optional.empty();
        Instant since = clock.instant().minus(Subject.OURS);
        return tapped.map(tickets::byNumber)
                .orElseGet(() -> tickets.reportedOrFollowedBy(context.sender(), 1)
                        .next()
                        .filter(ticket -> ticket.openedAt().isAfter(since)));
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
