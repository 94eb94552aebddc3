package org.bandeng.outage;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.broadcast.Receipts;
import org.bandeng.ticket.search.ReporterQueries;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds whose home an outage may affect. Whoever has not said in which building they live counts for those from which they have
 * reported. Everybody passes a gate or a square, and staff report from anywhere, so such reports say nothing.
 */
@Service
@RequiredArgsConstructor
public class OutageAudience {

    /** Tenants move, and an older report says little about where somebody lives. */
    private static final Duration REPORT_COUNTS = Duration.ofDays(365);

    private final Receipts receipts;
    private final ReporterQueries reporters;
    private final StaffRepository staff;
    private final Clock clock;

    /**
     * Returns the followers whose home may lie in some places.
     *
     * @param places empty for the whole community
     */
    public Mono<Set<ResidentId>> in(List<PlaceId> places, PlaceDirectory directory) {
        if (places.isEmpty()) {
            return receipts.followersIn(Scope.EVERYWHERE).collect(Collectors.toSet());
        }
        Set<PlaceId> affected = affectedBy(places, directory);
        Set<PlaceId> indoors = indoors(directory);
        return reportersAt(affected.stream().filter(indoors::contains).toList())
                .flatMapMany(reported -> receipts.followersOutside(Scope.of(indoors), reported))
                .concatWith(receipts.followersIn(Scope.of(affected)))
                .collect(Collectors.toSet());
    }

    /** Returns those of some followers who have said that they live in a building outside these places. */
    Mono<Set<ResidentId>> elsewhere(List<PlaceId> places, List<ResidentId> among, PlaceDirectory directory) {
        if (places.isEmpty() || among.isEmpty()) {
            return Mono.just(Set.of());
        }
        Set<PlaceId> affected = affectedBy(places, directory);
        Set<PlaceId> others =
                indoors(directory).stream().filter(id -> !affected.contains(id)).collect(Collectors.toSet());
        return receipts.followersIn(Scope.of(others), among).collect(Collectors.toSet());
    }

    private Mono<List<ResidentId>> reportersAt(List<PlaceId> places) {
        return staff.findActive()
                .mapNotNull(StaffMember::weChat)
                .collect(Collectors.toSet())
                .flatMap(colleagues -> Flux.defer(
                                () -> reporters.at(places, clock.instant().minus(REPORT_COUNTS)))
                        .filter(resident -> !colleagues.contains(resident))
                        .collectList());
    }

    /** Somebody who has named only their building may live in any of its units. */
    private static Set<PlaceId> affectedBy(List<PlaceId> places, PlaceDirectory directory) {
        Set<PlaceId> buildings = places.stream()
                .flatMap(id -> Stream.ofNullable(directory.buildingOf(id)))
                .collect(Collectors.toSet());
        return directory.idsOf(place -> buildings.contains(place.id())
                || directory.selfAndAncestors(place).stream().anyMatch(each -> places.contains(each.id())));
    }

    private static Set<PlaceId> indoors(PlaceDirectory directory) {
        return directory.idsOf(place -> place.kind() == Place.Kind.UNIT || directory.buildingOf(place.id()) != null);
    }
}
