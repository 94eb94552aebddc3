package org.bandeng.legacy.web;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.legacy.FormerReferenceRepository;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicRepository;
import org.bandeng.ui.Form;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Finds the topic or activity that a former form is about, and keeps what today's tables have no column for. */
@Component
@RequiredArgsConstructor
class FormerSubjects {

    static final String ID = "{id:[0-9]{1,18}}";

    private final FormerReferenceRepository references;
    private final TopicRepository topics;
    private final ActivityRepository activities;
    private final NotificationService notifications;

    static <T> Mono<T> notFound() {
        return Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    /** Returns today's number. What was opened after the update has no other. */
    Mono<Long> number(FormerReferenceRepository.Kind kind, long id) {
        return references.find(kind, String.valueOf(id)).defaultIfEmpty(id);
    }

    /** Returns the topic; fails with 404 unless the user may change it. */
    Mono<Topic> topic(long id, Form form) {
        return topics.visibleTo(form.user().id(), form.scope(), id)
                .filter(topic ->
                        topic.id() == id && (topic.closed() || topic.area().isWithin(form.scope())))
                .next()
                .switchIfEmpty(notFound());
    }

    /** Returns the activity; fails with 404 unless the user may change it. */
    Mono<Activity> activity(long id, Form form) {
        return activities
                .find(id)
                .filter(activity -> form.scope().contains(activity.placeId()))
                .switchIfEmpty(notFound());
    }

    /** Words the fields with the notice {@code former-NAME}. */
    String words(String name, Object... values) {
        return notifications.text(Notice.of("former-" + name)
                .with(
                        "text",
                        Stream.of(values)
                                .map(Object::toString)
                                .filter(value -> !value.isEmpty())
                                .collect(Collectors.joining(" "))));
    }

    /** Adds a line to the minutes, which only staff see. */
    Mono<Long> keep(Topic topic, String line) {
        return topics.addEntry(topic.id(), TopicEntry.Kind.MINUTES, line);
    }

    static String path(Topic topic) {
        return "/inbox/topics/" + topic.id();
    }

    static String path(Activity activity) {
        return "/inbox/activities/" + activity.id();
    }

    /** Has the page that a redirect leads to say what was only noted, with the message {@code noted.WHAT}. */
    static Mono<String> noted(Mono<String> redirect, String what) {
        return redirect.map(page -> page + "?noted=" + what);
    }

    static Mono<String> after(Mono<?> work, Topic topic) {
        return work.thenReturn("redirect:" + path(topic));
    }

    static Mono<String> after(Mono<?> work, Activity activity) {
        return work.thenReturn("redirect:" + path(activity));
    }
}
