package org.bandeng.legacy.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.CANVASS;
import static org.bandeng.legacy.web.FormerSubjects.ID;
import static org.bandeng.legacy.web.FormerSubjects.after;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.data.ValidationException;
import org.bandeng.legacy.FormerBallots;
import org.bandeng.legacy.FormerVote;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** The first release's forms for ballots and questionnaires. Both are polls now. */
@Controller
@RequiredArgsConstructor
class FormerPollController {

    private static final int USUAL_SAMPLE = 30;

    private final FormerSubjects subjects;
    private final TopicService service;
    private final TopicRepository topics;
    private final PollRepository polls;
    private final FormerBallots ballots;
    private final Clock clock;

    @PostMapping("/inbox/canvasses")
    Mono<Forward> ask(Form form) {
        String question = form.text("question", 80);
        boolean sample = form.value("kind").equals("pulse");
        int asked = form.has("sample") ? form.number("sample") : USUAL_SAMPLE;
        return Mono.just(Forward.to("/inbox/topics", form)
                .with("title", Excerpt.start(question, Topic.LONGEST_TITLE))
                .with("audience", sample ? Poll.Audience.SAMPLE : Poll.Audience.HOMES)
                .with("electorate", sample ? asked : 0));
    }

    @PostMapping("/inbox/canvasses/" + ID + "/close")
    Mono<Forward> close(@PathVariable long id, Form form) {
        return subjects.number(CANVASS, id)
                .map(topic -> Forward.to("/inbox/topics/" + topic + "/poll/count", form)
                        .with("close", true));
    }

    /** Reads the ballot as the migration reads a stored one. */
    @PostMapping("/inbox/topics/" + ID + "/ballot")
    @Transactional
    Mono<String> open(@PathVariable long id, Form form) {
        String kind = form.has("kind") ? form.value("kind") : "single";
        String note = form.text("note", 500);
        List<String> options = form.lines("options", 1000).stream()
                .map(line -> line.replaceFirst("\\s*[|｜]\\s*(.+)", "（$1）"))
                .toList();
        // A poll needs two options, so a single measure becomes a question of yes or no.
        boolean yesOrNo = kind.equals("measures") && options.size() == 1;
        return subjects.topic(id, form)
                .doOnNext(topic -> require(!topic.closed(), "changed", ""))
                .flatMap(topic -> after(
                        service.invite(
                                        id,
                                        null,
                                        new Poll(
                                                0,
                                                0,
                                                topic.placeId(),
                                                topic.furtherPlaceIds(),
                                                yesOrNo ? options.get(0) : topic.title(),
                                                yesOrNo
                                                        ? List.of(subjects.words("yes-or-no")
                                                                .split(" ", 2))
                                                        : options,
                                                !kind.equals("single") && !yesOrNo,
                                                !form.has("by")
                                                                || form.value("by")
                                                                        .equals("household")
                                                        ? Poll.Audience.HOMES
                                                        : Poll.Audience.RESIDENTS,
                                                !form.has("secret"),
                                                form.number("electorate"),
                                                Math.max(1, form.number("quorum")),
                                                Math.max(kind.equals("measures") ? 51 : 0, form.number("pass")),
                                                form.parsed("until", LocalDate::parse)
                                                        .atTime(21, 0)
                                                        .atZone(clock.getZone())
                                                        .toInstant(),
                                                false))
                                .then(ballots.register(id, yesOrNo ? FormerBallots.YES_OR_NO : kind))
                                .then(topics.addEntry(id, TopicEntry.Kind.PROGRESS, note)),
                        topic));
    }

    /** A raised hand was written down with its home, so it counts like a paper ballot. */
    @PostMapping("/inbox/topics/" + ID + "/ballot/votes")
    Mono<Forward> vote(@PathVariable long id, Form form) {
        return subjects.topic(id, form)
                .then(polls.openOf(id))
                .switchIfEmpty(ValidationException.error("changed"))
                .map(poll -> Forward.to("/inbox/topics/" + id + "/poll/paper", form)
                        .with("place", form.value("home"))
                        .with("replace", form.value("again"))
                        .with(
                                "option",
                                FormerVote.read(form.text("choice", 200), poll)
                                        .orElseThrow(() -> new ValidationException("invalid", "option"))
                                        .approved()));
    }

    @PostMapping("/inbox/topics/" + ID + "/ballot/electorate")
    Mono<String> correctElectorate(@PathVariable long id, Form form) {
        return subjects.topic(id, form)
                .flatMap(topic -> after(
                        polls.correctElectorate(id, form.number("electorate"))
                                .doOnNext(done -> require(done, "electorate", "electorate")),
                        topic));
    }
}
