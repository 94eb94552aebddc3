package org.bandeng.directory.web;

import java.util.List;
import org.bandeng.community.LinkRule;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.StaffMember;
import org.jspecify.annotations.Nullable;

/**
 * One page of the staff list. Pure.
 *
 * @param found all who match the filter, linked or not
 * @param wanted the number of the page, from 1; the nearest one that exists is shown
 */
record StaffPage(StaffFilter filter, LinkRule rule, List<StaffMember> found, boolean onlyUnlinked, int wanted) {

    private static final int ROWS = 15;

    /**
     * An account's areas as its form shows them.
     *
     * @param others the names of grids, and of what is no longer in the directory
     */
    record Areas(List<Place> places, String others) {}

    public List<StaffMember> rows() {
        return listed().stream().skip((number() - 1L) * ROWS).limit(ROWS).toList();
    }

    public int number() {
        return Math.clamp(wanted, 1, last());
    }

    public int last() {
        return Math.max(1, Math.ceilDiv(listed().size(), ROWS));
    }

    public List<StaffMember> unlinked() {
        return found.stream().filter(rule::isUnlinked).toList();
    }

    /** Counts the unlinked for whom the user may print a slip. */
    public long printable() {
        return unlinked().stream().filter(rule::mayInvite).count();
    }

    public @Nullable Place estate() {
        return filter.estate(directory());
    }

    public Areas areas(@Nullable List<String> names) {
        if (names == null) {
            return new Areas(List.of(), "");
        }
        List<Place> places = directory().places().stream()
                .filter(place -> names.contains(place.fullName()))
                .toList();
        List<String> known = places.stream().map(Place::fullName).toList();
        return new Areas(
                places,
                String.join(
                        "，",
                        names.stream().filter(name -> !known.contains(name)).toList()));
    }

    public PlaceDirectory directory() {
        return rule.areas().directory();
    }

    private List<StaffMember> listed() {
        return onlyUnlinked ? unlinked() : found;
    }
}
