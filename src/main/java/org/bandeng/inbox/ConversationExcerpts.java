package org.bandeng.inbox;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.TicketFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Selects what a language model may read of a conversation: no more than the user may, and nothing confidential. */
@Component
@RequiredArgsConstructor
class ConversationExcerpts {

    private static final int SEARCHED_LINES = 200;
    private static final int MAX_LINES = 40;
    private static final int LONGEST_LINE = 300;
    private static final int MAX_TICKETS = 3;

    /** The bot's replies and the notifications are left out, because they may tell of a mediation or hold a personal link. */
    private static final Set<String> AUTHORS = Set.of("resident", "staff");

    private static final Set<String> KINDS = Set.of("text", "voice");

    private final Transcript transcript;
    private final AccessService access;
    private final ResidentRepository residents;
    private final ConversationAccess conversations;
    private final ConfidentialMessages confidential;
    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final PublishedDialogs dialogs;
    private final DialogHistory history;
    private final PhoneContacts contacts;
    private final Clock clock;

    /** A message, not masked yet. */
    record Line(String author, String text) {}

    /** The latest messages, oldest first, the facts of the latest tickets, and the name that must be masked in them. */
    record Selection(
            List<Line> lines,
            List<Map<String, String>> tickets,
            String residentName,
            @Nullable PlaceId place) {}

    /** Fails with a {@link ValidationException} if nothing may be sent. */
    Mono<Selection> of(ResidentId resident, StaffUser user) {
        return confidential
                .hasWrittenInConfidence(resident)
                .concatWith(tickets.reportedBy(resident, MAX_LINES)
                        .map(Ticket::category)
                        .concatWith(history.scriptsRunBy(resident))
                        .map(this::isConfidential))
                .any(Boolean::booleanValue)
                .flatMap(secret -> secret
                        ? ValidationException.<TicketVisibility>error("assistant-confidential")
                        : access.visibilityOf(user))
                .flatMap(visibility -> lines(resident, visibility)
                        .flatMap(lines -> tickets.reportedBy(resident, MAX_TICKETS)
                                .filter(visibility::covers)
                                .collectList()
                                .flatMap(reported -> selection(resident, lines, reported))));
    }

    /** The conversation is about the place of the latest open ticket, or else the resident's home. */
    private Mono<Selection> selection(ResidentId resident, List<Line> lines, List<Ticket> reported) {
        Optional<PlaceId> ofTicket = reported.stream()
                .filter(ticket -> ticket.status().isOpen() && ticket.place() != null)
                .max(Comparator.comparing(Ticket::openedAt))
                .map(Ticket::place);
        return residents
                .find(resident)
                .zipWith(
                        contacts.nameOf(resident),
                        (found, name) -> new Selection(
                                lines,
                                reported.stream().map(this::facts).toList(),
                                name,
                                ofTicket.orElse(found.home())));
    }

    private boolean isConfidential(String name) {
        return dialogs.scripts()
                .named(name)
                .filter(script -> script.head().confidential())
                .isPresent();
    }

    private Mono<List<Line>> lines(ResidentId resident, TicketVisibility visibility) {
        // Only the dialog history tells that a message belongs to a confidential dialog which led to no ticket.
        Instant oldest = clock.instant().minus(DialogHistory.RETENTION);
        return conversations
                .partOf(resident, visibility)
                .flatMapMany(part -> transcript
                        .latestMessages(resident, false, SEARCHED_LINES)
                        .filter(line -> part.messages().test(line.id())))
                .filter(line -> AUTHORS.contains(line.author())
                        && KINDS.contains(line.kind())
                        && line.at().isAfter(oldest)
                        && !line.text().isBlank())
                .takeLast(MAX_LINES)
                .collectList()
                .zipWith(
                        transcript.typedByStaff(resident, SEARCHED_LINES),
                        (lines, typed) -> lines.stream()
                                .map(line -> new Line(
                                        line.author(), Markup.strip(typed.getOrDefault(line.id(), line.text()))))
                                .toList())
                .doOnNext(lines -> ValidationException.require(!lines.isEmpty(), "assistant-nothing", ""));
    }

    private Map<String, String> facts(Ticket ticket) {
        Map<String, String> facts = new TreeMap<>(Map.of(
                "number", ticket.number().toString(),
                "title", ticket.title(),
                "status", ticket.status().code(),
                "office", ticket.office(),
                "due", ticket.status().isOpen() ? formatter.due(ticket) : ""));
        facts.values().removeIf(String::isEmpty);
        return facts;
    }

    /** Shortens a masked text. Cut before masking, half a telephone number would not be recognised. */
    static String shortened(String masked) {
        return Excerpt.of(masked, LONGEST_LINE);
    }
}
