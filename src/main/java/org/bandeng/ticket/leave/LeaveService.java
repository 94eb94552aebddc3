package org.bandeng.ticket.leave;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.LeaveRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Starts and ends a leave. Accepted jobs stay with their assignee, because only a dispatcher knows which of them can wait. */
@Service
@RequiredArgsConstructor
public class LeaveService implements JobHandler {

    /** Enough for maternity leave. A later day is more likely a date that has just passed. */
    public static final int LONGEST_DAYS = 200;

    /** More lines would not fit into one message. */
    private static final int MOST_LINES = 10;

    private static final String JOB = "leave-offers";

    /** One transaction locks the reporters of so many tickets, and other jobs wait for it. */
    private static final int OFFERS_AT_ONCE = 25;

    private final LeaveRepository leaves;
    private final JobScheduler scheduler;
    private final ChangeFeed live;
    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final TicketViewers viewers;
    private final NotificationService notifications;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /**
     * An open ticket of somebody who is away.
     *
     * @param visit the time of a visit, agreed or proposed, that falls in the leave; empty if there is none
     */
    public record Job(Ticket ticket, String visit) {}

    /** Returns whether a leave can end on a day. */
    public boolean allows(LocalDate back) {
        LocalDate today = LocalDate.now(clock);
        return back.isAfter(today) && !back.isAfter(today.plusDays(LONGEST_DAYS));
    }

    /**
     * Starts a leave now, or moves its end. The offers that the member has not accepted pass on: emergencies at once, and the
     * others in the background, because there may be too many for one turn.
     *
     * @param by who enters it, and is therefore not notified
     * @return the emergencies that were passed on; fails with a {@link ValidationException} unless it {@link #allows} the day
     */
    public Mono<List<Ticket>> start(StaffMember member, LocalDate back, StaffId by) {
        if (!allows(back)) {
            return Mono.error(new ValidationException("leave-day", "back"));
        }
        return leaves.backOn(member.id())
                .filter(back::equals)
                .hasElement()
                .flatMap(known -> scheduler
                        .schedule(JOB, member.id().value(), clock.instant())
                        .then(leaves.save(member.id(), back))
                        .thenMany(ticketService.reassignAllOf(
                                member.id(), ticket -> isOffer(ticket) && ticket.urgent(), ChangeReason.AWAY))
                        .collectList()
                        .delayUntil(passed -> known ? Mono.empty() : announce(member, back, by)))
                .as(transaction::transactional);
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(JOB, member -> passOffersOn(new StaffId(member)));
    }

    /** Offers stay with a member who is back by now. */
    private Mono<Void> passOffersOn(StaffId member) {
        return leaves.isAwayUncached(member)
                .filter(away -> away)
                .flatMapMany(away -> tickets.assignedTo(member))
                .filter(LeaveService::isOffer)
                .map(Ticket::id)
                .collectList()
                .filter(offers -> !offers.isEmpty())
                .delayUntil(offers -> offers.size() > OFFERS_AT_ONCE
                        ? scheduler.schedule(JOB, member.value(), clock.instant())
                        : Mono.empty())
                .map(offers -> offers.stream().limit(OFFERS_AT_ONCE).toList())
                .flatMapMany(batch -> ticketService.reassignAllOf(
                        member, ticket -> isOffer(ticket) && batch.contains(ticket.id()), ChangeReason.AWAY))
                .concatMap(passed -> live.publish(passed.resident()))
                .then();
    }

    private static boolean isOffer(Ticket ticket) {
        return ticket.allows(TicketAction.ACCEPT);
    }

    /** Ends a leave early. Returns false if the member is not away. */
    public Mono<Boolean> end(StaffMember member, StaffId by) {
        Notice news = Notice.of("work-back").with("name", member.name());
        return leaves.backOn(member.id())
                .delayUntil(back -> leaves.save(member.id(), null))
                .delayUntil(back -> dispatchers(member, by).concatMap(each -> send(each.id(), news, back)))
                .delayUntil(back -> tellMember(member, by, Notice.of("work-back-entered"), back))
                .hasElement()
                .as(transaction::transactional);
    }

    /** Returns the member's open tickets, those with a visit during the leave first. */
    public Flux<Job> jobsOf(StaffId member, LocalDate back) {
        return tickets.assignedTo(member)
                .map(ticket -> new Job(ticket, visitBefore(back, ticket)))
                .sort((one, other) -> Boolean.compare(one.visit.isEmpty(), other.visit.isEmpty()));
    }

    /** Returns those that stay with the member. */
    Flux<Job> acceptedJobsOf(StaffId member, LocalDate back) {
        return jobsOf(member, back).filter(job -> !isOffer(job.ticket));
    }

    private String visitBefore(LocalDate back, Ticket ticket) {
        Appointment visit = ticket.appointment() == null && ticket.proposal() != null
                ? ticket.proposal().time()
                : ticket.appointment();
        return visit != null
                        && !visit.isOver(clock.instant())
                        && LocalDate.ofInstant(visit.start(), clock.getZone()).isBefore(back)
                ? visit.text(clock)
                : "";
    }

    private Mono<Void> announce(StaffMember member, LocalDate back, StaffId by) {
        return acceptedJobsOf(member.id(), back)
                .collectList()
                .flatMapMany(jobs -> dispatchers(member, by)
                        .concatMap(dispatcher -> viewers.visibilityOf(dispatcher)
                                .map(visibility -> jobs.stream()
                                        .filter(job -> visibility.covers(job.ticket))
                                        .toList())
                                .map(seen -> about(seen.isEmpty() ? "work-away" : "work-away-jobs", back, seen))
                                .flatMap(news -> send(dispatcher.id(), news.with("name", member.name()), back))))
                .then(tellMember(member, by, about("work-away-entered", back, List.of()), back));
    }

    /** The lines name neither places nor words, so an erasure need not find this message. */
    Notice about(String name, LocalDate back, List<Job> jobs) {
        List<String> lines = jobs.stream()
                .limit(MOST_LINES)
                .map(job -> Notice.of(job.visit.isEmpty() ? "away-job" : "away-job-visit")
                        .with("number", job.ticket.number())
                        .with("title", job.ticket.title())
                        .with("time", job.visit))
                .map(notifications::text)
                .toList();
        return Notice.of(name)
                .with("due", ChineseDates.format(back))
                .with("count", jobs.size())
                .with("list", lines);
    }

    private Flux<StaffMember> dispatchers(StaffMember member, StaffId by) {
        return staff.findOfficeStaffWithPushes()
                .filter(each -> each.role().isAtLeast(StaffMember.Role.DISPATCHER))
                .filter(each -> !each.id().equals(by) && !each.id().equals(member.id()))
                .filterWhen(each -> viewers.visibilityOf(each)
                        .mapNotNull(visibility -> visibility.scope().firm())
                        .map(firm -> firm.people().contains(member.id()))
                        .defaultIfEmpty(true))
                .filterWhen(each -> leaves.backOn(each.id()).hasElement().map(away -> !away));
    }

    private Mono<Void> tellMember(StaffMember member, StaffId by, Notice notice, LocalDate back) {
        return member.id().equals(by) ? Mono.empty() : send(member.id(), notice, back);
    }

    private Mono<Void> send(StaffId to, Notice notice, LocalDate back) {
        return notifications
                .sendToStaff(
                        to, notice.expiringAt(back.atStartOfDay(clock.getZone()).toInstant()))
                .then();
    }
}
