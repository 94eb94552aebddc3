package org.bandeng.ticket.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketChangedException;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.mention.MentionException;
import org.bandeng.web.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Applies one action to several tickets. Shows a preview first, then changes the tickets that nobody has modified since. */
@Controller
@RequiredArgsConstructor
@Slf4j
class BulkActionController {

    private static final int MAX_TICKETS = 100;
    private static final int MAX_TEXT_LENGTH = 300;

    /** Matches a previewed ticket: NUMBER:VERSION. */
    private static final Pattern SHOWN = Pattern.compile("([0-9]{2,15}):([0-9]{1,9})");

    private final TicketRepository tickets;
    private final AccessService access;
    private final TicketActions ticketActions;
    private final TicketRelations ties;
    private final StaffRepository staff;

    /** The available bulk actions. */
    enum BulkAction {
        DISPATCH(TicketAction.DISPATCH),
        NOTE(TicketAction.NOTE),
        TAG(TicketAction.TAG),
        PRIORITIZE(TicketAction.PRIORITIZE);

        private final TicketAction action;

        BulkAction(TicketAction action) {
            this.action = action;
        }

        public String code() {
            return action.code();
        }
    }

    /**
     * A submitted bulk action.
     *
     * @param assignee the new assignee, for {@link BulkAction#DISPATCH}
     * @param words the reason, progress note or tag
     */
    record BulkRequest(BulkAction deed, @Nullable StaffId assignee, Labels.Priority priority, String words) {

        static Optional<BulkRequest> of(MultiValueMap<String, String> form) {
            String code = Optional.ofNullable(form.getFirst("deed")).orElse("");
            String assignee = Optional.ofNullable(form.getFirst("assignee")).orElse("");
            String priority = Optional.ofNullable(form.getFirst("priority")).orElse("");
            String words =
                    Optional.ofNullable(form.getFirst("words")).orElse("").strip();
            return Stream.of(BulkAction.values())
                    .filter(deed -> deed.code().equals(code))
                    .findFirst()
                    .map(deed -> new BulkRequest(
                            deed,
                            assignee.matches("[0-9]{1,18}") ? new StaffId(Long.parseLong(assignee)) : null,
                            Stream.of(Labels.Priority.values())
                                    .filter(each -> each.code().equals(priority))
                                    .findFirst()
                                    .orElse(Labels.Priority.NORMAL),
                            words.length() > MAX_TEXT_LENGTH ? words.substring(0, MAX_TEXT_LENGTH) : words))
                    .filter(BulkRequest::isComplete);
        }

        private boolean isComplete() {
            return switch (deed) {
                case DISPATCH -> assignee != null && !words.isEmpty();
                case NOTE, TAG -> !words.isEmpty();
                case PRIORITIZE -> true;
            };
        }
    }

    /**
     * A ticket in the preview or result.
     *
     * @param why the failure code, such as impossible or changed; empty on success
     */
    record Row(Ticket ticket, String why) {
        /** Returns whether somebody is already working on the ticket. */
        public boolean isTaken() {
            return ticket.status() == TicketStatus.ACCEPTED
                    || ticket.status() == TicketStatus.IN_PROGRESS
                    || ticket.status() == TicketStatus.WAITING;
        }
    }

    @PostMapping("/inbox/bulk/preview")
    Mono<String> preview(@AuthenticationPrincipal StaffUser user, ServerWebExchange exchange, Model model) {
        return exchange.getFormData().flatMap(this::withoutFormerStaff).flatMap(form -> {
            List<String> numbers = form.getOrDefault("number", List.of());
            BulkRequest wanted = BulkRequest.of(form).orElse(null);
            if (wanted == null || numbers.isEmpty() || numbers.size() > MAX_TICKETS) {
                model.addAttribute("problem", numbers.isEmpty() ? "none" : "incomplete");
                return fill(user, form, List.of(), model).thenReturn("inbox/bulk");
            }
            return Flux.fromIterable(numbers)
                    .filterWhen(number -> access.canSeeTicket(user, number))
                    .concatMap(number -> Mono.justOrEmpty(TicketNumber.parse(number)))
                    .concatMap(tickets::byNumber)
                    .map(ticket -> new Row(ticket, isAllowed(ticket, wanted, user) ? "" : "impossible"))
                    .collectList()
                    .flatMap(rows -> fill(user, form, rows, model).thenReturn("inbox/bulk"));
        });
    }

    /** Removes the assignee from the form if they no longer work here. */
    private Mono<MultiValueMap<String, String>> withoutFormerStaff(MultiValueMap<String, String> form) {
        String assignee = Optional.ofNullable(form.getFirst("assignee")).orElse("");
        return assignee.matches("[0-9]{1,18}")
                ? staff.isActive(new StaffId(Long.parseLong(assignee))).map(here -> {
                    MultiValueMap<String, String> known = new LinkedMultiValueMap<>(form);
                    if (!here) {
                        known.remove("assignee");
                    }
                    return known;
                })
                : Mono.just(form);
    }

    private static boolean isAllowed(Ticket ticket, BulkRequest wanted, StaffUser user) {
        return ticket.allows(wanted.deed.action, Actor.staff(user.id()));
    }

    private Mono<Void> fill(StaffUser user, MultiValueMap<String, String> form, List<Row> rows, Model model) {
        return staff.all()
                .collectMap(member -> String.valueOf(member.id().value()), StaffMember::name)
                .doOnNext(names -> {
                    model.addAttribute("user", user);
                    model.addAttribute("rows", rows);
                    model.addAttribute("done", Boolean.TRUE.equals(model.getAttribute("done")));
                    model.addAttribute("form", Map.copyOf(form.toSingleValueMap()));
                    model.addAttribute("names", names);
                    model.addAttribute(
                            "possible",
                            rows.stream().filter(row -> row.why.isEmpty()).count());
                })
                .then();
    }

    @PostMapping("/inbox/bulk")
    Mono<String> execute(@AuthenticationPrincipal StaffUser user, ServerWebExchange exchange, Model model) {
        return exchange.getFormData().flatMap(this::withoutFormerStaff).flatMap(form -> {
            BulkRequest wanted = BulkRequest.of(form).orElse(null);
            List<String> shown = new ArrayList<>(form.getOrDefault("shown", List.of()));
            if (wanted == null || shown.size() > MAX_TICKETS) {
                return Mono.just("redirect:/inbox");
            }
            return Flux.fromIterable(shown)
                    .concatMap(each -> executeOne(each, wanted, user))
                    .collectList()
                    .flatMap(rows -> {
                        model.addAttribute("done", true);
                        return fill(user, form, rows, model).thenReturn("inbox/bulk");
                    });
        });
    }

    /** Changes one ticket and returns its result. Returns empty if the user may not see it. */
    private Mono<Row> executeOne(String shown, BulkRequest wanted, StaffUser user) {
        Matcher parts = SHOWN.matcher(shown);
        if (!parts.matches()) {
            return Mono.empty();
        }
        int version = Integer.parseInt(parts.group(2));
        return Mono.just(parts.group(1))
                .filterWhen(number -> access.canSeeTicket(user, number))
                .flatMap(number -> Mono.justOrEmpty(TicketNumber.parse(number)))
                .flatMap(number -> change(number, version, wanted, user)
                        .map(changed -> new Row(changed, ""))
                        .onErrorResume(TicketChangedException.class, changed -> row(number, "changed"))
                        .onErrorResume(IllegalTicketActionException.class, no -> row(number, "impossible"))
                        .onErrorResume(MentionException.class, no -> row(number, "mention"))
                        .onErrorResume(problem -> {
                            log.error("Ticket {} could not be changed with others", number, problem);
                            return row(number, "failed");
                        }));
    }

    private Mono<Row> row(TicketNumber number, String why) {
        return tickets.byNumber(number).map(ticket -> new Row(ticket, why));
    }

    private Mono<Ticket> change(TicketNumber number, int version, BulkRequest wanted, StaffUser user) {
        Actor who = Actor.staff(user.id());
        return switch (wanted.deed) {
            case DISPATCH ->
                ticketActions.change(
                        number,
                        version,
                        TicketCommand.of(TicketAction.DISPATCH, who, wanted.words)
                                .withAssignee(wanted.assignee));
            case NOTE -> ticketActions.change(number, version, TicketCommand.of(TicketAction.NOTE, who, wanted.words));
            case TAG ->
                ticketActions.refreshPagesAfter(tickets.byNumber(number)
                        .map(ticket -> Stream.concat(ticket.labels().tags().stream(), Stream.of(wanted.words))
                                .distinct()
                                .toList())
                        .flatMap(tags -> ties.tag(number, version, tags, user.id())));
            case PRIORITIZE ->
                ticketActions.refreshPagesAfter(ties.prioritize(number, version, wanted.priority, user.id()));
        };
    }
}
