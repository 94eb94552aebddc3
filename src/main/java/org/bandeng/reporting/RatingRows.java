package org.bandeng.reporting;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.RatingQueries;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Words ratings for the list and its export. A row never names the resident or their flat. */
@Service
@RequiredArgsConstructor
public class RatingRows {

    private final RatingQueries ratings;
    private final TicketQueries tickets;
    private final TicketGists gists;
    private final StaffRepository staff;
    private final MessageSource messages;
    private final Times times;

    /**
     * One survey as its reader may see it.
     *
     * @param gist what the ticket is about, without names, numbers and rooms
     * @param mark null if the resident has given none
     * @param resolver empty if unknown
     * @param sequel the steps that followed a low mark; empty for other marks
     */
    public record Row(
            long id,
            TicketNumber number,
            String category,
            String place,
            String gist,
            Instant askedAt,
            @Nullable Instant answeredAt,
            @Nullable Integer mark,
            String remark,
            String resolver,
            List<String> sequel) {}

    /** Returns the surveys with these ids, in that order. */
    public Mono<List<Row>> of(List<Long> ids, Selection selection, TicketVisibility visibility, Locale locale) {
        ReportWording words = new ReportWording(messages, locale);
        return ratings.withIds(ids)
                .collectList()
                .flatMap(found -> tickets.withNumbers(
                                found.stream().map(RatingQueries.Rating::number).toList())
                        .collectMap(Ticket::number)
                        .zipWith(staff.names())
                        // Masking a batch of remarks is too slow for the event loop.
                        .publishOn(Schedulers.boundedElastic())
                        .map(known -> found.stream()
                                .flatMap(rating -> Stream.ofNullable(
                                                known.getT1().get(rating.number()))
                                        .filter(visibility::covers)
                                        .map(ticket -> new Row(
                                                rating.id(),
                                                ticket.number(),
                                                words.category(selection
                                                        .titles()
                                                        .getOrDefault(ticket.category(), ticket.title())),
                                                selection.directory().nameOf(ticket.place()),
                                                PersonalData.redact(gists.of(visibility.mask(ticket))),
                                                rating.askedAt(),
                                                rating.answeredAt(),
                                                rating.mark(),
                                                visibility.mask(ticket, rating.remark()),
                                                name(rating.resolver(), known.getT2()),
                                                rating.low()
                                                        ? sequel(
                                                                rating,
                                                                ticket,
                                                                name(ticket.assignee(), known.getT2()),
                                                                words)
                                                        : List.of())))
                                .toList()));
    }

    private static String name(@Nullable StaffId person, Map<StaffId, String> names) {
        return person == null ? "" : names.getOrDefault(person, "");
    }

    private List<String> sequel(RatingQueries.Rating rating, Ticket ticket, String assignee, ReportWording words) {
        List<String> steps = new ArrayList<>();
        Instant reopened = rating.reopenedAt();
        steps.add(reopened == null ? words.shared("ratings.not-reopened") : step("reopened", reopened, "", words));
        Optional.ofNullable(rating.calledBackAt()).ifPresent(at -> steps.add(step("called-back", at, "", words)));
        Instant resolved = rating.resolvedAgainAt();
        if (resolved != null) {
            steps.add(step(
                    ticket.outcome() == Resolution.EXPLAINED ? "explained" : "resolved-again",
                    resolved,
                    assignee,
                    words));
        }
        Integer later = rating.laterMark();
        if (later != null) {
            steps.add(words.shared("ratings.later-mark", later));
        } else if (resolved != null) {
            steps.add(words.shared("ratings.no-later-mark"));
        }
        if (ticket.status() != TicketStatus.RESOLVED && ticket.status() != TicketStatus.CLOSED) {
            steps.add(words.shared(
                            "ratings.now",
                            words.shared("status." + ticket.status().code()),
                            assignee)
                    .strip());
        }
        return steps;
    }

    private String step(String key, Instant at, String person, ReportWording words) {
        return words.shared("ratings." + key, words.time("day", times.local(at)), person);
    }
}
