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
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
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
import org.bandeng.ticket.staff.ManualActions;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Applies one action to several tickets. Shows a preview first, then changes the tickets that nobody has modified since. */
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
    private final Clock clock;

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
        Actor actor = Actor.staff(form.user().id());
        return action(form)
                .filter(action -> !numbers.isEmpty() && numbers.size() <= MAX_TICKETS)
                .flatMap(action -> Flux.fromIterable(numbers)
                        .concatMap(number -> visible(number.toString(), form))
                        .concatMap(ticket -> action == TicketAction.RESOLVE
                                ? planResolution(ticket, actor)
                                : Mono.just(new Row(ticket, ticket.allows(action, actor) ? "" : "impossible")))
                        .collectList()
                        .map(rows -> action == TicketAction.MERGE ? planMerge(rows, model) : rows))
                .map(rows -> show(rows, false, form, model))
                .switchIfEmpty(Mono.fromSupplier(() -> show(
                        List.of(),
                        false,
                        form,
                        model.addAttribute("problem", numbers.isEmpty() ? "none" : "incomplete"))));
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
    Mono<String> execute(Form form, Model model) {
        List<String> shown = form.fields().getOrDefault("shown", List.of());
        return action(form)
                .filter(action -> shown.size() <= MAX_TICKETS)
                .flatMap(action -> Flux.fromIterable(shown)
                        .map(SHOWN::matcher)
                        .filter(Matcher::matches)
                        .concatMap(parts -> visible(parts.group(1), form)
                                .flatMap(ticket -> tryChange(ticket, Integer.parseInt(parts.group(2)), action, form)))
                        .collectList())
                .map(rows -> show(rows, true, form, model))
                .defaultIfEmpty("redirect:/inbox");
    }

    /** Returns the chosen action; empty if the form lacks what it needs. */
    private Mono<TicketAction> action(Form form) {
        boolean hasWords = form.has("words") && form.value("words").length() <= ManualActions.MAX_NOTE_LENGTH;
        return Mono.justOrEmpty(Coded.find(TicketAction.class, form.value("command")))
                .filterWhen(action -> switch (action) {
                    case DISPATCH ->
                        staff.isAssignable(new StaffId(form.number("assignee"))).map(active -> active && hasWords);
                    case MERGE -> Mono.just(true);
                    case NOTE, TAG, RESOLVE -> Mono.just(hasWords);
                    default ->
                        Mono.just(action == TicketAction.PRIORITIZE
                                && Coded.find(Labels.Priority.class, form.value("priority"))
                                        .isPresent());
                })
                .onErrorComplete(ValidationException.class);
    }

    private Mono<Ticket> visible(String number, Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .filterWhen(any -> access.canSeeTicket(form.user(), number))
                .flatMap(tickets::byNumber);
    }

    private Mono<Row> tryChange(Ticket ticket, int version, TicketAction action, Form form) {
        return change(ticket, version, action, form)
                .as(ticketActions::refreshPagesAfter)
                .map(changed -> new Row(changed, ""))
                .onErrorResume(ValidationException.class, rejected -> Mono.just(new Row(ticket, rejected.code())))
                .doOnError(problem -> log.error("Ticket {} could not be changed with others", ticket.number(), problem))
                .onErrorReturn(new Row(ticket, "failed"));
    }

    private Mono<Ticket> change(Ticket ticket, int version, TicketAction action, Form form) {
        StaffId by = form.user().id();
        TicketNumber number = ticket.number();
        TicketCommand command = TicketCommand.of(action, Actor.staff(by), form.value("words"));
        return switch (action) {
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
                                ticket, version, TicketCommand.fixed(command.actor(), command.note()), Mono.empty());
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
            default -> service.change(number, version, command);
        };
    }

    private String show(List<Row> rows, boolean done, Form form, Model model) {
        model.addAttribute("rows", rows)
                .addAttribute("done", done)
                .addAttribute("form", Map.copyOf(form.fields().toSingleValueMap()))
                .addAttribute(
                        "names",
                        staff.all()
                                .collectMap(member -> String.valueOf(member.id().value()), StaffMember::name))
                .addAttribute(
                        "possible",
                        rows.stream().filter(row -> row.why.isEmpty()).count());
        return "inbox/bulk";
    }
}
