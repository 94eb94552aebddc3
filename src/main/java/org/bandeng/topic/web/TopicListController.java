package org.bandeng.topic.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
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

    @GetMapping("/inbox/topics")
    String list(Form form, Model model) {
        model.addAttribute("topics", topics.visibleTo(form.user().id(), form.scope(), 0))
                .addAttribute("forums", notices.forums())
                .addAttribute("directory", places.directory());
        return "topic/list";
    }

    @PostMapping("/inbox/topics")
    Mono<String> open(Form form) {
        Topic.Draft draft = forms.draft(form);
        return tickets.findAll(form.numbers("tickets"), form.scope())
                .flatMap(reports -> service.open(
                        draft,
                        form.user().id(),
                        reports,
                        forms.meeting(form),
                        forms.poll(form, draft.place(), draft.title())))
                .map(topic -> "redirect:/inbox/topics/" + topic.id());
    }

    @PostMapping("/inbox/topics/closed")
    Mono<String> openClosed(Form form) {
        Topic.Draft draft = new Topic.Draft(
                form.text("forum", 12),
                true,
                null,
                form.text("title", Topic.LONGEST_TITLE),
                form.optional("description", 500));
        return negotiations
                .open(draft, form.user().id(), form.lines("parties", 200), form.optional("members", 20))
                .map(topic -> "redirect:/inbox/topics/" + topic.id());
    }

    @Override
    public Mono<Section> of(Ticket ticket) {
        return topics.ofTickets(List.of(ticket.number()))
                .filter(topic -> !topic.closed())
                .flux()
                .collectList()
                .map(found -> new Section("topic/parts", found));
    }
}
