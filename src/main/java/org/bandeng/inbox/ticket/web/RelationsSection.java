package org.bandeng.inbox.ticket.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentRepository;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.inbox.parking.CarOwnerLookup;
import org.bandeng.ticket.CallerVisibility;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketTask;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.issue.IssueRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Mono;

/** The people and work around a ticket: its reporter, car owners, subtasks and related tickets. */
@Component
@RequiredArgsConstructor
class RelationsSection implements TicketPageSection {

    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final IssueRepository issues;
    private final TicketTaskService tasks;
    private final PhoneContacts phoneContacts;
    private final RegisterLookup register;
    private final CarOwnerLookup carOwners;
    private final CallerVisibility callers;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        Mono<RelatedData> around = relatedData(ticket, visibility).cache();
        model.addAttribute("reporterName", phoneContacts.nameOf(ticket.resident()))
                .addAttribute(
                        "reporterHome",
                        residents.find(ticket.resident()).flatMap(reporter -> register.homeOf(reporter, visibility)))
                .addAttribute("cars", carOwners.cars(ticket, visibility))
                .addAttribute("bays", carOwners.bays(ticket, visibility))
                .addAttribute(
                        "same",
                        issues.othersInSameIssue(ticket)
                                .filter(other -> other.status().isOpen()
                                        && ticket.status().isOpen())
                                .filter(visibility::covers)
                                .map(visibility::mask))
                .addAttribute("around", around)
                .addAttribute(
                        "joinedByPhone",
                        around.flatMapIterable(RelatedData::related)
                                .filterWhen(other -> awaitsCall(other, ticket))
                                .map(Ticket::number))
                .addAttribute("phone", around.map(known -> phone(visibility, ticket, known)));
    }

    /**
     * Related data shown with a ticket.
     *
     * @param tasks subtasks and follow-up calls
     * @param related linked and merged tickets
     * @param recurrence the number of tickets of this category and place within three months, including this one
     * @param caller the reporter's phone contact; null if they use WeChat
     */
    record RelatedData(
            List<TicketTask> tasks,
            List<Ticket> related,
            long recurrence,
            PhoneContacts.@Nullable ContactDetails caller) {

        /** Returns whether a follow-up call is pending. */
        public boolean callsBack() {
            return tasks.stream().anyMatch(task -> task.isOpen() && task.kind() == TicketTask.Kind.CALL_BACK);
        }
    }

    private Mono<RelatedData> relatedData(Ticket ticket, TicketVisibility visibility) {
        return tasks.of(ticket.id())
                .map(task -> task.mapTexts(text -> visibility.mask(ticket, text)))
                .collectList()
                .flatMap(parts -> tickets.relatedTo(ticket)
                        .filter(visibility::covers)
                        .map(visibility::mask)
                        .collectList()
                        .flatMap(related -> tickets.recurrence(ticket)
                                .zipWith(
                                        phoneContacts
                                                .find(ticket.resident())
                                                .flatMap(caller -> callers.limit(caller, ticket.resident(), visibility))
                                                .map(caller -> visibility.mask(ticket, caller))
                                                .singleOptional(),
                                        (recurrence, caller) ->
                                                new RelatedData(parts, related, recurrence, caller.orElse(null)))));
    }

    /** The reporter of a duplicate follows the ticket that stays, but without WeChat hears only what somebody tells them. */
    private Mono<Boolean> awaitsCall(Ticket other, Ticket kept) {
        return kept.id().equals(other.mergedInto())
                ? phoneContacts
                        .find(other.resident())
                        .map(caller -> !caller.phone().isEmpty())
                : Mono.just(false);
    }

    /** Returns the phone number of a reporter without WeChat. It is masked for everybody except the assignee and dispatchers. */
    private static String phone(TicketVisibility visibility, Ticket ticket, RelatedData around) {
        if (around.caller() == null) {
            return "";
        }
        return visibility.mayCall(ticket)
                ? around.caller().phone()
                : around.caller().masked();
    }
}
