package org.bandeng.topic.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Poster;
import org.bandeng.wechat.TemporaryQrCodes;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** The poster of a public topic, with its next meeting and its open poll. */
@Controller
@RequiredArgsConstructor
class TopicPosterController {

    private final TopicRepository topics;
    private final PollRepository polls;
    private final TopicNotifications notices;
    private final TemporaryQrCodes codes;
    private final OfficeSettings community;

    @GetMapping("/r/topics/{id:[0-9]{1,18}}/poster")
    Mono<String> poster(@PathVariable long id, Model model) {
        return topics.find(id)
                .filter(Topic::isPublic)
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .map(topic -> {
                    model.addAttribute("community", community.name())
                            .addAttribute("poster", topic.isActive() ? posterOf(topic) : Mono.empty());
                    return "ui/poster";
                });
    }

    private Mono<Poster> posterOf(Topic topic) {
        return polls.openOf(topic.id())
                .filter(poll -> poll.audience() != Poll.Audience.MEETING)
                .map(poll -> notices.posterText(topic, poll))
                .defaultIfEmpty(topic.description().equals(topic.title()) ? "" : topic.description())
                .map(text -> poster(topic, text))
                .flatMap(poster -> codes.forPoster(TopicNotifications.POSTER + ":" + topic.id())
                        .map(code -> poster.withCode(Poster.Code.of(code.url(), code.validUntil())))
                        .defaultIfEmpty(poster));
    }

    private Poster poster(Topic topic, String text) {
        return new Poster(
                topic.title(), notices.posterMeeting(topic), PersonalData.mask(text), "议题 " + topic.id(), null);
    }
}
