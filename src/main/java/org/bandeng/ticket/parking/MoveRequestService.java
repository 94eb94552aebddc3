package org.bandeng.ticket.parking;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.broadcast.Receipt;
import org.bandeng.notification.broadcast.Receipts;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.parking.MoveRequest.State;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Asks an owner to move their car, and tells the reporter once that has happened. The owner's message has no ticket and
 * no place, which could name the reporter. The ticket's notes have nothing from the register.
 */
@Service
@RequiredArgsConstructor
public class MoveRequestService implements JobHandler {

    /** The index {@code message_move_request} has the same name. */
    static final String NOTICE = "move-car";

    private static final String CHECK = "move-car-check";
    private static final String DELETE = "move-car-delete";

    /** It is a job of its own, so that pages load the ticket after the check has committed. */
    static final String REFRESH = "move-car-refresh";

    /** Somebody is waiting to drive off, so after this time a call is better than another attempt. */
    private static final Duration DELIVERY_LIMIT = Duration.ofMinutes(2);

    static final Duration KEPT = Duration.ofDays(1);

    private final MoveRequestRepository requests;
    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final ChangeFeed live;
    private final TicketFormatter formatter;
    private final NotificationService notifications;
    private final Receipts receipts;
    private final OwnerNews news;
    private final JobScheduler jobs;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** Writes to the owner. The reporter hears nothing until WeChat has accepted the message. */
    public Mono<Void> send(Ticket ticket, Car car, StaffId staff) {
        ValidationException.require(!car.reachable().isEmpty(), "owner-unreachable", "");
        return start(ticket, car, staff, State.SENDING)
                .delayUntil(request -> notifications.send(car.reachable(), notice(request)))
                .flatMap(this::checkSoon)
                .as(transaction::transactional);
    }

    /** Returns whether the owner has just been asked, so that {@link #send} would fail. */
    boolean isTooSoonAfter(MoveRequest last) {
        return last.state() != State.UNREACHED
                && !last.at().isBefore(clock.instant().minus(MoveRequestRepository.PAUSE));
    }

    /** Records that staff have spoken to the owner, and tells the reporter. */
    public Mono<Void> recordCall(Ticket ticket, Car car, StaffId staff) {
        return start(ticket, car, staff, State.CALLED)
                .flatMap(request -> ticketService.change(ticket.number(), note("move-car-called", ticket, request)))
                .then()
                .as(transaction::transactional);
    }

    private Mono<MoveRequest> start(Ticket ticket, Car car, StaffId staff, State state) {
        return residents
                .lock(ticket.resident())
                .then(requests.start(ticket, car.plate(), staff, state))
                .switchIfEmpty(ValidationException.error("owner-just-asked"))
                .delayUntil(this::acceptIfOwn)
                .delayUntil(request ->
                        jobs.schedule(DELETE, request.id(), request.at().plus(KEPT)));
    }

    /** An assignee who asks the owner has begun the job, so it must not pass to a colleague as unaccepted. */
    private Mono<Ticket> acceptIfOwn(MoveRequest request) {
        TicketCommand accept = TicketCommand.of(TicketAction.ACCEPT, Actor.steward(request.staff()), "");
        return tickets.find(request.ticket())
                .filter(ticket -> request.staff().equals(ticket.assignee()) && ticket.allows(TicketAction.ACCEPT))
                .flatMap(ticket -> ticketService.change(ticket.number(), accept));
    }

    /** Anybody can claim a neighbour's address and number, so the message has only the end of the plate. */
    private Notice notice(MoveRequest request) {
        return Notice.of(NOTICE)
                .with("number", request.id())
                .with("text", request.endOfPlate())
                .with("time", formatter.timestamp(request.at()))
                .asking(CarOwnerCommands.question(request))
                .expiringAt(request.at().plus(DELIVERY_LIMIT));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(CHECK, this::check, DELETE, requests::delete, REFRESH, id -> live.publish(new ResidentId(id)));
    }

    private Mono<Void> checkSoon(MoveRequest request) {
        return jobs.schedule(CHECK, request.id(), clock.instant().plusSeconds(1));
    }

    /** A message that has not gone out is withdrawn when its request ends, for whatever reason. */
    private Mono<Void> check(long id) {
        return requests.find(id)
                .filterWhen(request -> tickets.find(request.ticket()).flatMap(ticket -> follow(request, ticket)))
                .delayUntil(this::checkSoon)
                .switchIfEmpty(receipts.withdraw(List.of(NOTICE), id, null).then(Mono.empty()))
                .then();
    }

    /** Returns whether to look again. WeChat may accept a message and then report that it did not arrive. */
    private Mono<Boolean> follow(MoveRequest request, Ticket ticket) {
        if (!ticket.status().isOpen() || !ticket.parking().plate().contains(request.plate())) {
            return requests.delete(request.id()).thenReturn(false);
        }
        boolean inTime = clock.instant().isBefore(request.at().plus(DELIVERY_LIMIT));
        return receipts.of(List.of(NOTICE), List.of(request.id()))
                .collectList()
                .map(all -> stateOf(all, inTime && request.state() == State.SENDING))
                .delayUntil(state -> state == request.state() ? Mono.empty() : announce(request, state, ticket))
                .map(state -> inTime && state != State.UNREACHED);
    }

    private static State stateOf(List<Receipt> all, boolean mayWait) {
        if (all.stream().anyMatch(receipt -> receipt.state() == Receipt.State.SENT)) {
            return State.SENT;
        }
        return mayWait && all.stream().anyMatch(Receipt::isOnItsWay) ? State.SENDING : State.UNREACHED;
    }

    /** The reporter hears of a failure only if they were told of the message. */
    private Mono<Void> announce(MoveRequest request, State state, Ticket ticket) {
        TicketCommand note = note(state == State.SENT ? "move-car-sent" : "move-car-unreached", ticket, request);
        boolean forReporter = state == State.SENT || request.state() == State.SENT;
        return residents
                .lock(ticket.resident())
                .then(requests.change(request.id(), state))
                .filter(changed -> changed)
                .flatMap(changed -> ticketService.change(ticket.number(), forReporter ? note : note.inPrivate()))
                .delayUntil(noted -> state == State.SENT ? Mono.empty() : reportFailure(request, noted))
                .flatMap(noted -> jobs.schedule(REFRESH, noted.resident().value(), clock.instant()));
    }

    private Mono<Void> reportFailure(MoveRequest request, Ticket ticket) {
        Notice failure = Notice.of("work-car-unreached").with("name", request.endOfPlate());
        return news.send(request.ticket(), ticket, notifications.text(failure), null);
    }

    private TicketCommand note(String name, Ticket ticket, MoveRequest request) {
        boolean onlyCar = ticket.parking().plate().equals(request.plate());
        String whom = notifications.text(Notice.of(onlyCar ? "move-car-owner" : "move-car-one-owner"));
        return TicketCommand.of(
                TicketAction.NOTE,
                Actor.staff(request.staff()),
                notifications.text(Notice.of(name).with("name", whom)));
    }
}
