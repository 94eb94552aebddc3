package org.bandeng.outage.web;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.ResidentId;
import org.bandeng.community.household.HomeClaim;
import org.bandeng.community.household.Household;
import org.bandeng.outage.OutageKnowledge;

/**
 * Who has the present wording of an outage, and whose door is left to knock on. Pure.
 *
 * @param informed those to whom WeChat has taken it, or whom the bot has told since
 * @param waiting the number of those who get it when WeChat allows it
 * @param missed the number of those for whom it has failed or is out of date
 * @param homes the listed flats in the area
 * @param others the residents in the area whose address is no listed flat
 */
record OutageReach(Set<ResidentId> informed, long waiting, long missed, List<Household> homes, List<HomeClaim> others) {

    /** The tags of those who may need help, the most pressing first. */
    private static final List<String> FRAIL = List.of("独居", "孤寡", "行动不便", "残疾", "高龄", "空巢");

    static OutageReach of(OutageKnowledge known, boolean current, List<Household> homes, List<HomeClaim> others) {
        Set<ResidentId> informed = known.residents().filter(known::hasReached).collect(Collectors.toSet());
        // Whoever has just given their address is about to be told, but not of an outage that is over.
        List<ResidentId> rest = known.residents()
                .filter(each -> !informed.contains(each))
                .filter(each -> current
                        ? known.affects(each) || known.isAnnouncedTo(each)
                        : known.affects(each) && known.receipts().containsKey(each))
                .toList();
        long waiting = rest.stream()
                .filter(each -> current && (known.isOnItsWayTo(each) || !known.isAnnouncedTo(each)))
                .count();
        return new OutageReach(informed, waiting, rest.size() - waiting, homes, others);
    }

    public boolean isInformed(Household home) {
        return home.links().stream()
                .anyMatch(link -> informed.contains(link.claim().id()));
    }

    public long informedHomes() {
        return homes.stream().filter(this::isInformed).count();
    }

    /** Returns the homes that may need help, whether or not somebody there has the message. */
    public List<Household> frailHomes() {
        return homes.stream()
                .filter(home -> rank(home) < FRAIL.size())
                .sorted(Comparator.comparingInt(OutageReach::rank))
                .toList();
    }

    /** Returns the other homes in which nobody has the message. */
    public List<Household> uninformedHomes() {
        return homes.stream()
                .filter(home -> rank(home) == FRAIL.size() && !isInformed(home))
                .toList();
    }

    public List<HomeClaim> uninformedOthers() {
        return others.stream()
                .filter(claim -> !informed.contains(claim.id()))
                .sorted(Comparator.comparingLong(
                                (HomeClaim claim) -> claim.home().value())
                        .thenComparing(HomeClaim::homeRoom))
                .toList();
    }

    private static int rank(Household home) {
        return home.tags().stream()
                .mapToInt(FRAIL::indexOf)
                .filter(index -> index >= 0)
                .min()
                .orElse(FRAIL.size());
    }
}
