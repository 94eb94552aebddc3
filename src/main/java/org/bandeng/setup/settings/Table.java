package org.bandeng.setup.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.Markup;
import org.springframework.util.MultiValueMap;

/**
 * One section of a settings form. Its message keys are {@code table.KEY} and {@code table.KEY.COLUMN}.
 *
 * @param name the start of its fields' names
 * @param rows each row's cells by column name; a cell with several values has one per line
 * @param blankRows how many new rows the form offers; 0 means that rows cannot be added or deleted
 */
public record Table(String name, List<Column> columns, List<Map<String, String>> rows, int blankRows, String key) {

    public Table(String name, List<Column> columns, List<Map<String, String>> rows, int blankRows) {
        this(name, columns, rows, blankRows, name);
    }

    /** How a cell is edited. */
    enum Input {
        FIXED,
        TEXT,
        LINES,
        /** Lines that are too many for the row's summary. */
        DETAILS,
        /** Identifies the row, and is never shown. */
        HIDDEN,
        DATE,
        CHOICE,
        CHOICES
    }

    /**
     * A field of each row.
     *
     * @param options captions or message keys, by value
     */
    public record Column(String name, Input input, boolean required, Map<String, String> options) {

        static Column optional(String name, Input input) {
            return new Column(name, input, false, Map.of());
        }

        static Column required(String name, Input input) {
            return new Column(name, input, true, Map.of());
        }

        Column with(Map<String, String> captions) {
            return new Column(name, input, required, captions);
        }

        Column with(String keyPrefix, String... values) {
            Map<String, String> keys = new LinkedHashMap<>();
            Stream.of(values).forEach(value -> keys.put(value, keyPrefix + value));
            return with(keys);
        }
    }

    /** Returns a copy with the submitted rows, without empty and deleted ones. */
    public Table withSubmittedRows(MultiValueMap<String, String> fields) {
        List<Map<String, String>> sent = new ArrayList<>();
        for (int i = 0; fields.containsKey(name + "." + i); i++) {
            String row = name + "." + i + ".";
            Map<String, String> cells = columns.stream()
                    .collect(Collectors.toMap(
                            Column::name,
                            column -> Markup.strip(String.join("\n", fields.getOrDefault(row + column.name, List.of())))
                                    .replaceAll("[\\p{Cntrl}&&[^\\n]]", "")
                                    .strip()));
            if (blankRows == 0
                    || !fields.containsKey(row + "delete")
                            && !String.join("", cells.values()).isEmpty()) {
                sent.add(cells);
            }
        }
        return new Table(name, columns, sent, blankRows, key);
    }

    public String cell(int row, String column) {
        return row < rows.size() ? rows.get(row).getOrDefault(column, "") : "";
    }

    /**
     * Returns the options of a cell. They include a current value that is no longer offered, because saving would otherwise
     * drop it silently.
     */
    public Map<String, String> options(int row, Column column) {
        Map<String, String> options = new LinkedHashMap<>(column.options);
        cell(row, column.name).lines().forEach(value -> options.putIfAbsent(value, value));
        return options;
    }

    public boolean has(int row, String column, String value) {
        return cell(row, column).lines().anyMatch(value::equals);
    }

    /** Returns the columns that are shown while the rows are folded. */
    public List<Column> overview() {
        return columns.stream()
                .filter(column -> column.input != Input.HIDDEN && column.input != Input.DETAILS)
                .filter(column -> IntStream.range(0, rows.size())
                        .anyMatch(row -> !cell(row, column.name).isEmpty()))
                .toList();
    }

    /** Returns the texts of each row under the {@link #overview}. */
    public List<List<String>> summarize(UnaryOperator<String> texts) {
        List<Column> shown = overview();
        return IntStream.range(0, rows.size())
                .mapToObj(row ->
                        shown.stream().map(column -> text(row, column, texts)).toList())
                .toList();
    }

    /** Returns a readable description of each row. */
    public List<String> describe(UnaryOperator<String> texts) {
        return IntStream.range(0, rows.size())
                .mapToObj(row -> columns.stream()
                        .filter(column -> column.input != Input.HIDDEN
                                && !cell(row, column.name).isEmpty())
                        .map(column -> (column.input == Input.FIXED
                                        ? ""
                                        : texts.apply("table." + key + "." + column.name) + "：")
                                + text(row, column, texts))
                        .collect(Collectors.joining(" · ")))
                .toList();
    }

    private String text(int row, Column column, UnaryOperator<String> texts) {
        Stream<String> values = column.options.isEmpty()
                ? cell(row, column.name).lines()
                : options(row, column).entrySet().stream()
                        .filter(option -> has(row, column.name, option.getKey()))
                        .map(Map.Entry::getValue)
                        .map(texts);
        return values.collect(Collectors.joining("、"));
    }
}
