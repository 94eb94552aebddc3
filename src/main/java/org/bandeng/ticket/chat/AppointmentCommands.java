package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.notification.AppointmentNotifications;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The taps below a proposed visit, and the exact words that do the same or cancel a visit: 取消上门 1013. */
@Component
@RequiredArgsConstructor
class AppointmentCommands implements ChatFeature {

    private static final String CANCEL = "appointment-cancel";
    private static final int MAX_TICKETS = 30;

    private final AppointmentService appointments;
    private final AppointmentReplies replies;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** A ticket for which the command makes sense, with the time that it is about. */
    private record Target(Ticket ticket, Actor actor, Appointment time) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                command(
                        AppointmentNotifications.CONFIRM,
                        to -> appointments.confirm(to.ticket.number(), to.actor, to.time, "")),
                command(
                        AppointmentNotifications.DECLINE,
                        to -> appointments.decline(to.ticket.number(), to.actor, to.time, "")),
                command(CANCEL, to -> appointments.cancel(to.ticket.number(), to.actor, "")));
    }

    private ChatCommand command(String name, Function<Target, Mono<AppointmentService.Result>> step) {
        return new ChatCommand(
                name,
                text -> numberAfterPhrase(name, text),
                Set.of(),
                (arguments, context) -> targets(name, arguments, context.sender())
                        .collectList()
                        .flatMap(found -> found.size() > 1
                                ? Mono.just(replies.which(
                                        found.stream().map(Target::ticket).toList()))
                                : Flux.fromIterable(found)
                                        .next()
                                        .flatMap(to ->
                                                step.apply(to).flatMap(result -> replies.after(result, to.actor))))
                        // Without a number, words that fit no visit may mean something else, such as withdrawing the
                        // ticket.
                        .switchIfEmpty(Mono.just(Notice.of("appointment-outdated"))
                                .filter(reply -> arguments.number() > 0 || arguments.option() > 0)));
    }

    private Optional<String> numberAfterPhrase(String name, String text) {
        return dialogs.notices().isListed(name, text.replaceAll("[0-9]", ""))
                ? Optional.of(text.replaceAll("[^0-9]", ""))
                : Optional.empty();
    }

    private Flux<Target> targets(String name, ChatCommand.Arguments arguments, ResidentId sender) {
        boolean tapped = arguments.number() > 0;
        long number = tapped ? arguments.number() : arguments.option();
        return tickets.reportedBy(sender, MAX_TICKETS)
                .concatWith(staff.findByResident(sender).flatMapMany(member -> tickets.assignedTo(member.id())))
                .distinct(Ticket::id)
                .filter(ticket -> ticket.appointment() != null || ticket.proposal() != null)
                .filter(ticket -> number == 0 || ticket.number().value() == number)
                .concatMap(ticket -> replies.actorOf(sender, ticket)
                        .flatMap(actor -> Mono.justOrEmpty(
                                timeFor(name, ticket, actor).map(time -> new Target(ticket, actor, time)))))
                .filter(target ->
                        !tapped || AppointmentNotifications.stamp(target.time).equals(arguments.words()));
    }

    private Optional<Appointment> timeFor(String name, Ticket ticket, Actor actor) {
        return name.equals(CANCEL)
                ? Optional.ofNullable(ticket.appointment())
                        .or(() -> Optional.ofNullable(ticket.proposal()).map(Proposal::time))
                : AppointmentChange.awaiting(ticket, Proposal.Side.of(actor), clock.instant());
    }
}
