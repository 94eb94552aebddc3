package org.bandeng.community;

import lombok.With;
import org.bandeng.data.Coded;

/**
 * A party that holds tickets or employs staff.
 *
 * @param phone empty if unknown
 * @param hours its opening hours as a clerk has written them; empty if unknown
 * @param checked false while its kind is only a guess of the update
 */
@With
public record Organisation(OrganisationId id, String name, Kind kind, String phone, String hours, boolean checked) {

    /** What an organisation is to the residents. */
    public enum Kind implements Coded {
        /** 镇 or 街道. */
        TOWN,
        /** 社区. */
        COMMUNITY,
        /** 物业公司. */
        COMPANY,
        /** A firm or service team that works on tickets, and never holds one. */
        CONTRACTOR
    }
}
