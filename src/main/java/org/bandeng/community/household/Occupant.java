package org.bandeng.community.household;

import static org.bandeng.data.ValidationException.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;

/**
 * A person in the office's register. No part can hold an ID number.
 *
 * @param name empty if only a telephone number or a tag of the flat is known
 * @param phones one number each, as {@link PhoneNumber} writes it
 */
public record Occupant(String name, List<String> phones, List<String> tags, Vehicles vehicles) {

    private static final int MAX_NAME_LENGTH = 30;
    private static final int MAX_TAG_LENGTH = 12;

    /** 80岁以上 is a tag. Three digits or more may be part of a document's number. */
    private static final int MAX_DIGITS = 2;

    /** A mobile number, or a landline with or without its area code. */
    private static final Pattern PHONE = Pattern.compile("1[3-9][0-9]{9}|(?:0[1-9][0-9]{1,2})?[2-9][0-9]{6,7}");

    private static final Pattern SEPARATOR = Pattern.compile("[、，,;；/|。\\n]");

    public Occupant {
        require(isName(name), "occupant-name", "name");
        require(phones.stream().allMatch(Occupant::isPhone), "occupant-phone", "phone");
        require(tags.stream().allMatch(Occupant::isTag), "occupant-tags", "tags");
        phones = phones.stream().distinct().toList();
        tags = tags.stream().distinct().toList();
    }

    /** Reads what staff have typed. Several numbers or tags are separated by 、 or blanks. */
    public static Occupant of(String name, String phones, String tags) {
        List<String> numbers = parts(phones).stream()
                .flatMap(part -> phonesIn(part).orElse(List.of(part)).stream())
                .toList();
        return new Occupant(name, numbers, words(tags), Vehicles.NONE);
    }

    public Occupant with(Vehicles own) {
        return new Occupant(name, phones, tags, own);
    }

    /** Returns the values by which the occupant is found. */
    public Set<SearchKey> keys() {
        return Stream.of(
                        Stream.of(name).filter(each -> !each.isEmpty()).map(SearchKey::name),
                        phones.stream()
                                .flatMap(each -> PhoneNumber.allIn(each).stream())
                                .map(SearchKey::phone),
                        vehicles.plates().stream().map(SearchKey::plate),
                        vehicles.bays().stream().map(SearchKey::bay))
                .flatMap(keys -> keys)
                .collect(Collectors.toSet());
    }

    public static boolean isName(String text) {
        return isText(text, MAX_NAME_LENGTH);
    }

    /** A tag has a letter, so that a number in groups cannot pass as several tags. */
    public static boolean isTag(String text) {
        return isText(text, MAX_TAG_LENGTH) && text.chars().anyMatch(Character::isLetter);
    }

    private static boolean isText(String text, int longest) {
        return text.length() <= longest
                && text.chars().filter(Character::isDigit).count() <= MAX_DIGITS
                && text.chars().noneMatch(Character::isISOControl);
    }

    /** Reads a text that consists of telephone numbers. Empty if it holds anything else: a piece of an ID number can look like one. */
    public static Optional<List<String>> phonesIn(String text) {
        return Optional.of(PhoneNumber.allIn(text).stream()
                        .map(PhoneNumber::toString)
                        .toList())
                .filter(numbers -> !numbers.isEmpty() && numbers.stream().allMatch(Occupant::isPhone));
    }

    private static boolean isPhone(String text) {
        return PHONE.matcher(text).matches()
                || PhoneNumber.allIn(text).stream()
                        .anyMatch(each -> each.toString().equals(text)
                                && PHONE.matcher(each.number()).matches());
    }

    public static List<String> parts(String text) {
        return SEPARATOR
                .splitAsStream(text)
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    public static List<String> words(String text) {
        return parts(text.replaceAll("(?U)\\s", ","));
    }

    public boolean isEmpty() {
        return name.isEmpty() && phones.isEmpty() && tags.isEmpty() && vehicles.isEmpty();
    }

    /** Returns the numbers as 138****5678. */
    public List<String> maskedPhones() {
        return phones.stream()
                .map(phone -> new PhoneContacts.ContactDetails(name, phone).masked())
                .toList();
    }

    /** Makes one occupant of all that have the same name. */
    public static List<Occupant> joinByName(List<Occupant> occupants) {
        Map<String, Occupant> byName = new LinkedHashMap<>();
        occupants.forEach(each -> byName.merge(
                each.name,
                each,
                (one, other) -> new Occupant(
                        one.name,
                        concat(one.phones, other.phones),
                        concat(one.tags, other.tags),
                        one.vehicles.plus(other.vehicles))));
        return List.copyOf(byName.values());
    }

    /** Adds newer facts to the people of a flat. Tags add up, and a person's newer numbers, plates and bays replace the older ones. */
    public static List<Occupant> update(List<Occupant> stored, List<Occupant> newer) {
        Map<String, Occupant> byName = new LinkedHashMap<>();
        concat(joinByName(stored), joinByName(newer))
                .forEach(each -> byName.merge(each.name, each, Occupant::updatedBy));
        return List.copyOf(byName.values());
    }

    private Occupant updatedBy(Occupant newer) {
        return new Occupant(
                name,
                newer.phones.isEmpty() ? phones : newer.phones,
                concat(tags, newer.tags),
                vehicles.replacedBy(newer.vehicles));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the stored form. No part has a control character, so tabs and unit separators are safe. */
    public String toLine() {
        return Stream.of(List.of(name), phones, tags, vehicles.plates(), vehicles.bays())
                .map(values -> String.join("\037", values))
                .collect(Collectors.joining("\t"));
    }

    public static Occupant fromLine(String line) {
        String[] parts = line.split("\t", -1);
        // Earlier releases stored no vehicles.
        Vehicles vehicles = parts.length > 3 ? new Vehicles(listOf(parts[3]), listOf(parts[4])) : Vehicles.NONE;
        return new Occupant(parts[0], listOf(parts[1]), listOf(parts[2]), vehicles);
    }

    private static List<String> listOf(String stored) {
        return stored.isEmpty() ? List.of() : List.of(stored.split("\037", -1));
    }
}
