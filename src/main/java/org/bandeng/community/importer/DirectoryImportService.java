package org.bandeng.community.importer;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.commons.csv.CSVFormat;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Grid;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.text.FormulaEscaper;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Imports files of places and people. If any file has an error, nothing is imported. Places and people that the files omit
 * remain unchanged, so an import can be repeated.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class DirectoryImportService {

    private final CommunityProperties properties;
    private final PlaceRepository places;
    private final AreaRoleRepository areaRoles;
    private final ImportedValueRepository importedValues;
    private final TransactionalOperator transaction;

    /**
     * A file of places or people; its columns determine which.
     *
     * @param name the file name for error messages
     */
    public record NamedFile(String name, String text) {

        /**
         * Decodes a CSV file or the first sheet of an Excel workbook.
         *
         * @throws DirectoryMistakesException if the file is not a workbook, UTF-8 or GBK (which Excel in China uses for CSV),
         *     or is too large when unpacked
         */
        public static NamedFile of(String name, byte[] bytes) {
            if (bytes.length >= Integer.BYTES && ReadableWorkbook.isOOXMLZipHeader(bytes)) {
                return new NamedFile(name, WorkbookFile.asCsv(name, bytes));
            }
            return decoded(name, bytes, StandardCharsets.UTF_8)
                    .or(() -> decoded(name, bytes, Charset.forName("GB18030")))
                    .orElseThrow(() -> new DirectoryMistakesException(
                            List.of(DirectoryMistake.of(name, DirectoryMistake.Kind.ENCODING))));
        }

        private static Optional<NamedFile> decoded(String name, byte[] bytes, Charset charset) {
            try {
                return Optional.of(new NamedFile(
                        name,
                        charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString()));
            } catch (CharacterCodingException e) {
                return Optional.empty();
            }
        }
    }

    /**
     * An added, changed or removed row.
     *
     * @param before the old row; empty if it was added
     * @param after the new row; empty if it was removed
     */
    public record Change(String before, String after) {}

    /** Imports what has changed in the configured files since the last start. Other edits of staff stay. */
    public Mono<Void> importConfigured() {
        return Mono.fromCallable(() -> {
                    List<NamedFile> files = new ArrayList<>();
                    for (Path file : properties.importFiles()) {
                        files.add(read(file));
                    }
                    return files;
                })
                .flatMap(this::importAtStartup);
    }

    static NamedFile read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new DirectoryMistakesException(
                    List.of(DirectoryMistake.of(file.toString(), DirectoryMistake.Kind.MISSING)));
        }
        return NamedFile.of(file.getFileName().toString(), Files.readAllBytes(file));
    }

    /** Imports the made-up community of the sandbox. */
    public Mono<Void> importDemo() {
        return Mono.fromCallable(() -> List.of(packaged("demo.csv"), packaged("demo-people.csv")))
                .flatMap(this::importAtStartup);
    }

    private static NamedFile packaged(String name) {
        try (InputStream demo = new ClassPathResource("community/" + name).getInputStream()) {
            return NamedFile.of(name, demo.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged %s cannot be read".formatted(name), e);
        }
    }

    private Mono<Void> importAtStartup(List<NamedFile> files) {
        if (files.isEmpty()) {
            return Mono.empty();
        }
        return transaction
                .transactional(applyAndDiff(parse(files).flatMap(this::changedSinceLastStart)))
                .doOnNext(changes -> log.info("Directory: {} rows of {} files changed", changes.size(), files.size()))
                .doFinally(end -> invalidateCaches())
                .then();
    }

    private Mono<DirectoryRows> changedSinceLastStart(DirectoryRows files) {
        return storedRows()
                .zipWith(importedValues.findAll(), (stored, last) -> new DirectoryMerge(last, stored, files))
                .doOnNext(DirectoryImportService::warnOfUndecided)
                .delayUntil(merge -> importedValues.replaceAll(merge.digests()))
                .map(DirectoryMerge::changes);
    }

    private static void warnOfUndecided(DirectoryMerge merge) {
        if (merge.undecided() > 0) {
            log.warn(
                    "{} places or people differ from the directory files and were kept, because staff may have changed them."
                            + " To see the differences or to apply the files, upload them on the page /inbox/directory",
                    merge.undecided());
        }
    }

    private Mono<DirectoryRows> storedRows() {
        return places.exportRows().zipWith(areaRoles.exportRows().collectList(), DirectoryRows::new);
    }

    /**
     * Imports files in one transaction.
     *
     * @return the changes; fails with {@link DirectoryMistakesException} and changes nothing if a file has errors
     */
    public Mono<List<Change>> importFiles(List<NamedFile> files) {
        return transaction.transactional(applyAndDiff(parse(files))).doFinally(end -> invalidateCaches());
    }

    /** Invalidates the caches, which may hold data that was uncommitted or rolled back. */
    private void invalidateCaches() {
        places.invalidateCache();
        areaRoles.invalidateCache();
    }

    /** Returns the changes that {@link #importFiles} would make, without committing them. */
    public Mono<List<Change>> preview(List<NamedFile> files) {
        return transaction
                .execute(status -> {
                    status.setRollbackOnly();
                    return applyAndDiff(parse(files));
                })
                .single()
                .doFinally(end -> invalidateCaches());
    }

    private Mono<List<Change>> applyAndDiff(Mono<DirectoryRows> rows) {
        return snapshot().flatMap(before -> rows.flatMap(parsed -> places.save(parsed.places())
                        .then(Mono.defer(places::loadUncached))
                        .flatMap(directory -> areaRoles.save(parsed.people(), directory)))
                .then(Mono.defer(this::snapshot))
                .map(after -> differences(before, after)));
    }

    private Mono<DirectoryRows> parse(List<NamedFile> files) {
        return Mono.defer(places::loadUncached).flatMap(directory -> Mono.fromCallable(() -> parse(files, directory)));
    }

    private static DirectoryRows parse(List<NamedFile> files, PlaceDirectory present) throws IOException {
        Set<String> scopes = new HashSet<>();
        present.places().forEach(place -> scopes.add(place.fullName()));
        present.grids().forEach(grid -> scopes.add(grid.fullName()));
        return parse(files, scopes);
    }

    /** Reads the files. The people in them may also be responsible for the stored places and grids with these full names. */
    static DirectoryRows parse(List<NamedFile> files, Set<String> stored) throws IOException {
        List<DirectoryMistake> mistakes = new ArrayList<>();
        List<DirectoryFile.Row> placeRows = new ArrayList<>();
        List<PeopleFile.Row> people = new ArrayList<>();
        List<CsvFile> peopleFiles = new ArrayList<>();
        Set<String> scopes = new HashSet<>(stored);
        for (NamedFile file : files) {
            CsvFile csv = CsvFile.read(file.name(), new StringReader(file.text()));
            if (csv.has("role")) {
                peopleFiles.add(csv);
                continue;
            }
            List<DirectoryFile.Row> rows = DirectoryFile.read(csv);
            placeRows.addAll(rows);
            rows.forEach(row -> {
                scopes.addAll(prefixes(row.path(), ""));
                scopes.addAll(prefixes(row.grid(), Grid.SEPARATOR));
            });
            mistakes.addAll(csv.mistakes());
        }
        for (CsvFile csv : peopleFiles) {
            people.addAll(PeopleFile.read(csv, scopes));
            mistakes.addAll(csv.mistakes());
        }
        if (!mistakes.isEmpty()) {
            throw new DirectoryMistakesException(mistakes);
        }
        return new DirectoryRows(placeRows, people);
    }

    private static List<String> prefixes(List<String> names, String between) {
        List<String> all = new ArrayList<>();
        for (int length = 1; length <= names.size(); length++) {
            all.add(String.join(between, names.subList(0, length)));
        }
        return all;
    }

    /**
     * Adds or updates a place.
     *
     * @param cells the values by column name
     * @return fails with {@link DirectoryMistakesException} if a value is invalid
     */
    public Mono<Void> savePlace(Map<String, String> cells) {
        List<String> columns = new ArrayList<>(DirectoryFile.COLUMNS);
        columns.addAll(List.of(DirectoryFile.POSITION, DirectoryFile.GRID));
        List<String> row =
                columns.stream().map(column -> cells.getOrDefault(column, "")).toList();
        return importFiles(List.of(file("places.csv", columns, List.of(row), each -> each)))
                .then();
    }

    /**
     * Gives a person an area role and keeps their other roles.
     *
     * @param code distinguishes people with the same name; if empty, the name is used
     * @param scope the full name of a place or grid; empty for the whole community
     * @return fails with {@link DirectoryMistakesException} if a value is invalid
     */
    public Mono<Void> assignRole(String name, String code, String role, String scope, int rank, String duty) {
        PeopleFile.Row added = new PeopleFile.Row(code.isEmpty() ? name : code, name, role, scope, rank, duty);
        List<String> columns = new ArrayList<>(PeopleFile.COLUMNS);
        columns.add(PeopleFile.CODE);
        return areaRoles
                .exportRows()
                .filter(row -> row.code().equals(added.code()))
                .filter(row -> !(row.role().equals(role) && row.scope().equals(scope)))
                .collectList()
                .flatMap(own -> {
                    own.add(added);
                    return importFiles(List.of(file("people.csv", columns, own, PeopleFile.Row::cells)));
                })
                .then();
    }

    /** Exports all places and people as CSV files for editing in a spreadsheet. */
    public Mono<List<NamedFile>> export() {
        return places.exportRows().zipWith(areaRoles.exportRows().collectList(), (placeRows, peopleRows) -> {
            List<String> columns = new ArrayList<>(DirectoryFile.COLUMNS);
            columns.addAll(List.of(DirectoryFile.POSITION, DirectoryFile.GRID));
            List<String> peopleColumns = new ArrayList<>(PeopleFile.COLUMNS);
            peopleColumns.add(PeopleFile.CODE);
            return List.of(
                    file("places.csv", columns, placeRows, row -> escapeFormulas(row.cells())),
                    file("people.csv", peopleColumns, peopleRows, row -> escapeFormulas(row.cells())));
        });
    }

    /** Escapes cells that a spreadsheet would treat as formulas. {@link CsvFile} unescapes them. */
    private static List<String> escapeFormulas(List<String> cells) {
        return cells.stream().map(FormulaEscaper::escape).toList();
    }

    private static <T> NamedFile file(
            String name, List<String> columns, List<T> rows, Function<T, List<String>> cells) {
        StringBuilder text = new StringBuilder(line(columns)).append('\n');
        rows.forEach(row -> text.append(line(cells.apply(row))).append('\n'));
        return new NamedFile(name, text.toString());
    }

    private static String line(List<String> cells) {
        return CSVFormat.RFC4180.format(cells.toArray());
    }

    /** Returns all rows as CSV lines, keyed by place or area role. */
    private Mono<Map<String, String>> snapshot() {
        return places.exportRows().zipWith(areaRoles.exportRows().collectList(), (placeRows, peopleRows) -> {
            Map<String, String> rows = new LinkedHashMap<>();
            placeRows.forEach(row -> rows.put("place " + String.join("/", row.path()), line(row.cells())));
            peopleRows.forEach(
                    row -> rows.put("post %s %s %s".formatted(row.code(), row.role(), row.scope()), line(row.cells())));
            return rows;
        });
    }

    private static List<Change> differences(Map<String, String> before, Map<String, String> after) {
        List<Change> changes = new ArrayList<>();
        after.forEach((key, row) -> {
            String was = before.getOrDefault(key, "");
            if (!was.equals(row)) {
                changes.add(new Change(was, row));
            }
        });
        before.forEach((key, row) -> {
            if (!after.containsKey(key)) {
                changes.add(new Change(row, ""));
            }
        });
        return changes;
    }
}
