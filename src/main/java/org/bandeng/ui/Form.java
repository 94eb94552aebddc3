package org.bandeng.ui;

import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.TypedNumber;
import org.bandeng.community.Place;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/**
 * A form submitted by staff, passed to controller methods as a parameter. If a value is invalid, its getter throws a {@link
 * ValidationException} that names the field.
 *
 * @param scope the places that the user is responsible for
 * @param placeReader finds the places that a text may name
 */
public record Form(
        MultiValueMap<String, String> fields, StaffUser user, Scope scope, Function<String, List<Place>> placeReader) {

    /** What earlier releases called a field, by its present name. */
    private static final Map<String, String> FORMER_NAMES =
            Map.of("command", "deed", "description", "words", "address", "place", "time", "at");

    /** Whether a field is filled in, or a box is ticked. */
    public boolean has(String name) {
        return !value(name).isEmpty();
    }
    /** Returns a text without markup; it may be empty. */
    public String optional(String name, int longest) {
        ValidationException.require(value(name).length() <= longest, "too-long", name);
        return value(name);
    }

    public String text(String name, int longest) {
        ValidationException.require(has(name), "required", name);
        return optional(name, longest);
    }
    /** Returns the distinct non-blank lines of a text area. */
    public List<String> lines(String name, int longest) {
        return optional(name, longest)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .distinct()
                .toList();
    }
    /** Returns a number from 0 to 999,999,999; 0 if the field is empty. */
    public int number(String name) {
        String digits = TypedNumber.digits(value(name));
        ValidationException.require(digits.matches("[0-9]{0,9}"), "invalid", name);
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }
    /** Returns all numbers in a field, or in several boxes with the same name. */
    public List<Long> numbers(String name) {
        return Pattern.compile("\\p{Nd}{1,18}")
                .matcher(String.join(" ", fields.getOrDefault(name, List.of())))
                .results()
                .map(each -> Long.valueOf(each.group()))
                .distinct()
                .toList();
    }
    /** Returns a required value, such as {@code parsed("day", LocalDate::parse)}. */
    public <T> T parsed(String name, Function<String, T> parser) {
        try {
            return parser.apply(TypedNumber.narrow(text(name, 100)).replaceFirst("(?<=\\d) (?=\\d\\d:)", "T"));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new ValidationException("invalid", name);
        }
    }
    /** Returns the constant whose code was chosen. */
    public <E extends Enum<E> & Coded> E choice(String name, Class<E> type) {
        return Coded.find(type, value(name)).orElseThrow(() -> new ValidationException("invalid", name));
    }

    /** Returns a place within the user's scope; null if the field is empty, which means the whole community. */
    public @Nullable Place place(String name) {
        List<Place> found = has(name) ? placeReader.apply(text(name, 100)) : List.of();
        ValidationException.require(
                has(name) ? found.size() == 1 && scope.contains(found.get(0).id()) : scope.isEverywhere(),
                "place",
                name);
        return found.isEmpty() ? null : found.get(0);
    }
    /** Returns the colleague who was chosen from those offered. */
    public StaffMember staff(String name, List<StaffMember> offered) {
        return offered.stream()
                .filter(each -> each.id().value() == number(name))
                .findFirst()
                .orElseThrow(() -> new ValidationException("required", name));
    }

    /** Returns a text of any length without markup; it may be empty. */
    public String value(String name) {
        return Markup.strip(Objects.requireNonNullElse(
                        fields.getFirst(fields.containsKey(name) ? name : FORMER_NAMES.getOrDefault(name, name)), ""))
                .replace('\t', ' ')
                .replaceAll("[\\p{Cntrl}&&[^\\n]]", "")
                .strip();
    }
}
