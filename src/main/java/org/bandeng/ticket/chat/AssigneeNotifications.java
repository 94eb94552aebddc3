package org.bandeng.ticket.chat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.Transcript;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Notifies assignees in WeChat when a ticket is assigned to them, needs attention or is taken away. */
@Component
@RequiredArgsConstructor
class AssigneeNotifications implements TicketListener {

    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final Transcript transcript;
    private final TicketFormatter formatter;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        Mono<Void> holder = event.action() == TicketAction.ACCEPT
                ? sendLatestPhoto(ticket.assignee(), ticket, event)
                : notifyStaff(ticket.assignee(), assigneeNotificationKey(ticket, event), ticket, event);
        return holder.then(tickets.assigneeBefore(ticket)
                        .filter(before -> !before.equals(ticket.assignee()))
                        .flatMap(before -> notifyStaff(before, "work-taken", ticket, event)))
                .then(Mono.defer(
                        () -> needsDispatcher(ticket, event) ? notifyDispatchers(ticket, event) : Mono.empty()));
    }

    /** Returns whether the ticket is unassigned and cannot wait until somebody checks the inbox. */
    private static boolean needsDispatcher(Ticket ticket, TicketEvent event) {
        if (ticket.assignee() != null) {
            return false;
        }
        return switch (event.action()) {
            case OPEN -> event.cause() == ChangeReason.NO_RULE;
            case ESCALATE, OVERDUE, REOPEN, RESTORE -> true;
            case DISPATCH, DECLINE, RELOCATE, RECATEGORIZE ->
                ticket.urgent() && ticket.status() == TicketStatus.DISPATCHED;
            default -> false;
        };
    }

    private Mono<Void> notifyDispatchers(Ticket ticket, TicketEvent event) {
        return staff.findOfficeStaffWithWeChat()
                .concatMap(member -> notifyStaff(member.id(), "work-unassigned", ticket, event))
                .then();
    }

    private static String assigneeNotificationKey(Ticket ticket, TicketEvent event) {
        boolean closed = ticket.status() == TicketStatus.RESOLVED || ticket.status() == TicketStatus.CLOSED;
        return switch (event.action()) {
            case DISPATCH, DECLINE, ESCALATE, REOPEN, RESTORE, RELOCATE, RECATEGORIZE ->
                ticket.status() == TicketStatus.DISPATCHED ? "work-offered" : "";
            case REMIND -> closed ? "" : "work-reminder";
            case OVERDUE -> "work-overdue";
            case URGE -> "work-urged";
            case ADD -> closed ? "" : "work-added";
            case RESUME -> event.actor().kind() == Actor.Kind.SYSTEM ? "work-resumed" : "";
            case WITHDRAW, MERGE -> "work-withdrawn";
            default -> "";
        };
    }

    private Mono<Void> notifyStaff(@Nullable StaffId who, String notice, Ticket ticket, TicketEvent event) {
        boolean own = who == null
                || notice.isEmpty()
                || Objects.equals(who, event.actor().staff());
        return own
                ? Mono.empty()
                : Mono.justOrEmpty(who)
                        .flatMap(staff::find)
                        .flatMap(member -> Mono.justOrEmpty(member.weChat()))
                        .flatMap(resident -> outbox.put(message(resident, notice, ticket, event)))
                        .then(Mono.defer(() ->
                                notice.equals("work-offered") ? sendLatestPhoto(who, ticket, event) : Mono.empty()));
    }

    /** Sends the latest resident photo that the assignee has not seen. Sends only one, because WeChat's message quota is small. */
    private Mono<Void> sendLatestPhoto(@Nullable StaffId who, Ticket ticket, TicketEvent event) {
        return Mono.justOrEmpty(who)
                .flatMap(staff::find)
                .flatMap(member -> Mono.justOrEmpty(member.weChat()))
                .flatMap(resident -> transcript
                        .latestUnseenPicture(resident, ticket.id().value())
                        .flatMap(picture -> outbox.put(OutgoingMessage.pictureOfEvent(
                                        resident,
                                        "work-picture",
                                        picture,
                                        ticket.id().value(),
                                        event.id())
                                .keepingReserve())))
                .then();
    }

    private OutgoingMessage message(ResidentId resident, String notice, Ticket ticket, TicketEvent event) {
        Map<String, String> facts = formatter.notificationVariables(ticket);
        facts.put("ticket.status", TicketFormatter.status(ticket, dialogs.notices()));
        facts.put("summary", ticket.summary());
        facts.put("time", formatter.timestamp(event.at()));
        facts.put("note", event.action() == TicketAction.OPEN ? "" : event.note());
        OutgoingMessage message = OutgoingMessage.ofEvent(
                resident,
                notice,
                facts,
                dialogs.notices().render(notice, facts),
                choices(notice, ticket),
                ticket.id().value(),
                event.id(),
                false);
        boolean alarm = ticket.urgent() && (notice.equals("work-offered") || notice.equals("work-unassigned"));
        return alarm ? message : message.keepingReserve();
    }

    private static Map<String, String> choices(String notice, Ticket ticket) {
        List<String> actions =
                switch (notice) {
                    case "work-unassigned" -> List.of("accept 接单", "hand-over 转给别人");
                    case "work-offered" -> List.of("accept 接单", "decline 退回", "hand-over 转给别人");
                    case "work-reminder", "work-overdue", "work-urged", "work-resumed" ->
                        ticket.status() == TicketStatus.DISPATCHED
                                ? List.of("accept 接单", "decline 退回")
                                : List.of("resolve 办好了", "explain 办不了", "hand-over 转给别人");
                    default -> List.of();
                };
        Map<String, String> choices = new LinkedHashMap<>();
        actions.forEach(command -> {
            String[] parts = command.split(" ", 2);
            choices.put("work:%s:%s".formatted(parts[0], ticket.number()), parts[1]);
        });
        return choices;
    }
}
