package org.bandeng.api.rest;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.Markup;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.data.Coded;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;

/** Checks the values of a request. Each method throws an {@link ApiException} that names the field. */
final class Fields {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\n\\t]]");
    private static final int MAX_YEAR = 9999;

    private Fields() {}

    /** Returns a text without markup and control characters; an empty one if it is missing. */
    static String optional(String field, @Nullable String value, int longest) {
        require(value == null || value.length() <= longest, field, "may have at most %d characters".formatted(longest));
        return value == null
                ? ""
                : Markup.strip(CONTROL.matcher(value).replaceAll("")).strip();
    }

    static String text(String field, @Nullable String value, int longest) {
        String text = optional(field, value, longest);
        require(!text.isEmpty(), field, "is required");
        return text;
    }

    static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw ApiException.invalid(field, "is required");
        }
        return value;
    }

    /** Returns a text that residents will read. */
    static String forResidents(String field, String text) {
        require(
                !Mentions.containsMention(text),
                field,
                "is read by residents, so it must not mention anybody with an @");
        return text;
    }

    /** Returns the constant with this code; null if the value is missing. */
    static <E extends Enum<E> & Coded> @Nullable E choice(String field, @Nullable String value, Class<E> type) {
        List<String> codes =
                Stream.of(type.getEnumConstants()).map(each -> each.code()).toList();
        return value == null ? null : Coded.find(type, value).orElseThrow(() -> notOneOf(field, codes));
    }

    /** Returns null if the value is missing. */
    static @Nullable Instant time(String field, @Nullable String value) {
        String rule = "must be a time with an offset, such as 2026-11-23T09:00:00+08:00";
        try {
            // An unencoded plus sign arrives as a space.
            OffsetDateTime time = value == null ? null : OffsetDateTime.parse(value.replace(' ', '+'));
            require(time == null || (time.getYear() > 0 && time.getYear() <= MAX_YEAR), field, rule);
            return time == null ? null : time.toInstant();
        } catch (DateTimeException e) {
            throw ApiException.invalid(field, rule);
        }
    }

    /** Returns a place within the scope. */
    static Place place(String field, long id, PlaceDirectory directory, Scope scope) {
        return Optional.of(id)
                .filter(any -> id > 0)
                .map(PlaceId::new)
                .flatMap(directory::place)
                .filter(place -> scope.contains(place.id()))
                .orElseThrow(() -> ApiException.invalid(
                        field, "must be an id from /api/v1/places, which %d is not".formatted(id)));
    }

    static ApiException notOneOf(String field, Collection<String> values) {
        return ApiException.invalid(field, "must be one of " + String.join(", ", values));
    }

    static void require(boolean holds, String field, String rule) {
        if (!holds) {
            throw ApiException.invalid(field, rule);
        }
    }
}
