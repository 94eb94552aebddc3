package org.bandeng.ticket.notification;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.chat.TicketFormatter;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes one push about several tickets. It names neither rooms nor words, so an erasure need not find it. */
@Component
@RequiredArgsConstructor
class SummaryPushes {

    /** More lines would not fit into one message. The linked page lists all of a colleague's jobs. */
    private static final int MOST_LINES = 10;

    private final NotificationService notifications;
    private final PublishedDialogs dialogs;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;

    static String nameFor(String notice) {
        return notice + "-several";
    }

    /** Sends the summary that stands for a notice about each of the tickets. */
    Mono<Void> send(StaffMember member, String notice, List<Ticket> tickets) {
        return Flux.fromIterable(tickets)
                .concatMap(ticket -> viewers.asSeenBy(member, ticket))
                .concatMap(viewers::outlineForAlert)
                .collectSortedList(Comparator.comparing(SummaryPushes::dueAt))
                .filter(seen -> !seen.isEmpty())
                .flatMap(seen -> notifications.sendToStaff(
                        member.id(),
                        summary(notice, seen)
                                .with(StaffMessages.RECIPIENT, member.id().value())))
                .then();
    }

    /** A template has the fields of one ticket, so it shows and links to the one that is due first. */
    private Notice summary(String notice, List<Ticket> tickets) {
        boolean releases = notice.equals(AssigneePushes.PASSED_ON);
        Ticket first = tickets.get(0);
        Notice summary = Notice.of(nameFor(notice))
                .with(
                        TicketDeliveries.SUMMARIZED,
                        tickets.stream().map(ticket -> ticket.id().value()).toList())
                .with("count", tickets.size())
                .with("list", lines(releases ? "summary-passed-on" : "summary-offered", tickets))
                .with("summary", first.title())
                .with("ticket.status", TicketFormatter.plainStatus(first, dialogs.notices()))
                .with("staff.name", first.office())
                .expiringAt(releases ? null : dueAt(tickets.get(tickets.size() - 1)));
        for (Map.Entry<String, String> fact :
                formatter.notificationVariables(first).entrySet()) {
            summary = summary.with(fact.getKey(), fact.getValue());
        }
        return summary;
    }

    private List<String> lines(String wording, List<Ticket> tickets) {
        NotificationTexts texts = dialogs.notices();
        int rest = tickets.size() - MOST_LINES;
        return Stream.concat(
                        tickets.stream()
                                .limit(MOST_LINES)
                                .map(ticket -> texts.render(wording, formatter.notificationVariables(ticket))),
                        rest > 0
                                ? Stream.of(texts.render("summary-rest", Map.of("count", String.valueOf(rest))))
                                : Stream.empty())
                .toList();
    }

    private static Instant dueAt(Ticket offered) {
        return Objects.requireNonNull(offered.dueAt());
    }
}
