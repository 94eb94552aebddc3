package org.bandeng.data;

import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text for the console. Operators read the Chinese, and their scripts may depend on the English. */
public record BilingualText(String english, String chinese) {

    public static final BilingualText EMPTY = new BilingualText("", "");

    /** Fills in both formats. An argument that is bilingual itself appears in the language of each. */
    public BilingualText formatted(@Nullable Object... arguments) {
        return new BilingualText(
                english.formatted(in(BilingualText::english, arguments)),
                chinese.formatted(in(BilingualText::chinese, arguments)));
    }

    /** Appends a sentence. */
    public BilingualText then(BilingualText next) {
        return new BilingualText(english + " " + next.english, chinese + next.chinese);
    }

    /** Returns the English, and the Chinese on a new line. */
    @Override
    public String toString() {
        return english + System.lineSeparator() + chinese;
    }

    private static Object[] in(Function<BilingualText, String> language, @Nullable Object[] arguments) {
        return Stream.of(arguments)
                .map(each -> each instanceof BilingualText text ? language.apply(text) : each)
                .toArray();
    }
}
