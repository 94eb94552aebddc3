package org.bandeng.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds what Thymeleaf shows in place of a missing message, such as {@code ??nav.setup_zh_CN??}. */
final class RawMessageKeys {

    private static final Pattern RAW_KEY = Pattern.compile("\\?\\?[^?\\s]+_(?:zh|en)\\w*\\?\\?");

    private RawMessageKeys() {}

    static void assertNoneIn(String page) {
        assertThat(RAW_KEY.matcher(page).results().map(MatchResult::group))
                .as("message keys without a text")
                .isEmpty();
    }
}
