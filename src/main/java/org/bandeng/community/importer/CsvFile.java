package org.bandeng.community.importer;

import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.DuplicateHeaderMode;
import org.bandeng.text.FormulaEscaper;

/** A CSV file as Excel saves it, read into memory. It collects errors with their file, row and column. */
final class CsvFile {

    private static final CSVFormat FORMAT = CSVFormat.RFC4180
            .builder()
            .setHeader()
            // Excel leaves empty columns at the end.
            .setAllowMissingColumnNames(true)
            .setDuplicateHeaderMode(DuplicateHeaderMode.ALLOW_EMPTY)
            .setSkipHeaderRecord(true)
            .setIgnoreSurroundingSpaces(true)
            .get();

    /** The Chinese column headers. */
    private static final Map<String, String> IN_CHINESE = Map.ofEntries(
            Map.entry("compound", "小区"),
            Map.entry("building", "楼"),
            Map.entry("unit", "单元"),
            Map.entry("spot", "地点"),
            Map.entry("aliases", "别名"),
            Map.entry("office", "责任单位"),
            Map.entry("position", "经纬度"),
            Map.entry("grid", "网格"),
            Map.entry("name", "姓名"),
            Map.entry("role", "职务"),
            Map.entry("scope", "管哪里"),
            Map.entry("rank", "先后"),
            Map.entry("duty", "值班时间"),
            Map.entry("code", "工号"));

    private final String name;
    private final List<String> header;
    private final List<CSVRecord> records;
    private final List<DirectoryMistake> mistakes = new ArrayList<>();

    private CsvFile(String name, List<String> header, List<CSVRecord> records) {
        this.name = name;
        this.header = header;
        this.records = records;
    }

    static CsvFile read(String name, Reader csv) {
        try (CSVParser parser = CSVParser.parse(withoutByteOrderMark(csv), FORMAT)) {
            List<CSVRecord> records = parser.getRecords();
            return new CsvFile(name, parser.getHeaderNames(), records);
        } catch (IOException | IllegalArgumentException | UncheckedIOException e) {
            throw new DirectoryMistakesException(List.of(
                    DirectoryMistake.of(name, DirectoryMistake.Kind.UNREADABLE, String.valueOf(e.getMessage()))));
        }
    }

    /** Skips the byte order mark that Excel writes at the start of UTF-8 files. */
    private static Reader withoutByteOrderMark(Reader csv) throws IOException {
        PushbackReader reader = new PushbackReader(csv);
        int first = reader.read();
        if (first >= 0 && first != '\uFEFF') {
            reader.unread(first);
        }
        return reader;
    }

    boolean has(String column) {
        return header.contains(headerOf(column));
    }

    /** Returns the header, Chinese or English, that this file uses for a column. */
    private String headerOf(String column) {
        String chinese = IN_CHINESE.getOrDefault(column, column);
        return header.contains(chinese) ? chinese : column;
    }

    /**
     * Returns the rows that have the right number of cells.
     *
     * @param columns the required columns
     * @throws DirectoryMistakesException if a required column is missing
     */
    List<Row> rows(List<String> columns) {
        List<String> missing = columns.stream().filter(column -> !has(column)).toList();
        if (!missing.isEmpty()) {
            throw new DirectoryMistakesException(List.of(new DirectoryMistake(
                    name,
                    1,
                    "",
                    DirectoryMistake.Kind.COLUMNS,
                    List.of(String.join(", ", missing), String.join(",", columns)))));
        }
        List<Row> rows = new ArrayList<>();
        for (CSVRecord record : records) {
            if (record.stream().allMatch(String::isBlank)) {
                // Excel leaves such rows behind where something was deleted.
                continue;
            }
            Row row = new Row(record, record.getRecordNumber() + 1);
            if (record.isConsistent()) {
                rows.add(row);
            } else {
                row.addMistake(
                        "", DirectoryMistake.Kind.CELLS, String.valueOf(record.size()), String.valueOf(header.size()));
            }
        }
        return rows;
    }

    /** Returns the errors found so far, in row order. */
    List<DirectoryMistake> mistakes() {
        return mistakes.stream()
                .sorted(Comparator.comparingLong(DirectoryMistake::row))
                .toList();
    }

    final class Row {

        private final CSVRecord record;
        private final long number;

        private Row(CSVRecord record, long number) {
            this.record = record;
            this.number = number;
        }

        /** Returns a cell's text; empty if the column does not exist. */
        String cell(String column) {
            String written = headerOf(column);
            return record.isMapped(written) ? FormulaEscaper.unescape(record.get(written)) : "";
        }

        void addMistake(String column, DirectoryMistake.Kind kind, String... found) {
            mistakes.add(new DirectoryMistake(name, number, column, kind, List.of(found)));
        }
    }
}
