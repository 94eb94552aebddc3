package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.interpreter.command.FollowUpCommand.Schedule;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.staff.MentionException;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out what a resident or an assignee says about the time of a visit. It comes before the handler of all other follow-ups. */
@Component
@Order(0)
@RequiredArgsConstructor
class AppointmentHandlers implements CommandHandlers {

    /** A longer question about the time probably says more, so the assignee reads it too. */
    private static final int LONGEST_BARE_QUESTION = 16;

    /** 明天下午三点半上门 says nothing but the time, and needs no note. */
    private static final int LONGEST_BARE_TIME = 10;

    private final AppointmentService appointments;
    private final ColleagueWords colleagueWords;
    private final AppointmentReplies replies;
    private final AskedHours hours;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final Attachments attachments;
    private final NotificationService notifications;
    private final DialogRunner dialogs;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(CommandHandler.of(Schedule.class, this::handle));
    }

    private Mono<TurnResult> handle(Schedule command, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(command.ticket().number()))
                .flatMap(tickets::byNumber)
                .flatMap(ticket -> replies.actorOf(context.sender(), ticket)
                        .delayUntil(actor -> actor.staff() == null
                                ? attachments.attach(
                                        context.sender(),
                                        context.messageId(),
                                        ticket.id().value())
                                : Mono.empty())
                        .flatMap(actor -> reply(command, ticket, actor, context)))
                .onErrorResume(
                        MentionException.class,
                        mention -> Mono.just(notifications.text(Notice.of("work-appointment-mention"))))
                .flatMap(reply -> dialogs.say(withoutQuestion(context), reply));
    }

    private Mono<String> reply(Schedule command, Ticket ticket, Actor actor, MessageContext context) {
        String words = command.words()
                .text()
                .replaceFirst("^" + ticket.number() + "(?![0-9])", "")
                .strip();
        return (actor.staff() == null
                        ? Mono.<String>empty()
                        : hours.answer(command, ticket, actor, words).map(notifications::text))
                .switchIfEmpty(Mono.defer(() -> takeStep(command, ticket, actor, words, context)));
    }

    private Mono<String> takeStep(Schedule command, Ticket ticket, Actor actor, String words, MessageContext context) {
        return (actor.staff() == null ? Mono.just(words) : colleagueWords.forResident(words, ticket, actor, context))
                .singleOptional()
                .flatMap(meant -> meant.isPresent()
                        ? step(command, ticket, actor, meant.get()).map(notifications::text)
                        : stepWithNote(command, ticket, actor, words));
    }

    /** The resident gets the time, but not what a colleague says beside it. */
    private Mono<String> stepWithNote(Schedule command, Ticket ticket, Actor actor, String words) {
        Mono<Notice> noted =
                Mono.defer(() -> colleagueWords.note(words, ticket, actor)).map(ColleagueWords::receipt);
        return step(command, ticket, actor, "")
                .flatMap(reply -> {
                    if (reply.name().equals(AppointmentReplies.UNCHANGED)) {
                        return noted.map(receipt -> List.of(receipt, replies.unchangedByNote(ticket)));
                    }
                    return words.length() > LONGEST_BARE_TIME
                                    || Clauses.of(words).size() > 1
                            ? noted.map(receipt -> List.of(reply, receipt))
                            : Mono.just(List.of(reply));
                })
                .map(lines -> lines.stream().map(notifications::text).collect(Collectors.joining("\n")));
    }

    /** As with every command of an assignee, the question of the one before is dropped. */
    private static MessageContext withoutQuestion(MessageContext context) {
        return context.isInAssigneeDialog()
                ? context.with(context.before().withoutTop())
                : context.withoutSideQuestion();
    }

    private Mono<Notice> step(Schedule command, Ticket ticket, Actor actor, String words) {
        Schedule.Period time = command.time();
        if (time != null) {
            return appointments
                    .propose(ticket.number(), actor, Appointment.of(time.start(), time.end(), clock.getZone()), words)
                    .flatMap(result -> replies.after(result, actor));
        }
        if (command.step() == Schedule.Step.ASK) {
            // Only the assignee knows the hour of a visit that is agreed for a morning.
            boolean vague = ticket.comingVisit(clock.instant())
                            .filter(visit -> visit.end().isAfter(visit.start().plus(Duration.ofHours(1))))
                            .isPresent()
                    && actor.staff() == null;
            return (words.length() > LONGEST_BARE_QUESTION || vague ? passOn(ticket, actor, words) : Mono.<Void>empty())
                    .thenReturn(replies.standing(ticket));
        }
        if (command.step() == Schedule.Step.CANCEL) {
            return command.certain()
                    ? appointments.cancel(ticket.number(), actor, words).flatMap(result -> replies.after(result, actor))
                    : passOn(ticket, actor, words).thenReturn(replies.unchanged(ticket));
        }
        return answer(command, ticket, actor, words);
    }

    private Mono<Notice> answer(Schedule command, Ticket ticket, Actor actor, String words) {
        Appointment theirs = AppointmentChange.awaiting(ticket, Proposal.Side.of(actor), clock.instant())
                .orElse(null);
        if (theirs == null) {
            return passOn(ticket, actor, words).thenReturn(replies.unchanged(ticket));
        }
        if (command.step() == Schedule.Step.DECLINE) {
            return appointments
                    .decline(ticket.number(), actor, theirs, words)
                    .flatMap(result -> replies.after(result, actor));
        }
        // A doubtful guess must not replace an agreed time.
        Appointment agreed = ticket.appointment();
        return command.certain() || agreed == null || agreed.isOver(clock.instant())
                ? appointments
                        .confirm(ticket.number(), actor, theirs, words)
                        .flatMap(result -> replies.after(result, actor))
                : passOn(ticket, actor, words).thenReturn(replies.confirmChange(ticket, theirs));
    }

    private Mono<Void> passOn(Ticket ticket, Actor actor, String words) {
        if (words.isEmpty()) {
            return Mono.empty();
        }
        return (actor.staff() == null
                        ? ticketService.change(ticket.number(), TicketCommand.of(TicketAction.ADD, actor, words))
                        : colleagueWords.send(words, ticket, actor))
                .then();
    }
}
