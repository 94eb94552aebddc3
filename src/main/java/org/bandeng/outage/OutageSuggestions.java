package org.bandeng.outage;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.Utility;
import org.bandeng.interpreter.clause.UtilityReader;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.search.TicketQueries;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the buildings in which several residents have just reported the same outage, of which there is no notice. */
@Service
@RequiredArgsConstructor
public class OutageSuggestions {

    private static final int FEWEST_RESIDENTS = 3;

    /** Long enough for a clerk who comes back to the desk. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final int MOST_TICKETS = 200;

    private static final Set<String> CATEGORIES =
            Stream.of(Utility.values()).map(Utility::category).collect(Collectors.toUnmodifiableSet());

    private final TicketQueries queries;
    private final TicketRepository tickets;
    private final OutageRepository outages;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** An outage to announce. Its residents are the reporters, and the neighbours who have joined their tickets. */
    public record Suggestion(Utility utility, Place building, long residents) {}

    private record Matter(Utility utility, Place building) {}

    public Flux<Suggestion> within(Scope scope) {
        Instant now = clock.instant();
        return queries.opened(new TicketQueries.PeriodQuery(CATEGORIES, now.minus(RECENT), now, true, 0, MOST_TICKETS))
                .filter(ticket -> scope.contains(ticket.place()))
                .collectList()
                .filter(recent -> !recent.isEmpty())
                .flatMapMany(recent -> places.directory()
                        .flatMapMany(directory -> outages.current()
                                .filter(outage -> outage.stageAt(now) == Outage.Stage.RUNNING)
                                .collectList()
                                .flatMapMany(running -> suggest(recent, running, directory))));
    }

    private Flux<Suggestion> suggest(List<Ticket> recent, List<Outage> running, PlaceDirectory directory) {
        return Flux.fromIterable(recent)
                .concatMap(ticket -> matterOf(ticket, directory)
                        .filter(matter -> running.stream()
                                .map(Outage::terms)
                                .noneMatch(terms ->
                                        terms.utility() == matter.utility && terms.covers(ticket.place(), directory)))
                        .zipWith(Mono.just(ticket)))
                .collectMultimap(pair -> pair.getT1(), pair -> pair.getT2())
                .flatMapIterable(byMatter -> byMatter.entrySet())
                .concatMap(same -> Flux.fromIterable(same.getValue())
                        .concatMap(tickets::reportersOf)
                        .distinct()
                        .count()
                        .map(count -> new Suggestion(same.getKey().utility, same.getKey().building, count)))
                .filter(suggestion -> suggestion.residents >= FEWEST_RESIDENTS);
    }

    private Mono<Matter> matterOf(Ticket ticket, PlaceDirectory directory) {
        return Mono.justOrEmpty(directory.buildingOf(ticket.place()))
                .flatMap(id -> Mono.justOrEmpty(directory.place(id)))
                .flatMap(building ->
                        Mono.justOrEmpty(new UtilityReader(dialogs.release().notices())
                                .read(ticket.summary(), List.of())
                                .filter(mention -> mention.off()
                                        && mention.utility().category().equals(ticket.category()))
                                .map(mention -> new Matter(mention.utility(), building))));
    }
}
