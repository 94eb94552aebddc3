package org.bandeng.sample;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityService;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.broadcast.BroadcastJob;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.Visit;
import org.bandeng.visit.VisitRepository;
import org.bandeng.visit.VisitService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Plays the activity, the volunteer and the visit. */
@Component
@RequiredArgsConstructor
class NeighbourSteps {

    private static final LocalTime MORNING = LocalTime.of(9, 30);
    private static final int DAYS_UNTIL_ACTIVITY = 6;
    private static final Duration ACTIVITY_LASTS = Duration.ofHours(2);

    private final ChatSteps chat;
    private final ActivityService activities;
    private final VolunteerRepository volunteers;
    private final VisitService visits;
    private final VisitRepository visitRepository;
    private final StaffRepository staff;
    private final PhoneContacts contacts;
    private final SandboxCleanup cleanup;
    private final BroadcastJob broadcasts;
    private final Clock clock;

    Mono<Void> play(Playback playback, Playback.Cursor cursor) {
        SampleStory.Step step = cursor.step();
        return switch (step.action()) {
            case ACTIVITY ->
                announce(step, playback).doOnNext(id -> cursor.subject = id).then(broadcasts.send());
            case SIGN_UPS -> signUp(cursor.subject, Integer.parseInt(step.text()), playback);
            case VOLUNTEER ->
                chat.resident(playback, cursor).flatMap(id -> enrol(id, cursor.story.resident(), step.text()));
            case VISIT -> visit(step, playback);
            default ->
                Mono.error(new IllegalArgumentException(
                        step.action() + " is no step of an activity, a volunteer or a visit"));
        };
    }

    private Mono<Long> announce(SampleStory.Step step, Playback playback) {
        Instant start = playback.end()
                .plusDays(DAYS_UNTIL_ACTIVITY)
                .with(MORNING)
                .atZone(clock.getZone())
                .toInstant();
        return chat.place("")
                .map(compound -> new Activity(
                        0,
                        Activity.Kind.EVENT,
                        Activity.Status.OPEN,
                        step.text(),
                        step.rest().get(1),
                        compound,
                        step.rest().get(0),
                        start,
                        start.plus(ACTIVITY_LASTS),
                        playback.admin,
                        List.of(""),
                        List.of(0),
                        false,
                        null,
                        "",
                        null,
                        null,
                        0,
                        0,
                        ""))
                .flatMap(activities::announce)
                .map(Activity::id)
                .delayUntil(cleanup::addSampleActivity);
    }

    private Mono<Void> enrol(ResidentId resident, String name, String skills) {
        return volunteers.offer(resident, name, skills).then(volunteers.confirm(resident, name, skills));
    }

    private Mono<Void> signUp(long activity, int people, Playback playback) {
        return Flux.fromIterable(playback.residents)
                .take(people)
                .concatMap(id ->
                        contacts.contact(id).flatMap(contact -> activities.signUp(activity, id, contact.name(), 1, "")))
                .then();
    }

    /** The administrator coordinates, so that their page shows the visit. That needs a phone while the visit is entered. */
    private Mono<Void> visit(SampleStory.Step step, Playback playback) {
        Recipient.Details details = new Recipient.Details(
                step.text(),
                step.rest().get(0),
                "",
                "",
                step.rest().get(2),
                step.rest().get(3));
        return staff.find(playback.admin)
                .filter(admin -> admin.weChat() == null)
                .flatMap(admin -> chat.lendPhone(playback, admin))
                .thenMany(staff.findActive())
                .filter(member -> member.name().equals(step.rest().get(1)))
                .next()
                .map(StaffMember::id)
                .map(steward -> new Recipient(
                        0,
                        details,
                        steward,
                        playback.admin,
                        playback.end().minusDays(1).getDayOfWeek(),
                        MORNING))
                .filterWhen(visits::isDeliverable)
                .flatMap(draft -> visits.save(draft).then(saved(draft, playback.admin)))
                .delayUntil(recipient -> cleanup.addSampleVisit(recipient.id()))
                .flatMap(this::reportSeen);
    }

    private Mono<Recipient> saved(Recipient draft, StaffId coordinator) {
        return visitRepository
                .knownTo(coordinator)
                .filter(each -> each.details().equals(draft.details()))
                .next();
    }

    private Mono<Void> reportSeen(Recipient recipient) {
        return visits.openUnplanned(recipient)
                .then(visitRepository.visitsOf(recipient).next())
                .flatMap(visit -> visits.report(recipient, visit.id(), Visit.Finding.SEEN, recipient.stewardId()))
                .then();
    }
}
