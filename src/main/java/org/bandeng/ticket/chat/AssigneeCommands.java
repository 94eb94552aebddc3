package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.LeaveRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.PhotoMissingException;
import org.bandeng.ticket.TasksOpenException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.staff.MentionException;
import org.bandeng.ticket.staff.Mentions;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes assignees' WeChat commands in the turn's transaction. */
@Component
@RequiredArgsConstructor
class AssigneeCommands {

    /** Commands whose note is read by a resident or colleague. */
    private static final Set<String> READ_BY_OTHERS =
            Set.of("note", "wait-resident", "wait-parts", "wait-office", "decline", "hand-over", "resolve", "explain");

    private static final Set<String> READ_BY_RESIDENT =
            Set.of("note", "wait-resident", "wait-parts", "wait-office", "resolve", "explain");

    private final StaffRepository staff;
    private final LeaveRepository leaves;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final Attachments attachments;
    private final TicketFormatter formatter;
    private final TicketViewers viewers;
    private final ColleagueWords colleagueWords;
    private final Colleagues colleagues;
    private final Clock clock;

    /** Executes a command. The outcome reports success or failure and the ticket's state. */
    Mono<Input.Outcome> execute(DialogAction.Work work, MessageContext context) {
        return staff.findByResident(context.resident().id())
                .flatMap(member ->
                        work.command().equals("list") ? list(member, context) : executeOnTicket(work, member, context))
                .defaultIfEmpty(
                        Input.Outcome.of(Map.of("done", "false", "lacks", "", "tickets.count", "0", "tickets", "")));
    }

    private Mono<Input.Outcome> list(StaffMember member, MessageContext context) {
        return tickets.assignedTo(member.id()).collectList().map(held -> {
            List<Candidate> lines = formatter.candidates(held, context.release().notices());
            Map<String, String> values = Map.of(
                    "tickets.count", String.valueOf(held.size()),
                    "tickets.open", String.valueOf(held.size()),
                    "tickets", lines.stream().map(Candidate::name).collect(Collectors.joining("\n")));
            return new Input.Outcome(values, lines);
        });
    }

    private Mono<Input.Outcome> executeOnTicket(DialogAction.Work work, StaffMember member, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(work.ticket()))
                .flatMap(tickets::byNumber)
                .filterWhen(ticket -> viewers.asSeenBy(member, ticket).hasElement())
                .flatMap(ticket -> lacks(work, context)
                        .map(lacks -> Result.refused(ticket, lacks))
                        .switchIfEmpty(Mono.defer(() -> work.command().equals("accept")
                                        ? viewers.acceptorOf(member, ticket)
                                        : viewers.actorOf(member, ticket))
                                .flatMap(actor -> attempt(work, ticket, actor, context))))
                .flatMap(result -> viewers.asSeenBy(member, result.ticket)
                        .defaultIfEmpty(TicketVisibility.outline(result.ticket, ""))
                        .map(seen -> outcome(seen, result, context)));
    }

    /** The ticket after a command. {@code lacks} names the unmet precondition: photo, part, words, mention or away. {@code internal} says that words were only noted. */
    private record Result(Ticket ticket, boolean done, String lacks, boolean internal) {

        static Result refused(Ticket ticket, String lacks) {
            return new Result(ticket, false, lacks, false);
        }

        static Result of(Ticket changed) {
            return new Result(changed, true, "", false);
        }
    }

    private Mono<Result> attempt(DialogAction.Work work, Ticket ticket, Actor who, MessageContext context) {
        // Attach the photos first, so that they count for the resolution.
        return Mono.just(ticket)
                .filter(each -> each.allows(TicketAction.NOTE, who))
                .flatMap(each -> attachPhotos(work, each, context))
                .then(Mono.defer(() -> work.freeWords()
                        ? sendOrNote(work.note(), ticket, who, context)
                        : applyUnlessSecret(work, ticket, who, context)))
                .onErrorReturn(IllegalTicketActionException.class, Result.refused(ticket, ""))
                .onErrorReturn(PhotoMissingException.class, Result.refused(ticket, "photo"))
                .onErrorReturn(TasksOpenException.class, Result.refused(ticket, "part"))
                .onErrorReturn(MentionException.class, Result.refused(ticket, "mention"))
                .defaultIfEmpty(Result.refused(ticket, ""));
    }

    /** The answer to 是怎么办好的 may be an aside that the resident must not get. A complaint that was handed over has no resident to tell. */
    private Mono<Result> applyUnlessSecret(DialogAction.Work work, Ticket ticket, Actor who, MessageContext context) {
        boolean hasNoReader = work.command().equals(JobSteps.TELL_RESIDENT) && ticket.isHandedOver();
        return hasNoReader || (READ_BY_RESIDENT.contains(work.command()) && ToResident.asksForSecrecy(work.note()))
                ? colleagueWords.note(work.note(), ticket, who).map(noted -> new Result(noted, false, "", true))
                : acceptOwn(work, ticket, who)
                        .flatMap(taken -> apply(work, taken, who, context))
                        .map(Result::of);
    }

    /** Any step of the work accepts the job. A step that tells the resident who has it needs no message before it. */
    private Mono<Ticket> acceptOwn(DialogAction.Work work, Ticket ticket, Actor who) {
        boolean step = JobSteps.isWork(work.command()) || work.command().equals(JobSteps.EXPLAIN);
        if (!step || !ticket.allows(TicketAction.ACCEPT, who) || !Objects.equals(who.staff(), ticket.assignee())) {
            return Mono.just(ticket);
        }
        return change(
                ticket,
                TicketCommand.of(TicketAction.ACCEPT, who, "")
                        .withPrivate(work.command().equals(JobSteps.START) && !ticket.urgent()));
    }

    private Mono<Result> sendOrNote(String words, Ticket ticket, Actor who, MessageContext context) {
        return colleagueWords
                .forResident(words, ticket, who, context)
                .flatMap(meant -> (leavesOut(words, meant) ? colleagueWords.note(words, ticket, who) : Mono.empty())
                        .then(Mono.defer(() -> colleagueWords.send(meant, ticket, who))))
                .map(Result::of)
                .switchIfEmpty(Mono.defer(() -> colleagueWords.note(words, ticket, who))
                        .map(noted -> new Result(noted, true, "", true)));
    }

    /** What stood before a price is not sent, but colleagues need it. */
    private static boolean leavesOut(String words, String sent) {
        return !words.endsWith(sent) && Clauses.itemized(words).size() > 2;
    }

    /** Returns why a command is not even tried; empty if it is. */
    private Mono<String> lacks(DialogAction.Work work, MessageContext context) {
        if (saysTooLittle(work, context)) {
            return Mono.just("words");
        }
        return work.command().equals("hand-over")
                ? colleague(work.to()).flatMap(leaves::backOn).map(back -> "away")
                : Mono.empty();
    }

    /** Returns whether a note that others will read is uninformative, such as a bare number or symbol. */
    private static boolean saysTooLittle(DialogAction.Work work, MessageContext context) {
        // 行 is a whole answer to a resident's question.
        return work.command().equals("tell-resident")
                ? work.note().isBlank()
                : READ_BY_OTHERS.contains(work.command()) && !AnswerPatterns.isSentence(noteText(work, context));
    }

    private static String noteText(DialogAction.Work work, MessageContext context) {
        return work.command().equals("explain")
                ? StandardReasons.expand(
                        work.note(), context.release().config(Routing.class).reasons())
                : work.note();
    }

    /** Returns the updated ticket. Returns empty if the target colleague is unknown or the sender may not add a photo. */
    private Mono<Ticket> apply(DialogAction.Work work, Ticket ticket, Actor who, MessageContext context) {
        return switch (work.command()) {
            case "accept" ->
                change(ticket, TicketCommand.of(TicketAction.ACCEPT, who, "").withAssignee(who.staff()));
            case "decline" -> change(ticket, TicketCommand.of(TicketAction.DECLINE, who, work.note()));
            case "start" ->
                change(
                        ticket,
                        TicketCommand.of(
                                ticket.allows(TicketAction.RESUME) ? TicketAction.RESUME : TicketAction.START,
                                who,
                                ""));
            case "wait-resident" -> hold(ticket, holdCommand(work, who, OnHold.Reason.RESIDENT, context));
            case "wait-parts" -> hold(ticket, holdCommand(work, who, OnHold.Reason.PARTS, context));
            case "wait-office" -> hold(ticket, holdCommand(work, who, OnHold.Reason.OFFICE, context));
            case JobSteps.WAIT_CONTRACTOR -> hold(ticket, holdCommand(work, who, OnHold.Reason.CONTRACTOR, context));
            case "note" -> change(ticket, TicketCommand.of(TicketAction.NOTE, who, work.note()));
            case DialogAction.Work.INTERNAL_NOTE -> colleagueWords.note(work.note(), ticket, who);
            case "tell-resident" -> colleagueWords.send(work.note(), ticket, who);
            case "resolve" -> change(ticket, TicketCommand.fixed(who, work.note()));
            case "explain" -> change(ticket, TicketCommand.explained(who, noteText(work, context)));
            case "photo" -> ticket.allows(TicketAction.NOTE, who) ? Mono.just(ticket) : Mono.empty();
            case "hand-over" ->
                colleague(work.to())
                        .flatMap(to -> change(
                                ticket,
                                TicketCommand.of(TicketAction.DISPATCH, who, work.note())
                                        .withAssignee(to)));
            default -> Mono.just(ticket);
        };
    }

    private Mono<Long> attachPhotos(DialogAction.Work work, Ticket ticket, MessageContext context) {
        List<Long> media = Attachments.parseMediaIds(work.pictures());
        return attachments.attachMedia(
                context.resident().id(), media, ticket.id().value());
    }

    /** Builds a hold that ends in the evening of the chosen day, as in the inbox. The routing rules limit its length. */
    private TicketCommand holdCommand(DialogAction.Work work, Actor who, OnHold.Reason what, MessageContext context) {
        Duration longest = context.release().config(Routing.class).longestWait();
        return TicketCommand.hold(who, what, OnHold.untilEvening(work.days(), longest, clock), work.note());
    }

    /** A job that waits already gets the new reason and the new end. */
    private Mono<Ticket> hold(Ticket ticket, TicketCommand hold) {
        return (ticket.allows(TicketAction.RESUME) && !Mentions.containsMention(hold.note())
                        ? change(
                                ticket,
                                TicketCommand.of(TicketAction.RESUME, hold.actor(), "")
                                        .inPrivate())
                        : Mono.empty())
                .then(Mono.defer(() -> change(ticket, hold)));
    }

    private Mono<Ticket> change(Ticket ticket, TicketCommand command) {
        return ticketService.change(ticket.number(), command);
    }

    /** Finds a colleague by name. Returns empty unless exactly one matches. */
    private Mono<StaffId> colleague(String name) {
        return colleagues.namedIn(name).map(StaffMember::id).filterWhen(staff::isAssignable);
    }

    private Input.Outcome outcome(Ticket ticket, Result result, MessageContext context) {
        Map<String, String> values = new HashMap<>(formatter.scriptVariables(
                ticket, context.release().notices(), context.owners().organisations()));
        values.put("done", String.valueOf(result.done));
        values.put("lacks", result.lacks);
        if (result.internal) {
            values.put(DialogActionExecutor.UNCHANGED, result.done ? ColleagueWords.NOTED : "secret-noted");
            values.put("number", ColleagueWords.referenceTo(result.ticket));
        }
        return Input.Outcome.of(values);
    }
}
