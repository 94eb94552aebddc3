package org.bandeng.inbox;

import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.ValidationException;
import org.bandeng.media.MediaService;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.ticket.staff.ComplaintMarks;
import org.bandeng.ticket.staff.MentionException;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Sends staff replies to residents and hands conversations back to the bot. */
@Service
@RequiredArgsConstructor
public class StaffReplyService {

    /** In characters. With the sender's name in front, a reply still fits WeChat's limit of 2048 bytes per message. */
    public static final int MAX_LENGTH = 600;

    private final ResidentRepository residents;
    private final Outbox outbox;
    private final Transcript transcript;
    private final NotificationService notifications;
    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final TicketLinks links;
    private final PlaceRepository places;
    private final Clock clock;
    private final ComplaintMarks complaints;
    private final MediaService media;
    private final Attachments attachments;
    private final ChangeFeed live;
    private final PublishedDialogs dialogs;
    private final TransactionalOperator transaction;

    /**
     * Sends a text to a resident and hands the conversation from the bot to staff. Fails with a {@link MentionException} if the
     * text mentions a colleague.
     *
     * @param name the sender's name as the resident sees it
     * @param text 1 to {@link #MAX_LENGTH} characters
     * @param ticketId the related ticket, or null
     * @param important whether a failed delivery requires a home visit
     */
    public Mono<Void> sendText(
            ResidentId resident, StaffId staff, String name, String text, @Nullable Long ticketId, boolean important) {
        if (text.isBlank() || text.length() > MAX_LENGTH) {
            return Mono.error(new IllegalArgumentException("A reply has 1 to " + MAX_LENGTH + " characters"));
        }
        if (Mentions.containsMention(text)) {
            return Mono.error(new MentionException());
        }
        Map<String, String> facts =
                Map.of("staff.name", name, "text", Markup.strip(text).strip());
        String said = dialogs.notices().render("reply", facts);
        return runAndRefresh(
                resident,
                residents
                        .handOver(resident)
                        .then(complaints.clearAfterReply(resident, ticketId))
                        .then(withTicket(facts, resident, ticketId))
                        .map(all -> new OutgoingMessage.Options(
                                "reply", all, Map.of(), null, ticketId, null, null, important, false))
                        .flatMap(options -> outbox.put(OutgoingMessage.fromStaff(resident, staff, said, options))));
    }

    /** Adds what a template needs, so that the reply also reaches a resident who has not written for 48 hours. */
    private Mono<Map<String, String>> withTicket(
            Map<String, String> own, ResidentId resident, @Nullable Long ticketId) {
        return Mono.justOrEmpty(ticketId)
                .flatMap(id -> tickets.find(new TicketId(id)))
                .zipWhen(ticket -> places.directory(), (ticket, directory) -> {
                    Map<String, String> facts =
                            formatter.forResidents().notificationVariables(ticket.asSeenBy(resident, directory));
                    facts.putAll(own);
                    facts.put("note", own.getOrDefault("text", ""));
                    facts.put("ticket.status", TicketFormatter.status(ticket, dialogs.notices()));
                    facts.put("time", formatter.timestamp(clock.instant()));
                    if (ticket.resident().equals(resident)) {
                        links.pageOf(ticket).ifPresent(page -> facts.put("page", page));
                    }
                    return facts;
                })
                .defaultIfEmpty(own);
    }

    /** Returns whether a reply about a ticket has an open route, which may be a template. */
    public Mono<Boolean> canReplyNow(ResidentId resident) {
        return notifications.canSendNow(resident, "reply");
    }

    /**
     * Sends a picture to a resident. A picture does not count as an answer, so the conversation is not handed over.
     *
     * @param picture a file that is no picture fails with {@link ValidationException}
     */
    public Mono<Void> sendPicture(ResidentId resident, StaffId staff, byte[] picture, @Nullable Long ticketId) {
        return residents.find(resident).flatMap(known -> {
            if (!known.isErased()) {
                return media.storePicture(resident, picture)
                        .map(id -> new OutgoingMessage.Options(
                                "reply", Map.of(), Map.of(), id, ticketId, null, null, false, false))
                        .map(options -> OutgoingMessage.fromStaff(resident, staff, "", options))
                        .flatMap(message ->
                                runAndRefresh(resident, outbox.put(message).then()));
            }
            // Nobody gets it, but the ticket may need a photo to be resolved.
            return ticketId == null
                    ? Mono.empty()
                    : media.storePicture(resident, picture)
                            .flatMap(id -> attachments.addWorkPhoto(resident, ticketId, staff, id));
        });
    }

    /** Hands the conversation back to the bot. The resident is told only if staff have written, because otherwise no talk ends. */
    public Mono<Void> handBack(ResidentId resident) {
        return runAndRefresh(
                resident,
                residents
                        .find(resident)
                        .filterWhen(found ->
                                found.withStaffSince() == null ? Mono.just(false) : residents.handBack(resident))
                        .filterWhen(found ->
                                transcript.staffWroteSince(resident, Objects.requireNonNull(found.withStaffSince())))
                        .flatMap(found -> outbox.put(OutgoingMessage.ofSystem(
                                resident,
                                "hand-back",
                                dialogs.notices()
                                        .render(found.writesEnglish() ? "english-hand-back" : "hand-back", Map.of()))))
                        .then());
    }

    /** Resends a message whose delivery failed or is unconfirmed. */
    public Mono<Void> sendAgain(Resident resident, long messageId) {
        return runAndRefresh(resident.id(), outbox.sendAgain(resident.id(), messageId));
    }

    private Mono<Void> runAndRefresh(ResidentId resident, Mono<Void> work) {
        return transaction
                .transactional(residents
                        .find(resident)
                        .filter(known -> !known.isErased())
                        .flatMap(known -> work))
                .then(Mono.defer(() -> live.publish(resident)));
    }
}
