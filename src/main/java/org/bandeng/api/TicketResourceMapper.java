package org.bandeng.api;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.survey.Ratings;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Converts tickets for other systems. */
@Component
@RequiredArgsConstructor
public class TicketResourceMapper {

    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final ExternalNumberRepository externalNumbers;
    private final SurveyService surveys;
    private final TicketGists gists;
    private final PriceRepository prices;
    private final PublishedDialogs dialogs;

    /** Converts what the masks leave of a ticket and of its price. */
    public Mono<TicketResource> map(
            Ticket ticket, UnaryOperator<Ticket> mask, BiFunction<Ticket, Price, Price> priceMask) {
        return map(List.of(ticket), mask, priceMask).single();
    }

    public Flux<TicketResource> map(
            List<Ticket> page, UnaryOperator<Ticket> mask, BiFunction<Ticket, Price, Price> priceMask) {
        Confidentiality confidentiality = Confidentiality.of(dialogs.scripts());
        List<TicketId> ids = page.stream().map(Ticket::id).toList();
        return staff.names()
                .flatMapMany(names -> externalNumbers
                        .of(ids)
                        .flatMapMany(numbers -> surveys.ratingsOf(page)
                                .flatMapMany(ratings -> tickets.discardedAmong(page)
                                        .flatMapMany(discarded -> prices.of(ids)
                                                .flatMapMany(priced -> Flux.fromIterable(page)
                                                        .concatMap(ticket -> mergedInto(ticket)
                                                                .map(target -> resource(
                                                                        mask.apply(ticket),
                                                                        confidentiality.covers(ticket),
                                                                        names,
                                                                        numbers.getOrDefault(ticket.id(), List.of()),
                                                                        target.orElse(null),
                                                                        ratings.get(ticket.id()),
                                                                        discarded.contains(ticket.id()),
                                                                        priceMask.apply(
                                                                                ticket,
                                                                                priced.getOrDefault(
                                                                                        ticket.id(),
                                                                                        Price.NONE))))))))));
    }

    private Mono<Optional<String>> mergedInto(Ticket ticket) {
        return Mono.justOrEmpty(ticket.mergedInto())
                .flatMap(tickets::find)
                .map(target -> target.number().toString())
                .singleOptional();
    }

    private TicketResource resource(
            Ticket ticket,
            boolean confidential,
            Map<StaffId, String> names,
            Collection<ExternalNumber> numbers,
            @Nullable String mergedInto,
            @Nullable Ratings ratings,
            boolean discarded,
            Price price) {
        return new TicketResource(
                ticket.number().toString(),
                ticket.version(),
                ticket.status().code(),
                ticket.outcome() == null ? null : ticket.outcome().code(),
                ticket.category(),
                ticket.title(),
                ticket.summary(),
                ticket.place() == null ? null : ticket.place().value(),
                ticket.placeText(),
                ticket.parking().plate(),
                ticket.parking().bay(),
                ticket.parking().charger(),
                ticket.urgent(),
                confidential,
                ticket.labels().priority().code(),
                ticket.labels().tags(),
                ticket.level().code(),
                ticket.office(),
                TicketResource.Person.of(ticket.assignee(), names),
                mergedInto,
                List.copyOf(numbers),
                null,
                ticket.openedAt(),
                ticket.updatedAt(),
                ticket.dueAt(),
                ticket.assignment().resolveBy(),
                ratings == null ? List.of() : ratings.scores(),
                Stream.ofNullable(ratings)
                        .flatMap(each -> each.all().stream())
                        .map(each -> new TicketResource.Rating(
                                each.score(), TicketResource.Person.of(each.resolver(), names)))
                        .toList(),
                gists.of(ticket),
                discarded,
                TicketResource.Quote.of(price),
                TicketResource.Payment.of(price));
    }
}
