package org.bandeng.ticket.web;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketChangedException;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.mention.Mentions;
import org.bandeng.ticket.survey.SurveyService;
import org.bandeng.web.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Handles the forms for merging, splitting, linking, tasks, labels and ratings given by phone. */
@Controller
@RequiredArgsConstructor
class TicketRelationController {

    private static final int MAX_TEXT_LENGTH = 300;

    private final TicketActions ticketActions;
    private final AccessService access;
    private final TicketRelations ties;
    private final TicketTaskService tasks;
    private final TicketRepository tickets;
    private final SurveyService surveys;
    private final CorrectionOptions corrections;
    private final TransactionalOperator transaction;

    /** The submitted fields. Each form uses only a few. */
    record RelationForm(
            @Nullable Integer version,
            @Nullable String other,
            @Nullable String category,
            @Nullable String words,
            @Nullable String tags,
            @Nullable String priority,
            @Nullable String office,
            @Nullable Integer score,
            @Nullable String sure) {

        /** Returns the ticket version that the user saw, or 0 if the form sends none. */
        int expectedVersion() {
            return version == null ? 0 : version;
        }

        String text() {
            String text = words == null ? "" : words.strip();
            return text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) : text;
        }

        Optional<TicketNumber> otherNumber() {
            return TicketNumber.parse(other == null ? "" : other.strip());
        }
    }

    @PostMapping("/inbox/tickets/{number}/merge")
    Mono<String> merge(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        return other(user, wanted)
                .flatMap(into -> isAlike(number(number), into)
                        .flatMap(alike -> alike || wanted.sure() != null
                                ? ticketActions
                                        .refreshPagesAfter(
                                                ties.merge(number(number), wanted.expectedVersion(), into, user.id()))
                                        .map(goesOn -> back(goesOn.number().toString(), ""))
                                : Mono.just(back(number, "unlike&other=" + into))))
                .transform(answer -> orProblem(number, answer));
    }

    /** Returns whether both tickets have the same category and place. If not, the user must confirm the merge. */
    private Mono<Boolean> isAlike(TicketNumber one, TicketNumber other) {
        return tickets.byNumber(one)
                .zipWith(
                        tickets.byNumber(other),
                        (first, second) -> first.category().equals(second.category())
                                && Objects.equals(first.place(), second.place()))
                .defaultIfEmpty(true);
    }

    /** Returns the other ticket's number if the user may see that ticket. */
    private Mono<TicketNumber> other(StaffUser user, RelationForm wanted) {
        return Mono.justOrEmpty(wanted.otherNumber()).filterWhen(other -> access.canSeeTicket(user, other.toString()));
    }

    @PostMapping("/inbox/tickets/{number}/link")
    Mono<String> link(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        return other(user, wanted)
                .flatMap(other -> ticketActions.refreshPagesAfter(ties.link(number(number), other, user.id())))
                .map(linked -> back(number, ""))
                .transform(answer -> orProblem(number, answer));
    }

    /** Splits off a second ticket with the same place and resident. */
    @PostMapping("/inbox/tickets/{number}/split")
    Mono<String> split(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        String category = wanted.category() == null ? "" : wanted.category();
        String title = corrections.categories().get(category);
        if (Mentions.containsMention(wanted.text())) {
            return Mono.just(back(number, "mention"));
        }
        if (title == null || wanted.text().isEmpty()) {
            return Mono.just(back(number, "note"));
        }
        return tickets.byNumber(number(number))
                .flatMap(ticket -> ticketActions.refreshPagesAfter(
                        ties.split(ticket.number(), second(ticket, category, title, wanted.text()), user.id())))
                .map(second -> back(second.number().toString(), ""))
                .transform(answer -> orProblem(number, answer));
    }

    private static NewTicket second(Ticket first, String category, String title, String words) {
        return new NewTicket(
                first.resident(), category, title, words, words, first.place(), first.placeText(), first.urgent());
    }

    @PostMapping("/inbox/tickets/{number}/tags")
    Mono<String> tag(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        List<String> tags = List.of((wanted.tags() == null ? "" : wanted.tags()).split("[,，、\\s]+"));
        return ticketActions
                .refreshPagesAfter(ties.tag(number(number), wanted.expectedVersion(), tags, user.id()))
                .map(tagged -> back(number, ""))
                .transform(answer -> orProblem(number, answer));
    }

    @PostMapping("/inbox/tickets/{number}/priority")
    Mono<String> prioritize(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        return Mono.justOrEmpty(Stream.of(Labels.Priority.values())
                        .filter(each -> each.code().equals(wanted.priority()))
                        .findFirst())
                .flatMap(priority -> ticketActions.refreshPagesAfter(
                        ties.prioritize(number(number), wanted.expectedVersion(), priority, user.id())))
                .map(changed -> back(number, ""))
                .transform(answer -> orProblem(number, answer));
    }

    @PostMapping("/inbox/tickets/{number}/tasks")
    Mono<String> addTask(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        String office = wanted.office() == null ? "" : wanted.office().strip();
        if (wanted.text().isEmpty() || office.isEmpty() || office.length() > MAX_TEXT_LENGTH) {
            return Mono.just(back(number, "note"));
        }
        return ticketActions
                .refreshPagesAfter(tasks.add(number(number), wanted.text(), office, null, user.id()))
                .map(added -> back(number, ""))
                .transform(answer -> orProblem(number, answer));
    }

    @PostMapping("/inbox/tickets/{number}/tasks/{task}")
    Mono<String> finishTask(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String number,
            @PathVariable long task,
            @ModelAttribute RelationForm wanted) {
        if (wanted.text().isEmpty()) {
            return Mono.just(back(number, "note"));
        }
        return ticketActions
                .refreshPagesAfter(tasks.finish(number(number), task, wanted.text(), user.id()))
                .map(finished -> back(number, ""))
                .defaultIfEmpty(back(number, "task"))
                .transform(answer -> orProblem(number, answer));
    }

    /**
     * Records the rating that a resident without WeChat gave by phone. The staff member who resolved the ticket may not enter
     * it.
     */
    @PostMapping("/inbox/tickets/{number}/rating")
    Mono<String> rate(
            @AuthenticationPrincipal StaffUser user, @PathVariable String number, @ModelAttribute RelationForm wanted) {
        Integer score = wanted.score();
        if (score == null || score < 1 || score > 5) {
            return Mono.just(back(number, "note"));
        }
        return transaction
                .transactional(surveys.rateByPhone(number(number), score, user.id()))
                .flatMap(rated -> tickets.byNumber(number(number)))
                .flatMap(ticket -> ticketActions.refreshPagesAfter(
                        surveys.addComment(ticket.resident(), ticket.number(), wanted.text())
                                .thenReturn(ticket)))
                .map(ticket -> back(number, ""))
                .defaultIfEmpty(back(number, "rating"))
                .transform(answer -> orProblem(number, answer));
    }

    private static Mono<String> orProblem(String number, Mono<String> answer) {
        return answer.defaultIfEmpty(back(number, "number"))
                .onErrorReturn(TicketChangedException.class, back(number, "changed"))
                .onErrorReturn(IllegalTicketActionException.class, back(number, "impossible"));
    }

    private static TicketNumber number(String number) {
        return TicketNumber.parse(number).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    private static String back(String number, String problem) {
        return "redirect:/inbox/tickets/" + number(number) + (problem.isEmpty() ? "" : "?problem=" + problem);
    }
}
