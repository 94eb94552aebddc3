package org.bandeng.inbox.ticket.web;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.routing.TradeChoice;
import org.bandeng.ticket.routing.TradeChoiceService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Offers 以后这类事都给他 on a ticket that staff have reassigned. */
@Component
@RequiredArgsConstructor
class TradeOffers {

    private final TradeChoiceService choices;
    private final CorrectionOptions options;

    /**
     * What the ticket's page shows.
     *
     * @param choice null if there is nothing to offer
     * @param change null if there is nothing to undo
     */
    record Offer(
            @Nullable TradeChoice choice, TradeChoiceService.@Nullable Change change, Map<String, String> scripts) {}

    /** Returns the offer; empty unless staff have chosen an assignee of the ticket. */
    Mono<Offer> offerFor(Ticket ticket, List<TicketEvent> history) {
        Set<StaffId> chosen = history.stream()
                .filter(event -> event.action() == TicketAction.DISPATCH
                        && event.actor().staff() != null
                        && event.cause() != ChangeReason.UNDONE)
                .flatMap(event -> Stream.ofNullable(event.ticket().assignee()))
                .collect(Collectors.toSet());
        return chosen.isEmpty()
                ? Mono.empty()
                : Mono.zip(
                        choices.choiceFor(ticket)
                                .filter(any -> chosen.contains(ticket.assignee()))
                                .singleOptional(),
                        choices.changeFrom(ticket).singleOptional(),
                        (choice, change) -> new Offer(choice.orElse(null), change.orElse(null), options.categories()));
    }
}
