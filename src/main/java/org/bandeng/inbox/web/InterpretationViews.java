package org.bandeng.inbox.web;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.correction.CommandSummary;
import org.bandeng.conversation.correction.CorrectionRepository;
import org.bandeng.conversation.correction.InterpretedMessage;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Prepares what the bot understood of the messages that a member of staff may read. */
@Component
@RequiredArgsConstructor
class InterpretationViews {

    private static final int TICKETS = 20;

    private final CorrectionRepository corrections;
    private final TicketRepository tickets;
    private final AccessService access;
    private final Clock clock;

    /**
     * The line below a message. It names no ticket that the reader may not see.
     *
     * @param corrected the latest correction, if there is one
     * @param openedTicket the number of the open ticket that a wrong reading led to; may be empty
     * @param splittable whether the words might be another matter, and have no ticket of their own yet
     */
    record View(
            List<CommandSummary> understood,
            List<CommandSummary> corrected,
            boolean unsure,
            boolean learned,
            boolean correctable,
            String openedTicket,
            boolean splittable,
            List<String> rules) {}

    /** Returns the views by message id. */
    Mono<Map<Long, View>> of(
            StaffUser user, TicketVisibility visibility, ResidentId resident, List<Transcript.Line> lines) {
        List<Long> ids = lines.stream()
                .filter(Transcript.Line::inbound)
                .map(Transcript.Line::id)
                .toList();
        return corrections.messages(resident, ids).collectList().flatMap(messages -> {
            Mono<Set<String>> hidden =
                    visibility.scope().isUnrestricted() ? Mono.just(Set.of()) : hiddenTickets(user, messages);
            Flux<Ticket> own = messages.stream()
                            .allMatch(message -> message.corrections().isEmpty() && !message.mayBeOtherMatter())
                    ? Flux.empty()
                    : tickets.reportedBy(resident, TICKETS);
            return hidden.zipWith(
                    own.filter(ticket -> ticket.status().isOpen() && visibility.covers(ticket))
                            .collectList(),
                    (numbers, open) -> messages.stream()
                            .collect(Collectors.toMap(
                                    InterpretedMessage::id, message -> view(user, message, numbers, open))));
        });
    }

    private Mono<Set<String>> hiddenTickets(StaffUser user, List<InterpretedMessage> messages) {
        return Flux.fromStream(messages.stream().flatMap(InterpretationViews::ticketsIn))
                .filter(number -> !number.isEmpty())
                .distinct()
                .filterWhen(number -> access.canSeeTicket(user, number).map(sees -> !sees))
                .collect(Collectors.toSet());
    }

    private static Stream<String> ticketsIn(InterpretedMessage message) {
        return Stream.concat(message.interpretation().commands().stream(), message.corrections().stream())
                .map(CommandSummary::ticket);
    }

    private View view(StaffUser user, InterpretedMessage message, Set<String> hidden, List<Ticket> open) {
        Predicate<CommandSummary> visible = command -> !hidden.contains(command.ticket());
        return new View(
                message.interpretation().commands().stream()
                        .filter(visible.and(command -> !command.isOtherMatter()))
                        .toList(),
                message.corrections().stream()
                        .skip(Math.max(0, message.corrections().size() - 1))
                        .filter(visible)
                        .toList(),
                message.interpretation().isUnsure(),
                message.learned(),
                user.isDispatcher() && message.isCorrectable(clock.instant()),
                open.stream()
                        .filter(ticket -> message.hasOpened(ticket.id().value(), ticket.words(), ticket.openedAt()))
                        .min(Comparator.comparing(Ticket::openedAt))
                        .map(ticket -> ticket.number().toString())
                        .orElse(""),
                message.mayBeOtherMatter()
                        && open.stream().noneMatch(ticket -> ticket.words().startsWith(message.text())),
                message.interpretation().rules());
    }
}
