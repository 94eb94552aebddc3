package org.bandeng.inbox.ticket.web;

import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PlaceRepository;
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
    /** A small office's people all fit. A longer list is cut to the nearest few. */
    private static final int MAX_BUTTONS = 12;

    private static final int NEAREST = 6;

    private final TicketService ticketService;
    private final PublishedDialogs dialogs;
    private final StaffContacts staffContacts;
    private final StaffRepository staff;
    private final TicketViewers ticketViewers;
    private final ColleagueService colleagues;
    private final PlaceRepository places;

    /**
     * The colleagues who get a button of their own.
     *
     * @param hasOthers whether a picker offers the rest
     */
    record Suggested(List<StaffMember> people, boolean hasOthers) {}

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        Routing routing = dialogs.release().config(Routing.class);
        Mono<TicketService.Outlook> outlook = ticketService.outlook(ticket).cache();
        Flux<StaffMember> viewers = ticketViewers.viewersOf(ticket).cache();
        Flux<StaffMember> handlers = Mono.justOrEmpty(ticket.assignee())
                .flatMap(staff::find)
                .concatWith(viewers.filter(member -> member.role() != StaffMember.Role.VIEWER))
                .cache();
        model.addAttribute(
                        "suggested",
                        suggested(
                                user,
                                outlook.flatMapIterable(TicketService.Outlook::people)
                                        .concatWith(handlers)))
                .addAttribute(
                        "callable",
                        viewers.filter(member -> !member.id().equals(user.id()))
                                .map(StaffMember::name)
                                .distinct())
                .addAttribute("unheard", handlers.collectList().map(people -> isUnnotifiedEmergency(ticket, people)))
                .addAttribute("actions", outlook.map(ahead -> actions(user, ticket, ahead)))
                .addAttribute(
                        "mainAction", outlook.map(ahead -> mainAction(user.id(), ticket, actions(user, ticket, ahead))))
                .addAttribute("numbers", outlook.flatMap(ahead -> numbersToCall(visibility, ticket, ahead)))
                .addAttribute("officeAbove", outlook.map(TicketService.Outlook::officeAbove))
                .addAttribute("longestWait", routing.longestWait().toDays())
                .addAttribute("levels", routing.levels().keySet())
                .addAttribute("reasons", routing.reasons());
    }

    private Mono<Suggested> suggested(StaffUser user, Flux<StaffMember> nearestFirst) {
        return colleagues
                .seenBy(user)
                .flatMapMany(known -> nearestFirst.distinct().filter(known::knows))
                .take(MAX_BUTTONS + 1)
                .collectList()
                .zipWith(
                        places.directory(),
                        (people, directory) -> people.size() > MAX_BUTTONS
                                ? new Suggested(people.subList(0, NEAREST), true)
                                : new Suggested(people, directory.hasSeveralEstates()));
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

    /** Returns the action that this user most likely wants next; an empty string if the ticket needs none. */
    private static String mainAction(StaffId user, Ticket ticket, List<String> offered) {
        boolean takesIt = ticket.urgent() || user.equals(ticket.assignee());
        List<String> others = ticket.allows(TicketAction.ACCEPT) ? List.of("dispatch", "accept") : List.of();
        List<String> likely = takesIt ? List.of("accept", "resume") : others;
        return Stream.concat(likely.stream(), Stream.of("resolve", "restore"))
                .filter(offered::contains)
                .findFirst()
                .orElse("");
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
