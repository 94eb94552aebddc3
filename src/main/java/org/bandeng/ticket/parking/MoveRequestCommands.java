package org.bandeng.ticket.parking;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets an assignee ask the owners of their ticket's cars from the chat: 请车主挪车 1013. */
@Component
@RequiredArgsConstructor
class MoveRequestCommands implements ChatFeature {

    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final CarFinder cars;
    private final MoveRequestService requests;
    private final NotificationService notifications;
    private final AuditLog audit;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.exact(
                "move-car-ask",
                ChatCommand.Reader.matching("(?:[请叫让](?:车主)?|通知车主|联系车主)?挪车\\s?(?:编号)?\\s?([0-9]{0,15})"),
                (said, context) -> ask(said.words(), context),
                ChatCommand.Flag.STAFF));
    }

    /** A colleague without such a ticket says it as a resident. */
    private Mono<Notice> ask(String number, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(member -> tickets.assignedTo(member.id())
                        .filter(ticket -> number.isEmpty()
                                ? ticket.category().equals("parking") || hasPlate(ticket)
                                : ticket.number().toString().equals(number))
                        .collectList()
                        .filter(meant -> !meant.isEmpty() || !number.isEmpty())
                        .flatMap(meant -> meant.size() == 1 && hasPlate(meant.get(0))
                                ? ask(member, meant.get(0))
                                : Mono.just(Notice.of(meant.size() == 1 ? "move-car-no-plate" : "move-car-which"))));
    }

    private static boolean hasPlate(Ticket ticket) {
        return !ticket.parking().plate().isEmpty();
    }

    private Mono<Notice> ask(StaffMember member, Ticket ticket) {
        return cars.ofAssignee(member, ticket)
                .collectList()
                .flatMapMany(Flux::fromIterable)
                .concatMap(car -> outcome(member, ticket, car)
                        .map(name -> notifications.text(Notice.of(name).with("text", car.plate()))))
                .collectList()
                .map(lines -> Notice.of("move-car-outcome")
                        .with("number", ticket.number())
                        .with("list", lines));
    }

    private Mono<String> outcome(StaffMember member, Ticket ticket, Car car) {
        if (car.reachable().isEmpty()) {
            return Mono.just(car.registered() ? "move-car-no-chat" : "move-car-unknown");
        }
        if (car.request() != null && requests.isTooSoonAfter(car.request())) {
            return Mono.just("move-car-just-asked");
        }
        return requests.send(ticket, car, member.id())
                .then(audit.recordFromChat(
                        AuditLog.Action.MOVE_CAR, member.id(), ticket.number().toString()))
                .thenReturn("move-car-sending");
    }
}
