package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.nlu.JobNews;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes a repairer's word about a job that he no longer has: a payment after closing, or work done after the job has gone elsewhere. */
@Component
@RequiredArgsConstructor
class EarlierJobs {

    private static final Duration REMEMBERED = Duration.ofDays(7);
    private static final int BY_NUMBER = 1000;
    private static final int BY_ROOM = 100;

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final TicketViewers viewers;
    private final PriceSteps priceSteps;
    private final Clock clock;

    /** Returns empty unless the words fit such a job better than every job that he has. */
    Mono<TurnResult> take(String words, StaffMember member, MessageContext context) {
        JobText text = JobText.about("", "", words);
        boolean aboutMoney = text.mayBePaid() || text.news() == JobNews.UNPAID;
        return heldLately(member)
                .filter(job -> isHis(job, member) || (job.status().isOpen() && text.mayBeDone()))
                .collectList()
                .flatMap(jobs -> Mono.justOrEmpty(meant(words, jobs, member)))
                .filter(job -> !isHis(job, member) || !job.status().isOpen())
                .flatMap(job -> isHis(job, member)
                        ? viewers.actorOf(member, job)
                                .map(actor -> new Job(job, member, actor, context))
                                .filter(_ -> aboutMoney)
                                .flatMap(closed -> priceSteps.askAboutPayment(words, closed))
                        : reportDone(job, words, member, context));
    }

    /** Takes 办结 with the number of a job that has left his hands, unless he may resolve it himself. */
    Mono<TurnResult> takeResult(GeneralCommand.Work work, StaffMember member, MessageContext context) {
        return heldLately(member)
                .filter(job -> job.number().toString().equals(work.ticket())
                        && job.status().isOpen()
                        && !isHis(job, member))
                .singleOrEmpty()
                .filterWhen(job -> viewers.actorOf(member, job).map(actor -> !job.allows(TicketAction.NOTE, actor)))
                .flatMap(job -> reportDone(
                        job,
                        work.words().isEmpty()
                                ? context.render(JobSteps.standardWords(JobSteps.RESOLVE), Map.of())
                                : work.words(),
                        member,
                        context));
    }

    /**
     * Takes the holder's bare 办结 as the confirmation of such a report, and accepts the ticket if nobody has.
     *
     * @return the step with the reported result; empty if no report waits
     */
    Mono<GeneralCommand.Work> confirmed(String number, StaffMember member, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .filter(ticket -> ticket.status().isOpen())
                .flatMap(ticket -> viewers.actorOf(member, ticket)
                        .filter(actor -> ticket.allows(TicketAction.NOTE, actor))
                        .map(actor -> new Job(ticket, member, actor, context)))
                .flatMap(job -> tickets.history(job.ticket())
                        .filter(event ->
                                event.cause() == ChangeReason.REPORTED_DONE || event.action() == TicketAction.RESOLVE)
                        .takeLast(1)
                        .next()
                        .filter(last -> last.action() == TicketAction.NOTE)
                        .delayUntil(_ -> job.ticket().allows(TicketAction.ACCEPT)
                                ? ticketService.change(
                                        job.ticket().number(),
                                        TicketCommand.of(TicketAction.ACCEPT, job.actor(), "")
                                                .inPrivate())
                                : Mono.empty())
                        .map(report -> JobChoices.result(job, report.note()))
                        .map(result -> job.step(JobSteps.RESOLVE, result, result)));
    }

    /** A job that has become a complaint about his company is left out. */
    private Flux<Ticket> heldLately(StaffMember member) {
        return tickets.heldSince(member.id(), clock.instant().minus(REMEMBERED))
                .collectList()
                .flatMapIterable(all -> all)
                .filter(job -> !job.aboutCompany()
                        || (isHis(job, member) && job.status().isOpen()));
    }

    /** Words that name nothing are about his only job, or about the only one that is still open, unless he has closed another today. */
    private Optional<Ticket> meant(String words, List<Ticket> jobs, StaffMember member) {
        long best = jobs.stream().mapToLong(job -> fit(words, job)).max().orElse(0);
        List<Ticket> fitting = jobs.stream()
                .filter(job -> fit(words, job) == best)
                .filter(job -> best > 0
                        || jobs.size() == 1
                        || !isHis(job, member)
                        || job.status().isOpen()
                        || job.updatedAt().plus(Subject.OURS).isAfter(clock.instant()))
                .toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }

    private static long fit(String words, Ticket job) {
        List<String> numbers = List.of(words.split("[^0-9]+"));
        boolean byRoom = Stream.of(job.placeText().split("[^0-9]+"))
                .anyMatch(room -> room.length() > 2 && numbers.contains(room));
        return (numbers.contains(job.number().toString()) ? BY_NUMBER : 0)
                + (byRoom ? BY_ROOM : 0)
                + SharedCharacters.sharedWords(words, job.words());
    }

    private static boolean isHis(Ticket job, StaffMember member) {
        return member.id().equals(job.assignee());
    }

    /** It is only a note, of which the ticket's holder is told. They check the work, and resolve the ticket. */
    private Mono<TurnResult> reportDone(Ticket job, String words, StaffMember member, MessageContext context) {
        Actor actor = Actor.staff(member.id());
        return ticketService
                .change(
                        job.number(),
                        TicketCommand.of(TicketAction.NOTE, actor, words)
                                .because(ChangeReason.REPORTED_DONE)
                                .inPrivate())
                .map(noted -> new Job(noted, member, actor, context)
                        .reply(
                                "job-reported-done",
                                Map.of(
                                        "ticket.number",
                                        noted.number().toString(),
                                        "ticket.title",
                                        noted.title(),
                                        "ticket.office",
                                        noted.office())));
    }
}
