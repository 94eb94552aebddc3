package org.bandeng.visit;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Passes a colleague's worry about a recipient on, and makes the call due. */
@Service
@RequiredArgsConstructor
public class WorryService implements JobHandler {

    /** The chat command for the answer to the question whom a steward misses. */
    public static final String MISSED = "visit-missed";

    private static final Duration TIME_TO_NAME = Duration.ofMinutes(10);

    private static final Duration TIME_FOR_RESULT = Duration.ofMinutes(10);

    /** A reply has room for about 600 characters. The page shows all remarks. */
    private static final int REMARKS_IN_REPLY = 2;

    private final VisitService service;
    private final VisitRepository visits;
    private final NotificationService notifications;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Bad news without a name. The kinds wait apart, because a routine finding about one person does not say whom a worry meant. */
    public enum Unnamed {
        FINDING,
        WORRY,
        /** A steward's worry while none of their visits is open. */
        BETWEEN;

        private String job() {
            return "visit-unnamed-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Keeps the words, alerts the other colleague, and returns the reply.
     *
     * @param ofCall whether the words mention a telephone call
     */
    @Transactional
    public Mono<Notice> remark(Recipient recipient, Visit visit, String words, boolean ofCall, StaffId by) {
        Notice remark = remarkNotice(recipient, visit, words).urgent();
        Notice noted = VisitService.notice("visit-remark-noted", recipient, visit);
        boolean calls = by.equals(recipient.coordinatorId());
        return service.requireCall(visit, by)
                .flatMap(due -> tellOther(recipient, due, calls ? remark : askingForCall(remark, recipient, due), by)
                        .delayUntil(unreached ->
                                unreached.isEmpty() || calls ? Mono.empty() : service.tellDispatchers(recipient, due))
                        .map(unreached ->
                                (calls ? askingForCall(noted, recipient, due) : noted).with("staff.name", unreached)))
                .switchIfEmpty(Mono.defer(() -> visits.lock(visit.id()))
                        .flatMap(urgent -> tellOther(recipient, urgent, asking(remark, recipient, urgent), by)
                                .flatMap(unreached -> replyDuringSearch(
                                                recipient, urgent, visit.isUrgent() && (calls || ofCall), calls)
                                        .map(reply -> reply.with("staff.name", unreached)))))
                .delayUntil(reply -> visits.add(new Remark(visit.id(), by, words, clock.instant(), true)));
    }

    /**
     * Asks the visitor to confirm words that sound good, but say more than is understood. The other colleague reads them at once, and
     * the call is due after a few minutes of silence.
     */
    @Transactional
    public Mono<Notice> askIfWell(Recipient recipient, Visit visit, String words, StaffId by) {
        Notice question =
                VisitService.notice("visit-confirm", recipient, visit).with("count", TIME_FOR_RESULT.toMinutes());
        return service.followUpWithin(TIME_FOR_RESULT, visit)
                .then(service.passOn(recipient, "visit-told", words, by))
                .thenReturn(asking(question, recipient, visit));
    }

    /** No pattern knows every word for a failed call. So unclear words about the call leave only a few minutes to report it. */
    private Mono<Notice> replyDuringSearch(Recipient recipient, Visit visit, boolean mayHaveCalled, boolean calls) {
        if (visit.status() == Visit.Status.CALL && mayHaveCalled) {
            Notice question = VisitService.notice("visit-call-unclear", recipient, visit)
                    .with("count", TIME_FOR_RESULT.toMinutes());
            return service.followUpWithin(TIME_FOR_RESULT, visit).thenReturn(asking(question, recipient, visit));
        }
        return Mono.just(
                visit.status() == Visit.Status.CALL && !calls
                        ? VisitService.notice("visit-remark-noted", recipient, visit)
                        : service.notice(recipient, visit));
    }

    /** The visit's question keeps the reader's next words with the visit. */
    private Notice asking(Notice notice, Recipient recipient, Visit visit) {
        return notice.asking(
                Objects.requireNonNull(service.notice(recipient, visit).question()));
    }

    /** The usual request for a call says that nobody has seen the person, which need not be true after a worry. */
    private Notice askingForCall(Notice notice, Recipient recipient, Visit due) {
        return asking(notice.with("next", notifications.text(Notice.of("visit-remark-call"))), recipient, due);
    }

    /** Returns the colleague's name if WeChat cannot reach them. */
    private Mono<String> tellOther(Recipient recipient, Visit visit, Notice remark, StaffId by) {
        return service.names(VisitService.colleagues(recipient)
                .filter(each -> !each.equals(by))
                .filterWhen(each -> alert(each, remark, recipient, visit).map(told -> !told)));
    }

    /** An office's {@code templates.yaml} may lack the remark. The template that asks for a call is always there. */
    private Mono<Boolean> alert(StaffId colleague, Notice remark, Recipient recipient, Visit visit) {
        Mono<Boolean> askToCall = notifications
                .alwaysReaches(colleague, remark.name())
                .flatMap(hasTemplate ->
                        hasTemplate ? Mono.just(false) : notifications.alwaysReaches(colleague, "visit-call"))
                .flatMap(helps -> helps
                        ? notifications.alertStaff(
                                colleague,
                                VisitService.notice("visit-call", recipient, visit)
                                        .urgent())
                        : Mono.just(false));
        return notifications.alertStaff(colleague, remark).flatMap(told -> told ? Mono.just(true) : askToCall);
    }

    /** Puts the other colleagues' current remarks before a reply, because a template carries no words. */
    public Mono<Notice> withRemarks(Notice reply, StaffId reader) {
        return visits.knownTo(reader)
                .concatMap(recipient -> visits.visitsOf(recipient)
                        .take(2)
                        .concatMap(visit -> visits.remarksOf(visit)
                                .filter(remark -> remark.isCurrent(visit, clock.instant())
                                        && !remark.staffId().equals(reader))
                                .takeLast(REMARKS_IN_REPLY)
                                .map(remark -> notifications.text(remarkNotice(recipient, visit, remark.words())))))
                .collectList()
                .filter(remarks -> !remarks.isEmpty())
                .map(remarks -> Notice.of("visit-remarks")
                        .with("list", remarks)
                        .with("text", notifications.text(reply))
                        .asConfidential())
                .map(notice -> reply.question() == null ? notice : notice.asking(reply.question()))
                .defaultIfEmpty(reply);
    }

    private static Notice remarkNotice(Recipient recipient, Visit visit, String words) {
        return VisitService.notice("visit-remark", recipient, visit).with("summary", words);
    }

    /**
     * Takes a steward's worry that names nobody while no visit is open. Opens the visit of the only person whom they can mean, and
     * returns empty. If there are several, returns the question which is meant. A danger does not wait for that answer.
     */
    public Mono<Notice> beginBetweenVisits(StaffId steward, String words, boolean danger) {
        return visitedBy(steward)
                .collectList()
                .filter(meant -> meant.size() == 1 || !danger)
                .flatMap(meant -> meant.size() > 1
                        ? awaitName(steward, Unnamed.BETWEEN).thenReturn(whoIsMissed(meant, words))
                        : Flux.fromIterable(meant)
                                .concatMap(service::openUnplanned)
                                .then(Mono.empty()));
    }

    /** The question keeps the words until it is known whose visit gets them. */
    private static Notice whoIsMissed(List<Recipient> meant, String words) {
        return Notice.of(MISSED)
                .with("count", TIME_TO_NAME.toMinutes())
                .with("list", meant.stream().map(each -> each.details().name()).toList())
                .asking(ChatQuestion.of(ChatQuestion.Type.TEXT, MISSED, 0).withContext(words));
    }

    /** Nobody misses a person who is known to be away. */
    private Flux<Recipient> visitedBy(StaffId steward) {
        return visits.knownTo(steward)
                .filter(each -> each.stewardId().equals(steward) && !each.isPausedOn(LocalDate.now(clock)))
                .collectList()
                .flatMapIterable(all -> all);
    }

    /** Waits for a colleague to say whom their bad news is about. If they do not, everybody whom they may have meant is called. */
    public Mono<Void> awaitName(StaffId colleague, Unnamed news) {
        return scheduler.schedule(news.job(), colleague.value(), clock.instant().plus(TIME_TO_NAME));
    }

    /** Ends the wait for a name. */
    public Mono<Void> named(StaffId colleague, Unnamed... news) {
        return Flux.just(news)
                .concatMap(each -> scheduler.cancel(each.job(), colleague.value()))
                .then();
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        LongFunction<Mono<Void>> callAll = id -> callAll(new StaffId(id));
        return Map.of(
                Unnamed.FINDING.job(),
                callAll,
                Unnamed.WORRY.job(),
                callAll,
                Unnamed.BETWEEN.job(),
                id -> visitedBy(new StaffId(id))
                        .concatMap(service::openUnplanned)
                        .then(callAll.apply(id)));
    }

    private Mono<Void> callAll(StaffId colleague) {
        return visits.knownTo(colleague)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(recipient -> visits.visitsOf(recipient)
                        .next()
                        .filter(visit -> visit.status() != Visit.Status.PAUSED
                                && visit.isCorrectable(clock.instant().minus(TIME_TO_NAME)))
                        // A person who has been seen since then was not meant.
                        .filter(visit -> !visit.isOver()
                                || visit.since().isBefore(clock.instant().minus(TIME_TO_NAME)))
                        .flatMap(visit -> service.requireCall(visit, null))
                        .flatMap(due -> service.tell(recipient, due, null)))
                .then();
    }
}
