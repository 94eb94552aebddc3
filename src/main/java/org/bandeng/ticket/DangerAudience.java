package org.bandeng.ticket;

import java.util.List;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.nlu.MatterKind;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Chooses who hears of an unanswered question about danger. Only those get the words who could read them in an emergency's ticket, so
 * viewers and staff of other areas never do. It is no emergency yet, so a firm's people do not get private words.
 */
@Component
@RequiredArgsConstructor
class DangerAudience {

    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final NotificationService notifications;

    /** A colleague who does not read the words still gets the address, and can go and look. */
    record Reader(StaffId id, boolean readsWords) {}

    Flux<Reader> of(Resident sender, @Nullable PlaceId place, MatterKind kind, AssignmentPolicy policy) {
        Predicate<StaffMember> readsWords = member -> !kind.isPrivate()
                || policy.roles().organisations().firmOf(member.id()).isEmpty();
        return recipients(sender, place, policy)
                .collectList()
                .flatMapMany(usual -> usual.stream().allMatch(readsWords)
                        ? Flux.fromIterable(usual)
                        : office(sender, place)
                                .filter(readsWords)
                                .collectList()
                                .flatMapMany(community -> withCommunity(usual, community, kind, readsWords)))
                .map(member -> new Reader(member.id(), readsWords.test(member)));
    }

    /** Even an address shows the accused who has written, so they are left out if the community hears of it now. */
    private Flux<StaffMember> withCommunity(
            List<StaffMember> usual, List<StaffMember> community, MatterKind kind, Predicate<StaffMember> readsWords) {
        return Flux.fromIterable(kind == MatterKind.ACCUSATION ? community : List.<StaffMember>of())
                .mapNotNull(StaffMember::recipient)
                .filterWhen(recipient -> notifications.canSendNow(recipient, DangerQuestionJob.NOTICE))
                .count()
                .flatMapMany(reached -> Flux.fromIterable(usual).filter(readsWords.or(any -> reached == 0)))
                .concatWith(Flux.fromIterable(community))
                .distinct(StaffMember::id);
    }

    /** Without a place, only somebody who can write to the resident in the inbox can help. */
    private Flux<StaffMember> recipients(Resident sender, @Nullable PlaceId place, AssignmentPolicy policy) {
        return Mono.justOrEmpty(policy.byRule(new AssignmentPolicy.RoutingCriteria("emergency", place, true)))
                .mapNotNull(decision -> decision.assignment().assignee())
                .flatMap(staff::find)
                .filter(member -> !sender.id().equals(member.weChat()))
                .flux()
                .concatMap(onDuty -> Mono.justOrEmpty(onDuty.recipient())
                        .filter(any -> place != null || isHandler(onDuty))
                        .filterWhen(recipient -> notifications.canSendNow(recipient, DangerQuestionJob.NOTICE))
                        .flatMapMany(any -> Flux.just(onDuty))
                        .switchIfEmpty(office(sender, place).startWith(onDuty)))
                .switchIfEmpty(office(sender, place))
                .distinct(StaffMember::id);
    }

    private Flux<StaffMember> office(Resident sender, @Nullable PlaceId place) {
        return Flux.defer(staff::findOfficeStaffWithPushes)
                .collectList()
                .flatMapIterable(all -> all)
                .filter(member -> isHandler(member) && !sender.id().equals(member.weChat()))
                .filterWhen(member -> scopes.of(member.id()).map(scope -> scope.contains(place)));
    }

    private static boolean isHandler(StaffMember member) {
        return member.role().isAtLeast(StaffMember.Role.HANDLER);
    }
}
