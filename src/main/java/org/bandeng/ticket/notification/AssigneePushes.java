package org.bandeng.ticket.notification;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.staff.MaskedNumbers;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.TicketFormatter;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes a push about a ticket for one colleague. It contains only what {@link TicketVisibility} lets them see. */
@Component
@RequiredArgsConstructor
class AssigneePushes {

    static final String OFFERED = "work-offered";
    static final String UNASSIGNED = "work-unassigned";
    static final String ALERTED = "work-alerted";
    static final String ADDED = "work-added";
    static final String PASSED_ON = "work-passed-on";
    static final String TAKEN = "work-taken";
    static final String WITHDRAWN = "work-withdrawn";
    static final String MERGED = "work-merged";
    static final String DETAILS = "work-details";
    static final String TODAY = "work-today";
    static final String NO_DANGER = "work-no-danger";

    /** The pushes after which somebody goes to the place or calls. */
    private static final Set<String> WITH_NUMBER = Set.of(OFFERED, UNASSIGNED, ALERTED, DETAILS);

    /** The pushes that cannot wait while an emergency or a matter for today is open. */
    private static final Set<String> ALARMS =
            Set.of(OFFERED, UNASSIGNED, ALERTED, DETAILS, TODAY, NO_DANGER, ADDED, "work-urged", "work-relocated");

    /** The pushes whose template says that a matter is for today. */
    private static final Set<String> CALLS_TO_WORK =
            Set.of(OFFERED, UNASSIGNED, "work-reminder", "work-overdue", "work-urged", "work-resumed");

    /** What follows the labels of these wordings reads as somebody's new words, so the ticket's gist must not stand there. */
    private static final Set<String> QUOTING = Set.of(ADDED, "work-rating-comment");

    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final TicketViewers viewers;
    private final AlarmFacts alarmFacts;
    private final PhoneContacts contacts;
    private final StaffRepository staff;
    private final TicketFormatter formatter;
    private final TicketGists gists;

    /** Sends a notice to a colleague who gets pushes and may hear of the ticket. */
    Mono<Void> send(StaffMember member, String notice, Ticket ticket, TicketEvent event) {
        return send(member, notice, ticket, event, "", "");
    }

    /** Sends words about an event's ticket as {@link #ADDED}, by which an office has chosen the template, but with another text. */
    Mono<Void> sendAddition(StaffMember member, String wording, TicketEvent event, String words) {
        return sendAddition(member, wording, event, words, "");
    }

    /** Likewise for the words of a duplicate. An erasure finds the push by that ticket's number. */
    Mono<Void> sendAddition(StaffMember member, String wording, TicketEvent event, String words, String duplicate) {
        TicketEvent worded = new TicketEvent(
                event.id(), event.action(), event.actor(), event.ticket(), event.cause(), words, event.isPrivate());
        return send(member, ADDED, event.ticket(), worded, wording, duplicate);
    }

    private Mono<Void> send(
            StaffMember member, String notice, Ticket ticket, TicketEvent event, String wording, String duplicate) {
        Mono<Ticket> seen = viewers.asSeenBy(member, ticket)
                .switchIfEmpty(
                        (notice.equals(UNASSIGNED) && ticket.urgent()) || notice.equals(NO_DANGER)
                                ? viewers.outlineForAlert(ticket)
                                : Mono.empty());
        return send(member, notice, seen, ticket, event, wording, duplicate);
    }

    /** Sends word to somebody who must hear of a ticket, as of an emergency whose estate is in doubt. Whoever may not see it gets its outline. */
    Mono<Void> sendAtLeastOutline(StaffMember member, String notice, String wording, TicketEvent event) {
        Ticket alarm = event.ticket();
        return send(
                member,
                notice,
                viewers.asSeenBy(member, alarm).switchIfEmpty(viewers.outlineForAlert(alarm)),
                alarm,
                event,
                wording,
                "");
    }

    private Mono<Void> send(
            StaffMember member,
            String notice,
            Mono<Ticket> seen,
            Ticket ticket,
            TicketEvent event,
            String wording,
            String duplicate) {
        return Mono.justOrEmpty(member.recipient())
                .flatMap(resident -> viewers.visibilityOf(member)
                        .flatMap(visibility -> seen.map(
                                shown -> new Push(resident, visibility, notice, wording, duplicate, shown, event))))
                .flatMap(push -> Flux.concat(contactFacts(push), alarmFacts.of(ticket, push.ticket, push.visibility))
                        .<Map<String, String>>collect(HashMap::new, Map::putAll)
                        .flatMap(more -> nameIn(push).map(name -> message(push, more, name))))
                .flatMap(message -> outbox.put(message.toStaff(member.id())))
                .then();
    }

    /** A push whose ticket is already masked for its recipient. Its wording is empty unless the caller has chosen one. */
    private record Push(
            ResidentId recipient,
            TicketVisibility visibility,
            String notice,
            String wording,
            String duplicate,
            Ticket ticket,
            TicketEvent event) {}

    private Mono<Map<String, String>> contactFacts(Push push) {
        ResidentId reporter = push.ticket.resident();
        return Mono.just(reporter)
                .filter(any -> WITH_NUMBER.contains(push.notice) && push.visibility.mayCall(push.ticket))
                .flatMap(contacts::contact)
                .filter(contact -> !contact.phone().isEmpty())
                .map(contact -> MaskedNumbers.factsOf(reporter, contact))
                .defaultIfEmpty(Map.of());
    }

    /** Returns the name of the colleague that a push is about: the one who has the ticket, or the one who acted. */
    private Mono<String> nameIn(Push push) {
        StaffId named = switch (push.notice) {
            case ALERTED, TAKEN -> push.ticket.assignee();
            case "work-resolved", "work-postponed" -> push.event.actor().staff();
            default -> null;
        };
        return Mono.justOrEmpty(named)
                .flatMap(staff::find)
                .map(StaffMember::name)
                .defaultIfEmpty(push.ticket.office());
    }

    private OutgoingMessage message(Push push, Map<String, String> more, String name) {
        Ticket ticket = push.ticket;
        Map<String, String> facts = formatter.notificationVariables(ticket);
        facts.putAll(more);
        (QUOTING.contains(wording(push)) ? gists.ofAddition(ticket, note(push)) : gists.forTemplate(ticket))
                .ifPresent(gist -> facts.put(NoticeTemplates.GIST, gist));
        facts.put("staff.name", name);
        if (push.notice.equals(MERGED)) {
            // The note of a merge is an arrow and the number of the ticket that stays.
            facts.put("number", push.event.note().replace("→ ", ""));
        }
        if (!push.duplicate.isEmpty()) {
            facts.put("number", push.duplicate);
        }
        facts.put("text", formatter.visit(ticket, dialogs.notices()));
        facts.put("ticket.status", TicketFormatter.plainStatus(ticket, dialogs.notices()));
        facts.put("summary", ticket.shortSummary());
        facts.put("time", formatter.timestamp(push.event.at()));
        facts.put("note", note(push));
        facts.put(NoticeTemplates.WORDING, wording(push));
        if (ticket.isForToday() && CALLS_TO_WORK.contains(push.notice)) {
            facts.put(NoticeTemplates.LABEL_PREFIX, dialogs.notices().render("work-today-label", facts));
        }
        OutgoingMessage message = OutgoingMessage.ofEvent(
                push.recipient,
                push.notice,
                facts,
                text(push, facts),
                choices(push),
                ticket.id().value(),
                push.event.version(),
                false);
        if (ticket.urgent() && push.notice.equals(PASSED_ON)) {
            // It takes the place of an offer that could not be sent, so it may be the first word of the alarm.
            return message.urgent();
        }
        if (!ticket.countsElapsedTime()
                || !ticket.status().isOpen()
                || !ALARMS.contains(push.notice)
                || push.event.cause() == ChangeReason.PLACE_RENAMED) {
            return message.keepingReserve();
        }
        return ticket.urgent() ? message.urgent() : message;
    }

    /** Somebody who has lost the ticket still reads what was said of their work, without names and numbers. */
    private static String note(Push push) {
        ChangeReason cause = push.event.cause();
        if ((cause == ChangeReason.RATED || cause == ChangeReason.NOT_FIXED)
                && !push.visibility.covers(push.ticket)
                && !push.ticket.aboutCompany()) {
            return PersonalData.mask(push.event.note());
        }
        return showsNote(push) ? push.visibility.mask(push.ticket, push.event.note()) : "";
    }

    /**
     * The note of an opening is the summary, and that of a priority that staff have set is its code. A resident's words about the
     * priority are not for those who were alerted from outside the scope.
     */
    private static boolean showsNote(Push push) {
        return push.event.action() == TicketAction.PRIORITIZE
                ? push.event.actor().staff() == null && push.visibility.covers(push.ticket)
                : push.event.action() != TicketAction.OPEN;
    }

    /** The number is a notice of its own, so that it also follows a text that an office has edited. */
    private String text(Push push, Map<String, String> facts) {
        NotificationTexts texts = dialogs.notices();
        boolean offersToday =
                push.ticket.isForToday() && (push.notice.equals(OFFERED) || push.notice.equals(UNASSIGNED));
        String text = (offersToday || push.ticket.urgent() ? facts.getOrDefault(NoticeTemplates.LABEL_PREFIX, "") : "")
                + texts.renderFilledLines(wording(push), facts)
                + reason(push, facts, texts)
                + parking(push, texts)
                + (asksForOwner(push) ? "\n" + texts.render("work-car-hint", facts) : "");
        if (facts.containsKey("phone")) {
            return text + "\n" + texts.render("work-contact", facts).strip();
        }
        return push.notice.equals(UNASSIGNED) && !push.visibility.covers(push.ticket)
                ? text + "\n" + texts.render("work-outside", facts)
                : text;
    }

    private static boolean asksForOwner(Push push) {
        return push.notice.equals(OFFERED) && !push.ticket.parking().plate().isEmpty();
    }

    /** Says why a ticket comes or goes, if residents are the cause. */
    private static String reason(Push push, Map<String, String> facts, NotificationTexts texts) {
        ChangeReason cause = push.event.cause();
        boolean explains =
                cause == ChangeReason.LOW_MARK || cause == ChangeReason.NOT_FIXED || cause == ChangeReason.CARRIED_ON;
        return explains && !push.notice.equals(DETAILS)
                ? "\n"
                        + texts.renderFilledLines(
                                "work-because-" + Objects.requireNonNull(cause).code(), facts)
                : "";
    }

    /** Whoever is sent to the place, or hears more about it, reads what to look for. */
    private static String parking(Push push, NotificationTexts texts) {
        ParkingDetails details = push.ticket.parking();
        return details.isEmpty() || !ALARMS.contains(push.notice)
                ? ""
                : "\n" + details.describe((name, value) -> texts.render(name, Map.of("text", value)));
    }

    private static String wording(Push push) {
        if (!push.wording.isEmpty()) {
            return push.wording;
        }
        if (push.event.cause() == ChangeReason.UNFOLLOWED) {
            return "work-unfollowed";
        }
        if (push.notice.equals("work-relocated") && push.event.cause() == ChangeReason.PLACE_RENAMED) {
            return "work-place-renamed";
        }
        return push.ticket.urgent() && (push.notice.equals(PASSED_ON) || push.notice.equals(TAKEN))
                ? push.notice + "-urgent"
                : push.notice;
    }

    private Map<String, String> choices(Push push) {
        Map<String, String> choices = new LinkedHashMap<>();
        for (String action : actions(push)) {
            choices.put(
                    "work:" + action + ":" + push.ticket.number(),
                    dialogs.notices().render("caption-" + action, Map.of()));
        }
        return choices;
    }

    private static List<String> actions(Push push) {
        if (!push.visibility.mayWorkOn(push.ticket)) {
            return push.notice.equals(UNASSIGNED) && push.visibility.role().isAtLeast(StaffMember.Role.HANDLER)
                    ? List.of("accept")
                    : List.of();
        }
        if (push.event.cause() == ChangeReason.REPORTED_DONE) {
            return List.of("resolve");
        }
        return switch (push.notice) {
            case UNASSIGNED, ALERTED -> List.of("accept", "hand-over");
            case OFFERED -> List.of("accept", "decline", "hand-over");
            case "work-relocated" -> push.ticket.allows(TicketAction.ACCEPT) ? List.of("accept", "decline") : List.of();
            case TODAY, NO_DANGER, "work-reminder", "work-overdue", "work-urged", "work-resumed" ->
                push.ticket.status() == TicketStatus.DISPATCHED
                        ? List.of("accept", "decline")
                        : List.of("resolve", "explain", "hand-over");
            default -> List.of();
        };
    }
}
