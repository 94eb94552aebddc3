package org.bandeng.topic.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.topic.web.TopicAccess.after;

import java.util.List;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.PlaceNaming;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.broadcast.Invitations;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.PlannedTicketService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRatings;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The page of a topic with its reports, poll, decision and result. */
@Controller
@RequestMapping("/inbox/topics/{id:[0-9]+}")
@RequiredArgsConstructor
class TopicController {

    private final TopicService service;
    private final MeetingService meetings;
    private final TopicRepository topics;
    private final TopicRatings ratings;
    private final TopicNotifications notices;
    private final TopicForms forms;
    private final Remarks remarks;
    private final PollRepository polls;
    private final PollService pollService;
    private final PlannedTicketService plannedTickets;
    private final VolunteerRepository volunteers;
    private final StaffRepository staff;
    private final PlaceRepository places;
    private final Invitations invitations;
    private final PublicAddress address;
    private final PlaceNaming names;
    private final Times times;

    @GetMapping
    String page(Topic topic, Form form, Model model) {
        model.addAttribute("editable", TopicAccess.mayChange(topic, form))
                .addAttribute("view", TopicView.load(topic, topics, ratings, polls))
                .addAttribute("reports", reports(topic, form))
                .addAttribute("reach", invitations.reachOfTopic(topic.id()))
                .addAttribute("publicAddress", address.get().orElse(null))
                .addAttribute("answerable", answerable(topic))
                .addAttribute("volunteers", volunteers.confirmed(form.scope()))
                .addAttribute("me", staff.find(form.user().id()))
                .addAttribute("drafts", staff.find(form.user().id()).flatMap(me -> drafts(topic, me)))
                .addAttribute("forums", notices.forums())
                .addAttribute("placeNames", names.current());
        return topic.closed() ? "topic/closed" : "topic/topic";
    }

    /** Returns the ids of the latest entries whose words the inbox shows too, so that staff may know their writers. */
    private Flux<Long> answerable(Topic topic) {
        Flux<Remarks.Remark> shown = remarks.about(topic.subject()).cache();
        return topics.entries(topic.id(), TopicEntry.Kind.FEEDBACK)
                .collectList()
                .flatMapIterable(all -> all)
                .filterWhen(entry -> shown.any(remark -> isSame(remark, entry)))
                .map(TopicEntry::id);
    }

    private static boolean isSame(Remarks.Remark remark, TopicEntry entry) {
        return remark.resident().equals(entry.residentId()) && remark.text().equals(entry.content());
    }

    private Flux<Ticket> reports(Topic topic, Form form) {
        return plannedTickets.visibleAmong(topics.reports(topic.id()), form.scope());
    }
    /** The decision form starts with what the meeting resolved, else with what the last poll passed. */
    private Mono<List<ActionItem.Draft>> drafts(Topic topic, StaffMember me) {
        return meetings.resolutions(topic, me)
                .filter(resolved -> !resolved.isEmpty() || topic.status() != Topic.Status.OPEN)
                .switchIfEmpty(polls.ofTopic(topic.id())
                        .next()
                        .filter(Poll::closed)
                        .flatMap(polls::tally)
                        .flatMapIterable(tally -> tally.poll().captions(tally.passed()))
                        .filter(option -> !option.matches("(?:不|反对|同意|赞成).*"))
                        .map(option ->
                                new ActionItem.Draft(option, me, times.today().plusWeeks(2)))
                        .collectList());
    }

    @PostMapping
    Mono<String> describe(Topic topic, Form form) {
        return after(
                places.directory()
                        .map(directory -> forms.draft(form, directory))
                        .flatMap(draft -> service.describe(
                                publicId(topic),
                                draft,
                                form.user().id(),
                                forms.meeting(form),
                                forms.poll(form, draft.area(), draft.title()))),
                topic,
                "");
    }

    @PostMapping("/reports")
    Mono<String> attach(Topic topic, Form form) {
        return after(
                plannedTickets
                        .findAll(form.numbers("tickets"), form.scope())
                        .flatMap(found -> topics.attach(topic.id(), found)),
                topic,
                "reports");
    }

    @PostMapping("/reports/remove")
    Mono<String> detach(Topic topic, Form form) {
        return after(
                reports(topic, form)
                        .filter(ticket -> ticket.number().value() == form.number("item"))
                        .next()
                        .flatMap(ticket ->
                                topics.detach(topic.id(), ticket.number().value())),
                topic,
                "reports");
    }

    @PostMapping("/poll")
    Mono<String> openPoll(Topic topic, Form form) {
        require(form.has("options"), "options", "options");
        return after(
                service.invite(publicId(topic), null, forms.poll(form, topic.area(), topic.title())), topic, "poll");
    }
    /** Takes a show of hands, closes the poll, or both. */
    @PostMapping("/poll/count")
    Mono<String> count(Topic topic, Form form) {
        return after(
                openPoll(topic).flatMap(poll -> {
                    List<String> fields = IntStream.rangeClosed(
                                    1, poll.options().size())
                            .mapToObj(option -> "hands" + option)
                            .toList();
                    boolean shown = fields.stream().anyMatch(form::has);
                    require(!shown || !poll.multiple() || form.has("voters"), "required", "voters");
                    return (shown
                                    ? pollService.hands(
                                            poll.id(),
                                            fields.stream().map(form::number).toList(),
                                            form.number("voters"))
                                    : Mono.empty())
                            .then(form.has("close") ? service.closePoll(poll.id()) : Mono.empty());
                }),
                topic,
                "poll");
    }

    @PostMapping("/poll/paper")
    Mono<String> paper(Topic topic, Form form) {
        List<Integer> options =
                form.numbers("option").stream().map(Long::intValue).toList();
        return after(
                openPoll(topic)
                        .flatMap(poll -> pollService.paper(
                                poll.id(), form.place("place"), form.text("room", 10), options, form.has("replace"))),
                topic,
                "paper");
    }

    @PostMapping("/decision")
    Mono<String> decide(Topic topic, Form form) {
        return after(
                meetings.assignees()
                        .collectList()
                        .flatMap(assignees -> service.decide(
                                publicId(topic),
                                form.optional("rule", 300),
                                forms.actionItems(form, assignees),
                                Actor.staff(form.user().id()))),
                topic,
                "decision");
    }

    @PostMapping("/action-items/strike")
    Mono<String> strike(Topic topic, Form form) {
        return after(
                service.strike(
                        topic.id(),
                        form.number("item"),
                        form.text("reason", 100),
                        form.user().id()),
                topic,
                "decision");
    }

    @PostMapping("/result")
    Mono<String> finish(Topic topic, Form form) {
        return after(
                reports(topic, form)
                        .map(ticket -> ticket.number().value())
                        .filter(number ->
                                !topic.closed() && form.numbers("solved").contains(number))
                        .collectList()
                        .flatMap(solved -> service.finish(
                                topic.id(),
                                form.text("result", 300),
                                solved,
                                form.user().id())),
                topic,
                "result");
    }

    @PostMapping("/drop")
    Mono<String> drop(Topic topic, Form form) {
        return after(service.drop(topic.id(), form.text("reason", 300)), topic, "result");
    }

    private Mono<Poll> openPoll(Topic topic) {
        return polls.openOf(topic.id()).switchIfEmpty(ValidationException.error("changed"));
    }
    /** Polls and tickets would show a closed topic to others. */
    private static long publicId(Topic topic) {
        require(!topic.closed(), "changed", "");
        return topic.id();
    }
}
