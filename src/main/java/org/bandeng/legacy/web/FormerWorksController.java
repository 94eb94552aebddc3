package org.bandeng.legacy.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.WORKS;
import static org.bandeng.legacy.web.FormerSubjects.ID;
import static org.bandeng.legacy.web.FormerSubjects.after;
import static org.bandeng.legacy.web.FormerSubjects.notFound;
import static org.bandeng.legacy.web.FormerSubjects.noted;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.community.DutyHours;
import org.bandeng.community.Place;
import org.bandeng.data.ValidationException;
import org.bandeng.legacy.FormerWorksChecks;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** The first release's forms for works. Milestones and checks are lines of the activity's progress now. */
@Controller
@RequestMapping("/inbox/works")
@RequiredArgsConstructor
class FormerWorksController {

    private static final int LONGEST = 300;

    private final FormerSubjects subjects;
    private final ActivityService service;
    private final ActivityRepository activities;
    private final PlannedTicketService plannedTickets;
    private final FormerWorksChecks checks;
    private final Clock clock;

    @PostMapping
    @Transactional
    Mono<String> announce(Form form) {
        Place place = form.place("place");
        String typed = form.optional("noise", LONGEST);
        String hours = DutyHours.readWeek(typed).orElse("");
        require(typed.isEmpty() || !hours.isEmpty(), "hours", "noiseHours");
        String plan = subjects.words(
                "works-plan",
                form.optional("milestones", 2000),
                String.join(" ", form.fields().getOrDefault("categories", List.of())),
                form.has("watched") ? subjects.words("watched") : "");
        return service.announce(new Activity(
                        0,
                        Activity.Kind.WORKS,
                        Activity.Status.OPEN,
                        form.text("title", 40),
                        String.join(
                                        " ",
                                        form.text("contractor", 40),
                                        form.optional("phone", 40),
                                        form.optional("budget", LONGEST))
                                .strip(),
                        place == null ? null : place.id(),
                        form.text("venue", 40),
                        time(form, "starts", 8),
                        time(form, "ends", 21),
                        form.user().id(),
                        List.of(""),
                        List.of(0),
                        false,
                        null,
                        hours,
                        null,
                        null,
                        0,
                        0,
                        ""))
                .flatMap(works -> noted(after(activities.addProgress(works.id(), plan), works), "works"));
    }

    @PostMapping(ID + "/{action:tell|reach|move|visit|finish|cancel}")
    Mono<String> act(@PathVariable long id, @PathVariable String action, Form form) {
        return works(id, form).flatMap(works -> after(act(works, action, form), works));
    }

    @PostMapping(ID + "/check")
    @Transactional
    Mono<String> check(@PathVariable long id, Form form) {
        LocalDate day = form.parsed("day", LocalDate::parse);
        String what = form.text("note", LONGEST);
        return works(id, form)
                .flatMap(works -> checks.plan(works.id(), day, what).flatMap(asks -> {
                    Mono<String> page =
                            after(activities.addProgress(works.id(), subjects.words("check", day, what)), works);
                    return asks ? page : noted(page, "check");
                }));
    }

    private Mono<Activity> works(long id, Form form) {
        return subjects.number(WORKS, id)
                .flatMap(number -> subjects.activity(number, form))
                .filter(activity -> activity.kind() == Activity.Kind.WORKS)
                .switchIfEmpty(notFound());
    }

    private Mono<Void> act(Activity works, String action, Form form) {
        long id = works.id();
        String note = Set.of("reach", "move", "visit").contains(action)
                ? form.optional("note", LONGEST)
                : form.text("note", LONGEST);
        return switch (action) {
            case "tell" -> service.progress(id, note, null);
            case "reach" -> service.progress(id, subjects.words("done", form.number("position"), note), null);
            case "move" -> {
                Instant end = time(form, "day", 21);
                require(end.isAfter(works.startsAt()) && end.isAfter(clock.instant()), "period", "end");
                yield service.progress(id, subjects.words(action, form.value("day")), end);
            }
            case "visit" ->
                service.progress(
                        id,
                        subjects.words(
                                action,
                                form.parsed("day", LocalDate::parse),
                                form.text("from", 8) + "–" + form.text("to", 8)),
                        null);
            case "finish" ->
                service.end(
                                id,
                                Activity.Status.DONE,
                                note,
                                List.of(),
                                form.user().id())
                        .then(resolve(id, note, form));
            default ->
                service.end(
                        id,
                        Activity.Status.CANCELLED,
                        note,
                        List.of(),
                        form.user().id());
        };
    }

    /** Finished works resolved their tickets. One that needs a photo or has open subtasks stays open. */
    private Mono<Void> resolve(long works, String result, Form form) {
        return plannedTickets
                .visibleAmong(activities.tickets(works), form.scope())
                .filter(ticket -> !ticket.urgent())
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(ticket -> plannedTickets
                        .resolve(List.of(ticket.number()), form.user().id(), result)
                        .onErrorComplete(ValidationException.class))
                .then();
    }

    @PostMapping(ID + "/{action:hang|take-off}")
    Mono<Forward> link(@PathVariable long id, @PathVariable String action, Form form) {
        return subjects.number(WORKS, id)
                .map(works -> Forward.to(
                                "/inbox/activities/" + works + (action.equals("hang") ? "/reports" : "/reports/remove"),
                                form)
                        .with("tickets", form.value("ticket"))
                        .with("item", form.value("ticket")));
    }

    private Instant time(Form form, String field, int hour) {
        return form.parsed(field, LocalDate::parse)
                .atTime(hour, 0)
                .atZone(clock.getZone())
                .toInstant();
    }
}
