package org.bandeng.studio.evaluation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads tab-separated files that have a header line and no quoting. */
final class Tsv {

    private Tsv() {}

    /** Returns the column names. */
    static List<String> header(Path file) throws IOException {
        return header(Files.readAllLines(file));
    }

    private static List<String> header(List<String> lines) {
        return List.of((lines.isEmpty() ? "" : lines.get(0).replace("\uFEFF", "")).split("\t"));
    }

    /**
     * Reads each row as a map by column name. Skips blank lines.
     *
     * @param needed the required columns
     * @throws IllegalArgumentException if a required column is missing or a row has more columns than the header; the message
     *     names the line
     */
    static List<Map<String, String>> read(Path file, List<String> needed) throws IOException {
        List<String> lines = Files.readAllLines(file);
        List<String> header = header(lines);
        if (!header.containsAll(needed)) {
            throw new IllegalArgumentException(
                    "line 1: the header must name the columns %s, separated by tabs; it names %s"
                            .formatted(needed, header));
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (int i = 1; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            String[] values = lines.get(i).split("\t", -1);
            if (values.length > header.size()) {
                throw new IllegalArgumentException(
                        "line %d: has %d columns, the header %d; a text must not have tabs in it"
                                .formatted(i + 1, values.length, header.size()));
            }
            Map<String, String> row = new HashMap<>();
            for (int column = 0; column < values.length; column++) {
                row.put(header.get(column), values[column].strip());
            }
            rows.add(row);
        }
        return rows;
    }
}
