package org.bandeng.legacy.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.legacy.web.FormerSubjects.ID;
import static org.bandeng.legacy.web.FormerSubjects.after;
import static org.bandeng.legacy.web.FormerSubjects.noted;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Actor;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** The first release's forms for the steps of a topic and for its measures. */
@Controller
@RequestMapping("/inbox/topics/" + ID)
@RequiredArgsConstructor
class FormerTopicController {

    private final FormerSubjects subjects;
    private final TopicService service;
    private final TopicRepository topics;
    private final MeetingService meetings;
    private final StaffRepository staff;
    private final Clock clock;

    /** A proposal waits for no supporters any more, so only the note is left to store. */
    @PostMapping("/submit")
    Mono<String> submit(@PathVariable long id, Form form) {
        String line = subjects.words("submitted", form.optional("note", 500));
        return noted(subjects.topic(id, form).flatMap(topic -> after(subjects.keep(topic, line), topic)), "form");
    }

    /** The note says in words when and where people meet, or how the work goes. */
    @PostMapping({"/schedule", "/progress"})
    @Transactional
    Mono<String> tell(@PathVariable long id, Form form) {
        String note = form.text("note", 500);
        return subjects.topic(id, form)
                .flatMap(topic -> after(service.takeUp(id, form.user().id()).then(service.tell(id, note)), topic));
    }

    /** The field {@code who} was free text. If it names no colleague and no role, it is the owner, and the user follows the item up. */
    @PostMapping("/measures")
    @Transactional
    Mono<String> handOut(@PathVariable long id, Form form) {
        String what = form.text("what", 100);
        String who = form.text("who", 20);
        LocalDate due = form.parsed("due", LocalDate::parse);
        require(!due.isBefore(LocalDate.now(clock)), "past", "due");
        return subjects.topic(id, form)
                .doOnNext(topic -> require(!topic.closed() && topic.status() == Topic.Status.DECIDED, "changed", ""))
                .flatMap(topic -> after(
                        meetings.people(topic)
                                .mapNotNull(people -> people.get(who))
                                .map(colleague -> new ActionItem.Draft(what, colleague, due))
                                .switchIfEmpty(staff.find(form.user().id())
                                        .map(user -> new ActionItem.Draft(what, user, who, due)))
                                .flatMap(item -> service.decide(
                                        id,
                                        "",
                                        List.of(item),
                                        Actor.staff(form.user().id())))
                                .then(subjects.keep(
                                        topic, subjects.words("duty", what, who, due, form.optional("category", 40)))),
                        topic));
    }

    @PostMapping("/measures/{position:[0-9]+}/strike")
    Mono<Forward> strike(@PathVariable long id, @PathVariable int position, Form form) {
        return topics.actionItems(id)
                .skip(position - 1)
                .next()
                .map(item -> Forward.to("/inbox/topics/" + id + "/action-items/strike", form)
                        .with("item", item.ticketNumber().value())
                        .with("reason", form.value("why")));
    }
}
