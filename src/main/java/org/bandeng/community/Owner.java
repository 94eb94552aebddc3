package org.bandeng.community;

import org.jspecify.annotations.Nullable;

/** Whom a fact, an answer or a document belongs to: an estate, an organisation or, with neither, everybody. */
public record Owner(@Nullable PlaceId estate, @Nullable OrganisationId organisation) {

    public static final Owner EVERYBODY = new Owner(null, null);

    public Owner {
        if (estate != null && organisation != null) {
            throw new IllegalArgumentException("An owner is an estate or an organisation, but not both");
        }
    }

    public static Owner of(Place estate) {
        return new Owner(estate.id(), null);
    }

    public static Owner of(Organisation organisation) {
        return new Owner(null, organisation.id());
    }

    public boolean isEverybody() {
        return equals(EVERYBODY);
    }

    /** Returns its value in forms and addresses, such as {@code estate-12}. */
    public String code() {
        if (estate != null) {
            return "estate-" + estate.value();
        }
        return organisation == null ? "everybody" : "organisation-" + organisation.value();
    }
}
