package org.bandeng.ticket;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.price.PriceRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds the job at which a colleague probably is. One who smells gas in a flat does not stop to name it. */
@Component
@RequiredArgsConstructor
public class JobsInHand {

    /** For this long after a job's last change, its assignee may be there. */
    private static final Duration AT_WORK = Duration.ofHours(2);

    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final PriceRepository prices;

    /** Returns empty for a resident, and with several jobs in hand, because a guess could send help to the wrong door. */
    public Mono<Ticket> of(ResidentId writer, Instant at, Confidentiality confidentiality) {
        return staff.findByResident(writer)
                .flatMapMany(member -> tickets.assignedTo(member.id()))
                .filter(job -> job.place() != null
                        && !(job.urgent() && job.resident().equals(writer))
                        && !job.allows(TicketAction.ACCEPT)
                        && job.updatedAt().plus(AT_WORK).isAfter(at))
                .filterWhen(this::mayBeVisited)
                .collectList()
                .filter(jobs -> jobs.size() == 1)
                .map(List::getFirst)
                .filter(job -> !confidentiality.covers(job));
    }

    /** Returns the one of several estates in which all of a colleague's jobs are; empty if there is none. */
    public Mono<Place> estateOf(ResidentId writer, PlaceDirectory directory) {
        return staff.findByResident(writer)
                .filter(_ -> directory.hasSeveralEstates())
                .flatMapMany(member -> tickets.assignedTo(member.id()))
                .mapNotNull(Ticket::place)
                .flatMap(id -> Mono.justOrEmpty(directory.place(id)))
                .map(directory::compoundOf)
                .distinct(Place::id)
                .collectList()
                .filter(estates -> estates.size() == 1)
                .map(List::getFirst);
    }

    /** A repairer who has named a price waits for the answer in the flat. */
    private Mono<Boolean> mayBeVisited(Ticket job) {
        return job.waiting() == null ? Mono.just(true) : prices.isAwaited(job);
    }
}
