package org.bandeng.inbox.ticket.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.survey.Survey;
import org.bandeng.ticket.survey.SurveyService;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A ticket's history and ratings, and what the user can do about its last steps. */
@Component
@RequiredArgsConstructor
class HistorySection implements TicketPageSection {

    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final TradeOffers trades;
    private final SurveyService surveys;
    private final StaffRepository staff;
    private final Times times;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        Mono<Map<StaffId, String>> names = staff.names().cache();
        Mono<List<TicketEvent>> history = tickets.history(ticket)
                .map(event -> visibility.mask(ticket, event))
                .collectList()
                .cache();
        model.addAttribute("names", names)
                .addAttribute("assignee", names.mapNotNull(all -> all.get(ticket.assignee())))
                .addAttribute("steps", history.zipWith(names, this::steps))
                .addAttribute(
                        "reportedDone",
                        history.zipWith(names, (events, all) -> steps(reportsOfDone(events), all))
                                .flatMapIterable(steps -> steps)
                                .next())
                .addAttribute(
                        "undo",
                        history.map(events -> UndoPolicy.undoableEvent(user, events, times.now())
                                .map(event -> event.action().code())
                                .orElse("")))
                .addAttribute(
                        "trade",
                        history.filter(any -> user.mayChangeShared(visibility.scope()))
                                .flatMap(events -> trades.offerFor(ticket, events)))
                .addAttribute("rated", ratings(ticket, visibility))
                .addAttribute("resolvers", names);
    }

    /**
     * A row of the history.
     *
     * @param to the new assignee or office; empty if unchanged
     * @param until the end of the hold; empty for other events
     */
    record Step(TicketEvent event, String who, String time, String to, String until) {

        /** Returns the message key of the row's heading. */
        public String title() {
            ChangeReason cause = event.cause();
            if (cause != null && isAboutPrice()) {
                return "cause." + cause.code();
            }
            if (event.isPrivate() && event.action() == TicketAction.NOTE) {
                return "action.note";
            }
            return cause == ChangeReason.DISCARDED ? "action.discard" : "event." + event.type();
        }

        /** A quote, its answer and a payment are stored as private notes, but the reporter knows them. */
        public boolean isAboutPrice() {
            ChangeReason cause = event.cause();
            return cause != null
                    && cause.isAboutPrice()
                    && (event.action() == TicketAction.NOTE || event.action() == TicketAction.ADD);
        }
    }

    /** Returns what former assignees have reported done since the ticket last ended, the latest first. */
    private static List<TicketEvent> reportsOfDone(List<TicketEvent> history) {
        return history.reversed().stream()
                .takeWhile(event -> event.ticket().status().isOpen())
                .filter(event -> event.cause() == ChangeReason.REPORTED_DONE)
                .toList();
    }

    private Flux<Survey> ratings(Ticket ticket, TicketVisibility visibility) {
        return surveys.ofTicket(ticket.id())
                .filter(survey -> survey.score() != null)
                .map(survey -> new Survey(
                        survey.id(),
                        survey.ticket(),
                        survey.askedAt(),
                        survey.score(),
                        visibility.mask(ticket, Objects.requireNonNullElse(survey.comment(), "")),
                        survey.resolver()));
    }

    private List<Step> steps(List<TicketEvent> history, Map<StaffId, String> names) {
        return history.stream()
                .filter(event -> !acceptsOnlyToResolve(event))
                .map(event -> new Step(
                        event, name(event.actor(), names), times.show(event.at()), to(event, names), until(event)))
                .toList();
    }

    /** A clerk who resolves a repairer's unaccepted job passes through this state, but has not accepted the job. */
    private static boolean acceptsOnlyToResolve(TicketEvent event) {
        return event.action() == TicketAction.ACCEPT
                && event.isPrivate()
                && !Objects.equals(event.actor().staff(), event.ticket().assignee());
    }

    private static String to(TicketEvent event, Map<StaffId, String> names) {
        Ticket after = event.ticket();
        boolean handedOn = event.action().hasTargetStatus() && after.status() == TicketStatus.DISPATCHED;
        String to = after.assignee() == null ? after.office() : names.getOrDefault(after.assignee(), after.office());
        return !handedOn || to.equals(event.note()) ? "" : to;
    }

    private String until(TicketEvent event) {
        return event.action() == TicketAction.WAIT ? formatter.due(event.ticket()) : "";
    }

    private static String name(Actor actor, Map<StaffId, String> names) {
        return actor.staff() == null ? "" : names.getOrDefault(actor.staff(), "");
    }
}
