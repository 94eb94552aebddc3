package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.TypedNumber;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.TicketActions;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.chat.FormDangers;
import org.bandeng.ticket.chat.TypedPlace;
import org.bandeng.ticket.staff.Mentions;
import org.bandeng.ticket.survey.SurveyService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** Handles the forms for merging, splitting, linking, tasks, labels and ratings given by phone. */
@Controller
@RequestMapping("/inbox/tickets/{number}")
@RequiredArgsConstructor
class TicketRelationController {

    private static final int MAX_TEXT_LENGTH = 300;

    private final TicketActions ticketActions;
    private final AccessService access;
    private final TicketRelations relations;
    private final PriorityService priorities;
    private final TicketTaskService tasks;
    private final TicketRepository tickets;
    private final SurveyService surveys;
    private final CorrectionOptions corrections;
    private final FormDangers dangers;
    private final Attachments attachments;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;
    private final Clock clock;
    private final TransactionalOperator transaction;

    @PostMapping("/merge")
    Mono<String> merge(@PathVariable TicketNumber number, Form form) {
        return other(form)
                .flatMap(into -> tickets.byNumber(number)
                        // Nobody is asked to confirm a merge that will be refused.
                        .flatMap(ticket ->
                                new Merge(ticket, into).isAlike() || isConfirmed(form, into) || isRefused(ticket, into)
                                        ? showAfter(relations.merge(
                                                number,
                                                form.number("version"),
                                                into.number(),
                                                form.user().id()))
                                        : Mono.just(TicketController.redirectTo(ticket) + "?problem=unlike&other="
                                                + into.number())));
    }

    @PostMapping("/unmerge")
    Mono<String> unmerge(@PathVariable TicketNumber number, Form form) {
        return showAfter(relations.unmerge(number, form.user().id()));
    }

    /** A preview names the ticket that it has shown, because the clerk may have chosen another since. */
    private static boolean isConfirmed(Form form, Ticket into) {
        return form.has("sure")
                && TicketNumber.parse(form.value("sure"))
                        .filter(shown -> !shown.equals(into.number()))
                        .isEmpty();
    }

    private static boolean isRefused(Ticket ticket, Ticket into) {
        return !into.status().isOpen() || !PersonalAlarms.mayMerge(ticket, into);
    }

    /** Finds the other ticket among those that the user may see. */
    private Mono<Ticket> other(Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(TypedNumber.digits(form.value("other"))))
                .filterWhen(other -> access.canSeeTicket(form.user(), other.toString()))
                .flatMap(tickets::byNumber)
                .switchIfEmpty(ValidationException.error("number"));
    }

    @PostMapping("/link")
    Mono<String> link(@PathVariable TicketNumber number, Form form) {
        return other(form)
                .flatMap(other -> showAfter(
                        relations.link(number, other.number(), form.user().id())))
                .thenReturn("redirect:/inbox/tickets/" + number);
    }

    /** Splits off a second ticket with the same resident and pictures. Its words tell the category, unless staff choose one. */
    @PostMapping("/split")
    Mono<String> split(@PathVariable TicketNumber number, Form form) {
        String words = Mentions.requireNone(form.text("words", MAX_TEXT_LENGTH));
        return showAfter(tickets.byNumber(number)
                .flatMap(first -> dangers.alarmIn(words)
                        .hasElement()
                        .zipWith(places.directory(), (danger, directory) -> {
                            String category = form.has("category")
                                    ? form.value("category")
                                    : danger ? "emergency" : corrections.categoryOf(words);
                            TypedPlace place = placeOf(first, directory, form);
                            return new NewTicket(
                                    first.resident(),
                                    category,
                                    corrections.titleOf(category),
                                    words,
                                    words,
                                    place.id(),
                                    place.text(),
                                    danger || category.equals("emergency"),
                                    dialogs.release().cannotWait(words, directory, LocalDate.now(clock)));
                        })
                        .flatMap(second ->
                                relations.split(number, second, form.user().id()))
                        .delayUntil(second -> form.has("without-pictures")
                                ? Mono.empty()
                                : attachments.copyReportPictures(
                                        first.resident(),
                                        first.id().value(),
                                        second.id().value())))
                .as(transaction::transactional));
    }

    /** A split ticket stays at the first one's place, unless the clerk has chosen another. */
    private TypedPlace placeOf(Ticket first, PlaceDirectory directory, Form form) {
        String typed = form.value("place");
        if (typed.isEmpty() || typed.equals(first.placeText().strip())) {
            return new TypedPlace(first.place(), first.placeText());
        }
        Place near =
                Optional.ofNullable(first.place()).flatMap(directory::place).orElse(null);
        TypedPlace place = TypedPlace.read(
                Mentions.requireNone(form.text("place", MAX_TEXT_LENGTH)), dialogs.release(), directory, near);
        ValidationException.require(form.scope().contains(place.id()), "elsewhere", "");
        return place;
    }

    @PostMapping("/tags")
    Mono<String> tag(@PathVariable TicketNumber number, Form form) {
        List<String> tags = List.of(form.value("tags").split("[,，、\\s]+"));
        return showAfter(
                relations.tag(number, form.number("version"), tags, form.user().id()));
    }

    @PostMapping("/priority")
    Mono<String> prioritize(@PathVariable TicketNumber number, Form form) {
        if (form.has("no-danger")) {
            return showAfter(priorities.lowerAlarm(
                    number, form.number("version"), form.user().id()));
        }
        Labels.Priority priority = form.choice("priority", Labels.Priority.class);
        return showAfter(priorities.prioritize(
                number, form.number("version"), priority, form.user().id()));
    }

    @PostMapping("/tasks")
    Mono<String> addTask(@PathVariable TicketNumber number, Form form) {
        String words = form.text("words", MAX_TEXT_LENGTH);
        return showAfter(tasks.add(
                number,
                words,
                form.text("office", MAX_TEXT_LENGTH),
                null,
                form.user().id()));
    }

    @PostMapping("/tasks/{task}")
    Mono<String> finishTask(@PathVariable TicketNumber number, @PathVariable long task, Form form) {
        String result = form.text("words", MAX_TEXT_LENGTH);
        return showAfter(
                tasks.finish(number, task, result, form.user().id()).switchIfEmpty(ValidationException.error("task")));
    }

    /** Records the rating that a resident without WeChat gave by phone. The person who resolved the ticket may not enter it. */
    @PostMapping("/rating")
    Mono<String> rate(@PathVariable TicketNumber number, Form form) {
        int score = form.number("score");
        String comment = form.optional("words", MAX_TEXT_LENGTH);
        ValidationException.require(score >= 1 && score <= 5, "invalid", "score");
        return showAfter(transaction
                .transactional(surveys.rateByPhone(number, score, form.user().id()))
                .flatMap(rated -> tickets.byNumber(number))
                .delayUntil(ticket -> surveys.addComment(ticket.resident(), number, comment))
                .switchIfEmpty(ValidationException.error("rating")));
    }

    private Mono<String> showAfter(Mono<Ticket> change) {
        return ticketActions
                .refreshPagesAfter(change)
                .map(TicketController::redirectTo)
                .switchIfEmpty(ValidationException.error("number"));
    }
}
