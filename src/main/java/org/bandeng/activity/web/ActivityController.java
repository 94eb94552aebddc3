package org.bandeng.activity.web;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.DutyService;
import org.bandeng.activity.WorksService;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.broadcast.Invitations;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.bandeng.ui.QrPicture;
import org.bandeng.ui.Times;
import org.bandeng.wechat.TemporaryQrCodes;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The page of an activity. One that is outside the user's scope does not exist. */
@Controller
@RequestMapping("/inbox/activities/{id:[0-9]+}")
@RequiredArgsConstructor
class ActivityController {

    private final ActivityService service;
    private final DutyService duties;
    private final WorksService works;
    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final TopicRepository topics;
    private final PlannedTicketService plannedTickets;
    private final TemporaryQrCodes codes;
    private final Invitations invitations;
    private final PublicAddress address;
    private final Times times;
    private final Remarks remarks;
    private final Clock clock;

    @ModelAttribute("activity")
    Mono<Activity> activity(@PathVariable long id, Form form, HttpMethod method) {
        return activities
                .find(id)
                .filter(activity -> form.scope().contains(activity.placeId())
                        || activity.placeId() == null && method.equals(HttpMethod.GET))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    @GetMapping
    String page(Activity activity, Form form, Model model) {
        boolean own = form.scope().contains(activity.placeId());
        model.addAttribute("editable", form.user().isDispatcher() && own)
                .addAttribute("when", notices.time(activity))
                .addAttribute("start", new ActivityTimes(activity.kind(), clock).show(activity.startsAt()))
                .addAttribute("end", new ActivityTimes(activity.kind(), clock).show(activity.endsAt()))
                .addAttribute("reach", invitations.reachOfActivity(activity.id()))
                .addAttribute("publicAddress", address.get().orElse(null))
                .addAttribute("signUps", activities.signUps(activity.id()).filter(each -> own))
                .addAttribute("shifts", duties.shifts(activity).filter(each -> own))
                .addAttribute("remarks", remarks.about(activity.subject()).filter(each -> own))
                .addAttribute("topic", Mono.justOrEmpty(activity.topicId()).flatMap(topics::find))
                .addAttribute("reports", reports(activity, form));
        return "activity/activity";
    }

    private Flux<Ticket> reports(Activity activity, Form form) {
        return plannedTickets.visibleAmong(activities.tickets(activity.id()), form.scope());
    }

    @GetMapping("/code")
    String code(Activity activity, Model model) {
        model.addAttribute("title", activity.title())
                .addAttribute("purpose", "sign-in")
                .addAttribute(
                        "picture",
                        codes.create("activity-sign-in:" + activity.id(), Duration.ofDays(30))
                                .map(QrPicture::of));
        return "ui/qr-code";
    }

    @PostMapping("/sign-ups")
    Mono<String> signUp(Activity activity, Form form) {
        return after(
                service.signUp(activity.id(), null, form.text("name", 20), form.number("slot"), "")
                        .switchIfEmpty(ValidationException.error("changed")),
                activity);
    }

    @PostMapping("/sign-ups/remove")
    @Transactional
    Mono<String> cancel(Activity activity, Form form) {
        return after(
                activities
                        .signUps(activity.id())
                        .filter(each -> each.id() == form.number("item"))
                        .next()
                        .flatMap(own -> duties.leave(activity, own).then(service.cancel(activity.id(), own.id()))),
                activity);
    }

    @PostMapping("/shifts")
    Mono<String> standIn(Activity activity, Form form) {
        LocalDate day = form.parsed("day", LocalDate::parse);
        String name = form.text("name", 40);
        return after(
                duties.shifts(activity)
                        .filter(shift -> shift.day().equals(day))
                        .next()
                        .flatMap(shift -> activities
                                .signUps(activity.id())
                                .filter(member -> member.name().equals(name))
                                .next()
                                .flatMap(member -> duties.take(activity, shift, member.residentId(), name))
                                .switchIfEmpty(duties.take(activity, shift, null, name))),
                activity);
    }

    @PostMapping("/items")
    Mono<String> count(Activity activity, Form form) {
        require(form.number("out") <= form.number("in"), "items", "out");
        return after(activities.countItems(activity.id(), form.number("in"), form.number("out")), activity);
    }

    @PostMapping("/reports")
    Mono<String> link(Activity activity, Form form) {
        return after(
                plannedTickets
                        .findAll(form.numbers("tickets"), form.scope())
                        .flatMapIterable(all -> all)
                        .concatMap(ticket -> works.link(activity, ticket))
                        .then(),
                activity);
    }

    @PostMapping("/reports/remove")
    Mono<String> unlink(Activity activity, Form form) {
        return after(
                reports(activity, form)
                        .filter(ticket -> ticket.number().value() == form.number("item"))
                        .next()
                        .flatMap(ticket ->
                                activities.unlink(activity.id(), ticket.number().value())),
                activity);
    }

    @PostMapping("/progress")
    Mono<String> progress(Activity activity, Form form) {
        Instant end = form.has("end") && activity.kind() == Activity.Kind.WORKS
                ? form.parsed("end", LocalDate::parse)
                        .atTime(21, 0)
                        .atZone(times.zone())
                        .toInstant()
                : null;
        require(end == null || end.isAfter(activity.startsAt()) && end.isAfter(times.now()), "period", "end");
        return after(service.progress(activity.id(), form.text("note", 200), end), activity);
    }

    @PostMapping("/time-and-place")
    Mono<String> move(Activity activity, Form form) {
        ActivityTimes fields = new ActivityTimes(activity.kind(), clock);
        return after(
                service.move(activity.id(), form.text("venue", 40), fields.start(form), fields.end(form)), activity);
    }

    @PostMapping("/result")
    Mono<String> finish(Activity activity, Form form) {
        return after(
                reports(activity, form)
                        .map(ticket -> ticket.number().value())
                        .filter(form.numbers("solved")::contains)
                        .collectList()
                        .flatMap(solved -> service.end(
                                activity.id(),
                                Activity.Status.DONE,
                                form.text("result", 200),
                                solved,
                                form.user().id())),
                activity);
    }

    @PostMapping("/cancel")
    Mono<String> callOff(Activity activity, Form form) {
        return after(
                service.end(
                        activity.id(),
                        Activity.Status.CANCELLED,
                        form.text("reason", 200),
                        List.of(),
                        form.user().id()),
                activity);
    }

    private static Mono<String> after(Mono<?> work, Activity activity) {
        return work.thenReturn("redirect:/inbox/activities/" + activity.id());
    }
}
