package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out the steps of a job that ask nothing, and so need no script: a note with the card, passing it up, and taking a resolution back. */
@Component
@RequiredArgsConstructor
class JobReplies {

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;
    private final ColleagueWords colleagueWords;
    private final JobCards cards;
    private final Clock clock;

    /** Returns empty if the step is the script's. */
    Mono<List<ReplyPart>> take(GeneralCommand.Work work, StaffMember member, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(work.ticket()))
                .flatMap(tickets::byNumber)
                .filter(ticket -> member.id().equals(ticket.assignee()) && ticket.allows(TicketAction.NOTE))
                .flatMap(ticket -> viewers.actorOf(member, ticket)
                        .flatMap(actor -> take(work, new Job(ticket, member, actor, context))));
    }

    private record Job(Ticket ticket, StaffMember member, Actor actor, MessageContext context) {}

    private Mono<List<ReplyPart>> take(GeneralCommand.Work work, Job job) {
        return switch (work.action()) {
            case JobSteps.UNDO -> undo(work.words(), job);
            case JobSteps.ESCALATE -> escalate(work.words(), job);
            case JobSteps.CARD -> note(work.words(), true, job);
            case JobSteps.ASIDE -> note(work.words(), false, job);
            case JobSteps.TELL_RESIDENT ->
                colleagueWords
                        .forResident(work.words(), job.ticket, job.actor, job.context)
                        .hasElement()
                        .flatMap(meant -> meant ? Mono.empty() : note(work.words(), false, job));
            case JobSteps.ACCEPT, JobSteps.START -> setOff(work, job);
            default ->
                work.told().isEmpty() || work.told().equals(work.words())
                        ? Mono.empty()
                        : colleagueWords
                                .noteOnce(work.words(), job.ticket, job.actor)
                                .then(Mono.empty());
        };
    }

    /** 马上到，他家有狗 says more than the step. Repeating the start is no mistake. */
    private Mono<List<ReplyPart>> setOff(GeneralCommand.Work work, Job job) {
        if (work.action().equals(JobSteps.START) && job.ticket.status() == TicketStatus.IN_PROGRESS) {
            return note(work.words(), false, job);
        }
        return Mono.just(work.words())
                .filter(words -> !words.isEmpty() && Clauses.of(words).size() > 1)
                .flatMap(words -> colleagueWords.note(words, job.ticket, job.actor))
                .then(Mono.empty());
    }

    private Mono<List<ReplyPart>> note(String words, boolean asks, Job job) {
        if (words.isBlank()) {
            return withCard(receipt("job-card-title", job.ticket, job), job.ticket, asks, job);
        }
        return colleagueWords
                .note(words, job.ticket, job.actor)
                .flatMap(noted -> withCard(
                        job.context.part(
                                ReplyPart.Kind.RECEIPT,
                                asks ? "job-card-asked" : ColleagueWords.NOTED,
                                ColleagueWords.receipt(noted).facts()),
                        noted,
                        asks,
                        job));
    }

    private Mono<List<ReplyPart>> undo(String words, Job job) {
        return isOwnResolution(job)
                .filter(own -> own)
                .flatMap(
                        own -> ticketService.undoResolution(job.ticket.number(), job.ticket.version(), job.member.id()))
                .flatMap(open -> words.isEmpty() ? Mono.just(open) : colleagueWords.note(words, open, job.actor))
                .flatMap(open -> withCard(receipt("job-undone", open, job), open, false, job))
                .switchIfEmpty(Mono.fromSupplier(() -> List.of(receipt("job-not-undone", job.ticket, job))));
    }

    /** As in the inbox, people take back only their own step. A repairer may notice the mistake only at the next door, so there is more time. */
    private Mono<Boolean> isOwnResolution(Job job) {
        return tickets.history(job.ticket)
                .filter(event -> event.action().hasTargetStatus() || event.action() == TicketAction.RATE)
                .takeLast(1)
                .any(last -> last.action() == TicketAction.RESOLVE
                        && job.member.id().equals(last.actor().staff())
                        && last.at().plus(KnownTicket.ONE_CONVERSATION).isAfter(clock.instant()));
    }

    private Mono<List<ReplyPart>> escalate(String words, Job job) {
        String reason = words.isEmpty() ? job.context.render("job-escalate-reason", Map.of()) : words;
        return ticketService
                .change(job.ticket.number(), TicketCommand.of(TicketAction.ESCALATE, job.actor, reason))
                .map(up -> List.of(receipt("job-escalated", up, job)))
                .onErrorResume(
                        IllegalTicketActionException.class,
                        top -> withCard(receipt("job-not-escalated", job.ticket, job), job.ticket, false, job));
    }

    private Mono<List<ReplyPart>> withCard(ReplyPart receipt, Ticket now, boolean asked, Job job) {
        return cards.of(now, job.member, asked, job.context.release().notices())
                .map(card -> Stream.concat(Stream.of(receipt), card.stream()).toList());
    }

    private ReplyPart receipt(String notice, Ticket now, Job job) {
        return job.context.part(ReplyPart.Kind.RECEIPT, notice, formatter.notificationVariables(now));
    }
}
