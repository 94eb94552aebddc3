package org.bandeng.inbox;

import java.util.Map;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.live.ChangeFeed;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.text.Markup;
import org.bandeng.ticket.mention.MentionException;
import org.bandeng.ticket.mention.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** What a person of the staff does in a conversation. */
@Service
public class StaffReplies {

    /** Characters; with the name before it still one message of WeChat's 2048 bytes. */
    public static final int MAX_LENGTH = 600;

    private final ResidentRepository residents;
    private final Outbox outbox;
    private final ChangeFeed live;
    private final PublishedDialogs dialogs;
    private final TransactionalOperator transaction;

    StaffReplies(
            ResidentRepository residents,
            Outbox outbox,
            ChangeFeed live,
            PublishedDialogs dialogs,
            TransactionalOperator transaction) {
        this.residents = residents;
        this.outbox = outbox;
        this.live = live;
        this.dialogs = dialogs;
        this.transaction = transaction;
    }

    /**
     * Writes to a resident; from then on the person answers and not the bot. Fails with a {@link MentionException} if the text calls
     * a colleague.
     *
     * @param name of the person, as the resident sees it
     * @param text 1 to {@link #MAX_LENGTH} characters
     * @param ticketId the ticket that it is about; null: none
     * @param important whether somebody must ring the bell if it cannot be delivered
     */
    public Mono<Void> write(
            ResidentId resident, StaffId staff, String name, String text, @Nullable Long ticketId, boolean important) {
        if (text.isBlank() || text.length() > MAX_LENGTH) {
            return Mono.error(new IllegalArgumentException("A reply has 1 to " + MAX_LENGTH + " characters"));
        }
        if (Mentions.isIn(text)) {
            return Mono.error(new MentionException());
        }
        Map<String, String> facts =
                Map.of("staff.name", name, "text", Markup.removed(text).strip());
        OutgoingMessage.Options options =
                new OutgoingMessage.Options("reply", facts, Map.of(), null, ticketId, null, null, important, false);
        String said = dialogs.notices().say("reply", facts);
        return told(
                resident,
                residents
                        .handOver(resident)
                        .then(outbox.put(OutgoingMessage.fromStaff(resident, staff, said, options)))
                        .then());
    }

    /**
     * Shows a resident a picture. It answers no question, so the conversation stays with whoever has it.
     *
     * @param picture our id of it
     */
    public Mono<Void> show(ResidentId resident, StaffId staff, long picture, @Nullable Long ticketId) {
        OutgoingMessage.Options options =
                new OutgoingMessage.Options("reply", Map.of(), Map.of(), picture, ticketId, null, null, false, false);
        return told(
                resident,
                outbox.put(OutgoingMessage.fromStaff(resident, staff, "", options))
                        .then());
    }

    /** Lets the bot answer again, and says so to the resident if a person did until now. */
    public Mono<Void> handBack(ResidentId resident) {
        return told(
                resident,
                residents
                        .handBack(resident)
                        .filter(wasWithStaff -> wasWithStaff)
                        .flatMap(back -> outbox.put(OutgoingMessage.ofSystem(
                                resident, "hand-back", dialogs.notices().say("hand-back", Map.of()))))
                        .then());
    }

    /** Sends a message again that did not arrive, or may not have. */
    public Mono<Void> sendAgain(Resident resident, long messageId) {
        return told(resident.id(), outbox.sendAgain(resident.id(), messageId));
    }

    private Mono<Void> told(ResidentId resident, Mono<Void> work) {
        return transaction
                .transactional(residents
                        .find(resident)
                        .filter(known -> !known.isErased())
                        .flatMap(known -> work))
                .then(Mono.defer(() -> live.changed(resident)));
    }
}
