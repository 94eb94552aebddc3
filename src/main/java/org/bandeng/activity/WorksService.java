package org.bandeng.activity;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Links complaints to construction works, and has a volunteer inspect the works every week. */
@Service
@RequiredArgsConstructor
public class WorksService implements TicketListener, JobHandler {

    static final String INSPECTION = "works-inspection";

    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final NotificationService notifications;
    private final ObjectProvider<PlannedTicketService> tickets;
    private final VolunteerService volunteers;
    private final PlaceRepository places;
    private final JobScheduler scheduler;
    private final Clock clock;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (!EnumSet.of(TicketAction.OPEN, TicketAction.RELOCATE, TicketAction.RECATEGORIZE)
                        .contains(event.action())
                || ticket.urgent()
                || ticket.words().isEmpty()) {
            return Mono.empty();
        }
        return activities
                .open()
                .filter(works -> works.kind() == Activity.Kind.WORKS
                        && works.startsAt().isBefore(clock.instant().plus(Duration.ofDays(1))))
                .filterWhen(works -> places.directory()
                        .map(directory -> works.explains(
                                ticket.category(), ticket.summary() + ticket.words(), ticket.place(), directory)))
                .next()
                .flatMap(works -> link(works, ticket));
    }
    /** Links a complaint. The contractor hears it without name or address; if WeChat cannot reach them, the organizer does. */
    @Transactional
    public Mono<Void> link(Activity works, Ticket ticket) {
        boolean quiet = works.mustBeQuiet(LocalDateTime.ofInstant(ticket.openedAt(), clock.getZone()));
        Notice complaint = notices.notice("works-complaint", works)
                // By this, the push is erased with the resident.
                .with("sender", ticket.resident().value())
                .with("text", PersonalData.anonymize(ticket.words().isEmpty() ? ticket.title() : ticket.words()))
                .with("ticket.number", ticket.number())
                .with("note", quiet ? works.noiseHours() : "")
                .asConfidential();
        return activities
                .link(works.id(), ticket.number())
                .flatMap(linked -> notifications
                        .sendToStaff(works.contractorId(), complaint)
                        .filter(told -> !told)
                        .flatMap(no -> notifications.sendToStaff(works.organizerId(), complaint))
                        .then(notifications.send(
                                List.of(ticket.resident()),
                                notices.notice("works-linked", works)
                                        .with("ticket.number", linked)
                                        .with("text", works.noiseHours()))));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(INSPECTION, id -> activities.lock(id).flatMap(this::inspect));
    }

    private Mono<Void> inspect(Activity works) {
        ResidentId supervisor = works.supervisorId();
        StaffId organizer = works.organizerId();
        LocalDate today = LocalDate.now(clock);
        if (supervisor == null || organizer == null) {
            return Mono.empty();
        }
        PlannedTicketService.Plan plan = new PlannedTicketService.Plan(
                works.title(),
                notifications.text(Notice.of("works-inspection-title")),
                notifications.text(notices.notice(INSPECTION, works)),
                Area.of(works.placeId()),
                organizer,
                today.plusDays(6));
        return scheduler
                .schedule(
                        INSPECTION,
                        works.id(),
                        today.plusWeeks(1).atTime(9, 0).atZone(clock.getZone()).toInstant())
                .then(
                        works.endsAt().isBefore(clock.instant())
                                ? Mono.empty()
                                : tickets.getObject()
                                        .open(plan, Actor.SYSTEM)
                                        .flatMap(ticket -> activities
                                                .link(works.id(), ticket.number())
                                                .then(volunteers.assign(ticket, supervisor))));
    }
}
