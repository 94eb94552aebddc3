package org.bandeng.data;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An enum whose constants appear in URLs, forms, scripts and message keys. */
public interface Coded {

    String name();

    /** Returns the name in lower case with hyphens: {@code IN_PROGRESS} is {@code in-progress}. */
    default String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Finds the constant with this code; empty if there is none. */
    static <E extends Enum<E> & Coded> Optional<E> find(Class<E> type, @Nullable String code) {
        return Stream.of(type.getEnumConstants())
                .filter(each -> each.code().equals(code))
                .findFirst();
    }
}
