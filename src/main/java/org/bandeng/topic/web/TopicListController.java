package org.bandeng.topic.web;

import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Area;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceNaming;
import org.bandeng.community.PlaceRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Lists topics and opens new ones. */
@Controller
@RequiredArgsConstructor
class TopicListController implements TicketPanel {

    private final TopicService service;
    private final NegotiationService negotiations;
    private final TopicRepository topics;
    private final TopicNotifications notices;
    private final TopicForms forms;
    private final PlannedTicketService tickets;
    private final PlaceRepository places;
    private final PlaceNaming names;
    private final PublishedDialogs dialogs;

    /** What a ticket's page shows: its public topics, and whether it offers a mediation. */
    record Panel(List<Topic> topics, boolean dispute) {}

    /** What the forms for a new topic start with. */
    record Prefill(String title, Area area) {}

    @GetMapping("/inbox/topics")
    String list(@RequestParam(name = "tickets", defaultValue = "") String number, Form form, Model model) {
        model.addAttribute("topics", topics.visibleTo(form.user().id(), form.scope(), 0))
                .addAttribute("prefill", prefill(number, form))
                .addAttribute("forums", notices.forums())
                .addAttribute("placeNames", names.current());
        return "topic/list";
    }

    /** A wrong ticket number fills in nothing. It is reported when the form is sent. */
    private Mono<Prefill> prefill(String number, Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(one -> tickets.findAll(List.of(one.value()), form.scope()))
                .onErrorComplete(ValidationException.class)
                .flatMapIterable(found -> found)
                .filter(PersonalAlarms::maySuggest)
                .next()
                .zipWith(places.directory(), this::prefill);
    }

    /** Title and place become public. So they take none of the resident's words, nor the stairwell of a confidential ticket. */
    private Prefill prefill(Ticket ticket, PlaceDirectory directory) {
        boolean confidential = Confidentiality.of(dialogs.scripts()).covers(ticket);
        Optional<Place> shown = Optional.ofNullable(ticket.place())
                .flatMap(directory::place)
                .map(place -> confidential ? directory.compoundOf(place) : place);
        return new Prefill(
                Excerpt.of(shown.map(Place::fullName).orElse("") + ticket.title(), Topic.LONGEST_TITLE),
                Area.of(shown.map(place -> place.kind() == Place.Kind.SPOT ? directory.compoundOf(place) : place)
                        .map(Place::id)
                        .orElse(null)));
    }

    @PostMapping("/inbox/topics")
    Mono<String> open(Form form) {
        return places.directory()
                .map(directory -> forms.draft(form, directory))
                .flatMap(draft -> tickets.findAll(form.numbers("tickets"), form.scope())
                        .flatMap(reports -> service.open(
                                draft,
                                form.user().id(),
                                reports,
                                forms.meeting(form),
                                forms.poll(form, draft.area(), draft.title()))))
                .map(topic -> "redirect:/inbox/topics/" + topic.id());
    }

    @PostMapping("/inbox/topics/closed")
    @Transactional
    Mono<String> openClosed(Form form) {
        Topic.Draft draft = new Topic.Draft(
                form.text("forum", 12),
                true,
                null,
                form.text("title", Topic.LONGEST_TITLE),
                form.optional("description", 500));
        return negotiations
                .open(draft, form.user().id(), form.lines("parties", 200), form.optional("members", 20))
                .delayUntil(topic -> tickets.findAll(form.numbers("tickets"), form.scope())
                        .flatMap(reports -> topics.attach(topic.id(), reports)))
                .map(topic -> "redirect:/inbox/topics/" + topic.id());
    }

    @Override
    public Mono<Section> of(Ticket ticket) {
        // Without an office's own choices, the rule covers exactly the complaints about a neighbour.
        boolean dispute = Confidentiality.DEFAULT.covers(ticket);
        return topics.ofTickets(List.of(ticket.number()))
                .filter(topic -> !topic.closed())
                .flux()
                .collectList()
                .map(found -> new Section("topic/parts", new Panel(found, dispute)));
    }
}
