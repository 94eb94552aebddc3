package org.bandeng.outage;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.activity.Activity;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.broadcast.Receipt;
import org.bandeng.outage.OutageRepository.Enquirer;

/**
 * Whom one outage affects, and what each resident has been told of it. It is read from the messages, so it also holds for an outage
 * that an earlier release has announced. Pure.
 *
 * @param affected the followers whose home it may affect
 * @param receipts its own notices to each resident, the oldest first
 * @param enquiries when the bot last told each resident who asked
 * @param mentioned those who get a notice of another outage that tells of this one too
 */
public record OutageKnowledge(
        Outage outage,
        Set<ResidentId> affected,
        Map<ResidentId, List<Receipt>> receipts,
        Map<ResidentId, Instant> enquiries,
        Set<ResidentId> mentioned) {

    /** @param receipts those of this and other outages, the oldest first */
    static OutageKnowledge of(
            Outage outage, Set<ResidentId> affected, List<Receipt> receipts, List<Enquirer> enquirers) {
        return new OutageKnowledge(
                outage,
                affected,
                receipts.stream()
                        .filter(each -> each.number() == outage.id())
                        .collect(Collectors.groupingBy(Receipt::resident)),
                enquirers.stream().collect(Collectors.toMap(Enquirer::resident, Enquirer::at)),
                receipts.stream()
                        .filter(each ->
                                each.mentions().contains(outage.id()) && (each.mayHaveArrived() || each.isOnItsWay()))
                        .map(Receipt::resident)
                        .collect(Collectors.toSet()));
    }

    /** Returns everybody whom it affects or who was to hear of it. */
    public Stream<ResidentId> residents() {
        Set<ResidentId> all = new HashSet<>(affected);
        Stream.of(receipts.keySet(), enquiries.keySet(), mentioned).forEach(all::addAll);
        return all.stream();
    }

    public boolean affects(ResidentId resident) {
        return affected.contains(resident);
    }

    boolean hasAsked(ResidentId resident) {
        return enquiries.containsKey(resident);
    }

    boolean mayHaveHeard(ResidentId resident) {
        return hasAsked(resident)
                || mentioned.contains(resident)
                || written(resident).anyMatch(Receipt::mayHaveArrived);
    }

    /** Returns whether a resident may be counting on the outage. */
    boolean isExpectedBy(ResidentId resident) {
        return mayHaveHeard(resident) && !isCalledOffFor(resident);
    }

    /** Returns whether a resident has been told that it holds, or a notice to them says so. */
    public boolean isAnnouncedTo(ResidentId resident) {
        return (hasAsked(resident) || latest(resident).isPresent()) && !isCalledOffFor(resident);
    }

    /** Returns whether a resident has its present times and places. A reminder that waits takes nothing from that. */
    public boolean hasReached(ResidentId resident) {
        List<Receipt> own = receipts.getOrDefault(resident, List.of());
        boolean reached = hasAsked(resident);
        for (Receipt receipt : own) {
            boolean sent = receipt.state() == Receipt.State.SENT;
            reached = switch (OutageNews.of(receipt.notice())) {
                case ANNOUNCED, CHANGED -> sent || hasAskedAfter(resident, receipt);
                case REMINDER -> reached || sent;
                case EXCLUDED, ELSEWHERE -> hasAskedAfter(resident, receipt);
                case CONTINUES -> reached && (outage.status() != Activity.Status.OPEN || hasAsked(resident));
                case RESTORED, CANCELLED, OVER -> reached;
            };
        }
        return reached;
    }

    public boolean isOnItsWayTo(ResidentId resident) {
        return latest(resident)
                .filter(last ->
                        last.isOnItsWay() && OutageNews.of(last.notice()).confirms())
                .isPresent();
    }

    boolean hasHeardSince(ResidentId resident, Instant time) {
        return Stream.concat(written(resident).map(Receipt::at), Stream.ofNullable(enquiries.get(resident)))
                .max(Comparator.naturalOrder())
                .filter(last -> !last.isBefore(time))
                .isPresent();
    }

    private boolean isCalledOffFor(ResidentId resident) {
        return latest(resident)
                .filter(last -> !OutageNews.of(last.notice()).confirms() && !hasAskedAfter(resident, last))
                .isPresent();
    }

    private boolean hasAskedAfter(ResidentId resident, Receipt receipt) {
        return enquiries.getOrDefault(resident, Instant.MIN).isAfter(receipt.at());
    }

    private Optional<Receipt> latest(ResidentId resident) {
        return written(resident).reduce((earlier, later) -> later);
    }

    private Stream<Receipt> written(ResidentId resident) {
        return receipts.getOrDefault(resident, List.of()).stream()
                .filter(each -> each.state() != Receipt.State.DROPPED);
    }
}
