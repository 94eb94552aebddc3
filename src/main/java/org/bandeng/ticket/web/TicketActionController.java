package org.bandeng.ticket.web;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.media.MediaService;
import org.bandeng.media.MediaSource;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.PhotoMissingException;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.TasksOpenException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketChangedException;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.mention.MentionException;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ui.Form;
import org.bandeng.web.StaffUser;
import org.bandeng.web.Uploads;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Handles the action forms on the ticket page. */
@Controller
@RequiredArgsConstructor
class TicketActionController {

    /** The manual actions, in page order. */
    static final List<TicketAction> MANUAL_ACTIONS = List.of(
            TicketAction.ACCEPT,
            TicketAction.START,
            TicketAction.RESUME,
            TicketAction.RESOLVE,
            TicketAction.NOTE,
            TicketAction.DISPATCH,
            TicketAction.WAIT,
            TicketAction.DECLINE,
            TicketAction.ESCALATE,
            TicketAction.REOPEN,
            TicketAction.WITHDRAW);

    /** Actions that handlers may perform only on their own tickets. Dispatchers may perform them on any ticket. */
    private static final Set<TicketAction> OWN_TICKET_ACTIONS =
            Set.of(TicketAction.DISPATCH, TicketAction.DECLINE, TicketAction.WITHDRAW);

    /** Actions that require a note. */
    private static final Set<TicketAction> NEEDS_NOTE = Set.of(
            TicketAction.RESOLVE,
            TicketAction.NOTE,
            TicketAction.WAIT,
            TicketAction.DECLINE,
            TicketAction.ESCALATE,
            TicketAction.WITHDRAW);

    private static final int MAX_NOTE = 300;

    private final TicketActions ticketActions;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final StaffReplyService replies;
    private final MediaService media;
    private final PublishedDialogs dialogs;
    private final Clock clock;
    private final TransactionalOperator transaction;
    private final TicketService service;
    private final NotificationService notifications;

    /**
     * A submitted action form.
     *
     * @param version the ticket version that the user saw
     * @param level the new level; empty to keep it
     * @param outcome the resolution code
     * @param reason one of the configured reasons why the problem cannot be fixed
     * @param waiting the reason for the hold
     * @param until the last day of the hold
     * @param picture a photo of the work, or null
     */
    record ActionForm(
            int version,
            @Nullable String note,
            @Nullable Long assignee,
            @Nullable String level,
            @Nullable String outcome,
            @Nullable String reason,
            @Nullable String waiting,
            @Nullable String until,

            @Nullable FilePart picture) {

        /** A browser sends an empty part when no file was chosen. */
        boolean hasPicture() {
            return picture != null && !picture.filename().isEmpty();
        }

        String words() {
            return note == null ? "" : note.strip();
        }
    }

    @PostMapping("/inbox/tickets/{number}/{action}")
    Mono<String> act(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String number,
            @PathVariable String action,
            @ModelAttribute ActionForm wanted,
            WebSession session) {
        TicketAction wantedAction = action(action);
        return validateAndExecute(user, number, wantedAction, wanted).doOnNext(address -> {
            if (address.contains("?problem=") && !wanted.words().isEmpty()) {
                new RejectedForm(number, wantedAction.code(), wanted.words()).saveTo(session);
            }
        });
    }

    private Mono<String> validateAndExecute(
            StaffUser user, String number, TicketAction wantedAction, ActionForm wanted) {
        if (wanted.words().length() > MAX_NOTE
                || wanted.words().isEmpty()
                        && NEEDS_NOTE.contains(wantedAction)
                        && !(wantedAction == TicketAction.RESOLVE
                                && wanted.hasPicture()
                                && !Resolution.EXPLAINED.code().equals(wanted.outcome()))) {
            return Mono.just(back(number, "note"));
        }
        return needsReason(wantedAction, wanted, number)
                .flatMap(missing ->
                        missing ? Mono.just(back(number, "reason")) : execute(user, number, wantedAction, wanted));
    }

    private Mono<String> execute(StaffUser user, String number, TicketAction action, ActionForm wanted) {
        return allowed(user, number, action)
                .filter(ticket -> !isRedundantDispatch(ticket, action, wanted))
                .switchIfEmpty(Mono.error(NothingNewException::new))
                .then(assignee(action, user, wanted))
                .flatMap(assignee -> ticketActions.refreshPagesAfter(
                        change(user, number, wanted, command(action, user, wanted, assignee))))
                .map(changed -> back(number, ""))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .onErrorReturn(NothingNewException.class, back(number, "same"))
                .onErrorReturn(TicketChangedException.class, back(number, "changed"))
                .onErrorReturn(MentionException.class, back(number, "mention"))
                .onErrorReturn(DateTimeException.class, back(number, "until"))
                .onErrorReturn(TasksOpenException.class, back(number, "tasks"))
                .onErrorReturn(PhotoMissingException.class, back(number, "photo"))
                .onErrorReturn(MediaService.UnsupportedMediaException.class, back(number, "no-picture"))
                .onErrorReturn(DataBufferLimitException.class, back(number, "no-picture"))
                .onErrorReturn(IllegalTicketActionException.class, back(number, "impossible"));
    }

    /**
     * Applies the command. Notes skip the version check, because they cannot conflict. Resolving an unaccepted ticket accepts
     * it first.
     */
    private Mono<Ticket> change(StaffUser user, String number, ActionForm wanted, TicketCommand command) {
        if (command.action() != TicketAction.RESOLVE) {
            return command.action() == TicketAction.NOTE
                    ? service.change(number(number), command)
                    : service.change(number(number), wanted.version(), command);
        }
        return tickets.byNumber(number(number))
                .filter(ticket -> ticket.allows(TicketAction.ACCEPT))
                .flatMap(ticket -> service.change(
                        ticket.number(),
                        wanted.version(),
                        TicketCommand.of(TicketAction.ACCEPT, command.actor(), "")
                                .inPrivate()))
                .map(Ticket::version)
                .defaultIfEmpty(wanted.version())
                .delayUntil(version -> attachPhoto(user, number, wanted))
                .flatMap(version -> service.change(number(number), version, command))
                .as(transaction::transactional);
    }

    /** Sends a progress update to the reporters. It has its own URL, so no form field can make a private note public. */
    @PostMapping("/inbox/tickets/{number}/progress")
    Mono<String> progress(@PathVariable String number, Form form) {
        return ticketActions
                .refreshPagesAfter(service.change(
                        number(number),
                        TicketCommand.of(
                                TicketAction.NOTE, Actor.staff(form.user().id()), form.text("note", MAX_NOTE))))
                .thenReturn(back(number, ""))
                .onErrorReturn(MentionException.class, back(number, "mention"))
                .onErrorReturn(IllegalTicketActionException.class, back(number, "impossible"));
    }

    /** Attaches the uploaded photo to the ticket and sends it to the resident. */
    private Mono<Void> attachPhoto(StaffUser user, String number, ActionForm wanted) {
        FilePart chosen = wanted.picture();
        return chosen == null || !wanted.hasPicture()
                ? Mono.empty()
                : tickets.byNumber(number(number)).flatMap(ticket -> Uploads.read(chosen, MediaSource.MAX_BYTES)
                        .flatMap(bytes -> media.storePicture(ticket.resident(), bytes))
                        .flatMap(kept -> replies.sendPicture(
                                ticket.resident(), user.id(), kept, ticket.id().value())));
    }

    /** Returns whether the user's role permits the action on this ticket. */
    static boolean isPermitted(StaffUser user, TicketAction action, Ticket ticket) {
        boolean own = user.id().equals(ticket.assignee());
        return user.isDispatcher() || user.isHandler() && (own || !OWN_TICKET_ACTIONS.contains(action));
    }

    private static final class NothingNewException extends RuntimeException {}

    /** Returns whether a dispatch repeats the current assignment, which would only extend the deadline. */
    private static boolean isRedundantDispatch(Ticket ticket, TicketAction action, ActionForm wanted) {
        StaffId assignee = wanted.assignee() == null ? null : new StaffId(wanted.assignee());
        Level level = level(wanted);
        return action == TicketAction.DISPATCH
                && ticket.status() == TicketStatus.DISPATCHED
                && Objects.equals(ticket.assignee(), assignee)
                && (level == null || level == ticket.level());
    }

    private Mono<Ticket> allowed(StaffUser user, String number, TicketAction action) {
        return tickets.byNumber(number(number))
                .filter(ticket -> isPermitted(user, action, ticket))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)));
    }

    /** Returns whether the reason required for reassigning an accepted ticket is missing. */
    private Mono<Boolean> needsReason(TicketAction action, ActionForm wanted, String number) {
        return action == TicketAction.DISPATCH && wanted.words().isEmpty()
                ? tickets.byNumber(number(number))
                        .map(ticket -> ticket.status().isOpen()
                                && ticket.status() != TicketStatus.OPENED
                                && ticket.status() != TicketStatus.DISPATCHED)
                        .defaultIfEmpty(false)
                : Mono.just(false);
    }

    private TicketCommand command(TicketAction action, StaffUser user, ActionForm wanted, StaffId assignee) {
        Actor who = Actor.staff(user.id());
        return switch (action) {
            case RESOLVE -> resolved(who, wanted);
            case WAIT -> TicketCommand.hold(who, waitingFor(wanted), until(wanted), wanted.words());
            case NOTE -> TicketCommand.of(action, who, wanted.words()).inPrivate();
            default ->
                TicketCommand.of(action, who, wanted.words())
                        .withAssignee(assignee.value() == 0 ? null : assignee)
                        .withLevel(level(wanted));
        };
    }

    private TicketCommand resolved(Actor who, ActionForm wanted) {
        if (!Resolution.EXPLAINED.code().equals(wanted.outcome())) {
            return TicketCommand.fixed(
                    who,
                    wanted.words().isEmpty() ? notifications.text(Notice.of("resolved-with-photo")) : wanted.words());
        }
        String reason = dialogs.release().config(Routing.class).reasons().stream()
                .filter(each -> each.equals(wanted.reason()))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.BAD_REQUEST));
        return TicketCommand.explained(who, reason + "。" + wanted.words());
    }

    private static OnHold.Reason waitingFor(ActionForm wanted) {
        return Stream.of(OnHold.Reason.values())
                .filter(each -> each.code().equals(wanted.waiting()))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.BAD_REQUEST));
    }

    /** Returns the end of work on the chosen day. Fails if that is in the past or beyond the longest allowed hold. */
    private Instant until(ActionForm wanted) {
        Instant until = OnHold.evening(LocalDate.parse(String.valueOf(wanted.until())), clock.getZone());
        Instant now = Instant.now(clock);
        Duration longest = dialogs.release().config(Routing.class).longestWait().plusDays(1);
        if (until.isBefore(now) || until.isAfter(now.plus(longest))) {
            throw new DateTimeException("It cannot wait until then");
        }
        return until;
    }

    private static @Nullable Level level(ActionForm wanted) {
        return Stream.of(Level.values())
                .filter(each -> each.code().equals(wanted.level()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the accepting user or the assignee chosen for a dispatch. Returns id 0 if there is neither. */
    private Mono<StaffId> assignee(TicketAction action, StaffUser user, ActionForm wanted) {
        if (action == TicketAction.ACCEPT) {
            return Mono.just(user.id());
        }
        if (action == TicketAction.DISPATCH && wanted.assignee() != null) {
            return staff.find(new StaffId(wanted.assignee()))
                    .map(StaffMember::id)
                    .filterWhen(staff::isActive);
        }
        return Mono.just(new StaffId(0));
    }

    private static TicketNumber number(String number) {
        return TicketNumber.parse(number).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    private static TicketAction action(String code) {
        return MANUAL_ACTIONS.stream()
                .filter(action -> action.code().equals(code.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    private static String back(String number, String problem) {
        return "redirect:/inbox/tickets/" + number(number) + (problem.isEmpty() ? "" : "?problem=" + problem);
    }
}
