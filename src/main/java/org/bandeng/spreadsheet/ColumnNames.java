package org.bandeng.spreadsheet;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The headers under which offices write each column. Case, width, spaces, traditional characters, a star and a remark in
 * brackets do not matter, nor do 所属 and 所在 before a name or 名称 after it.
 *
 * @param <C> what a column can mean
 */
public final class ColumnNames<C> {

    private static final int MAX_LENGTH = 60;
    private static final Pattern DECORATION = Pattern.compile("[(\\[【][^()\\[\\]【】]*+[)\\]】]|[*_.:★-]");
    private static final Pattern FILLER = Pattern.compile("^所[属在]|名称$");

    private final Map<String, C> meanings = new HashMap<>();

    /** Takes for each meaning its headers, separated by spaces. */
    public ColumnNames(Map<C, String> wordings) {
        wordings.forEach((meaning, headers) ->
                Stream.of(headers.split(" +", -1)).forEach(header -> meanings.put(plain(header), meaning)));
        meanings.remove("");
    }

    /** Returns what a header means; empty if it is unknown. */
    public Optional<C> meaningOf(String header) {
        String plain = plain(header);
        return Optional.ofNullable(meanings.get(plain))
                .or(() -> Optional.ofNullable(meanings.get(FILLER.matcher(plain).replaceAll(""))));
    }

    /** Returns a header without what does not matter; empty for a text that is too long to be one. */
    public static String plain(String header) {
        return header.length() > MAX_LENGTH
                ? ""
                : DECORATION.matcher(CellText.fold(header)).replaceAll("");
    }
}
