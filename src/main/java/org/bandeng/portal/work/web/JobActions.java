package org.bandeng.portal.work.web;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.portal.PictureUploadService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.leave.LeaveService;
import org.bandeng.ticket.parking.CarFinder;
import org.bandeng.ticket.parking.MoveRequestService;
import org.bandeng.ticket.price.PriceService;
import org.bandeng.ticket.routing.Routing;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Carries out the forms of the assignee's page. They act as a steward whatever their role, so a ticket that has just gone to somebody
 * else refuses the change. A refusal is a {@link ValidationException}.
 */
@Service
@RequiredArgsConstructor
class JobActions {

    static final int MOST_PHOTOS = 4;
    static final String MOVE_CAR = "move-car";

    private final TicketService service;
    private final TicketRepository tickets;
    private final AppointmentService appointments;
    private final PriceService priceService;
    private final LeaveService leaves;
    private final CarFinder cars;
    private final MoveRequestService moveRequests;
    private final PictureUploadService pictures;
    private final Attachments attachments;
    private final PublishedDialogs dialogs;
    private final ChangeFeed live;
    private final Clock clock;

    /** A submitted form. */
    record Request(StaffMember member, Ticket ticket, Map<String, String> fields, List<FilePart> photos) {

        String field(String name) {
            return Markup.strip(fields.getOrDefault(name, ""))
                    .replaceAll("[\\p{Cntrl}&&[^\\n]]", "")
                    .strip();
        }

        String words() {
            String words = field("words");
            ValidationException.require(words.length() <= WebComments.MAX_LENGTH, "too-long", "words");
            return words;
        }

        /** Others read it, so a lone digit or sign is not enough. */
        String sentence() {
            ValidationException.require(AnswerPatterns.isSentence(words()), "words", "words");
            return words();
        }

        Amount amount() {
            return Amount.parse(field("amount")).orElseThrow(() -> new ValidationException("amount", "amount"));
        }

        Actor actor() {
            return Actor.steward(member.id());
        }
    }

    /** Returns the code of the confirmation to show; empty if there is no such action. */
    Mono<String> perform(String action, Request request) {
        return Mono.defer(() -> run(action, request))
                .delayUntil(done -> live.publish(request.ticket.resident()).onErrorComplete());
    }

    private Mono<String> run(String action, Request request) {
        Actor actor = request.actor();
        return switch (action) {
            case "accept" -> accept(request).thenReturn("accepted");
            case "decline" ->
                change(request, TicketCommand.of(TicketAction.DECLINE, actor, request.sentence()))
                        .thenReturn("declined");
            case "message" -> tell(request).thenReturn("told");
            case "resolve" ->
                attachPhotos(request)
                        .then(Mono.defer(() -> change(request, TicketCommand.fixed(actor, result(request)))))
                        .thenReturn("resolved");
            case "explain" ->
                change(request, TicketCommand.explained(actor, request.sentence()))
                        .thenReturn("explained");
            case "wait" -> change(request, hold(request)).thenReturn("waiting");
            case "resume" ->
                change(request, TicketCommand.of(TicketAction.RESUME, actor, ""))
                        .thenReturn("resumed");
            case "visit" ->
                visit(request)
                        .map(result -> result.cause().code())
                        .switchIfEmpty(ValidationException.error("impossible"));
            case "quote" -> quote(request).thenReturn("quoted");
            case "payment" -> recordPayment(request).thenReturn("paid");
            case MOVE_CAR -> askOwner(request);
            case "away" -> goOnLeave(request).thenReturn("away");
            case "back" -> leaves.end(request.member, request.member.id()).thenReturn("back");
            default -> Mono.empty();
        };
    }

    /** A second tap on a slow network must not ask the resident twice. */
    private Mono<Ticket> quote(Request request) {
        Ticket ticket = request.ticket;
        Amount amount = request.amount();
        String subject = request.words();
        return priceService.quote(ticket.number(), request.actor(), amount, subject);
    }

    /** A resolved job keeps its assignee when it becomes a complaint about his company, and a payment would write to the complainant. */
    private Mono<Ticket> recordPayment(Request request) {
        ValidationException.require(!request.ticket.aboutCompany(), "impossible", "");
        return priceService.recordPayment(request.ticket.number(), request.actor(), request.amount());
    }

    private Mono<String> askOwner(Request request) {
        Ticket ticket = request.ticket;
        StaffId member = request.member.id();
        return cars.ofAssignee(request.member, ticket)
                .filter(car -> car.plate().equals(request.field("plate")))
                .singleOrEmpty()
                .switchIfEmpty(ValidationException.error("impossible"))
                .flatMap(car -> request.field("called").isEmpty()
                        ? moveRequests.send(ticket, car, member).thenReturn("owner-asked")
                        : moveRequests.recordCall(ticket, car, member).thenReturn("owner-called"));
    }

    private Mono<Void> goOnLeave(Request request) {
        return Mono.fromCallable(() -> LocalDate.parse(request.field("back")))
                .onErrorMap(DateTimeException.class, unreadable -> new ValidationException("leave-day", "back"))
                .flatMap(back -> leaves.start(request.member, back, request.member.id()))
                .then();
    }

    /** Of two colleagues who take an unassigned ticket at once, the version lets only one through. */
    private Mono<Ticket> accept(Request request) {
        Ticket ticket = request.ticket;
        return ticket.assignee() == null
                ? service.change(
                        ticket.number(),
                        ticket.version(),
                        TicketCommand.of(TicketAction.ACCEPT, Actor.of(request.member), ""))
                : change(request, TicketCommand.of(TicketAction.ACCEPT, request.actor(), ""));
    }

    private Mono<Ticket> tell(Request request) {
        ValidationException.require(!request.words().isEmpty(), "words", "words");
        ValidationException.require(request.ticket.status().isOpen(), "impossible", "");
        return change(
                request,
                TicketCommand.of(TicketAction.NOTE, request.actor(), request.words())
                        .because(ChangeReason.MESSAGE));
    }

    private String result(Request request) {
        return request.words().isEmpty() && !request.photos.isEmpty()
                ? dialogs.notices().render("resolved-with-photo", Map.of())
                : request.sentence();
    }

    /** The photos stay with the ticket even if the rest of the form is refused, because a browser cannot fill them in again. */
    private Mono<Void> attachPhotos(Request request) {
        Ticket ticket = request.ticket;
        ValidationException.require(request.photos.size() <= MOST_PHOTOS, "many-photos", "photos");
        return Flux.fromIterable(request.photos)
                .filter(photo -> ticket.allows(TicketAction.RESOLVE, request.actor()))
                .concatMap(photo -> pictures.store(ticket.resident(), photo))
                .concatMap(kept -> Mono.justOrEmpty(kept.id())
                        .switchIfEmpty(ValidationException.error("no-picture"))
                        .flatMap(id -> attachments.addWorkPhoto(
                                ticket.resident(), ticket.id().value(), request.member.id(), id)))
                .then();
    }

    private TicketCommand hold(Request request) {
        OnHold.Reason reason = Coded.find(OnHold.Reason.class, request.field("reason"))
                .orElseThrow(() -> new ValidationException("invalid", "reason"));
        ValidationException.require(request.field("days").matches("[0-9]{1,2}"), "invalid", "days");
        Duration longest = dialogs.release().config(Routing.class).longestWait();
        Instant until = OnHold.untilEvening(Integer.parseInt(request.field("days")), longest, clock);
        return TicketCommand.hold(request.actor(), reason, until, request.sentence());
    }

    private Mono<AppointmentService.Result> visit(Request request) {
        TicketNumber number = request.ticket.number();
        Actor actor = request.actor();
        return switch (request.field("step")) {
            case "confirm" -> appointments.confirm(number, actor, parse(request.field("seen"), Instant::parse), "");
            case "decline" -> appointments.decline(number, actor, parse(request.field("seen"), Instant::parse), "");
            case "cancel" -> appointments.cancel(number, actor, "");
            case "set" -> appointments.set(number, actor, chosenTime(request), "");
            default -> appointments.propose(number, actor, chosenTime(request), "");
        };
    }

    private Appointment chosenTime(Request request) {
        return parse(
                request.field("hours"),
                time -> LocalDate.parse(request.field("day"))
                        .atTime(LocalTime.parse(time))
                        .atZone(clock.getZone())
                        .toInstant());
    }

    /** Reads START/END, or one moment. */
    private static Appointment parse(String period, Function<String, Instant> moment) {
        try {
            String[] ends = period.split("/", 2);
            return new Appointment(moment.apply(ends[0]), moment.apply(ends[ends.length - 1]));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new ValidationException("appointment", "hours");
        }
    }

    /** A second tap on a slow network repeats the last event. It counts as done. */
    private Mono<Ticket> change(Request request, TicketCommand command) {
        return tickets.history(request.ticket)
                .takeLast(1)
                .next()
                .filter(last -> last.action() == command.action()
                        && last.actor().equals(command.actor())
                        && last.note().equals(command.note())
                        && last.at().plusSeconds(60).isAfter(clock.instant()))
                .map(TicketEvent::ticket)
                .switchIfEmpty(Mono.defer(() -> service.change(request.ticket.number(), command)));
    }
}
