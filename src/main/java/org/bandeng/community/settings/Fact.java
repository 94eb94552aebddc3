package org.bandeng.community.settings;

import java.util.Locale;

/** One of the twenty things that residents ask most, in the order of the set-up guide's page. */
public enum Fact {
    COMMUNITY_PHONE,
    COMMUNITY_ADDRESS,
    COMMUNITY_HOURS,
    PROPERTY_PHONE,
    PROPERTY_ADDRESS,
    PROPERTY_HOURS,
    NIGHT_REPAIRS,
    REPAIR_COST,
    PROPERTY_FEE,
    PAYING_FEES,
    DOOR_CARD,
    PARKING_PERMIT,
    PARKING_FEE,
    VISITOR_PARKING,
    RUBBISH,
    BULKY_WASTE,
    BUILDING_HOURS,
    BUILDING_PERMIT,
    BUILDING_WASTE,
    PROOF_OF_RESIDENCE;

    /** Returns the name in settings, forms and files, such as {@code door-card}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the fact that has this {@link #code}. */
    public static Fact withCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    public boolean isPhone() {
        return this == COMMUNITY_PHONE || this == PROPERTY_PHONE;
    }

    public boolean isHours() {
        return this == COMMUNITY_HOURS || this == PROPERTY_HOURS;
    }

    /** Returns whether it is an office's telephone number, address or hours. Any other fact is a whole answer. */
    public boolean isContact() {
        return compareTo(PROPERTY_HOURS) <= 0;
    }
}
