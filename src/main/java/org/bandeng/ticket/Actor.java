package org.bandeng.ticket;

import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.Coded;
import org.jspecify.annotations.Nullable;

/**
 * The person or system that performs a ticket action.
 *
 * @param staff set for staff and stewards only
 */
public record Actor(Kind kind, @Nullable StaffId staff) {

    /** The resident who reported the ticket. */
    public static final Actor RESIDENT = new Actor(Kind.RESIDENT, null);

    /** A neighbour who follows the ticket. */
    public static final Actor NEIGHBOUR = new Actor(Kind.NEIGHBOUR, null);

    /** The application, acting on a rule. */
    public static final Actor SYSTEM = new Actor(Kind.SYSTEM, null);

    /** Returns the actor for a staff member who uses the inbox. */
    public static Actor staff(StaffId id) {
        return new Actor(Kind.STAFF, id);
    }

    /** Returns the actor for a steward, volunteer or fitter. They use only WeChat and handle only their own tickets. */
    public static Actor steward(StaffId id) {
        return new Actor(Kind.STEWARD, id);
    }

    /** Returns a steward or staff actor, depending on the member's role. */
    public static Actor of(StaffMember member) {
        return member.role() == StaffMember.Role.STEWARD ? steward(member.id()) : staff(member.id());
    }

    /** The kinds of actor. */
    public enum Kind implements Coded {
        RESIDENT,
        NEIGHBOUR,
        STEWARD,
        STAFF,
        SYSTEM;
    }
}
