package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.Priority;
import org.bandeng.notification.TicketNoticeReview;
import org.bandeng.notification.WaitingNotice;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.ticket.notification.NoticeValidity.Claim;
import org.bandeng.ticket.price.PriceRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Applies {@link NoticeValidity} to a notice that has waited, and tells the present state in place of one that was dropped. */
@Component
@RequiredArgsConstructor
class OutdatedNotices implements TicketNoticeReview {

    static final String PRESENT_STATE = "present-state";

    /** The fact that names the ticket's version in a notice which announces no event. */
    private static final String VERSION = "ticket.version";

    /** These notices tell a colleague to stop, so a dropped one is always replaced. */
    private static final Set<String> RELEASES = Set.of(
            AssigneePushes.PASSED_ON,
            AssigneePushes.TAKEN,
            AssigneePushes.WITHDRAWN,
            AssigneePushes.MERGED,
            "work-resolved",
            AppointmentNotifications.WORK + PRESENT_STATE);

    private static final int LATEST_TICKETS = 12;

    private final TicketRepository tickets;
    private final PriceRepository prices;
    private final StaffRepository staff;
    private final PlaceRepository places;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;
    private final TicketLinks links;
    private final PublishedDialogs dialogs;
    private final Outbox outbox;
    private final Clock clock;

    @Override
    public Mono<WaitingNotice> review(WaitingNotice notice) {
        return historySince(notice).filterWhen(any -> isStillHere(notice)).flatMap(history -> {
            NoticeValidity validity = validity(notice, history);
            return stillTrue(notice, validity)
                    .flatMap(valid -> asSeenBy(notice, validity.now())
                            .map(seen -> valid.updated(presentFacts(valid, validity.then(), seen)))
                            .defaultIfEmpty(valid))
                    .flatMap(valid -> withPresentAssignee(valid, validity.now()));
        });
    }

    /** A delayed quote is still sent if the reporter can answer it, even if the ticket no longer waits. */
    private Mono<WaitingNotice> stillTrue(WaitingNotice notice, NoticeValidity validity) {
        if (PriceNotifications.QUESTIONS.contains(notice.fact(NoticeTemplates.WORDING))) {
            return prices.of(validity.now().id())
                    .flatMap(price -> Mono.justOrEmpty(price.openQuote()))
                    .filter(open -> open.amount().toString().equals(notice.fact("amount"))
                            && open.subject().equals(notice.fact("text")))
                    .map(_ -> notice);
        }
        return Mono.just(notice)
                .filter(written -> !isErased(written) && validity.holds(written.name(), written.later()))
                .map(valid -> withoutPastLines(valid, validity))
                .switchIfEmpty(Mono.fromSupplier(() -> wordsIn(notice)));
    }

    /** An alert outlives a change of hands, and its reader must not count on somebody who no longer has the emergency. */
    private Mono<WaitingNotice> withPresentAssignee(WaitingNotice notice, Ticket now) {
        return notice.name().equals(AssigneePushes.ALERTED)
                ? assigneeOf(now)
                        .map(name -> notice.updated(Map.of("staff.name", name.isEmpty() ? now.office() : name)))
                : Mono.just(notice);
    }

    /** A notice about a visit has lines for the agreed time that it would replace, and for the deadline of an accepted ticket. */
    private WaitingNotice withoutPastLines(WaitingNotice notice, NoticeValidity validity) {
        List<String> past = Stream.of(
                        validity.now().comingVisit(clock.instant()).isPresent() ? "" : notice.fact("summary"),
                        validity.hasSameStage() ? "" : notice.fact("deadline"))
                .filter(value -> !value.isEmpty() && notice.name().contains("appointment-"))
                .toList();
        List<String> lines = notice.text().lines().toList();
        // The first line has the news, and may name the same hour.
        return notice.withText(Stream.concat(
                        lines.stream().limit(1),
                        lines.stream().skip(1).filter(line -> past.stream().noneMatch(line::contains)))
                .collect(Collectors.joining("\n")));
    }

    /** A colleague who has left gets nothing more about residents. */
    private Mono<Boolean> isStillHere(WaitingNotice notice) {
        StaffId colleague = colleagueOf(notice);
        return colleague == null
                ? Mono.just(true)
                : staff.findActive().any(member -> member.id().equals(colleague));
    }

    private static boolean isErased(WaitingNotice notice) {
        return notice.text().isEmpty() && notice.facts().keySet().equals(Set.of(StaffMessages.RECIPIENT));
    }

    /** The reason for a hold is a colleague's own words, which arrive even after the hold. */
    private @Nullable WaitingNotice wordsIn(WaitingNotice outdated) {
        return outdated.name().startsWith("waiting-") && !outdated.fact("note").isEmpty()
                ? outdated.withName("staff-message")
                        .withText(dialogs.notices().render("staff-message", outdated.facts()))
                : null;
    }

    private Map<String, String> presentFacts(WaitingNotice notice, Ticket then, Ticket seen) {
        Map<String, String> facts = new HashMap<>(formatterFor(notice).notificationVariables(seen));
        facts.put("ticket.status", statusFor(notice, seen));
        if (then.placeText().equals(seen.placeText()) && then.place() == null) {
            // An alarm keeps the address that stands in for its place.
            facts.remove(NoticeTemplates.PLACE);
        }
        if (Objects.equals(then.dueAt(), seen.dueAt())) {
            facts.remove("due");
        } else {
            facts.put("deadline", formatterFor(notice).due(seen));
        }
        if (notice.name().equals("work-relocated")) {
            boolean over = seen.appointment() != null
                    && seen.comingVisit(clock.instant()).isEmpty();
            facts.put("text", over ? "" : formatter.visit(seen, dialogs.notices()));
        }
        return facts;
    }

    @Override
    public Mono<Void> replace(WaitingNotice dropped) {
        if (NoticeValidity.isSuperseded(dropped.name(), dropped.later())) {
            return Mono.empty();
        }
        return historySince(dropped)
                .filterWhen(any -> isStillHere(dropped))
                .filter(history -> Claim.of(dropped.name()) == Claim.PLACE || !hasActedLast(dropped, history))
                .map(history -> validity(dropped, history))
                .filterWhen(validity -> isConcerned(dropped, validity))
                .flatMap(validity -> asSeenBy(dropped, validity.now()))
                .flatMap(seen -> assigneeOf(seen).flatMap(name -> outbox.put(presentState(dropped, seen, name))));
    }

    private Mono<String> assigneeOf(Ticket ticket) {
        return Mono.justOrEmpty(ticket.assignee())
                .filter(any -> ticket.status().isOpen())
                .flatMap(staff::find)
                .map(StaffMember::name)
                .defaultIfEmpty("");
    }

    /** Returns whether the recipient made the last change, and so knows the state. For a resident, only ending the ticket counts. */
    private static boolean hasActedLast(WaitingNotice notice, List<TicketEvent> history) {
        for (int i = history.size() - 1; i > 0; i--) {
            TicketEvent event = history.get(i);
            if (!state(event.ticket()).equals(state(history.get(i - 1).ticket()))) {
                StaffId colleague = colleagueOf(notice);
                return colleague != null
                        ? colleague.equals(event.actor().staff())
                        : event.actor().kind() == Actor.Kind.RESIDENT
                                && !event.ticket().status().isOpen()
                                && event.ticket().resident().equals(notice.recipient());
            }
        }
        return false;
    }

    private static List<Object> state(Ticket ticket) {
        return Arrays.asList(
                ticket.status(),
                ticket.assignee(),
                ticket.dueAt(),
                ticket.placeText(),
                ticket.appointment(),
                ticket.proposal());
    }

    private Mono<Boolean> isConcerned(WaitingNotice dropped, NoticeValidity validity) {
        Ticket now = validity.now();
        return validity.reader() == null
                ? tickets.reportersOf(now).hasElement(dropped.recipient())
                : Mono.just((validity.isReaders(now) && now.status().isOpen()) || RELEASES.contains(dropped.name()));
    }

    private OutgoingMessage presentState(WaitingNotice dropped, Ticket seen, String assignee) {
        NotificationTexts texts = dialogs.notices();
        StaffId colleague = colleagueOf(dropped);
        Map<String, String> facts = formatterFor(dropped).notificationVariables(seen);
        facts.put("ticket.status", statusFor(dropped, seen));
        facts.put("note", formatterFor(dropped).statusWithDeadline(seen, texts));
        facts.put("text", visitAfter(dropped, seen));
        facts.put("time", formatter.timestamp(clock.instant()));
        facts.put("staff.name", assignee);
        facts.put(VERSION, String.valueOf(seen.version()));
        if (colleague == null && seen.resident().equals(dropped.recipient())) {
            links.pageOf(seen).ifPresent(page -> facts.put("page", page));
        }
        String name = colleague == null ? PRESENT_STATE : AppointmentNotifications.WORK + PRESENT_STATE;
        boolean released = colleague != null
                && !(colleague.equals(seen.assignee()) && seen.status().isOpen());
        OutgoingMessage message = new OutgoingMessage(
                dropped.recipient(),
                OutgoingMessage.Author.SYSTEM,
                null,
                texts.renderFilledLines(released ? "work-no-longer-yours" : name, facts),
                new OutgoingMessage.Options(
                        name, facts, Map.of(), null, seen.id().value(), null, null, false, false),
                Duration.ZERO,
                released ? Priority.NORMAL : Priority.LOW);
        return colleague == null ? message : message.toStaff(colleague);
    }

    /** The reader may still count on a visit that the dropped notice has moved or called off. */
    private String visitAfter(WaitingNotice dropped, Ticket seen) {
        if (seen.comingVisit(clock.instant()).isPresent()) {
            return formatter.visit(seen, dialogs.notices());
        }
        Claim claim = Claim.of(dropped.name());
        boolean aboutVisit = claim == Claim.VISIT
                || claim == Claim.NO_VISIT
                || (claim == Claim.ALL && !dropped.fact("text").isEmpty());
        return aboutVisit ? dialogs.notices().render("present-state-no-visit", Map.of()) : "";
    }

    @Override
    public Mono<Long> startOfAlarm(long ticketId) {
        return tickets.find(new TicketId(ticketId))
                .flatMapMany(tickets::history)
                .sort(Comparator.comparingLong(TicketEvent::id).reversed())
                .takeWhile(event ->
                        event.ticket().urgent() && event.ticket().status().isOpen())
                .map(TicketEvent::id)
                .reduce(Math::min);
    }

    @Override
    public Mono<Boolean> awaitsResult(ResidentId resident) {
        return tickets.reportedOrFollowedBy(resident, LATEST_TICKETS)
                .any(ticket -> ticket.status().isOpen());
    }

    /** Returns the events from the one after which the notice was written; empty if the ticket is gone. */
    private Mono<List<TicketEvent>> historySince(WaitingNotice notice) {
        return Mono.justOrEmpty(notice.ticketId())
                .flatMap(id -> tickets.find(new TicketId(id)))
                .flatMap(ticket -> tickets.history(ticket).collectList())
                .filter(all -> !all.isEmpty())
                .map(all -> all.subList(
                        (int) all.stream()
                                .skip(1)
                                .takeWhile(event -> isKnownTo(notice, event))
                                .count(),
                        all.size()));
    }

    private static boolean isKnownTo(WaitingNotice notice, TicketEvent event) {
        Long announced = notice.eventId();
        if (announced != null) {
            return event.id() <= announced;
        }
        return notice.fact(VERSION).isEmpty()
                ? !event.at().isAfter(notice.writtenAt())
                : event.version() <= Integer.parseInt(notice.fact(VERSION));
    }

    private NoticeValidity validity(WaitingNotice notice, List<TicketEvent> history) {
        return new NoticeValidity(
                history.get(0).ticket(),
                history.get(history.size() - 1).ticket(),
                colleagueOf(notice),
                notice.writtenAt(),
                clock.instant());
    }

    private Mono<Ticket> asSeenBy(WaitingNotice notice, Ticket ticket) {
        StaffId colleague = colleagueOf(notice);
        if (colleague != null) {
            return staff.find(colleague).flatMap(member -> viewers.asSeenBy(member, ticket));
        }
        return places.directory().map(directory -> ticket.asSeenBy(notice.recipient(), directory));
    }

    private TicketFormatter formatterFor(WaitingNotice notice) {
        return colleagueOf(notice) == null ? formatter.forResidents() : formatter;
    }

    private String statusFor(WaitingNotice notice, Ticket ticket) {
        return colleagueOf(notice) == null
                ? TicketFormatter.status(ticket, dialogs.notices())
                : TicketFormatter.plainStatus(ticket, dialogs.notices());
    }

    private static @Nullable StaffId colleagueOf(WaitingNotice notice) {
        String id = notice.fact(StaffMessages.RECIPIENT);
        return id.isEmpty() ? null : new StaffId(Long.parseLong(id));
    }
}
