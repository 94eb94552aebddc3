package org.bandeng.legacy.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.legacy.web.FormerSubjects.noted;
import static org.bandeng.legacy.web.FormerSubjects.path;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.legacy.MonthlyMeetings;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.topic.Forum;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** The first release's form for an occasion, if that is a meeting. It belongs to the topic that it names, or else to a new one. */
@Controller
@RequiredArgsConstructor
class FormerMeetingController {

    static final String PATH = "/inbox/occasions/meetings";

    /** Today's form also takes a meeting that has just been held. */
    private static final Duration JUST_HELD = Duration.ofHours(3);

    private final FormerSubjects subjects;
    private final TopicService topics;
    private final TopicNotifications notices;
    private final MonthlyMeetings monthly;
    private final Clock clock;

    @PostMapping(PATH)
    @Transactional
    Mono<String> plan(Form form) {
        Topic.Meeting meeting = meeting(form);
        String rest = subjects.words(
                "meeting",
                form.text("title", Topic.LONGEST_TITLE),
                form.value("from") + "–" + form.optional("to", 8),
                form.number("capacity") > 0 ? subjects.words("capacity", form.number("capacity")) : "",
                form.optional("slots", 300),
                form.has("monthly") ? subjects.words("monthly") : "");
        Mono<Topic> planned = form.has("topic")
                ? subjects.topic(form.number("topic"), form)
                        .doOnNext(topic -> require(!topic.closed() || !form.has("monthly"), "invalid", "monthly"))
                        .delayUntil(
                                topic -> topics.takeUp(topic.id(), form.user().id())
                                        .then(subjects.keep(topic, rest))
                                        .then(topics.invite(topic.id(), meeting, null)))
                : topics.open(draft(form, rest), form.user().id(), List.of(), meeting, null);
        return noted(
                planned.delayUntil(topic -> form.has("monthly") ? monthly.repeat(topic.id(), meeting) : Mono.empty())
                        .map(topic -> "redirect:" + path(topic)),
                "meeting");
    }

    private Topic.Meeting meeting(Form form) {
        Instant at = form.parsed("day", LocalDate::parse)
                .atTime(form.<LocalTime>parsed("from", LocalTime::parse))
                .atZone(clock.getZone())
                .toInstant();
        require(at.isAfter(clock.instant().minus(JUST_HELD)), "past", "meetingAt");
        return new Topic.Meeting(at, form.text("venue", 40));
    }

    private Topic.Draft draft(Form form, String description) {
        Place place = form.place("place");
        String title = form.text("title", Topic.LONGEST_TITLE);
        require(place == null || place.kind() != Place.Kind.SPOT, "nobody-lives-there", "place");
        require(form.has("checked") || PersonalData.find(title).isEmpty(), "personal", "title");
        Forum forum = notices.forums()
                .forum(form.optional("forum", 40))
                .orElse(notices.forums().forPlace(place));
        return new Topic.Draft(forum.id(), false, place == null ? null : place.id(), title, description);
    }
}
