package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.Priority;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.appointment.VisitClashes;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.notification.VisitChange.News;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Sends the messages about a visit that {@link VisitChange} has chosen, and reminds both sides of an agreed time. */
@Component
@RequiredArgsConstructor
public class AppointmentNotifications implements JobHandler {

    /** The chat commands of the two taps below a proposal. */
    public static final String CONFIRM = "appointment-confirm";

    public static final String DECLINE = "appointment-decline";

    /** Names the notice for the assignee. */
    public static final String WORK = "work-";

    private static final String REMINDER = "appointment-reminder";
    /** These must not arrive after the time has changed. */
    private static final List<String> OUTDATED_BY_A_CHANGE = List.of(REMINDER, WORK + REMINDER);

    private final Outbox outbox;
    private final TicketDeliveries deliveries;
    private final PublishedDialogs dialogs;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final TicketGists gists;
    private final VisitClashes clashes;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** What one message says besides its news. */
    private record Details(
            Ticket ticket,
            String words,
            boolean withDeadline,
            @Nullable Integer event) {}

    Mono<Void> send(VisitChange visit) {
        TicketEvent event = visit.change().event();
        Ticket ticket = event.ticket();
        boolean isStep = event.action() == TicketAction.SCHEDULE;
        Function<String, Details> details = words -> new Details(ticket, words, visit.movesDeadline(), event.version());
        return (visit.movesVisit() ? planReminder(ticket) : Mono.<Void>empty())
                .then(Mono.justOrEmpty(visit.toReporter()))
                // Staff record a time that they have agreed on the telephone, so nobody needs to ring again.
                .flatMap(news -> tellReporter(
                        news,
                        details.apply(isStep ? event.note() : ""),
                        event.actor().staff(),
                        !isStep || !news.notice().equals(VisitChange.AGREED)))
                .then(Mono.justOrEmpty(visit.toAssignee()))
                .flatMap(news -> (isStep ? Mono.just(event.note()) : wordsOf(ticket, news.time()))
                        .flatMap(words -> tellAssignee(news, details.apply(words))));
    }

    /** The words may say more than the time, such as where the key is, and a later assignee has not had them. */
    private Mono<String> wordsOf(Ticket ticket, Appointment wanted) {
        return tickets.history(ticket)
                .filter(event -> event.cause() == ChangeReason.VISIT_PROPOSED
                        && Proposal.of(Proposal.Side.RESIDENT, wanted)
                                .equals(event.ticket().proposal()))
                .map(TicketEvent::note)
                .last("");
    }

    private Mono<Void> planReminder(Ticket ticket) {
        return deliveries
                .cancelHeld(ticket.id().value(), OUTDATED_BY_A_CHANGE)
                .then(Mono.justOrEmpty(ticket.comingVisit(clock.instant())))
                .map(time -> time.remindAt(clock.getZone()))
                // An earlier job that is left runs for nothing, because the job checks the time.
                .filter(clock.instant()::isBefore)
                .flatMap(at -> scheduler.schedule(REMINDER, ticket.id().value(), at));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(REMINDER, id -> tickets.find(new TicketId(id)).flatMap(this::remind));
    }

    private Mono<Void> remind(Ticket ticket) {
        Details details = new Details(ticket, "", false, null);
        return Mono.justOrEmpty(ticket.comingVisit(clock.instant()))
                .filter(time -> !time.remindAt(clock.getZone()).isAfter(clock.instant()))
                .map(time -> new News(REMINDER, time))
                .flatMap(news ->
                        tellReporter(news, details, ticket.assignee(), false).then(tellAssignee(news, details)));
    }

    /** @param worthACall whether staff telephone a resident without WeChat */
    private Mono<Void> tellReporter(News news, Details details, @Nullable StaffId from, boolean worthACall) {
        return residents
                .find(details.ticket.resident())
                .filter(resident -> !resident.openId().isCaller()
                        || (worthACall && resident.openId().isToldByPhone()))
                .flatMap(resident -> Mono.justOrEmpty(from)
                        .flatMap(staff::find)
                        .map(StaffMember::name)
                        .defaultIfEmpty(details.ticket.office())
                        .flatMap(name -> outbox.put(message(
                                resident.id(),
                                "",
                                news,
                                details,
                                Map.of("staff.name", name),
                                resident.openId().isCaller()))))
                .then();
    }

    private Mono<Void> tellAssignee(News news, Details details) {
        return Mono.justOrEmpty(details.ticket.assignee())
                .flatMap(staff::find)
                .flatMap(member -> Mono.justOrEmpty(member.recipient())
                        .zipWhen(
                                to -> clashes.of(details.ticket),
                                (to, others) -> message(to, WORK, news, details, Map.of("list", others), false)
                                        .keepingReserve()
                                        .toStaff(member.id())))
                .flatMap(outbox::put)
                .then();
    }

    private OutgoingMessage message(
            ResidentId to, String prefix, News news, Details details, Map<String, String> more, boolean byTelephone) {
        Ticket ticket = details.ticket;
        Appointment time = news.time();
        Appointment agreed = ticket.appointment();
        TicketFormatter times = prefix.equals(WORK) ? formatter : formatter.forResidents();
        Map<String, String> facts = times.notificationVariables(ticket);
        facts.putAll(more);
        if (prefix.equals(WORK)) {
            gists.forTemplate(ticket).ifPresent(gist -> facts.put(NoticeTemplates.GIST, gist));
        }
        facts.put("deadline", details.withDeadline ? times.due(ticket) : "");
        facts.put("text", time.text(clock));
        facts.put("time", formatter.timestamp(time.start()));
        facts.put("note", details.words);
        facts.put(
                "summary",
                agreed == null || agreed.equals(time) || agreed.isOver(clock.instant()) ? "" : agreed.text(clock));
        NotificationTexts texts = dialogs.notices();
        Map<String, String> choices = new LinkedHashMap<>();
        if (news.notice().equals(VisitChange.PROPOSED) && !byTelephone) {
            for (String command : List.of(CONFIRM, DECLINE)) {
                choices.put("%s:%s:%s".formatted(command, ticket.number(), stamp(time)), texts.render(command, facts));
            }
        }
        OutgoingMessage.Options options = new OutgoingMessage.Options(
                prefix + news.notice(),
                facts,
                choices,
                null,
                ticket.id().value(),
                details.event,
                null,
                byTelephone,
                false);
        return new OutgoingMessage(
                to,
                OutgoingMessage.Author.SYSTEM,
                null,
                texts.renderFilledLines(prefix + news.wording(), facts),
                options,
                Duration.ZERO,
                Priority.NORMAL);
    }

    /** Identifies a time in a tap, so that an old tap answers no new proposal. */
    public static String stamp(Appointment time) {
        return time.start().getEpochSecond() + "-" + time.end().getEpochSecond();
    }
}
