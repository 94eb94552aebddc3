package org.bandeng.topic;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.issue.Issue;
import org.bandeng.ticket.issue.IssueRepository;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** 三件同诉即议: proposes a topic for what many have reported, and attaches later reports. The convenor decides about it. */
@Component
@RequiredArgsConstructor
class TopicSuggestionJob {

    private static final int HOTTEST = 50;

    private final IssueRepository issues;
    private final TicketRepository tickets;
    private final TopicRepository topics;
    private final TopicNotifications notices;
    private final PlaceRepository places;
    private final Sql sql;
    private final TransactionalOperator transaction;
    private final Clock clock;

    @Scheduled(fixedDelay = 60_000, initialDelay = 40_000)
    Mono<Void> suggest() {
        return Mono.fromSupplier(() -> notices.forums().hot())
                .filter(hot -> hot.tickets() > 0)
                .flatMap(hot -> places.directory()
                        .flatMap(directory -> issues.hottest(TicketVisibility.ALL, HOTTEST)
                                .filter(issue -> issue.open() > 0 && issue.people() >= hot.tickets())
                                // The company's people read the topics of their estates.
                                .filter(issue -> issue.tickets().stream().noneMatch(Ticket::aboutCompany))
                                .filterWhen(issue -> isHot(issue, hot))
                                .concatMap(issue -> suggest(
                                        issue,
                                        notices.forums().forum(hot.forum()).orElseThrow(),
                                        directory))
                                .then()));
    }

    /** Counts people, because a neighbour who joins a ticket opens none. */
    private Mono<Boolean> isHot(Issue issue, Forums.Hot hot) {
        Instant since = clock.instant().minus(hot.within());
        return Flux.fromIterable(issue.tickets())
                .filter(ticket -> !ticket.urgent()
                        && !ticket.words().isEmpty()
                        && ticket.openedAt().isAfter(since))
                .concatMap(tickets::reportersOf)
                .distinct()
                .skip(hot.tickets() - 1L)
                .hasElements();
    }
    /** The title is made of place and category, never of residents' words. */
    private Mono<Void> suggest(Issue issue, Forum forum, PlaceDirectory directory) {
        Place common = Optional.ofNullable(issue.latest().place()).flatMap(directory::place).stream()
                .flatMap(place -> directory.selfAndAncestors(place).stream())
                .filter(area -> issue.tickets().stream()
                        .allMatch(ticket -> ticket.place() == null || directory.contains(area.id(), ticket.place())))
                .findFirst()
                .orElse(null);
        // An earlier release has joined reports without a place, which may be from any estates.
        if (common == null && directory.hasSeveralEstates()) {
            return Mono.empty();
        }
        Topic.Draft draft = new Topic.Draft(
                forum.id(),
                false,
                forum.areaAround(common, directory),
                (common == null ? "" : common.fullName()) + issue.latest().title(),
                "");
        // The lock keeps two instances from proposing the same.
        return sql.execute("select pg_advisory_xact_lock(hashtext('topic-suggestion'))")
                .then(topics.ofTickets(
                        issue.tickets().stream().map(Ticket::number).toList()))
                .switchIfEmpty(topics.insert(draft, null))
                .filter(topic -> !topic.closed() && (topic.isActive() || topic.status() == Topic.Status.PROPOSED))
                // Only later reports: staff may have detached earlier ones.
                .flatMap(topic -> topics.attach(
                        topic.id(),
                        issue.tickets().stream()
                                .filter(ticket ->
                                        !topic.isActive() || ticket.openedAt().isAfter(topic.updatedAt()))
                                .toList()))
                .as(transaction::transactional);
    }
}
