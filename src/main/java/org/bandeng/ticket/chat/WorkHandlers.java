package org.bandeng.ticket.chat;

import java.text.Normalizer;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.WaitingDays;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.routing.Routing;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Starts the script {@code work} for an assignee's command, and links a colleague's WeChat to their account. */
@Component
@RequiredArgsConstructor
class WorkHandlers implements CommandHandlers {

    /** The ticket actions for each command. */
    private static final Map<String, Set<TicketAction>> ACTIONS = Map.of(
            "accept", Set.of(TicketAction.ACCEPT),
            "decline", Set.of(TicketAction.DECLINE),
            "hand-over", Set.of(TicketAction.DISPATCH),
            "start", Set.of(TicketAction.START, TicketAction.RESUME),
            "note", Set.of(TicketAction.NOTE),
            "wait-resident", Set.of(TicketAction.WAIT),
            "wait-parts", Set.of(TicketAction.WAIT),
            "wait-office", Set.of(TicketAction.WAIT),
            "resolve", Set.of(TicketAction.RESOLVE),
            "explain", Set.of(TicketAction.RESOLVE));

    /** The script does not know these, and they come to it only if the job is not clearly the sender's. */
    private static final Set<String> NOT_IN_SCRIPT = Set.of(
            JobSteps.ASIDE,
            JobSteps.CARD,
            JobSteps.UNDO,
            JobSteps.ESCALATE,
            JobSteps.QUOTE,
            JobSteps.PAID,
            JobSteps.NOT_OURS,
            JobSteps.FOR_OFFICE,
            JobSteps.WAIT_CONTRACTOR);

    /** A picture sent within this time after acting on a ticket belongs to that ticket. */
    private static final Duration PHOTO_WINDOW = Duration.ofHours(1);

    /** The receipt of a resolution invites a photo. One that comes within this time answers it. */
    private static final Duration INVITED_PHOTO = Duration.ofMinutes(2);

    private final StaffRepository staff;
    private final LinkCodes linkCodes;
    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final Clock clock;
    private final TicketViewers viewers;
    private final DialogRunner dialogs;
    private final JobReplies replies;
    private final JobChoices choices;
    private final PriceSteps priceSteps;
    private final EarlierJobs earlierJobs;
    private final Colleagues colleagues;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(GeneralCommand.Work.class, this::handle),
                CommandHandler.of(
                        GeneralCommand.LinkAccount.class, (link, context) -> run(link(link.code(), context), context)));
    }

    private Mono<TurnResult> handle(GeneralCommand.Work work, MessageContext context) {
        return staff.findByResident(context.sender()).flatMap(member -> switch (work.action()) {
            case JobSteps.EARLIER_JOB -> earlierJobs.take(work.words(), member, context);
            case JobSteps.CHOOSE_AGAIN -> chooseAgain(member, context);
            default ->
                JobChoice.ofAction(work.action())
                        .map(choice -> choose(choice, work.words(), member, context))
                        .orElseGet(() ->
                                withReportedResult(work, member, context).flatMap(step -> take(step, member, context)));
        });
    }

    private Mono<GeneralCommand.Work> withReportedResult(
            GeneralCommand.Work work, StaffMember member, MessageContext context) {
        return work.action().equals(JobSteps.RESOLVE) && work.words().isEmpty()
                ? earlierJobs.confirmed(work.ticket(), member, context).defaultIfEmpty(work)
                : Mono.just(work);
    }

    private Mono<TurnResult> take(GeneralCommand.Work work, StaffMember member, MessageContext context) {
        return ownJob(work, member, context)
                .map(job -> replies.take(
                        new GeneralCommand.Work(
                                work.action(),
                                job.ticket().number().toString(),
                                work.words(),
                                work.certain(),
                                work.told()),
                        job))
                .defaultIfEmpty(Mono.defer(() ->
                        work.action().equals(JobSteps.RESOLVE) && !work.ticket().isEmpty()
                                ? earlierJobs.takeResult(work, member, context)
                                : Mono.empty()))
                .flatMap(reply -> reply)
                .switchIfEmpty(Mono.defer(() ->
                        run(event(work, context).flatMap(event -> withAnswers(event, work)), context)))
                .flatMap(result -> work.action().equals(JobSteps.RESOLVE)
                        ? replies.find(work.ticket(), member, context)
                                .flatMap(job -> priceSteps.afterResult(result, work.words(), job))
                                .defaultIfEmpty(result)
                        : Mono.just(result));
    }

    /** The script cannot ask which job waits for a contractor, so that step takes his only one. */
    private Mono<Job> ownJob(GeneralCommand.Work work, StaffMember member, MessageContext context) {
        Mono<String> number = work.ticket().isEmpty() && work.action().equals(JobSteps.WAIT_CONTRACTOR)
                ? tickets.assignedTo(member.id())
                        .collectList()
                        .filter(held -> held.size() == 1)
                        .map(held -> held.getFirst().number().toString())
                : Mono.just(work.ticket());
        return number.flatMap(each -> replies.find(each, member, context));
    }

    /** A typed choice without a note to act on is read as ordinary words. */
    private Mono<TurnResult> choose(JobChoice choice, String reference, StaffMember member, MessageContext context) {
        return choices.noteOf(reference, !JobChoices.AFTER_A_NOD.contains(choice), member, context)
                .flatMap(note -> replies.find(note.ticket().number().toString(), member, context)
                        .filter(job -> job.ticket().status().isOpen() || choice == JobChoice.TELL)
                        .filterWhen(job -> reference.isEmpty()
                                ? choices.mayBeTyped(choice, note, job)
                                : choices.isCurrent(choice, note, job))
                        .flatMap(job -> choices.stepOf(choice, note, job)
                                .flatMap(step -> choice == JobChoice.DONE
                                        ? resolve(step, note.note(), job)
                                        : take(step, member, context))))
                .switchIfEmpty(Mono.defer(() -> reference.isEmpty()
                        ? Mono.empty()
                        : dialogs.say(context, context.render("job-choice-outdated", Map.of()))));
    }

    private Mono<TurnResult> resolve(GeneralCommand.Work step, String note, Job job) {
        return priceSteps
                .beforeResult(note, job)
                .singleOptional()
                .flatMap(money -> take(step, job.member(), job.context())
                        .map(result -> money.map(result::with).orElse(result)));
    }

    private Mono<TurnResult> chooseAgain(StaffMember member, MessageContext context) {
        return choices.noteOf("", true, member, context)
                .flatMap(note -> replies.find(note.ticket().number().toString(), member, context)
                        .filter(job -> job.ticket().status().isOpen())
                        .flatMap(job ->
                                Mono.justOrEmpty(JobChoices.again(note, job)).map(job::reply)));
    }

    /** The script does not ask for what the words have said. After a confirmation, it asks for no days either. */
    private Mono<Input.Event> withAnswers(Input.Event event, GeneralCommand.Work work) {
        Map<String, String> known = new HashMap<>(event.known());
        if (JobSteps.HOLDS.contains(work.action())) {
            WaitingDays.in(work.words(), LocalDate.now(clock))
                    .or(() -> Optional.of(replies.daysOf(work.words()))
                            .filter(any -> !work.told().isEmpty()))
                    .ifPresent(days -> known.put("days", String.valueOf(days)));
        }
        return Mono.just(work)
                .filter(any -> work.action().equals(JobSteps.HAND_OVER))
                .flatMap(any -> colleagues.recipientIn(work.words()))
                .doOnNext(colleague -> known.put("who", colleague.name()))
                .then(Mono.fromSupplier(() -> event(known, event.offered())));
    }

    /** A new command replaces the open question of the one before. */
    private Mono<TurnResult> run(Mono<Input.Event> event, MessageContext context) {
        return event.flatMap(each -> dialogs.runTurn(
                context.isInAssigneeDialog() ? context.with(context.before().withoutTop()) : context, each));
    }

    private Mono<Input.Event> event(GeneralCommand.Work work, MessageContext context) {
        if (work.action().equals("photo") && work.ticket().isEmpty()) {
            return workedOn(context).map(fit -> oneOf(mayBeInPhoto(fit), "photo", "", context));
        }
        String note = work.told().isEmpty() ? meaningfulNote(work.action(), work.words(), context) : work.told();
        if (NOT_IN_SCRIPT.contains(work.action())) {
            return Mono.just(event(variables(context, "list", work.ticket()), List.of()));
        }
        return staff.findByResident(context.sender())
                .flatMap(member -> work.ticket().isEmpty()
                        ? forAssignedTickets(context, member, work.action(), work.certain(), note)
                        : forTicketNumber(context, member, work.action(), work.ticket(), note));
    }

    private Mono<Input.Event> link(String code, MessageContext context) {
        return (code.isEmpty() ? Mono.<StaffMember>empty() : linkCodes.redeem(context.sender(), code))
                .map(member -> Input.Event.of("invited", Map.of("staff.name", member.name(), "bound", "false")))
                .switchIfEmpty(Mono.defer(() -> linkFailed(context)));
    }

    private Mono<Input.Event> linkFailed(MessageContext context) {
        return staff.findByResident(context.resident().id())
                .hasElement()
                .map(bound -> Input.Event.of("invited", Map.of("staff.name", "", "bound", String.valueOf(bound))));
    }

    private static boolean mustBeAcceptedFirst(Ticket ticket, String command) {
        return ticket.allows(TicketAction.ACCEPT)
                && ACTIONS.getOrDefault(command, Set.of(TicketAction.ACCEPT)).stream()
                        .noneMatch(ticket::allows);
    }

    /** Returns the text after the command, or an empty string if it is uninformative, so that the dialog asks for a note. */
    private static String meaningfulNote(String command, String said, MessageContext context) {
        String told = command.equals("explain")
                ? StandardReasons.expand(
                        said, context.release().config(Routing.class).reasons())
                : said;
        return AnswerPatterns.isSentence(told) || command.equals("tell-resident") ? said : "";
    }

    /** Builds the event for a command with a ticket number. The role and the scope of an account also apply in WeChat. */
    private Mono<Input.Event> forTicketNumber(
            MessageContext context, StaffMember member, String command, String number, String said) {
        Map<String, String> known = variables(context, command, said);

        return Mono.justOrEmpty(TicketNumber.parse(Normalizer.normalize(number, Normalizer.Form.NFKC)))
                .flatMap(tickets::byNumber)
                .filterWhen(ticket -> member.role() == StaffMember.Role.VIEWER
                        ? tickets.wasAssignedTo(ticket, member.id())
                        : Mono.just(true))
                .flatMap(ticket -> viewers.asSeenBy(member, ticket))
                .map(ticket -> {
                    known.putAll(formatter.scriptVariables(
                            ticket,
                            context.release().notices(),
                            context.owners().organisations()));
                    if (!member.id().equals(ticket.assignee()) && mustBeAcceptedFirst(ticket, command)) {
                        known.put("command", "accept-first");
                    }
                    return event(known, List.of());
                })
                .switchIfEmpty(Mono.fromSupplier(() -> event(variables(context, "list", number), List.of())));
    }

    /**
     * Builds the event for a command without a number, from the sender's tickets that allow it. If several do, the sender
     * chooses.
     */
    private Mono<Input.Event> forAssignedTickets(
            MessageContext context, StaffMember member, String command, boolean certain, String said) {
        return tickets.assignedTo(member.id())
                .filter(ticket -> !ACTIONS.containsKey(command)
                        || ACTIONS.get(command).stream().anyMatch(ticket::allows)
                        || mustBeAcceptedFirst(ticket, command))
                .collectList()
                // A sender without a matching ticket says 修好了 as a resident.
                .filter(fit -> certain || !fit.isEmpty())
                .map(fit -> {
                    if (fit.isEmpty() || command.equals("list")) {
                        return event(variables(context, "list", ""), List.of());
                    }
                    return oneOf(fit, command, said, context);
                });
    }

    /** Treats a picture without text as a photo of the sender's recent work. Returns empty if there is no such ticket. */
    Mono<Command> photo(MessageContext context) {
        return workedOn(context).map(fit -> new GeneralCommand.Work("photo", "", "", true));
    }

    private Mono<List<Ticket>> workedOn(MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMapMany(
                        member -> tickets.workedOn(member.id(), clock.instant().minus(PHOTO_WINDOW)))
                .collectList()
                .filter(fit -> !fit.isEmpty());
    }

    /** A resolved job counts only until its assignee goes on to an open one. */
    private List<Ticket> mayBeInPhoto(List<Ticket> latestFirst) {
        List<Ticket> justResolved =
                latestFirst.stream().takeWhile(job -> !job.status().isOpen()).toList();
        List<Ticket> invited = justResolved.stream()
                .filter(job -> job.updatedAt().plus(INVITED_PHOTO).isAfter(clock.instant()))
                .toList();
        return invited.isEmpty()
                ? latestFirst.stream()
                        .filter(job -> job.status().isOpen() || justResolved.contains(job))
                        .toList()
                : invited;
    }

    /** Builds the event for a single ticket, or offers a choice between several. */
    private Input.Event oneOf(List<Ticket> fit, String command, String said, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        Map<String, String> known = variables(context, command, said);
        if (fit.size() > 1) {
            return event(known, formatter.candidates(fit, texts));
        }
        known.putAll(
                formatter.scriptVariables(fit.get(0), texts, context.owners().organisations()));
        return event(known, List.of());
    }

    private static Map<String, String> variables(MessageContext context, String command, String said) {
        Map<String, String> known = new HashMap<>();
        known.put("command", command);
        known.put("said", said);
        known.put("picture", context.media() == null ? "" : String.valueOf(context.media()));
        known.put(
                "reasons",
                StandardReasons.numbered(context.release().config(Routing.class).reasons()));
        return known;
    }

    private static Input.Event event(Map<String, String> known, List<Candidate> offered) {
        return new Input.Event("work", Input.Words.of(""), known, offered);
    }
}
