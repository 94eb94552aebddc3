package org.bandeng.topic.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.topic.web.TopicAccess.after;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.ValidationException;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.bandeng.ui.QrPicture;
import org.bandeng.wechat.TemporaryQrCodes;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** The forms of a closed topic: who takes part, the terms, and the sheet to sign. */
@Controller
@RequestMapping("/inbox/topics/{id:[0-9]+}")
@RequiredArgsConstructor
class NegotiationController {

    private final NegotiationService service;
    private final MeetingService meetings;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TemporaryQrCodes codes;

    @GetMapping("/parties/{party}/code")
    Mono<String> code(Topic topic, @PathVariable long party, Model model) {
        return participants
                .of(topic.id())
                .filter(each -> each.id() == party && each.code() != null)
                .next()
                .map(invited -> {
                    model.addAttribute("title", invited.name())
                            .addAttribute("purpose", "join")
                            .addAttribute("typedCode", invited.code())
                            .addAttribute(
                                    "picture",
                                    codes.create("negotiation:0:" + invited.code(), Duration.ofDays(7))
                                            .map(QrPicture::of));
                    return "ui/qr-code";
                })
                .switchIfEmpty(ValidationException.error("changed"));
    }

    @PostMapping("/parties/replace")
    Mono<String> replace(Topic topic, Form form) {
        return after(service.replace(topic.id(), form.number("item")), topic, "parties");
    }

    @PostMapping("/colleagues")
    Mono<String> addColleague(Topic topic, Form form) {
        return after(
                meetings.colleagues()
                        .collectList()
                        .flatMap(all -> meetings.addColleague(topic, form.staff("colleague", all))),
                topic,
                "parties");
    }
    /** The mediator wants to show a statement to the other side, so its author is asked. */
    @PostMapping("/entries/offer")
    Mono<String> offer(Topic topic, Form form) {
        return after(service.askToShare(topic.id(), form.number("item")), topic, "discussion");
    }

    @PostMapping("/terms")
    Mono<String> propose(Topic topic, Form form) {
        require(topic.closed(), "changed", "");
        return after(service.propose(topic.id(), form.text("terms", 500)), topic, "decision");
    }
    /** A party has signed the sheet. */
    @PostMapping("/terms/signed")
    Mono<String> signed(Topic topic, Form form) {
        return after(
                service.answer(topic.id(), form.number("item"), form.number("terms"), true)
                        .switchIfEmpty(ValidationException.error("changed")),
                topic,
                "decision");
    }

    @GetMapping("/sheet")
    String sheet(Topic topic, Model model) {
        model.addAttribute("parties", participants.of(topic.id(), Participant.Role.PARTY));
        return "topic/sheet";
    }
}
