package org.bandeng.community.settings;

import java.util.Locale;

/** The two offices that residents turn to: 社区 and 物业. Either or both speak through the official account. */
public enum Office {
    COMMUNITY,
    PROPERTY;

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a fact is this office's telephone, address or hours. */
    public boolean has(Fact fact) {
        return fact == phone() || fact == address() || fact == hours();
    }

    public Fact phone() {
        return this == COMMUNITY ? Fact.COMMUNITY_PHONE : Fact.PROPERTY_PHONE;
    }

    public Fact address() {
        return this == COMMUNITY ? Fact.COMMUNITY_ADDRESS : Fact.PROPERTY_ADDRESS;
    }

    public Fact hours() {
        return this == COMMUNITY ? Fact.COMMUNITY_HOURS : Fact.PROPERTY_HOURS;
    }
}
