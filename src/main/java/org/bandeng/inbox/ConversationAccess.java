package org.bandeng.inbox;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.history.Transcript.LinkedMessage;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds the part of a resident's conversation that a staff member may read. Without a scope it needs no query. */
@Component
@RequiredArgsConstructor
public class ConversationAccess {

    /** Five times what a page shows. Older messages stay hidden from staff with a scope. */
    private static final int MESSAGES = 1_000;

    private final Transcript transcript;
    private final TicketRepository tickets;

    /**
     * The readable part of a conversation.
     *
     * @param messages tests the id of a message
     * @param notes whether the notes about the resident are readable; such a note may be about any of their tickets
     */
    public record Part(LongPredicate messages, boolean notes) {}

    public Mono<Part> partOf(ResidentId resident, TicketVisibility visibility) {
        if (visibility.scope().isUnrestricted()) {
            return Mono.just(new Part(id -> true, true));
        }
        return transcript
                .linkedMessages(resident, MESSAGES)
                .collectList()
                .flatMap(messages -> ticketsOf(resident, messages).map(found -> {
                    ConversationVisibility rule = new ConversationVisibility(visibility, found);
                    Set<Long> visible = rule.visibleAmong(messages);
                    return new Part(
                            visible::contains,
                            !rule.hasHiddenTicket() && visibility.scope().firm() == null);
                }));
    }

    private Mono<List<Ticket>> ticketsOf(ResidentId resident, List<LinkedMessage> messages) {
        return tickets.concerning(
                        resident,
                        messages.stream()
                                .map(LinkedMessage::ticketId)
                                .filter(Objects::nonNull)
                                .map(TicketId::new)
                                .distinct()
                                .toList(),
                        messages.stream()
                                .flatMap(ConversationVisibility::numbersIn)
                                .distinct()
                                .toList())
                .collectList();
    }

    /** Returns whether a message of the resident's conversation is readable. */
    public Mono<Boolean> mayRead(ResidentId resident, long message, TicketVisibility visibility) {
        return partOf(resident, visibility).map(part -> part.messages.test(message));
    }
}
