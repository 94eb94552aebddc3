package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.QueueCompletion;
import org.bandeng.inbox.QueueEntry;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.MergeOrder;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketTask;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.staff.ManualActions;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Applies one action to several rows of the queue. Shows a preview first, then changes those that nobody has modified since. */
@Controller
@RequiredArgsConstructor
@Slf4j
class BulkActionController {

    private static final int MAX_TICKETS = 100;

    /** Matches a previewed ticket: NUMBER:VERSION. */
    private static final Pattern SHOWN = Pattern.compile("([0-9]{2,15}):([0-9]{1,9})");

    /** Of merged tickets the most pressing stays, and among equals the oldest. */
    private static final Comparator<Ticket> KEPT_FIRST =
            MergeOrder.KEPT_FIRST.thenComparingLong(ticket -> ticket.number().value());

    private final TicketRepository tickets;
    private final TicketService service;
    private final AccessService access;
    private final TicketActions ticketActions;
    private final TicketRelations relations;
    private final PriorityService priorities;
    private final StaffRepository staff;
    private final BulkConversations conversations;
    private final QueueCompletion completion;
    private final TicketTaskService tasks;
    private final Clock clock;

    /** What the form can ask for. */
    enum Command implements Coded {
        DISPATCH(TicketAction.DISPATCH),
        RESOLVE(TicketAction.RESOLVE),
        NOTE(TicketAction.NOTE),
        TAG(TicketAction.TAG),
        PRIORITIZE(TicketAction.PRIORITIZE),
        MERGE(TicketAction.MERGE),
        DISCARD(TicketAction.WITHDRAW),
        RESTORE(TicketAction.RESTORE),
        /** Takes rows out of the queue, and changes no ticket. */
        DONE(TicketAction.NOTE);

        private final TicketAction action;

        Command(TicketAction action) {
            this.action = action;
        }

        /** Chatter leaves both tickets and conversations, so discarding clears both. It clears no request for a person. */
        boolean ends(QueueEntry.Reason conversation) {
            return this == DONE
                    || (this == DISCARD
                            && (conversation == QueueEntry.Reason.PASSED_ON
                                    || conversation == QueueEntry.Reason.UNFINISHED));
        }
    }

    /**
     * A ticket in the preview or result.
     *
     * @param why the failure code, such as impossible or changed; empty on success
     */
    record Row(Ticket ticket, String why) {

        public boolean isTaken() {
            return ManualActions.isTaken(ticket);
        }
    }

    @PostMapping("/inbox/bulk/preview")
    Mono<String> preview(Form form, Model model) {
        List<Long> numbers = form.numbers("number");
        int picked = numbers.size() + form.numbers("resident").size();
        return command(form)
                .filter(command -> picked > 0 && picked <= MAX_TICKETS)
                .flatMap(command -> Flux.fromIterable(numbers)
                        .concatMap(number -> visible(number.toString(), form))
                        .concatMap(ticket ->
                                plan(ticket, command, Actor.staff(form.user().id())))
                        .collectList()
                        .map(rows -> command == Command.MERGE ? planMerge(rows, model) : rows)
                        .zipWhen(
                                rows -> planConversations(rows, command, form),
                                (rows, talks) -> show(rows, talks, false, form, model)))
                .switchIfEmpty(Mono.fromSupplier(() -> show(
                        List.of(),
                        List.of(),
                        false,
                        form,
                        model.addAttribute("problem", picked == 0 ? "none" : "incomplete"))));
    }

    /** An open ticket's row also stands for its reporter's conversation. Discarding leaves that one, which may hold a real request. */
    private Mono<List<BulkConversations.Row>> planConversations(List<Row> rows, Command command, Form form) {
        List<ResidentId> residents = Stream.concat(
                        form.numbers("resident").stream().map(ResidentId::new),
                        rows.stream()
                                .filter(row -> command == Command.DONE
                                        && row.ticket.status().isOpen())
                                .map(row -> row.ticket.resident()))
                .toList();
        return conversations.plan(form.user(), residents, command::ends);
    }

    private Mono<Row> plan(Ticket ticket, Command command, Actor actor) {
        if (command == Command.RESOLVE) {
            return planResolution(ticket, actor);
        }
        if (!ticket.allows(command.action, actor)) {
            return Mono.just(new Row(ticket, "impossible"));
        }
        Mono<Void> check = command == Command.DISCARD
                ? ticketActions.checkDiscardable(ticket)
                : command == Command.DONE ? checkEnded(ticket) : Mono.empty();
        return check.thenReturn(new Row(ticket, ""))
                .onErrorResume(ValidationException.class, rejected -> Mono.just(new Row(ticket, rejected.code())));
    }

    /** Work and a call back end only with their result. */
    private Mono<Void> checkEnded(Ticket ticket) {
        return tasks.of(ticket.id())
                .any(task -> task.isOpen() && task.kind() == TicketTask.Kind.CALL_BACK)
                .doOnNext(callsBack -> {
                    ValidationException.require(!ticket.status().isOpen(), "still-open", "");
                    ValidationException.require(!callsBack, "call-back", "");
                })
                .then();
    }

    /** Emergencies lead the queue, so selecting every row must not end one by accident. */
    private Mono<Row> planResolution(Ticket ticket, Actor actor) {
        if (!ticket.allows(TicketAction.RESOLVE, actor) && !ticket.allows(TicketAction.ACCEPT, actor)) {
            return Mono.just(new Row(ticket, "impossible"));
        }
        return service.checkResolvable(ticket, TicketCommand.fixed(actor, ""))
                .thenReturn(new Row(ticket, ticket.urgent() ? "emergency" : ""))
                .onErrorResume(ValidationException.class, rejected -> Mono.just(new Row(ticket, rejected.code())));
    }

    private List<Row> planMerge(List<Row> rows, Model model) {
        if (rows.size() < 2) {
            model.addAttribute("problem", "merge-two");
            return List.of();
        }
        Ticket kept = rows.stream().map(Row::ticket).min(KEPT_FIRST).orElseThrow();
        model.addAttribute("into", kept.number())
                .addAttribute("unlike", rows.stream().anyMatch(row -> differ(row.ticket, kept)));
        return rows.stream()
                .map(row ->
                        row.ticket.comingVisit(clock.instant()).isEmpty() ? row : new Row(row.ticket, "agreed-visit"))
                .map(row -> PersonalAlarms.mayMerge(row.ticket, kept) ? row : new Row(row.ticket, "personal-alarm"))
                .map(row -> row.ticket.number().equals(kept.number()) ? new Row(kept, "kept") : row)
                .toList();
    }

    private static boolean differ(Ticket one, Ticket other) {
        return !one.category().equals(other.category()) || !Objects.equals(one.place(), other.place());
    }

    @PostMapping("/inbox/bulk")
    Mono<String> execute(Form form, Model model, ServerWebExchange exchange) {
        List<String> shown = form.fields().getOrDefault("shown", List.of());
        List<String> talks = form.fields().getOrDefault("conversation", List.of());
        return command(form)
                .filter(command -> shown.size() <= MAX_TICKETS && talks.size() <= MAX_TICKETS)
                .flatMap(command -> Flux.fromIterable(shown)
                        .map(SHOWN::matcher)
                        .filter(Matcher::matches)
                        .concatMap(parts -> visible(parts.group(1), form)
                                .flatMap(ticket -> tryChange(ticket, Integer.parseInt(parts.group(2)), command, form)))
                        .collectList()
                        .zipWhen(
                                rows -> conversations.complete(form.user(), talks, command::ends, exchange),
                                (rows, ended) -> show(rows, ended, true, form, model)))
                .defaultIfEmpty("redirect:/inbox");
    }

    /** Returns the chosen command; empty if the form lacks what it needs. */
    private Mono<Command> command(Form form) {
        boolean hasWords = form.has("words") && form.value("words").length() <= ManualActions.MAX_NOTE_LENGTH;
        return Mono.justOrEmpty(Coded.find(Command.class, form.value("command")))
                .filterWhen(command -> switch (command) {
                    case DISPATCH ->
                        staff.isAssignable(new StaffId(form.number("assignee"))).map(active -> active && hasWords);
                    case MERGE, DISCARD, RESTORE, DONE -> Mono.just(true);
                    case NOTE, TAG, RESOLVE -> Mono.just(hasWords);
                    case PRIORITIZE ->
                        Mono.just(Coded.find(Labels.Priority.class, form.value("priority"))
                                .isPresent());
                })
                .onErrorComplete(ValidationException.class);
    }

    private Mono<Ticket> visible(String number, Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .filterWhen(any -> access.canSeeTicket(form.user(), number))
                .flatMap(tickets::byNumber);
    }

    private Mono<Row> tryChange(Ticket ticket, int version, Command command, Form form) {
        return change(ticket, version, command, form)
                .as(ticketActions::refreshPagesAfter)
                .map(changed -> new Row(changed, ""))
                .onErrorResume(ValidationException.class, rejected -> Mono.just(new Row(ticket, rejected.code())))
                .doOnError(problem -> log.error("Ticket {} could not be changed with others", ticket.number(), problem))
                .onErrorReturn(new Row(ticket, "failed"));
    }

    private Mono<Ticket> change(Ticket ticket, int version, Command chosen, Form form) {
        StaffId by = form.user().id();
        TicketNumber number = ticket.number();
        TicketCommand command = TicketCommand.of(chosen.action, Actor.staff(by), form.value("words"));
        return switch (chosen) {
            case DISPATCH ->
                service.change(number, version, command.withAssignee(new StaffId(form.number("assignee"))));
            case MERGE ->
                visible(form.value("into"), form)
                        .switchIfEmpty(ValidationException.error("impossible"))
                        .flatMap(into -> relations.merge(number, version, into.number(), by))
                        .then(tickets.byNumber(number));
            case RESOLVE ->
                ticket.urgent()
                        ? ValidationException.error("emergency")
                        : ticketActions.resolve(
                                ticket,
                                version,
                                TicketCommand.fixed(command.actor(), command.note())
                                        .because(ChangeReason.IN_BULK),
                                Mono.empty());
            case TAG ->
                relations.tag(
                        number,
                        version,
                        Stream.concat(ticket.labels().tags().stream(), Stream.of(command.note()))
                                .distinct()
                                .toList(),
                        by);
            case PRIORITIZE ->
                priorities.prioritize(number, version, form.choice("priority", Labels.Priority.class), by);
            case DISCARD -> ticketActions.discard(ticket, version, by);
            case DONE ->
                checkEnded(ticket)
                        .then(completion.completeEnded(ticket, version, by))
                        .thenReturn(ticket);
            case RESTORE -> service.change(number, version, command.withNote(""));
            case NOTE -> service.change(number, version, command);
        };
    }

    private String show(List<Row> rows, List<BulkConversations.Row> talks, boolean done, Form form, Model model) {
        model.addAttribute("rows", rows)
                .addAttribute("talks", talks)
                .addAttribute("done", done)
                .addAttribute("form", Map.copyOf(form.fields().toSingleValueMap()))
                .addAttribute(
                        "names",
                        staff.all()
                                .collectMap(member -> String.valueOf(member.id().value()), StaffMember::name))
                .addAttribute(
                        "possible",
                        rows.stream().filter(row -> row.why.isEmpty()).count()
                                + talks.stream()
                                        .filter(talk -> talk.why().isEmpty())
                                        .count());
        return "inbox/bulk";
    }
}
