package org.bandeng.ticket;

import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.DangerQuestions;
import org.bandeng.data.DueJob;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends the words behind an unanswered question about danger to the person on duty, once. Only those get them who could read them in
 * an emergency's ticket, so viewers and staff of other areas never do.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class DangerQuestionJob {

    private static final String NOTICE = "work-danger-unanswered";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    /** Keeps the push within WeChat's limit for one message. */
    private static final int MAX_LENGTH = 400;

    private final DangerQuestions questions;
    private final ResidentRepository residents;
    private final Reassignments reassignments;
    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final NotificationService notifications;
    private final PublishedDialogs dialogs;
    private final TransactionalOperator transaction;
    private final Clock clock;

    @DueJob
    Mono<Void> run() {
        return Flux.defer(questions::findOverdue)
                .collectList()
                .flatMapIterable(overdue -> overdue)
                .concatMap(question -> tell(question)
                        .doOnError(problem -> log.warn("Staff could not be told of a danger, trying again", problem))
                        .onErrorComplete())
                .then();
    }

    private Mono<Void> tell(DangerQuestions.Overdue question) {
        return reassignments.loadAssignmentPolicy().flatMap(policy -> residents
                .find(question.residentId())
                .flatMap(resident -> questions.claim(question).flatMap(words -> {
                    Notice notice = notice(question, resident, words, policy.directory());
                    return recipients(resident, placeOf(words, resident, policy.directory()), policy)
                            .concatMap(member -> notifications.sendToStaff(
                                    member.id(),
                                    notice.with(
                                            StaffMessages.RECIPIENT, member.id().value())))
                            .then();
                }))
                .as(transaction::transactional));
    }

    private Notice notice(DangerQuestions.Overdue question, Resident resident, String words, PlaceDirectory directory) {
        String home = directory.nameOf(resident.home()) + resident.homeRoom();
        return Notice.of(NOTICE)
                .with("text", Excerpt.of(words, MAX_LENGTH))
                .with("place", home.isEmpty() ? notifications.text(Notice.of("danger-no-home")) : home)
                .with(NoticeTemplates.LABEL_PREFIX, notifications.text(Notice.of("alarm-unconfirmed")))
                .with(NoticeTemplates.PLACE, where(placeIn(words, resident, directory), home))
                .with("time", TIME.format(question.at().atZone(clock.getZone())))
                // Erasing the resident finds the copy of their words by this.
                .with("sender", resident.id().value())
                .expiringAt(clock.instant().plus(Confirmation.LIFE))
                .urgent();
    }

    /** A template has no room for the words, which may name the place. */
    private String where(PlaceReading said, String home) {
        List<Place> named = said.places();
        if (said.estates().size() > 1 && !named.isEmpty()) {
            return said.written().text();
        }
        return named.size() == 1
                ? named.get(0).fullName()
                : notifications.text(Notice.of(home.isEmpty() ? "alarm-no-place" : "alarm-at-home")
                        .with("text", home));
    }

    private @Nullable PlaceId placeOf(String words, Resident resident, PlaceDirectory directory) {
        PlaceReading said = placeIn(words, resident, directory);
        if (said.places().size() == 1) {
            return said.places().get(0).id();
        }
        boolean elsewhere = directory.hasSeveralEstates()
                && said.named()
                && said.estates().stream().noneMatch(estate -> directory.contains(estate.id(), resident.home()));
        return elsewhere ? null : resident.home();
    }

    private PlaceReading placeIn(String words, Resident writer, PlaceDirectory directory) {
        return dialogs.release()
                .placeIn(
                        words,
                        directory,
                        Optional.ofNullable(writer.home())
                                .flatMap(directory::place)
                                .orElse(null));
    }

    /** Without a place, only somebody who can write to the resident in the inbox can help. */
    private Flux<StaffMember> recipients(Resident sender, @Nullable PlaceId place, AssignmentPolicy policy) {
        return Mono.justOrEmpty(policy.byRule(new AssignmentPolicy.RoutingCriteria("emergency", place, true)))
                .mapNotNull(decision -> decision.assignment().assignee())
                .flatMap(staff::find)
                .filter(member -> !sender.id().equals(member.weChat()))
                .flux()
                .concatMap(onDuty -> Mono.justOrEmpty(onDuty.recipient())
                        .filter(any -> place != null || isHandler(onDuty))
                        .filterWhen(recipient -> notifications.canSendNow(recipient, NOTICE))
                        .flatMapMany(any -> Flux.just(onDuty))
                        .switchIfEmpty(office(sender, place).startWith(onDuty)))
                .switchIfEmpty(office(sender, place))
                .distinct(StaffMember::id);
    }

    private Flux<StaffMember> office(Resident sender, @Nullable PlaceId place) {
        return Flux.defer(staff::findOfficeStaffWithPushes)
                .collectList()
                .flatMapIterable(all -> all)
                .filter(member -> isHandler(member) && !sender.id().equals(member.weChat()))
                .filterWhen(member -> scopes.of(member.id()).map(scope -> scope.contains(place)));
    }

    private static boolean isHandler(StaffMember member) {
        return member.role().isAtLeast(StaffMember.Role.HANDLER);
    }
}
