package org.bandeng.topic.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Loads the topic that a URL names for the controllers below it. A topic that the user may not see does not exist. */
@ControllerAdvice(assignableTypes = {TopicController.class, MeetingController.class, NegotiationController.class})
@RequiredArgsConstructor
class TopicAccess {

    private final TopicRepository topics;
    private final AuditLog audit;

    @ModelAttribute("topic")
    Mono<Topic> topic(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return topics.visibleTo(form.user().id(), form.scope(), id)
                .filter(topic -> topic.id() == id)
                .next()
                .filter(topic -> exchange.getRequest().getMethod().equals(HttpMethod.GET) || mayChange(topic, form))
                .switchIfEmpty(Mono.defer(() -> audit.recordAccessDenied(exchange))
                        .then(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND))));
    }

    static boolean mayChange(Topic topic, Form form) {
        return form.user().isDispatcher() && (topic.closed() || topic.area().isWithin(form.scope()));
    }
    /** Returns to a section of the topic's page once the work is done. */
    static Mono<String> after(Mono<?> work, Topic topic, String section) {
        return work.thenReturn("redirect:/inbox/topics/" + topic.id() + "#" + section);
    }
}
