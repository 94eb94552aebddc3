package org.bandeng.community.household;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bandeng.community.ResidentId;

/** A flat with its people in the register and the residents who say that they live there. */
public record Household(Flat flat, List<OccupantRepository.Entry> entries, List<Link> links) {

    /** Why we believe that a resident lives in a flat. */
    public enum Evidence {
        OWN_WORD,
        /** Their telephone number is in the register for this flat. */
        PHONE,
        STAFF
    }

    /**
     * A resident in a flat.
     *
     * @param registeredName the occupant whom staff took them for, else the only one with their number; may be empty
     */
    public record Link(HomeClaim claim, Evidence evidence, String registeredName) {

        /** Returns the name on their contact card, else the registered one. */
        public String name() {
            return claim.name().isEmpty() ? registeredName : claim.name();
        }
    }

    /** @param hash turns a telephone number or a name into what a {@link HomeClaim} holds */
    static Household of(
            Flat flat, List<OccupantRepository.Entry> entries, List<HomeClaim> claims, UnaryOperator<String> hash) {
        return new Household(
                flat,
                entries,
                claims.stream().map(claim -> link(claim, flat, entries, hash)).toList());
    }

    private static Link link(
            HomeClaim claim, Flat flat, List<OccupantRepository.Entry> entries, UnaryOperator<String> hash) {
        List<String> owners = entries.stream()
                .map(OccupantRepository.Entry::occupant)
                .filter(occupant -> !claim.phoneHash().isEmpty()
                        && occupant.phones().stream().map(hash).anyMatch(claim.phoneHash()::equals))
                .map(Occupant::name)
                .toList();
        Evidence withoutStaff = owners.isEmpty() ? Evidence.OWN_WORD : Evidence.PHONE;
        boolean confirmed = Objects.equals(claim.confirmedFlat(), flat.id());
        String name = entries.stream()
                .map(entry -> entry.occupant().name())
                .filter(each -> confirmed && !each.isEmpty() && hash.apply(each).equals(claim.nameHash()))
                .findFirst()
                .orElse(owners.size() == 1 ? owners.get(0) : "");
        return new Link(claim, confirmed ? Evidence.STAFF : withoutStaff, name);
    }

    public Optional<Link> linkOf(ResidentId resident) {
        return links.stream().filter(link -> link.claim.id().equals(resident)).findFirst();
    }

    /** Returns the name to offer when staff confirm a resident; empty if it could be several people. */
    public String likelyName(Link link) {
        return names().size() == 1 ? names().get(0) : link.registeredName;
    }

    /**
     * Returns the followers who are verified as an occupant. An entry without a name is about the flat, so it stands
     * for all verified followers.
     */
    public List<ResidentId> followersWhoAre(Occupant occupant) {
        return links.stream()
                .filter(link -> link.claim.followed() && link.evidence != Evidence.OWN_WORD)
                .filter(link -> occupant.name().isEmpty() || occupant.name().equals(link.registeredName))
                .map(link -> link.claim.id())
                .toList();
    }

    public List<Occupant> occupants() {
        return entries.stream().map(OccupantRepository.Entry::occupant).toList();
    }

    public List<Occupant> occupantsWith(Set<SearchKey> keys) {
        return occupants().stream()
                .filter(occupant -> !Collections.disjoint(occupant.keys(), keys))
                .toList();
    }

    public List<String> names() {
        return occupants().stream()
                .map(Occupant::name)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    public List<String> tags() {
        return occupants().stream()
                .flatMap(occupant -> occupant.tags().stream())
                .distinct()
                .toList();
    }

    /** Whether somebody who lives here follows the account. */
    public boolean isInWeChat() {
        return links.stream().anyMatch(link -> link.claim.followed());
    }

    boolean hasPhone() {
        return occupants().stream().anyMatch(occupant -> !occupant.phones().isEmpty())
                || links.stream().anyMatch(link -> !link.claim.phoneHash().isEmpty());
    }

    boolean isConfirmed() {
        return links.stream().anyMatch(link -> link.evidence != Evidence.OWN_WORD);
    }

    /** Whether neither the register nor a resident says that anybody lives here. */
    public boolean isEmpty() {
        return entries.isEmpty() && links.isEmpty();
    }
}
