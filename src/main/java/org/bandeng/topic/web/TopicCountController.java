package org.bandeng.topic.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Counts, for the navigation, the topics that await a decision. */
@Controller
@RequiredArgsConstructor
class TopicCountController {

    private final TopicRepository topics;

    @GetMapping("/inbox/topics/count")
    String count(Form form, Model model) {
        model.addAttribute(
                "count",
                topics.visibleTo(form.user().id(), form.scope(), 0)
                        .filter(topic -> topic.status() == Topic.Status.PROPOSED || topic.status() == Topic.Status.OPEN)
                        .count());
        return "topic/count :: count";
    }
}
