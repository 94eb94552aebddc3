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
import org.bandeng.conversation.history.DangerQuestions;
import org.bandeng.data.DueJob;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;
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

/** Sends the words behind an unanswered question about danger to the person on duty, once. */
@Component
@RequiredArgsConstructor
@Slf4j
class DangerQuestionJob {

    static final String NOTICE = "work-danger-unanswered";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    /** Keeps the push within WeChat's limit for one message. */
    private static final int MAX_LENGTH = 400;

    /** One message can open several tickets. */
    private static final int RECENT_TICKETS = 3;

    private final DangerQuestions questions;
    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final Reassignments reassignments;
    private final DangerAudience audience;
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
        return reassignments
                .loadAssignmentPolicy()
                .flatMap(policy -> residents
                        .find(question.residentId())
                        .flatMap(resident -> questions.claim(question).flatMap(words -> {
                            Notice notice = notice(question, resident, words, policy.directory());
                            PlaceId place = placeOf(words, resident, policy.directory());
                            return kindOf(words, question, policy)
                                    .flatMapMany(kind -> audience.of(resident, place, kind, policy))
                                    .concatMap(reader -> send(notice, reader))
                                    .then();
                        }))
                        .as(transaction::transactional));
    }

    private Mono<Void> send(Notice notice, DangerAudience.Reader reader) {
        // The words may have named another place than the home.
        Notice instead =
                Notice.of("danger-words-private").with("text", notice.facts().getOrDefault(NoticeTemplates.PLACE, ""));
        Notice shown = reader.readsWords() ? notice : notice.with("text", notifications.text(instead));
        return notifications
                .sendToStaff(
                        reader.id(),
                        shown.with(StaffMessages.RECIPIENT, reader.id().value()))
                .then();
    }

    /** Words that have opened a complaint about the company are an accusation, whatever the model makes of them. */
    private Mono<MatterKind> kindOf(String words, DangerQuestions.Overdue question, AssignmentPolicy policy) {
        return tickets.reportedBy(question.residentId(), RECENT_TICKETS)
                .filter(ticket -> ticket.openedAt().isAfter(question.at().minus(KnownTicket.ONE_TURN)))
                .collectList()
                .map(recent -> recent.stream()
                                .anyMatch(ticket -> ticket.aboutCompany() && words.contains(ticket.words()))
                        ? MatterKind.ACCUSATION
                        : MatterKind.of(
                                dialogs.release().understanding().mask(words, policy.directory()), new TextAnalyses()));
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
}
