package org.bandeng.community.household;

import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.chinese.PhoneNumber;

/** A value by which an occupant is found, in one spelling. Its hash is stored, so the spelling must not change. */
public record SearchKey(String value) {

    public static SearchKey name(String name) {
        return new SearchKey("name:" + name.replaceAll("(?U)\\s", ""));
    }

    public static SearchKey phone(PhoneNumber phone) {
        return new SearchKey("phone:" + phone.digits());
    }

    /** The serial of a plate has no I and no O, so they are typed for 1 and 0. */
    public static SearchKey plate(String plate) {
        return new SearchKey("plate:" + Vehicles.spell(plate).replace('I', '1').replace('O', '0'));
    }

    /** Returns the keys of the whole plates in a text. */
    public static Set<SearchKey> platesIn(String text) {
        return Vehicles.platesIn(text, () -> {}).stream().map(SearchKey::plate).collect(Collectors.toSet());
    }

    /** B区23号, B-023 and 地库B23车位 are one bay. B1-23 is not B123. */
    public static SearchKey bay(String bay) {
        return new SearchKey("bay:"
                + Vehicles.narrow(bay)
                        .replaceAll("地下车库|地[下库]|车库|停?车位|[区号层]|[^\\p{L}0-9]", " ")
                        .replaceAll("(?<![0-9])0+(?=[0-9])", "")
                        .replaceAll(" +", " ")
                        .replaceAll("(?<![0-9]) | (?![0-9])", ""));
    }
}
