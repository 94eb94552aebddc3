package org.bandeng.inbox.ticket.web;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.picker.ColleagueService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.staff.ManualActions;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The actions that the user can take on a ticket, and the colleagues to assign, mention or call. */
@Component
@RequiredArgsConstructor
class ActionsSection implements TicketPageSection {
    /** The picker offers all others. */
    private static final int MAX_SUGGESTED = 4;

    private final TicketService ticketService;
    private final PublishedDialogs dialogs;
    private final StaffContacts staffContacts;
    private final StaffRepository staff;
    private final TicketViewers ticketViewers;
    private final ColleagueService colleagues;

    /**
     * A colleague who gets a button of their own.
     *
     * @param responsible whether the rules give them this kind of work; otherwise they only look after the place
     */
    record Suggestion(StaffMember member, boolean responsible) {}

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        Routing routing = dialogs.release().config(Routing.class);
        Mono<TicketService.Outlook> outlook = ticketService.outlook(ticket).cache();
        Flux<StaffMember> viewers = ticketViewers.viewersOf(ticket).cache();
        Flux<StaffMember> handlers = Mono.justOrEmpty(ticket.assignee())
                .flatMap(staff::find)
                .concatWith(viewers.filter(member -> member.role() != StaffMember.Role.VIEWER))
                .cache();
        model.addAttribute("suggested", outlook.flatMapMany(ahead -> suggested(user, ahead)))
                .addAttribute("lacksPhoto", ticket.status().isOpen() ? ticketService.lacksPhoto(ticket) : false)
                .addAttribute(
                        "callable",
                        viewers.filter(member -> !member.id().equals(user.id()))
                                .map(StaffMember::name)
                                .distinct())
                .addAttribute("unheard", handlers.collectList().map(people -> isUnnotifiedEmergency(ticket, people)))
                .addAttribute("actions", outlook.map(ahead -> actions(user, ticket, ahead)))
                .addAttribute(
                        "mainAction",
                        outlook.map(ahead -> NextStep.of(user.id(), ticket, actions(user, ticket, ahead), ahead.now())))
                .addAttribute("numbers", outlook.flatMap(ahead -> numbersToCall(visibility, ticket, ahead)))
                .addAttribute("officeAbove", outlook.map(TicketService.Outlook::officeAbove))
                .addAttribute("longestWait", routing.longestWait().toDays())
                .addAttribute("levels", routing.levels().keySet())
                .addAttribute("reasons", routing.reasons());
    }

    private Flux<Suggestion> suggested(StaffUser user, TicketService.Outlook outlook) {
        return colleagues
                .seenBy(user)
                .zipWith(ticketService.assignmentPolicy(), (known, policy) -> {
                    Set<StaffId> responsible = policy.responsibleFor(outlook.ticket());
                    return Stream.concat(
                                    outlook.people().stream(), policy.unreachableCandidates(outlook.ticket()).stream())
                            .filter(member -> known.knows(member)
                                    && !member.id().equals(outlook.ticket().assignee()))
                            .map(member -> new Suggestion(member, responsible.contains(member.id())))
                            .sorted(Comparator.comparing(suggestion -> !suggestion.responsible))
                            .limit(MAX_SUGGESTED);
                })
                .flatMapMany(Flux::fromStream);
    }

    /** Returns the assignee's number, and while an emergency waits, those of the others who cover its place. Viewers get none. */
    private Mono<List<StaffContacts.Contact>> numbersToCall(
            TicketVisibility visibility, Ticket ticket, TicketService.Outlook outlook) {
        boolean waits = ticket.urgent() && ticket.allows(TicketAction.ACCEPT);
        List<StaffId> ids = Stream.concat(
                        Stream.ofNullable(ticket.assignee()),
                        outlook.people().stream().filter(any -> waits).map(StaffMember::id))
                .toList();
        return ids.isEmpty() || !visibility.seesResidents()
                ? Mono.just(List.of())
                : staffContacts
                        .of(ids)
                        .filter(contact -> !contact.phone().isEmpty())
                        .take(6)
                        .collectList();
    }

    /** Returns whether an urgent ticket is unaccepted and has no assignee with WeChat. */
    private static boolean isUnnotifiedEmergency(Ticket ticket, List<StaffMember> people) {
        boolean waits = ticket.urgent()
                && (ticket.status() == TicketStatus.OPENED || ticket.status() == TicketStatus.DISPATCHED);
        return waits
                && people.stream()
                        .noneMatch(member -> member.id().equals(ticket.assignee()) && member.recipient() != null);
    }

    private static List<String> actions(StaffUser user, Ticket ticket, TicketService.Outlook outlook) {
        return ManualActions.ALL.stream()
                .filter(action -> ticket.allows(action)
                        || (action == TicketAction.RESOLVE && ticket.allows(TicketAction.ACCEPT))
                        || (action == TicketAction.WAIT && ticket.waiting() != null && user.isDispatcher()))
                .filter(action -> ManualActions.isPermitted(user.role(), user.id(), action, ticket))
                .filter(action -> action != TicketAction.ESCALATE || outlook.escalatable())
                .map(TicketAction::code)
                .toList();
    }
}
