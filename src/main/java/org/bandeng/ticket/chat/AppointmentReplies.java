package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.Candidate;
import org.bandeng.notification.Notice;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.appointment.VisitClashes;
import org.bandeng.ticket.notification.AppointmentNotifications;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.notification.VisitChange;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds the side on which a sender stands in an appointment, and words the bot's replies to them. */
@Component
@RequiredArgsConstructor
class AppointmentReplies {

    static final String UNCHANGED = "appointment-unchanged";

    private final StaffRepository staff;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;
    private final VisitClashes clashes;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** Returns empty unless the ticket is open and the sender is its assignee or reporter. */
    Mono<Actor> actorOf(ResidentId sender, Ticket ticket) {
        return staff.findByResident(sender)
                .filter(member -> member.id().equals(ticket.assignee()))
                .flatMap(member -> viewers.actorOf(member, ticket))
                .switchIfEmpty(Mono.just(Actor.RESIDENT)
                        .filter(actor -> ticket.resident().equals(sender)))
                .filter(actor -> ticket.allows(TicketAction.SCHEDULE, actor));
    }

    /** Says what a step has come to. */
    Mono<Notice> after(AppointmentService.Result result, Actor actor) {
        Ticket ticket = result.ticket();
        Proposal proposal = ticket.proposal();
        String name = (actor.staff() == null ? "" : AppointmentNotifications.WORK)
                + VisitChange.noticeOf(result.cause()) + "-reply";
        TicketFormatter times = actor.staff() == null ? formatter.forResidents() : formatter;
        Notice reply = notice(name, ticket)
                .with("text", proposal == null ? "" : proposal.time().text(clock))
                .with("deadline", result.movesDeadline() ? times.due(ticket) : "");
        return actor.staff() == null ? Mono.just(reply) : clashes.of(ticket).map(others -> reply.with("list", others));
    }

    /** Answers the question when somebody comes. */
    Notice standing(Ticket ticket) {
        return notice("appointment-standing", ticket).with("text", formatter.visit(ticket, dialogs.notices()));
    }

    /** Says that the words were passed on, and how to change or cancel the time. */
    Notice unchanged(Ticket ticket) {
        return notice(UNCHANGED, ticket);
    }

    /** The same after words that stayed internal. */
    Notice unchangedByNote(Ticket ticket) {
        return notice("work-appointment-unchanged-reply", ticket);
    }

    Notice confirmChange(Ticket ticket, Appointment proposed) {
        return notice("appointment-confirm-change", ticket).with("text", proposed.text(clock));
    }

    /** Asks which of several tickets is meant. */
    Notice which(List<Ticket> tickets) {
        return Notice.of("appointment-which")
                .with(
                        "list",
                        formatter.forResidents().candidates(tickets, dialogs.notices()).stream()
                                .map(Candidate::name)
                                .toList());
    }

    private Notice notice(String name, Ticket ticket) {
        Appointment agreed = ticket.appointment();
        return Notice.of(name)
                .with("ticket.number", ticket.number())
                .with("ticket.title", ticket.title())
                .with("ticket.place", ticket.placeText())
                .with("ticket.office", ticket.office())
                .with("summary", agreed == null || agreed.isOver(clock.instant()) ? "" : agreed.text(clock));
    }
}
