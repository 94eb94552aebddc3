package org.bandeng.ticket.parking;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.data.JobScheduler;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.broadcast.Receipts;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Thanks an owner for answering a request to move their car, and notes the answer on the ticket for staff only. */
@Component
@RequiredArgsConstructor
class CarOwnerCommands implements ChatFeature {

    private static final String ANSWER = "move-car-answer";
    private static final int LATEST_TICKETS = 5;

    private final Receipts receipts;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final NoticeSource texts;
    private final JobScheduler jobs;
    private final OwnerNews news;
    private final Clock clock;

    /** It stays open, because 挪好了 follows 马上来. It holds ticket and plate itself, because a call replaces the request. */
    static ChatQuestion question(MoveRequest request) {
        return ChatQuestion.of(ChatQuestion.Type.STATEMENTS, ANSWER, request.id())
                .withContext(request.ticket().value() + " " + request.endOfPlate())
                .withCategory("parking");
    }

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.of(ANSWER, (said, context) -> answer(OwnerAnswer.in(said.words(), texts), said, context)),
                ChatCommand.forNotes(
                        ANSWER,
                        (said, context) -> answer(Optional.of(new OwnerAnswer(said.words(), "")), said, context)));
    }

    /** A tap has no comment, so only the stored question can name a ticket. */
    private Mono<Notice> answer(Optional<OwnerAnswer> given, ChatCommand.Arguments arguments, MessageContext context) {
        String[] car = arguments.comment().split(" ", 2);
        return Mono.justOrEmpty(given)
                .filter(answer -> car.length == 2)
                .filterWhen(answer -> wasAskedLately(context.sender(), arguments.number()))
                .filterWhen(answer -> hasNoEmergency(context.sender()))
                .flatMap(answer -> note(new TicketId(Long.parseLong(car[0])), car[1], answer.words(), context.sender())
                        .map(thanks -> thanks.with(ChatCommand.FORWARD, answer.rest())));
    }

    private Mono<Boolean> wasAskedLately(ResidentId sender, long request) {
        Instant since = clock.instant().minus(MoveRequestService.KEPT);
        return receipts.of(List.of(MoveRequestService.NOTICE), List.of(request))
                .any(receipt ->
                        receipt.resident().equals(sender) && receipt.at().isAfter(since));
    }

    /** In an emergency, 马上来 is a call for help. */
    private Mono<Boolean> hasNoEmergency(ResidentId sender) {
        return tickets.reportedOrFollowedBy(sender, LATEST_TICKETS)
                .all(ticket -> !ticket.urgent() || !ticket.status().isOpen());
    }

    private Mono<Notice> note(TicketId id, String endOfPlate, String words, ResidentId owner) {
        Notice text = Notice.of("move-car-answered").with("name", endOfPlate).with("text", words);
        TicketCommand note = TicketCommand.of(
                TicketAction.NOTE, Actor.SYSTEM, texts.render(text).text());
        return tickets.find(id)
                .expand(ticket -> Mono.justOrEmpty(ticket.mergedInto()).flatMap(tickets::find))
                .filter(ticket -> ticket.allows(TicketAction.NOTE))
                .next()
                .flatMap(ticket -> ticketService.change(ticket.number(), note.inPrivate()))
                .delayUntil(noted -> news.send(id, noted, note.note(), owner))
                .delayUntil(noted -> jobs.schedule(
                        MoveRequestService.REFRESH, noted.resident().value(), clock.instant()))
                .map(noted -> Notice.of("move-car-thanks"))
                .defaultIfEmpty(Notice.of("move-car-late"));
    }
}
