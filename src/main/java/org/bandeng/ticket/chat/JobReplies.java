package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.ReplyPart;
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
import org.bandeng.ticket.staff.MentionException;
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

    /** 不用买，我带一个过去 also answers the resident, and 马上到，他家有狗 says more than the step. Repeating the start is no mistake. */
    private Mono<List<ReplyPart>> setOff(GeneralCommand.Work work, Job job) {
        if (work.action().equals(JobSteps.START) && job.ticket.status() == TicketStatus.IN_PROGRESS) {
            return note(work.words(), false, job);
        }
        return Mono.just(work.words())
                .filter(words -> !words.isEmpty())
                .flatMap(words -> colleagueWords
                        .forResident(words, job.ticket, job.actor, job.context)
                        .flatMap(answer -> colleagueWords.send(answer, job.ticket, job.actor))
                        .switchIfEmpty(Mono.defer(() -> Clauses.of(words).size() > 1
                                ? colleagueWords.note(words, job.ticket, job.actor)
                                : Mono.empty())))
                .onErrorComplete(MentionException.class)
                .then(Mono.empty());
    }

    private Mono<List<ReplyPart>> note(String words, boolean asks, Job job) {
        if (words.isBlank()) {
            return withCard(receipt("work-card-title", job.ticket, job), job.ticket, asks, job);
        }
        return colleagueWords
                .note(words, job.ticket, job.actor)
                .flatMap(noted -> withCard(
                        job.context.part(
                                ReplyPart.Kind.RECEIPT,
                                asks ? "work-card-asked" : ColleagueWords.NOTED,
                                ColleagueWords.receipt(noted).facts()),
                        noted,
                        asks,
                        job));
    }

    private Mono<List<ReplyPart>> undo(String words, Job job) {
        if (job.ticket.status() != TicketStatus.RESOLVED) {
            return withCard(receipt("work-not-undone", job.ticket, job), job.ticket, false, job);
        }
        return ticketService
                .undoResolution(job.ticket.number(), job.ticket.version(), job.member.id())
                .flatMap(open -> words.isEmpty() ? Mono.just(open) : colleagueWords.note(words, open, job.actor))
                .flatMap(open -> withCard(receipt("work-undone", open, job), open, false, job));
    }

    private Mono<List<ReplyPart>> escalate(String words, Job job) {
        String reason = words.isEmpty() ? job.context.render("work-escalate-reason", Map.of()) : words;
        return ticketService
                .change(job.ticket.number(), TicketCommand.of(TicketAction.ESCALATE, job.actor, reason))
                .map(up -> List.of(receipt("work-escalated", up, job)))
                .onErrorResume(
                        IllegalTicketActionException.class,
                        top -> withCard(receipt("work-not-escalated", job.ticket, job), job.ticket, false, job));
    }

    private Mono<List<ReplyPart>> withCard(ReplyPart receipt, Ticket now, boolean asked, Job job) {
        return cards.of(now, job.member, asked, job.context.release().notices())
                .map(card -> Stream.concat(Stream.of(receipt), card.stream()).toList());
    }

    private ReplyPart receipt(String notice, Ticket now, Job job) {
        return job.context.part(ReplyPart.Kind.RECEIPT, notice, formatter.notificationVariables(now));
    }
}
