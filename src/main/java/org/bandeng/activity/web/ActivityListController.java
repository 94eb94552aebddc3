package org.bandeng.activity.web;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.DayOfWeek;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.DutyHours;
import org.bandeng.community.Place;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists activities and announces new ones. */
@Controller
@RequiredArgsConstructor
class ActivityListController implements TicketPanel {

    /** 家电维修 10: a slot and its capacity. */
    private static final Pattern SLOT = Pattern.compile("(.+?)(?:[\\s|,，]+([0-9０-９]{1,4})[人位个名]?)?");

    private final ActivityService service;
    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final TopicRepository topics;
    private final VolunteerRepository volunteers;
    private final StaffRepository staff;
    private final Clock clock;

    @GetMapping("/inbox/activities")
    String list(Form form, Model model) {
        model.addAttribute("activities", activities.visibleTo(form.scope()))
                .addAttribute("notices", notices)
                .addAttribute("topics", decided(form))
                .addAttribute("volunteers", volunteers.confirmed(form.scope()));
        return "activity/list";
    }

    @PostMapping("/inbox/activities")
    Mono<String> announce(Form form) {
        return offered(form, "topic", decided(form).map(Topic::id))
                .then(offered(
                        form,
                        "supervisor",
                        volunteers
                                .confirmed(form.scope())
                                .map(each -> each.residentId().value())))
                .then(offered(
                        form, "contractor", contractors().map(each -> each.id().value())))
                .then(Mono.fromSupplier(() -> draft(form)))
                .flatMap(service::announce)
                .map(activity -> "redirect:/inbox/activities/" + activity.id());
    }

    private static Mono<Boolean> offered(Form form, String field, Flux<Long> ids) {
        return ids.any(id -> id == form.number(field))
                .doOnNext(known -> require(known || !form.has(field), "invalid", field));
    }

    private Flux<Topic> decided(Form form) {
        return topics.visibleTo(form.user().id(), form.scope(), 0)
                .filter(topic -> topic.isPublic() && !topic.decision().isEmpty());
    }

    private Flux<StaffMember> contractors() {
        return staff.findActive().filter(member -> member.weChat() != null);
    }

    private Activity draft(Form form) {
        Activity.Kind kind = form.parsed("kind", Activity.Kind::valueOf);
        Place place = form.place("place");
        Map<String, Integer> slots = slots(kind, form);
        String typed = form.optional("noiseHours", 80);
        String hours = DutyHours.readWeek(typed).orElse("");
        require(place == null || place.kind() != Place.Kind.SPOT, "nobody-lives-there", "place");
        require(!slots.isEmpty() && slots.size() <= 9, "slots", kind == Activity.Kind.DUTY ? "weekday" : "slots");
        require(typed.isEmpty() || !hours.isEmpty(), "hours", "noiseHours");
        return new Activity(
                0,
                kind,
                Activity.Status.OPEN,
                form.text("title", 40),
                form.optional("description", 300),
                place == null ? null : place.id(),
                form.text("venue", 40),
                new ActivityTimes(kind, clock).start(form),
                new ActivityTimes(kind, clock).end(form),
                form.user().id(),
                List.copyOf(slots.keySet()),
                List.copyOf(slots.values()),
                form.has("monthly"),
                form.has("topic") ? Long.valueOf(form.number("topic")) : null,
                hours,
                form.has("contractor") ? new StaffId(form.number("contractor")) : null,
                form.has("supervisor") ? new ResidentId(form.number("supervisor")) : null,
                0,
                0,
                "");
    }

    private static Map<String, Integer> slots(Activity.Kind kind, Form form) {
        Map<String, Integer> slots = new LinkedHashMap<>();
        if (kind == Activity.Kind.DUTY) {
            Stream.of(DayOfWeek.values())
                    .filter(day -> form.numbers("weekday").contains((long) day.getValue()))
                    .forEach(day -> slots.put(ChineseDates.format(day), 1));
            return slots;
        }
        form.lines("slots", 200).stream()
                .map(SLOT::matcher)
                .filter(Matcher::matches)
                .forEach(slot -> slots.put(
                        slot.group(1),
                        slot.group(2) == null ? form.number("capacity") : Integer.parseInt(slot.group(2))));
        return slots.isEmpty() ? Map.of("", form.number("capacity")) : slots;
    }

    @Override
    public Mono<Section> of(Ticket ticket) {
        return activities.ofTicket(ticket.number()).collectList().map(works -> new Section("activity/parts", works));
    }
}
