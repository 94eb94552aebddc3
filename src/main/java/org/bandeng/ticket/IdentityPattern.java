package org.bandeng.ticket;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.bandeng.nlu.privacy.PersonalData;

/** Builds the regular expression that finds a resident's names and numbers, in the syntax that PostgreSQL and Java share. Pure. */
public final class IdentityPattern {

    /** A surname alone is part of too many words. */
    private static final int SHORTEST_NAME = 2;

    private static final int SHORTEST_NUMBER = 7;

    /** PostgreSQL refuses an expression that is too complex, and the erasure would never succeed. */
    private static final int MAX_TERMS = 200;

    private IdentityPattern() {}

    /**
     * The names and numbers of other people, which stay.
     *
     * @param names these stay unless the resident's stored name is the same
     */
    public record Spared(List<String> names, List<String> numbers) {

        /** Adds those that other people's texts contain, unless they are the resident's stored numbers. */
        public Spared andThoseIn(List<String> texts, ContactDetails stored) {
            List<String> own =
                    stored.numbers().stream().map(PhoneNumber::number).toList();
            return new Spared(
                    Stream.concat(names.stream(), found(texts, PersonalData.Kind.NAME))
                            .toList(),
                    Stream.concat(
                                    numbers.stream(),
                                    found(texts, PersonalData.Kind.PHONE).filter(number -> !isAmong(number, own)))
                            .toList());
        }
    }

    /**
     * Returns empty if no name or number is known. A number plate stays, because staff may still have to find the car.
     *
     * @param texts where to look for further names and numbers; most residents have no stored name
     */
    public static Optional<String> of(ContactDetails stored, List<String> texts, Spared spared) {
        Stream<String> names = Stream.concat(
                Stream.of(stored.name().split("、")),
                found(texts, PersonalData.Kind.NAME)
                        .filter(name ->
                                !name.endsWith("师傅") && spared.names.stream().noneMatch(each -> each.contains(name))));
        Stream<String> numbers = Stream.of(
                        Stream.of(stored.phone().split("[、转]")),
                        Stream.of(stored.masked().split("、")),
                        found(texts, PersonalData.Kind.PHONE),
                        found(texts, PersonalData.Kind.IDENTITY))
                .flatMap(each -> each)
                .filter(number -> !isAmong(number, spared.numbers));
        String pattern = Stream.concat(
                        numbers.filter(number -> number.length() >= SHORTEST_NUMBER)
                                .map(IdentityPattern::inAnySpelling),
                        names.map(String::strip)
                                .filter(name -> name.length() >= SHORTEST_NAME
                                        && name.chars().anyMatch(Character::isLetter))
                                .map(IdentityPattern::quote))
                .distinct()
                .limit(MAX_TERMS)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .collect(Collectors.joining("|"));
        return Optional.of(pattern).filter(any -> !any.isEmpty());
    }

    private static Stream<String> found(List<String> texts, PersonalData.Kind kind) {
        return texts.stream()
                .flatMap(text -> PersonalData.find(text).stream()
                        .filter(found -> found.kind() == kind)
                        .map(found -> text.substring(found.from(), found.to())));
    }

    /** A fixed line is the same with and without its area code. */
    private static boolean isAmong(String number, List<String> others) {
        return PhoneNumber.allIn(number).stream()
                .map(PhoneNumber::number)
                .anyMatch(digits -> others.stream()
                        .flatMap(other -> PhoneNumber.allIn(other).stream())
                        .anyMatch(other -> other.number().endsWith(digits) || digits.endsWith(other.number())));
    }

    /** Staff type 138 0013 8000 for 13800138000. */
    private static String inAnySpelling(String number) {
        return number.matches("[-+() 0-9]+")
                ? String.join("[- ]?", number.replaceAll("^\\+86|[^0-9]", "").split(""))
                : quote(number);
    }

    private static String quote(String text) {
        return text.replaceAll("\\p{Punct}", "\\\\$0");
    }
}
