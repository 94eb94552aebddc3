package org.bandeng.legacy.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.MEETING;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.SHIFT;
import static org.bandeng.legacy.web.FormerSubjects.ID;
import static org.bandeng.legacy.web.FormerSubjects.after;
import static org.bandeng.legacy.web.FormerSubjects.notFound;
import static org.bandeng.legacy.web.FormerSubjects.noted;

import java.util.List;
import java.util.function.BiFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.DutyService;
import org.bandeng.activity.Shift;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.legacy.FormerReferenceRepository;
import org.bandeng.notification.NotificationService;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** The first release's forms for occasions and rosters. A meeting is part of a topic now, and the rest are activities. */
@Controller
@RequiredArgsConstructor
class FormerOccasionController {

    private static final String OCCASION = "/inbox/occasions/" + ID;

    private final FormerSubjects subjects;
    private final FormerReferenceRepository references;
    private final TopicService topics;
    private final MeetingService meetings;
    private final ParticipantRepository participants;
    private final ActivityService service;
    private final ActivityRepository activities;
    private final DutyService duties;
    private final ActivityNotices notices;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final NotificationService notifications;

    @PostMapping("/inbox/occasions")
    Mono<Forward> plan(Form form) {
        String kind = form.has("kind") ? form.value("kind") : "meeting";
        if (kind.equals("meeting")) {
            return Mono.just(Forward.to(FormerMeetingController.PATH, form));
        }
        return Mono.just(Forward.to("/inbox/activities", form)
                .with("kind", kind.equals("drive") ? Activity.Kind.COLLECTION : Activity.Kind.EVENT)
                .with("start", form.text("day", 10) + "T" + form.text("from", 8))
                .with("end", form.value("day") + "T" + form.value("to"))
                .with("slots", form.value("slots").replace('｜', '|')));
    }

    /** A number is a former meeting's, a former shift's, an activity's, or else that of a meeting's topic. */
    @PostMapping(OCCASION + "/{action:open|close|cancel|minutes|count|party|attended}")
    @Transactional
    Mono<String> act(@PathVariable long id, @PathVariable String action, Form form) {
        return references
                .find(MEETING, String.valueOf(id))
                .flatMap(topic -> atMeeting(topic, action, form))
                .switchIfEmpty(references
                        .find(SHIFT, String.valueOf(id))
                        .flatMap(activities::lockShift)
                        .flatMap(shift -> subjects.activity(shift.activityId(), form)
                                .flatMap(duty -> atShift(duty, shift, action, form))))
                .switchIfEmpty(activities
                        .find(id)
                        .filter(found ->
                                found.kind() == Activity.Kind.EVENT || found.kind() == Activity.Kind.COLLECTION)
                        .flatMap(found -> subjects.activity(id, form))
                        .flatMap(activity ->
                                notedIf(after(atActivity(activity, action, form), activity), action, "party")))
                .switchIfEmpty(atMeeting(id, action, form));
    }

    private Mono<String> atMeeting(long id, String action, Form form) {
        StaffId user = form.user().id();
        Mono<String> page = subjects.topic(id, form)
                .flatMap(topic -> after(
                        switch (action) {
                            case "open" ->
                                meetings.start(id, user).flatMap(notice -> notifications.sendToStaff(user, notice));
                            case "close" -> meetings.end(id);
                            case "cancel" -> meetings.cancel(id).then(topics.tell(id, line(action, form)));
                            case "attended" ->
                                attendee(
                                        form,
                                        (resident, name) ->
                                                participants.add(id, Participant.Role.ATTENDEE, resident, name));
                            default -> subjects.keep(topic, line(action, form));
                        },
                        topic));
        return notedIf(page, action, "party", "count");
    }

    private static Mono<String> notedIf(Mono<String> page, String action, String... onlyNoted) {
        return List.of(onlyNoted).contains(action) ? noted(page, "form") : page;
    }

    private Mono<String> atShift(Activity duty, Shift shift, String action, Form form) {
        Mono<Void> work = switch (action) {
            case "cancel" ->
                duties.cancel(shift)
                        .then(notifications.send(
                                Mono.justOrEmpty(shift.residentId()).flux(),
                                notices.notice("former-shift-cancelled", duty, shift)
                                        .with("note", form.text("note", 2000))));
            case "attended" -> {
                require(shift.status() != Shift.Status.CANCELLED, "changed", "");
                yield attendee(
                        form,
                        (resident, name) -> resident.equals(shift.residentId())
                                ? activities
                                        .save(shift, resident, shift.name(), Shift.Status.CONFIRMED)
                                        .then()
                                : duties.take(duty, shift, resident, name).then());
            }
            default -> Mono.empty();
        };
        Mono<Void> kept = activities.addProgress(duty.id(), shift.day() + " " + line(action, form));
        return notedIf(after(work.then(kept), duty), action, "open", "close", "party", "count");
    }

    /** Signing in at an activity needs no opening, so that is only noted. */
    private Mono<?> atActivity(Activity activity, String action, Form form) {
        long id = activity.id();
        return switch (action) {
            case "close" -> service.finish(id);
            case "cancel" ->
                service.end(
                        id,
                        Activity.Status.CANCELLED,
                        form.text("note", 2000),
                        List.of(),
                        form.user().id());
            case "count" -> {
                require(form.number("out") <= form.number("in"), "items", "out");
                yield activities.countItems(id, form.number("in"), form.number("out"));
            }
            case "attended" ->
                attendee(
                        form,
                        (resident, name) -> activities
                                .signUps(id, resident)
                                .next()
                                .switchIfEmpty(service.signUp(id, resident, name, 1, ""))
                                .flatMap(signUp -> activities.attend(signUp, 0)));
            default -> activities.addProgress(id, line(action, form));
        };
    }

    /** Records a resident within the user's scope, under the name of their home. */
    private Mono<Void> attendee(Form form, BiFunction<ResidentId, String, Mono<Void>> record) {
        return residents
                .find(new ResidentId(form.number("resident")))
                .filter(resident -> form.scope().contains(resident.home()))
                .switchIfEmpty(notFound())
                .flatMap(resident -> places.directory()
                        .flatMap(directory ->
                                record.apply(resident.id(), directory.nameOf(resident.home()) + resident.homeRoom())));
    }

    private String line(String action, Form form) {
        return switch (action) {
            case "minutes" -> form.text("note", 2000);
            case "cancel" -> subjects.words(action, form.text("note", 2000));
            case "count" -> subjects.words(action, form.number("in") + "/" + form.number("out"));
            case "party" ->
                subjects.words(
                        form.value("coming").equals("yes") ? "coming" : "not-coming",
                        form.text("party", 40),
                        form.optional("note", 2000));
            default -> subjects.words(action, form.optional("resident", 18));
        };
    }

    @PostMapping("/inbox/rosters")
    Mono<Forward> openRoster(Form form) {
        return Mono.just(Forward.to("/inbox/activities", form)
                .with("kind", Activity.Kind.DUTY)
                .with("title", form.value("name"))
                .with("description", form.value("tasks"))
                .with("start", form.value("from"))
                .with("end", form.value("to"))
                .with("weekday", form.numbers("days")));
    }

    /** The next four weeks of every duty list are always planned. */
    @PostMapping("/inbox/rosters/" + ID + "/plan")
    String planRoster() {
        return "redirect:/inbox/activities?noted=roster";
    }
}
