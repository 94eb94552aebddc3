package org.bandeng.ticket.volunteer;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.ADVISED;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.ASKED;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.DONE;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.TAKEN;

import java.util.EnumSet;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks volunteers for a ticket. The first who agrees gets it, and only then learns the address. The assignee stays responsible. */
@Service
@RequiredArgsConstructor
public class VolunteerService implements TicketListener {

    /** The notice and the chat command that ask a volunteer. */
    public static final String REQUEST = "volunteer-request";

    /** The notice and the chat command for a task that a volunteer has. */
    public static final String TASK = "volunteer-task";

    private final VolunteerRepository volunteers;
    private final ObjectProvider<TicketService> tickets;
    private final NotificationService notifications;

    /** Asks volunteers who were not asked for this ticket before. */
    @Transactional
    public Mono<Void> ask(Ticket ticket, List<Volunteer> chosen, String note) {
        require(!chosen.isEmpty() && ticket.status().isOpen() && !ticket.urgent(), "volunteers", "volunteer");
        return notifications.send(
                Flux.fromIterable(chosen)
                        .map(Volunteer::residentId)
                        .filterWhen(resident -> volunteers
                                .assign(resident, ticket.number(), ticket.title(), ASKED, false)
                                .hasElement()),
                request(ticket).with("note", note));
    }
    /** Gives a ticket that needs a photo to a volunteer who has agreed before. */
    public Mono<Void> assign(Ticket ticket, ResidentId volunteer) {
        return volunteers
                .confirmed(Scope.EVERYWHERE)
                .filter(each -> each.residentId().equals(volunteer))
                .next()
                .flatMap(still -> volunteers.assign(volunteer, ticket.number(), ticket.title(), TAKEN, true))
                .flatMap(id -> notifications.send(List.of(volunteer), task(TASK, ticket)));
    }
    /** Invites a confirmed volunteer as adviser, and lists it among their assignments. */
    public Mono<Volunteer> advise(ResidentId resident, Scope scope, String title, Notice invitation) {
        return volunteers
                .confirmed(scope)
                .filter(each -> each.residentId().equals(resident))
                .next()
                .switchIfEmpty(ValidationException.error("volunteers"))
                .delayUntil(adviser -> volunteers
                        .assign(resident, null, title, ADVISED, false)
                        .then(notifications.send(List.of(resident), invitation)));
    }
    /** Lists something that a resident has done without a ticket among their assignments. */
    public Mono<Void> credit(ResidentId resident, String title) {
        return volunteers.assign(resident, null, title, DONE, false).then();
    }

    /** Gives the ticket to the volunteer unless somebody else has it; returns whether they have it now. */
    public Mono<Boolean> take(Ticket ticket, VolunteerAssignment own) {
        return volunteers
                .assignmentsOf(ticket.number())
                .any(other -> other.id() != own.id() && (other.status() == TAKEN || other.status() == DONE))
                .flatMap(gone -> gone || !ticket.status().isOpen()
                        ? Mono.just(false)
                        : own.status() == TAKEN || own.status() == DONE
                                ? Mono.just(true)
                                : report(ticket, own, TAKEN, "volunteer-note-taken", "", 0)
                                        .thenReturn(true));
    }
    /** Notes what a volunteer says on the ticket, and tells its assignee. */
    public Mono<Void> report(
            Ticket ticket,
            VolunteerAssignment own,
            VolunteerAssignment.Status status,
            String notice,
            String comment,
            int minutes) {
        String note = notifications.text(
                Notice.of(notice).with("name", own.name()).with("note", comment).with("number", ticket.number()));
        return volunteers
                .update(own, status, minutes)
                .then(tellReporter(ticket, own, status))
                .then(
                        ticket.allows(TicketAction.NOTE)
                                ? tickets.getObject()
                                        .change(
                                                ticket.number(),
                                                TicketCommand.of(TicketAction.NOTE, Actor.SYSTEM, note)
                                                        .inPrivate())
                                : Mono.empty())
                .then(Mono.justOrEmpty(ticket.assignee()))
                .flatMap(assignee -> notifications.sendToStaff(
                        assignee,
                        notice("volunteer-news", ticket)
                                // By this, the push is erased with the volunteer.
                                .with("sender", own.residentId().value())
                                .with("note", note)
                                .with("ticket.number", ticket.number())
                                .with("ticket.place", ticket.placeText())
                                .with(StaffMessages.RECIPIENT, assignee.value())))
                .then();
    }

    /** Whoever reported must know that a neighbour has the address, and also that they need not wait for them after all. */
    private Mono<Void> tellReporter(Ticket ticket, VolunteerAssignment before, VolunteerAssignment.Status status) {
        boolean comes = before.status() != TAKEN && status == TAKEN;
        boolean staysAway = before.status() == TAKEN && status == VolunteerAssignment.Status.DECLINED;
        if (!(comes || staysAway)
                || !ticket.status().isOpen()
                || ticket.resident().equals(before.residentId())) {
            return Mono.empty();
        }
        // Until staff enter a name, a volunteer is listed under their own address.
        String name = before.name().chars().anyMatch(Character::isDigit) ? "" : before.name();
        return notifications.send(
                List.of(ticket.resident()),
                Notice.of(comes ? "volunteer-coming" : "volunteer-not-coming")
                        .with("number", ticket.number())
                        .with("title", ticket.title())
                        .naming(before.residentId(), name));
    }

    /** Thanks the volunteer when the ticket ends, or says that they need not go. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (!EnumSet.of(TicketAction.RESOLVE, TicketAction.WITHDRAW, TicketAction.MERGE)
                .contains(event.action())) {
            return Mono.empty();
        }
        return volunteers
                .assignmentsOf(ticket.number())
                .filter(each -> each.status() == TAKEN || each.status() == DONE)
                .concatMap(each -> notifications.send(List.of(each.residentId()), notice("volunteer-thanks", ticket)))
                .then();
    }
    /** The request; it does not tell the address. */
    public static Notice request(Ticket ticket) {
        return notice(REQUEST, ticket)
                .asking(ChatQuestion.choice(REQUEST, ticket.number().value()).withCategory(ticket.category()));
    }
    /** A notice that tells the task and asks how it went. */
    public static Notice task(String name, Ticket ticket) {
        return notice(name, ticket)
                .with("place", ticket.placeText())
                .with("ticket.number", ticket.number())
                .with("summary", ticket.shortSummary())
                .asking(ChatQuestion.choice(TASK, ticket.number().value()).withCategory(ticket.category()));
    }

    private static Notice notice(String name, Ticket ticket) {
        return Notice.of(name)
                .with("number", ticket.number())
                .with("title", ticket.title())
                .asConfidential();
    }
}
