package org.bandeng.inbox;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.RegisteredNames;
import org.bandeng.ticket.CallerVisibility;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketQueries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Limits the texts in the queue's rows, and the messages that the search finds, to those that the reader may see. */
@Component
@RequiredArgsConstructor
public class QueuePreviews {

    private final QueueRepository queue;
    private final TicketQueries tickets;
    private final ConversationAccess conversations;
    private final HouseholdService households;
    private final RegisteredNames register;
    private final CallerVisibility callers;
    private final PlaceRepository places;
    private final TicketGists gists;

    /** Gives tickets their gist, masks the rows for a viewer, and empties a title that quotes a hidden message. */
    public Mono<List<QueueEntry>> asSeenBy(TicketVisibility visibility, List<QueueEntry> rows) {
        Mono<List<QueueEntry>> visible = visibility.seesResidents()
                ? Flux.fromIterable(rows)
                        .concatMap(row -> withoutHiddenQuote(visibility, row))
                        .collectList()
                        .flatMap(seen -> withoutHiddenNames(visibility, seen))
                        .flatMap(seen -> withRegisteredNames(visibility, seen))
                : Mono.just(rows);
        return visible.flatMap(seen -> withTickets(visibility, seen));
    }

    private Mono<List<QueueEntry>> withoutHiddenNames(TicketVisibility visibility, List<QueueEntry> rows) {
        List<ResidentId> named = rows.stream()
                .filter(row -> !row.reporter().isEmpty())
                .map(row -> new ResidentId(row.residentId()))
                .toList();
        return callers.hiddenAmong(named, visibility)
                .map(hidden -> rows.stream()
                        .map(row -> hidden.contains(new ResidentId(row.residentId())) ? row.withReporter("") : row)
                        .toList());
    }

    /** The name on a contact card comes first, as on the resident's page. */
    private Mono<List<QueueEntry>> withRegisteredNames(TicketVisibility visibility, List<QueueEntry> rows) {
        List<ResidentId> nameless = rows.stream()
                .filter(row -> row.reporter().isEmpty())
                .map(row -> new ResidentId(row.residentId()))
                .toList();
        if (nameless.isEmpty()) {
            return Mono.just(rows);
        }
        return households
                .registeredNames(nameless, visibility.scope())
                .map(names -> rows.stream()
                        .map(row -> row.reporter().isEmpty()
                                ? row.withReporter(names.getOrDefault(new ResidentId(row.residentId()), ""))
                                : row)
                        .toList());
    }

    private Mono<List<QueueEntry>> withTickets(TicketVisibility visibility, List<QueueEntry> rows) {
        return tickets.withNumbers(rows.stream()
                        .map(QueueEntry::number)
                        .filter(Objects::nonNull)
                        .toList())
                .collectMap(Ticket::number, visibility::mask)
                .map(seen -> rows.stream()
                        .flatMap(row -> withTicket(visibility, row, seen.get(row.number())))
                        .toList());
    }

    /** A viewer has no rows but those of tickets. */
    private Stream<QueueEntry> withTicket(TicketVisibility visibility, QueueEntry row, @Nullable Ticket seen) {
        if (seen == null) {
            return Stream.of(row).filter(any -> visibility.seesResidents());
        }
        return Stream.of((visibility.seesResidents() ? row : row.showing(seen)).withTitle(gists.of(seen)));
    }

    private Mono<QueueEntry> withoutHiddenQuote(TicketVisibility visibility, QueueEntry row) {
        Long quoted = row.quotedId();
        return quoted == null
                ? Mono.just(row)
                : conversations
                        .mayRead(new ResidentId(row.residentId()), quoted, visibility)
                        .map(readable -> readable ? row : row.withTitle(""));
    }

    /** Returns the latest message of each row by its position. Leaves out hidden messages and those that the title shows. */
    public Mono<Map<Integer, LatestMessage>> latestMessages(QueueRepository.Reader reader, List<QueueEntry> rows) {
        return (reader.conversations() && !rows.isEmpty() ? queue.latestMessages(rows) : Flux.<LatestMessage>empty())
                .filter(message -> message.text().isEmpty()
                        || !rows.get(message.row()).title().startsWith(message.text()))
                .collectList()
                .flatMapIterable(messages -> messages)
                .concatMap(message -> conversations
                        .mayRead(new ResidentId(message.residentId()), message.id(), reader.visibility())
                        .filter(readable -> readable)
                        .map(readable -> message))
                .collectMap(LatestMessage::row);
    }

    /** Finds residents by name, by flat, by telephone number or by the recent messages that the reader may see. */
    public Flux<QueueEntry> search(QueueRepository.Reader reader, String text, String phoneHash, int limit) {
        return queue.matchingMessages(reader, text)
                .collectList()
                .flatMapIterable(matches -> matches)
                .concatMap(match -> conversations
                        .partOf(match.residentId(), reader.visibility())
                        .flatMapIterable(part -> match.messageIds().stream()
                                .filter(part.messages()::test)
                                .limit(1)
                                .toList()))
                .take(limit)
                .collectList()
                .flatMapMany(messages -> register.find(text, reader.visibility().scope())
                        .concatWith(places.directory()
                                .flatMapMany(directory -> queue.livingAt(reader, text, directory))
                                .map(found -> new ResidentId(found.id())))
                        .collectList()
                        .flatMapMany(named -> queue.search(reader, text, phoneHash, named, messages, limit)));
    }
}
