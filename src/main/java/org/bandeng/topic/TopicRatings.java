package org.bandeng.topic;

import static org.bandeng.topic.Participant.Role.RATER;

import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The ratings of a topic's result. Whoever is asked about their ticket after the decision rates the result with that answer. */
@Component
@RequiredArgsConstructor
public class TopicRatings {

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final SurveyService surveys;

    /** Returns the resident's rating from 1 to 5; empty if they have given none. */
    public Mono<Integer> scoreOf(Topic topic, ResidentId resident) {
        return participantsWithRaters(topic)
                .filter(each -> each.role() == RATER && resident.equals(each.residentId()))
                .map(Participant::score)
                .next();
    }

    /** Returns the participants, and as raters those who have rated only their ticket. */
    public Flux<Participant> participantsWithRaters(Topic topic) {
        return participants
                .of(topic.id())
                .collectList()
                .flatMapMany(stored -> surveys(topic)
                        .filter(survey -> survey.score() != null
                                && stored.stream()
                                        .noneMatch(each -> each.role() == RATER
                                                && survey.resident().equals(each.residentId())))
                        .map(survey -> new Participant(
                                0,
                                topic.id(),
                                RATER,
                                survey.resident(),
                                null,
                                "",
                                null,
                                false,
                                Objects.requireNonNull(survey.score())))
                        .startWith(stored));
    }

    /** Returns the reporters whom a ticket has asked, so that the topic need not. */
    Flux<ResidentId> askedByTicket(Topic topic) {
        return surveys(topic).map(SurveyService.Answer::resident);
    }

    private Flux<SurveyService.Answer> surveys(Topic topic) {
        if (topic.closed() || topic.status() != Topic.Status.DONE) {
            return Flux.empty();
        }
        return topics.decidedAt(topic.id())
                .flatMapMany(since -> topics.reports(topic.id())
                        .collectList()
                        .flatMapMany(reports -> surveys.aboutRepairs(reports, since)));
    }
}
