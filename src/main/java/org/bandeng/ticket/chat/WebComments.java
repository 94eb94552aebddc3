package org.bandeng.ticket.chat;

import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.nlu.privacy.ParkingReader;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Stores residents' comments from web pages in the same transcript as their chat messages. */
@Service
@RequiredArgsConstructor
public class WebComments {

    /** The maximum comment length in characters. */
    public static final int MAX_LENGTH = 500;

    private final ResidentRepository residents;
    private final Attachments attachments;
    private final TicketRepository tickets;
    private final TicketCorrections corrections;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;

    /** Strips the text and cuts it to {@link #MAX_LENGTH}. Returns an empty string for null. */
    public static String normalize(@Nullable String words) {
        String clean = words == null ? "" : words.strip();
        return Excerpt.start(clean, MAX_LENGTH);
    }

    /**
     * Adds text, a picture or both to a ticket.
     *
     * @param text may be empty
     * @param picture the internal media id, or null
     */
    public Mono<Void> add(ResidentId resident, TicketId ticket, String text, @Nullable Long picture) {
        Mono<Void> words = text.isBlank()
                ? Mono.empty()
                : attachments.addFromPage(resident, ticket.value(), "text", text.strip(), null);
        Mono<Void> image = picture == null
                ? Mono.empty()
                : attachments.addFromPage(resident, ticket.value(), "image", "", picture);
        return transaction
                .transactional(residents
                        .lock(resident)
                        .then(words)
                        .then(image)
                        .then(tickets.find(ticket))
                        // Nobody looks at an ended ticket, so the resident waits for a person instead.
                        .delayUntil(found -> found.status().isOpen() ? Mono.empty() : residents.handOver(resident))
                        .filter(found -> found.allows(TicketAction.ADD))
                        .flatMap(found -> corrections.noteParking(
                                found.number(),
                                ParkingReader.read(CorrectionParser.withoutNegatedPart(text), found.words()),
                                ParkingReader.namesFurther(text),
                                text.strip())))
                .then(Mono.<Void>empty())
                .then(Mono.defer(() -> live.publish(resident)));
    }
}
