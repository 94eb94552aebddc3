package org.bandeng.activity;

import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.broadcast.Receipts;
import org.bandeng.ticket.search.ReporterQueries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds who is told of an outage or invited to an activity. Whoever has not said in which building they live counts for those from
 * which they have reported. Everybody passes a gate or a square, and staff report from anywhere, so such reports say nothing.
 */
@Service
@RequiredArgsConstructor
public class Audience {

    /** Tenants move, and an older report says little about where somebody lives. */
    private static final Duration REPORT_COUNTS = Duration.ofDays(365);

    private final Receipts receipts;
    private final ReporterQueries reporters;
    private final StaffRepository staff;
    private final PlaceRepository placeRepository;
    private final NotificationService notifications;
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

    /** Returns the followers whose home may lie in a place; null is the whole community. */
    public Mono<Set<ResidentId>> of(@Nullable PlaceId place) {
        return placeRepository
                .directory()
                .flatMap(directory -> in(Stream.ofNullable(place).toList(), directory));
    }

    /** Returns whether the sender of a message may take part in an activity. Whoever was invited may. */
    public Mono<Boolean> includes(MessageContext context, Activity activity) {
        return context.livesAt(activity.placeId())
                ? Mono.just(true)
                : of(activity.placeId()).map(all -> all.contains(context.sender()));
    }

    /**
     * Tells everybody whom an activity concerns, by day.
     *
     * @param first those who take part, wherever they live
     */
    Mono<Void> tell(Activity activity, List<ResidentId> first, Notice notice) {
        return of(activity.placeId())
                .flatMap(all -> notifications.broadcast(activity.placeId(), first, List.copyOf(all), notice));
    }

    /** Returns those of some followers who have said that they live in a building outside these places. */
    public Mono<Set<ResidentId>> elsewhere(List<PlaceId> places, List<ResidentId> among, PlaceDirectory directory) {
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
        Set<PlaceId> affected = new HashSet<>(new Area(places).idsIn(directory));
        affected.addAll(directory.idsOf(place -> buildings.contains(place.id())));
        return affected;
    }

    private static Set<PlaceId> indoors(PlaceDirectory directory) {
        return directory.idsOf(place -> place.kind() == Place.Kind.UNIT || directory.buildingOf(place.id()) != null);
    }
}
