package org.bandeng.directory.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Grid;
import org.bandeng.community.LinkRule;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.WorkAreas;
import org.bandeng.inbox.SearchText;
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
                .filter(member -> rule.lists(member) && matches(member, areas))
                .toList();
    }

    @Nullable Place estate(PlaceDirectory directory) {
        return directory.place(new PlaceId(place)).orElse(null);
    }

    boolean matches(StaffMember member, WorkAreas areas) {
        return text.isEmpty()
                || SearchText.isIn(member.name(), text)
                || areas.roles().of(member.id()).stream()
                        .flatMap(role -> Stream.of(role.role(), areaOf(role, areas.directory())))
                        .distinct()
                        .anyMatch(words -> SearchText.isIn(words, text));
    }

    /** Returns the name of a role's place or grid; empty for the whole community. */
    static String areaOf(AreaRole role, PlaceDirectory directory) {
        return Optional.ofNullable(role.grid())
                .flatMap(directory::grid)
                .map(Grid::fullName)
                .orElseGet(() -> directory.nameOf(role.place()));
    }
}
