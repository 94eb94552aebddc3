package org.bandeng.portal.work.web;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.portal.work.web.JobView.Remark;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.notification.MergeNotifications;
import org.bandeng.ticket.parking.Car;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Picks the words from a ticket's history that its assignee needs. An assignee without a login can read private ones only here. */
@Component
@RequiredArgsConstructor
class JobRemarks {

    /** Counted for each kind, so that many notes do not push out what the resident has said. */
    private static final int MOST_OF_A_KIND = 8;

    private static final Set<TicketAction> WITH_WORDS = EnumSet.of(
            TicketAction.ADD,
            TicketAction.JOIN,
            TicketAction.REOPEN,
            TicketAction.URGE,
            TicketAction.NOTE,
            TicketAction.WAIT,
            TicketAction.SCHEDULE,
            TicketAction.RESOLVE);
    private static final Set<TicketAction> PASSING_ON =
            EnumSet.of(TicketAction.DECLINE, TicketAction.ESCALATE, TicketAction.DISPATCH);
    private static final Set<ChangeReason> OUTSIDE_ANSWERS =
            EnumSet.of(ChangeReason.REFERRAL_ANSWERED, ChangeReason.REFERRAL_DONE);
    private static final Set<ChangeReason> QUOTE_ANSWERS =
            EnumSet.of(ChangeReason.QUOTE_ACCEPTED, ChangeReason.QUOTE_DECLINED);
    private static final Set<ChangeReason> NOT_SATISFIED = EnumSet.of(ChangeReason.NOT_FIXED, ChangeReason.LOW_MARK);

    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final TicketFormatter formatter;
    private final PublishedDialogs dialogs;

    /** Returns the remarks on a ticket and on its duplicates, each oldest first. Somebody who may not work on it gets none. */
    Mono<List<Remark>> of(Ticket ticket, TicketVisibility visibility) {
        if (!visibility.mayWorkOn(ticket)) {
            return Mono.just(List.of());
        }
        return staff.names()
                .flatMap(names -> tickets.withDuplicates(ticket)
                        .concatMap(each -> tickets.history(each)
                                .collectList()
                                // The right to this job gives none to what colleagues have noted on another ticket.
                                .flatMapIterable(history -> select(history, visibility.mayWorkOn(each), names))
                                .startWith(each.equals(ticket) ? List.of() : List.of(reportOf(each))))
                        .collectList());
    }

    /** Returns what a car's owner has answered. */
    Mono<List<Remark>> answersOf(Car car, Ticket ticket) {
        return tickets.history(ticket)
                .filter(car::isAnswer)
                .takeLast(MOST_OF_A_KIND)
                .map(event -> remark(event, Map.of(), "", false))
                .collectList();
    }

    private List<Remark> select(List<TicketEvent> history, boolean withInternal, Map<StaffId, String> names) {
        Map<Integer, Remark> byVersion = new TreeMap<>();
        latest(history, JobRemarks::isRemark)
                .forEach(event -> byVersion.put(event.version(), remark(event, names, "", false)));
        if (withInternal) {
            latest(history, JobRemarks::isInternal)
                    .forEach(event -> byVersion.put(event.version(), remark(event, names, labelOf(event), false)));
            latest(sinceResolution(history), JobRemarks::standsOut)
                    .forEach(event -> byVersion.put(event.version(), remark(event, names, labelOf(event), true)));
        }
        return List.copyOf(byVersion.values());
    }

    private static Stream<TicketEvent> latest(List<TicketEvent> history, Predicate<TicketEvent> kind) {
        return history.reversed().stream().filter(kind).limit(MOST_OF_A_KIND);
    }

    private static List<TicketEvent> sinceResolution(List<TicketEvent> history) {
        return history.reversed().stream()
                .takeWhile(event -> event.ticket().status().isOpen())
                .toList()
                .reversed();
    }

    private static boolean isRemark(TicketEvent event) {
        boolean spoken = WITH_WORDS.contains(event.action())
                && !event.isPrivate()
                && event.cause() != ChangeReason.QUOTED
                && event.actor().kind() != Actor.Kind.SYSTEM;
        return !event.note().isBlank() && (spoken || OUTSIDE_ANSWERS.contains(event.cause()));
    }

    /** Quotes and payments are left out, because the page shows the present ones. */
    private static boolean isInternal(TicketEvent event) {
        boolean colleaguesNote = event.action() == TicketAction.NOTE
                && event.actor().staff() != null
                && (event.cause() == null || event.cause() == ChangeReason.REPORTED_DONE);
        return event.isPrivate()
                && !event.note().isBlank()
                && (colleaguesNote || QUOTE_ANSWERS.contains(event.cause()));
    }

    private static boolean standsOut(TicketEvent event) {
        if (event.action() == TicketAction.REOPEN) {
            return NOT_SATISFIED.contains(event.cause()) || !event.note().isBlank();
        }
        return event.cause() == ChangeReason.REPORTED_DONE
                || (PASSING_ON.contains(event.action())
                        && event.actor().staff() != null
                        && !event.note().isBlank());
    }

    private static String labelOf(TicketEvent event) {
        ChangeReason cause = event.cause();
        if (cause != null && cause != ChangeReason.BY_HAND) {
            return "cause." + cause.code();
        }
        return event.action() == TicketAction.NOTE ? "action.note" : "event." + event.type();
    }

    private Remark remark(TicketEvent event, Map<StaffId, String> names, String label, boolean standsOut) {
        String time = formatter.relativeTime(event.at());
        if (OUTSIDE_ANSWERS.contains(event.cause())) {
            String[] partyAndWords = event.note().split("：", 2);
            return new Remark(partyAndWords[0], time, partyAndWords[partyAndWords.length - 1]);
        }
        String author =
                Optional.ofNullable(event.actor().staff()).map(names::get).orElse("");
        return new Remark(author, time, event.note(), label, standsOut);
    }

    private Remark reportOf(Ticket duplicate) {
        return new Remark(
                "",
                formatter.relativeTime(duplicate.openedAt()),
                MergeNotifications.report(duplicate, dialogs.notices()));
    }
}
