package org.bandeng.directory.web;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Grid;
import org.bandeng.community.LinkRule;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.WorkAreas;
import org.jspecify.annotations.Nullable;

/**
 * Selects the staff for the list and for a sheet of slips.
 *
 * @param text a part of a name, a title or an area
 * @param place the id of the estate in which they work; 0 for any
 */
record StaffFilter(String text, long place) {

    StaffFilter {
        text = text.strip();
    }

    /** Returns those who match and whom the user may see. */
    List<StaffMember> apply(List<StaffMember> staff, LinkRule rule) {
        WorkAreas areas = rule.areas();
        Place estate = estate(areas.directory());
        return staff.stream()
                .filter(member -> place == 0 || (estate != null && areas.worksAt(member.id(), estate)))
                .filter(rule::lists)
                .filter(matching(areas))
                .toList();
    }

    @Nullable Place estate(PlaceDirectory directory) {
        return directory.place(new PlaceId(place)).orElse(null);
    }

    /** Returns the test for the text alone. */
    Predicate<StaffMember> matching(WorkAreas areas) {
        Predicate<String> hasText = CharacterVariants.finder(text);
        return member -> hasText.test(member.name())
                || areas.roles().of(member.id()).stream()
                        .anyMatch(role -> hasText.test(role.role()) || hasText.test(areaOf(role, areas.directory())));
    }

    /** Returns the name of a role's place or grid; empty for the whole community. */
    static String areaOf(AreaRole role, PlaceDirectory directory) {
        return Optional.ofNullable(role.grid())
                .flatMap(directory::grid)
                .map(Grid::fullName)
                .orElseGet(() -> directory.nameOf(role.place()));
    }
}
