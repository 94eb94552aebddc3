package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.QueueCompletion;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.media.MediaSource;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.staff.ManualActions;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Handles the action forms on the ticket page. */
@Controller
@RequiredArgsConstructor
class TicketActionController {

    private final TicketActions ticketActions;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final StaffReplyService replies;
    private final PublishedDialogs dialogs;
    private final Clock clock;
    private final QueueCompletion completion;
    private final TicketService service;
    private final NotificationService notifications;

    @PostMapping("/inbox/tickets/{number}/{action}")
    Mono<String> act(
            @PathVariable TicketNumber number,
            @PathVariable("action") String code,
            @RequestPart(required = false) @Nullable FilePart picture,
            Form form,
            WebSession session) {
        TicketAction action = Coded.find(TicketAction.class, code)
                .filter(ManualActions.ALL::contains)
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        String note = form.value("note");
        return tickets.byNumber(number)
                .filter(ticket -> ManualActions.isPermitted(
                        form.user().role(), form.user().id(), action, ticket))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)))
                .flatMap(ticket -> action == TicketAction.RESOLVE
                        ? resolve(ticket, form, Uploads.chosen(picture))
                        : change(ticket, action, form))
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo)
                .doOnError(
                        ValidationException.class,
                        rejected -> new RejectedForm(number.toString(), code, note).saveTo(session));
    }

    /** Sends a progress update to the reporters. It has its own URL, so no form field can make a private note public. */
    @PostMapping("/inbox/tickets/{number}/progress")
    Mono<String> progress(@PathVariable TicketNumber number, Form form) {
        String note = form.text("note", ManualActions.MAX_NOTE_LENGTH);
        Actor actor = Actor.staff(form.user().id());
        return service.change(number, TicketCommand.of(TicketAction.NOTE, actor, note))
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }

    @PostMapping("/inbox/tickets/{number}/discard")
    Mono<String> discard(@PathVariable TicketNumber number, Form form) {
        return tickets.byNumber(number)
                .flatMap(ticket -> ticketActions.discard(
                        ticket, form.number("version"), form.user().id()))
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }

    /** Takes an ended ticket out of the queue. */
    @PostMapping("/inbox/tickets/{number}/done")
    Mono<String> complete(@PathVariable TicketNumber number, Form form) {
        return tickets.byNumber(number)
                .delayUntil(ticket -> completion.completeEnded(
                        ticket, form.number("version"), form.user().id()))
                .map(TicketController::redirectTo);
    }

    private Mono<Ticket> change(Ticket ticket, TicketAction action, Form form) {
        TicketCommand command = TicketCommand.of(action, Actor.staff(form.user().id()), form.value("note"));
        ManualActions.checkNote(action, ticket, command.note());
        Function<TicketCommand, Mono<Ticket>> apply =
                complete -> service.change(ticket.number(), form.number("version"), complete);
        return switch (action) {
            // A note cannot conflict with another change, so it needs no version.
            case NOTE -> service.change(ticket.number(), command.inPrivate());
            case ACCEPT -> apply.apply(command.withAssignee(form.user().id()));
            case WAIT -> {
                TicketCommand hold = command.withWaitingFor(form.choice("waiting", OnHold.Reason.class))
                        .withUntil(until(form));
                yield ticket.waiting() != null && form.user().isDispatcher()
                        ? ticketActions.extendHold(ticket.number(), form.number("version"), hold)
                        : apply.apply(hold);
            }
            case DISPATCH -> dispatch(ticket, command, form).flatMap(apply);
            default -> apply.apply(command);
        };
    }

    private Mono<TicketCommand> dispatch(Ticket ticket, TicketCommand command, Form form) {
        ValidationException.require(form.has("assignee") || !form.has("picked"), "nobody-picked", "");
        StaffId assignee = form.has("assignee") && !form.has("office") ? new StaffId(form.number("assignee")) : null;
        Level level = Coded.find(Level.class, form.value("level")).orElse(null);
        ValidationException.require(!ManualActions.repeatsAssignment(ticket, assignee, level), "same", "");
        return Mono.just(command.withAssignee(assignee).withLevel(level))
                .filterWhen(any -> assignee == null ? Mono.just(true) : staff.isAssignable(assignee))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    /** Resolves a ticket and sends the photo to its reporter. */
    private Mono<Ticket> resolve(Ticket ticket, Form form, @Nullable FilePart photo) {
        TicketCommand command = resolution(ticket, form, photo != null);
        return ticketActions.resolve(
                ticket,
                form.number("version"),
                command,
                Uploads.readPicture(photo, MediaSource.MAX_BYTES)
                        .flatMap(bytes -> replies.sendPicture(
                                ticket.resident(),
                                form.user().id(),
                                bytes,
                                ticket.id().value())));
    }

    private TicketCommand resolution(Ticket ticket, Form form, boolean hasPhoto) {
        Actor actor = Actor.staff(form.user().id());
        boolean fixed = !Resolution.EXPLAINED.code().equals(form.value("outcome"));
        String note = fixed && hasPhoto && !form.has("note")
                ? notifications.text(Notice.of("resolved-with-photo"))
                : form.value("note");
        ManualActions.checkNote(TicketAction.RESOLVE, ticket, note);
        String reason = form.value("reason");
        ValidationException.require(
                fixed
                        || reason.isEmpty() && routing().reasons().isEmpty()
                        || routing().reasons().contains(reason),
                "invalid",
                "reason");
        return fixed
                ? TicketCommand.fixed(actor, note)
                : TicketCommand.explained(actor, reason.isEmpty() ? note : reason + "。" + note);
    }

    /** Returns the end of work on the chosen day. Fails if that is in the past or beyond the longest hold, which only a dispatcher may exceed. */
    private Instant until(Form form) {
        LocalDate day = form.parsed("until", LocalDate::parse);
        Instant until = OnHold.evening(day, clock.getZone());
        Instant latest = clock.instant().plus(routing().longestWait().plusDays(1));
        boolean usual = !until.isAfter(latest);
        boolean withinYear = !day.isAfter(LocalDate.now(clock).plusYears(1));
        ValidationException.require(!until.isBefore(clock.instant()) && (usual || withinYear), "until", "");
        ValidationException.require(usual || form.user().isDispatcher(), "until-dispatcher", "");
        return until;
    }

    private Routing routing() {
        return dialogs.release().config(Routing.class);
    }
}
