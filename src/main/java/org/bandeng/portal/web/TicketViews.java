package org.bandeng.portal.web;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.portal.ResidentTicketService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.MergedTickets;
import org.bandeng.ticket.RepairChecks;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.chat.WebRepairs;
import org.bandeng.ticket.routing.RequestKind;
import org.bandeng.ticket.survey.Survey;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Builds the residents' views of their tickets. */
@Component
@RequiredArgsConstructor
class TicketViews {

    private static final DateTimeFormatter THIS_YEAR = DateTimeFormatter.ofPattern("M月d日 HH:mm");
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("yyyy年M月d日 HH:mm");

    private final TicketRepository tickets;
    private final TicketGists gists;
    private final MergedTickets merges;
    private final SurveyService surveys;
    private final RepairChecks repairChecks;
    private final Attachments attachments;
    private final StaffRepository staff;
    private final PublishedDialogs dialogs;
    private final TicketFormatter ticketFormatter;
    private final MessageSource words;
    private final Clock clock;

    Mono<TicketView> of(Ticket ticket) {
        return Mono.zip(
                        merges.asSeenByReporter(ticket),
                        tickets.history(ticket).collectList(),
                        attachments
                                .sentFor(ticket.id().value())
                                .filterWhen(sent -> isOwnOrOfWork(sent, ticket))
                                .map(Attachments.Sent::attachment)
                                .collectList(),
                        surveys.ofReporter(ticket).collectList(),
                        staff.names())
                .map(found -> toView(found.getT1(), found.getT2(), found.getT3(), found.getT4(), found.getT5()));
    }

    /** A neighbour's picture may show their home or their car. */
    private Mono<Boolean> isOwnOrOfWork(Attachments.Sent sent, Ticket ticket) {
        if (sent.resident().equals(ticket.resident())) {
            return Mono.just(true);
        }
        return sent.attachment().byResident()
                ? staff.findByResident(sent.resident()).hasElement()
                : Mono.just(false);
    }

    private TicketView toView(
            Ticket ticket,
            List<TicketEvent> history,
            List<Attachments.Attachment> media,
            List<Survey> asked,
            Map<StaffId, String> names) {
        List<TicketView.Step> steps = new ArrayList<>(history.stream()
                .filter(TicketViews::isForResidents)
                .map(event -> step(event, names))
                .toList());
        Collections.reverse(steps);
        Integer mark = asked.stream()
                .map(Survey::score)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        String who = ticket.assignee() == null
                ? ticket.office()
                : ticket.office() + " " + names.getOrDefault(ticket.assignee(), "");
        Optional<TicketEvent> resolution = history.stream()
                .filter(event -> event.action() == TicketAction.RESOLVE
                        && isForResidents(event)
                        && ticket.outcome() != null
                        && !ticket.status().isOpen())
                .reduce((earlier, later) -> later);
        Instant now = clock.instant();
        return new TicketView(
                ticket,
                problem(ticket),
                status(ticket),
                who.strip(),
                time(ticket.openedAt()),
                steps,
                media,
                resolution.map(event -> step(event, names)).orElse(null),
                AppointmentChange.awaiting(ticket, Proposal.Side.of(Actor.RESIDENT), now)
                        .map(time -> VisitChoice.of(time, clock))
                        .orElse(null),
                mayNeedVisit(ticket) ? VisitChoice.coming(clock) : List.of(),
                resolution.isPresent() && ResidentTicketService.isDeniable(ticket, history, now),
                asked.stream().limit(1).anyMatch(survey -> survey.score() == null)
                        && (ticket.status().isOpen() || ticket.allows(TicketAction.RATE)),
                repairChecks.awaitsAnswer(ticket, history),
                mark,
                ticket.allows(TicketAction.WITHDRAW),
                ticket.isRestorableByReporter(now));
    }

    /** A row of a resident's ticket list. */
    record Line(Ticket ticket, String problem, String status, String opened, String token) {}

    Line line(Ticket ticket, String token) {
        return new Line(
                ticket,
                token.isEmpty() ? ticket.title() : problem(ticket),
                status(ticket),
                time(ticket.openedAt()),
                token);
    }

    /** Nobody comes to the door about a question, a complaint or praise, unless staff propose it. */
    private boolean mayNeedVisit(Ticket ticket) {
        boolean job = !Confidentiality.of(dialogs.scripts()).covers(ticket)
                && dialogs.scripts()
                        .named(ticket.category())
                        .filter(script -> script.isConcrete() && !script.answersQuestions())
                        .isPresent()
                && RequestKind.mayBeRepair(ticket.category(), ticket.summary());
        return WebRepairs.isRepairable(ticket) && (job || ticket.appointment() != null || ticket.proposal() != null);
    }

    /** A gist that staff have written is meant for colleagues, so it is not used here. */
    private String problem(Ticket ticket) {
        String gist = gists.picked(ticket);
        return gist.isEmpty() ? ticket.title() : gist;
    }

    private String status(Ticket ticket) {
        return ticketFormatter.forResidents().statusWithDeadline(ticket, dialogs.notices())
                + ticketFormatter.visit(ticket, dialogs.notices());
    }

    private TicketView.Step step(TicketEvent event, Map<StaffId, String> names) {
        if (event.actor().kind() == Actor.Kind.NEIGHBOUR) {
            return neighboursStep(event);
        }
        String name = event.actor().staff() == null
                ? ""
                : names.getOrDefault(event.actor().staff(), "");
        String what = words.getMessage("portal.event." + event.type(), new Object[] {name}, "", java.util.Locale.CHINA);
        return new TicketView.Step(time(event.at()), String.valueOf(what).strip(), note(event));
    }

    /** A neighbour wrote to staff, not to the reporter, so their words stay out. */
    private TicketView.Step neighboursStep(TicketEvent event) {
        String usual = words.getMessage("portal.event." + event.type(), null, "", java.util.Locale.CHINA);
        String what = words.getMessage("portal.neighbour." + event.type(), null, usual, java.util.Locale.CHINA);
        return new TicketView.Step(time(event.at()), String.valueOf(what), "");
    }

    private static boolean isForResidents(TicketEvent event) {
        return !event.isPrivate() && event.action() != TicketAction.LINK && event.action() != TicketAction.CALL_BACK;
    }

    /** Returns the event's note, or an empty string if it is internal to staff. */
    private String note(TicketEvent event) {
        if (!event.action().isReadByResidents()) {
            return "";
        }
        return event.action() == TicketAction.RATE
                ? event.note() + " 分"
                : event.note().replaceFirst("^居民说：", "");
    }

    private String time(Instant instant) {
        ZonedDateTime time = instant.atZone(clock.getZone());
        return time.format(time.getYear() == LocalDate.now(clock).getYear() ? THIS_YEAR : EARLIER);
    }
}
