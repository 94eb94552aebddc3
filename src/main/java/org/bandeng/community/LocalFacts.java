package org.bandeng.community;

import java.util.List;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.jspecify.annotations.Nullable;

/**
 * The everyday facts that hold in one estate. Each is the estate's own, else its company's or community's, else the common one.
 *
 * @param place null if it is unknown, which leaves the common facts
 */
public record LocalFacts(
        OfficeSettings office, Owners owners, @Nullable Place place) {

    /** Returns the facts that hold for everybody. */
    public static LocalFacts common(OfficeSettings office) {
        return new LocalFacts(office, Owners.of(new PlaceDirectory(List.of())), null);
    }

    /** Returns an empty string if the fact is not known. */
    public String get(Fact fact) {
        Owner owner = ownerOf(fact);
        return owner.isEverybody() ? office.facts().get(fact) : owners.factOf(owner, fact);
    }

    /** Returns the nearest owner that has entered a fact; everybody if none has. */
    public Owner ownerOf(Fact fact) {
        OfficeFacts common = office.facts();
        // With one estate there is only the page of common facts, so what it shows must hold.
        if (!owners.directory().hasSeveralEstates()
                && !common.isExample(fact)
                && !common.get(fact).isEmpty()) {
            return Owner.EVERYBODY;
        }

        return owners.at(place).stream()
                .filter(owner -> !owners.factOf(owner, fact).isEmpty())
                .findFirst()
                .orElse(Owner.EVERYBODY);
    }

    /** Returns the number of the office that speaks through the account; empty if it is not set. */
    public String phone() {
        Fact phone = office.facts().own().phone();
        return ownerOf(phone).isEverybody() ? office.phone() : get(phone);
    }

    /** Returns the number in the answer about repairs at night, or else {@link #phone}. */
    public String nightPhone() {
        return OfficeSettings.phoneIn(get(Fact.NIGHT_REPAIRS)).orElseGet(this::phone);
    }
}
