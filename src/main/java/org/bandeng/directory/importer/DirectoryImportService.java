package org.bandeng.directory.importer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Organisations;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.spreadsheet.Spreadsheets;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.DigestUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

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
    private final OrganisationRepository organisations;
    private final DirectoryWriter writer;
    private final ImportedValueRepository importedValues;
    private final TransactionalOperator transaction;

    /**
     * A file of places, people or both; its columns determine which.
     *
     * @param name the file name for messages
     */
    @SuppressWarnings("ArrayRecordComponent") // Files are never compared or changed.
    public record NamedFile(String name, byte[] bytes) {

        public NamedFile(String name, String text) {
            this(name, text.getBytes(StandardCharsets.UTF_8));
        }

        /** Reads no more of a file than shows that it is too large. Throws a {@link DirectoryMistakesException} if it cannot. */
        static NamedFile read(Path file) {
            try (InputStream content = Files.newInputStream(file)) {
                return new NamedFile(
                        String.valueOf(file.getFileName()), content.readNBytes(Spreadsheets.MAX_BYTES + 1));
            } catch (IOException e) {
                throw new DirectoryMistakesException(
                        List.of(DirectoryMistake.of(file.toString(), DirectoryMistake.Kind.MISSING)));
            }
        }

        static NamedFile packaged(String name) {
            try {
                return new NamedFile(name, new ClassPathResource("community/" + name).getContentAsByteArray());
            } catch (IOException e) {
                throw new UncheckedIOException("The packaged %s cannot be read".formatted(name), e);
            }
        }

        /** Returns the content of a file that Bandeng has written. */
        public String text() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /**
     * Files that a user has chosen.
     *
     * @param roles the roles that get tickets; the user is asked about others
     * @param answers by the id of a {@link DirectoryQuestion} or a column; other entries do no harm
     */
    public record Upload(List<NamedFile> files, Set<String> roles, Map<String, String> answers) {}

    /** The directory before an import. */
    private record Stored(PlaceDirectory directory, Organisations organisations, DirectoryRows rows) {}

    /** Imports what has changed in the configured files since the last start. Other edits of staff stay. */
    public Mono<Void> importConfigured() {
        return Mono.fromCallable(() ->
                        properties.importFiles().stream().map(NamedFile::read).toList())
                .flatMap(this::importAtStartup);
    }

    /** Imports the made-up community of the sandbox. */
    public Mono<Void> importDemo() {
        return Mono.fromCallable(() -> List.of(NamedFile.packaged("demo.csv"), NamedFile.packaged("demo-people.csv")))
                .flatMap(this::importAtStartup);
    }

    Mono<Void> importAtStartup(List<NamedFile> files) {
        if (files.isEmpty()) {
            return Mono.empty();
        }
        Mono<List<DirectoryChange>> changes = lockedRows()
                .flatMap(stored -> read(unasked(files), stored)
                        .doOnNext(DirectoryImportService::warnOfNotices)
                        .flatMap(result -> importedValues
                                .findAll()
                                .flatMap(last -> changedSinceLastStart(last, stored, result, digestOf(files)))
                                .delayUntil(rows -> save(rows, result.organisations())))
                        .map(rows -> DirectoryChange.between(stored.rows, stored.rows.with(rows))));
        return transaction
                .transactional(changes)
                .doOnNext(all -> log.info("Directory: {} rows of {} files changed", all.size(), files.size()))
                .then();
    }

    /** The notices themselves may have people's names, which stay out of the log. */
    private static void warnOfNotices(DirectoryReader.Result result) {
        int count = result.reading().warnings().size();
        if (count > 0) {
            log.warn(
                    "Parts of the directory files were left out or interpreted. \"directory check FILE...\" lists the {} warnings",
                    count);
        }
    }

    /** Returns a digest by which a start knows that the files are those of the last start. */
    static String digestOf(List<NamedFile> files) {
        return DigestUtils.md5DigestAsHex(files.stream()
                .map(file -> DigestUtils.md5DigestAsHex(file.bytes))
                .collect(Collectors.joining(" "))
                .getBytes(StandardCharsets.UTF_8));
    }

    private Mono<DirectoryRows> changedSinceLastStart(
            Set<String> last, Stored stored, DirectoryReader.Result result, String digestOfFiles) {
        // What staff do on the pages, such as renaming a building, must not stop the next start.
        if (!result.reading().isComplete() && last.contains(digestOfFiles)) {
            log.warn(
                    "The directory files are unchanged, but no longer fit the directory, so they were skipped. To see why, upload them on the page /inbox/directory");
            return Mono.just(DirectoryRows.NONE);
        }
        // A later release may read the same files otherwise. That must not move anybody's area until the office changes
        // them.
        if (last.contains(digestOfFiles)) {
            return Mono.just(DirectoryRows.NONE);
        }
        DirectoryMerge merge = new DirectoryMerge(last, stored.rows, result.completeRows(), stored.directory);
        warnOfUndecided(merge);
        Set<String> digests = new HashSet<>(merge.digests());
        digests.add(digestOfFiles);
        return importedValues.replaceAll(digests).thenReturn(merge.changes());
    }

    private static void warnOfUndecided(DirectoryMerge merge) {
        if (merge.undecided() > 0) {
            log.warn(
                    "{} places or people differ from the directory files and were kept, because staff may have changed them."
                            + " To see the differences or to apply the files, upload them on the page /inbox/directory",
                    merge.undecided());
        }
    }

    /**
     * Imports files in one transaction. A question gets its likely answer.
     *
     * @return the changes; fails with {@link DirectoryMistakesException} and changes nothing if a file has errors
     */
    public Mono<List<DirectoryChange>> importFiles(List<NamedFile> files) {
        return run(unasked(files), any -> true)
                .doOnNext(done -> done.reading().requireComplete())
                .map(DirectoryPreview::changes);
    }

    /** Returns how files are read and what they would change. */
    public Mono<DirectoryPreview> preview(Upload upload) {
        return storedRows().flatMap(stored -> read(upload, stored).map(result -> previewOf(stored, result)));
    }

    /** Imports files if they change exactly what the preview with this digest showed. Otherwise it is another preview. */
    public Mono<DirectoryPreview> confirm(Upload upload, String digest) {
        return run(upload, preview -> preview.digest().equals(digest));
    }

    private static Upload unasked(List<NamedFile> files) {
        return new Upload(files, Set.of(), Map.of());
    }

    private Mono<DirectoryPreview> run(Upload upload, Predicate<DirectoryPreview> wanted) {
        Mono<DirectoryPreview> outcome = lockedRows()
                .flatMap(stored -> read(upload, stored).flatMap(result -> {
                    DirectoryPreview preview = previewOf(stored, result);
                    return preview.reading().isComplete() && wanted.test(preview)
                            ? save(result.rows(), result.organisations())
                                    .thenReturn(new DirectoryPreview(
                                            preview.reading(), preview.changes(), preview.organisations(), true))
                            : Mono.just(preview);
                }));
        return transaction.transactional(outcome);
    }

    private static DirectoryPreview previewOf(Stored stored, DirectoryReader.Result result) {
        List<DirectoryChange> changes = result.reading().isComplete()
                ? DirectoryChange.between(stored.rows, stored.rows.with(result.rows()))
                : List.of();
        return new DirectoryPreview(result.reading(), changes, result.organisations(), false);
    }

    private Mono<DirectoryReader.Result> read(Upload upload, Stored stored) {
        return writer.codesOfFormerStaff()
                .publishOn(Schedulers.boundedElastic())
                .map(formerStaff -> new DirectoryReader(
                                stored.directory, stored.organisations, stored.rows, upload.roles, upload.answers)
                        .read(upload.files, formerStaff));
    }

    private Mono<Void> save(DirectoryRows rows, Map<String, Organisation.Kind> added) {
        return writer.saveOrganisations(rows, added)
                .flatMap(ids -> writer.savePlaces(rows.places(), ids)
                        .then(Mono.just(rows.people()).filter(people -> !people.isEmpty()))
                        .flatMap(people -> writer.savePeople(people, ids)));
    }

    private Mono<Stored> lockedRows() {
        return writer.lock().then(Mono.defer(this::storedRows));
    }

    private Mono<Stored> storedRows() {
        return organisations
                .current()
                .flatMap(known -> places.export(known)
                        .zipWith(
                                areaRoles
                                        .exportRows(known.own()
                                                .map(Organisation::name)
                                                .orElse(""))
                                        .collectList(),
                                (all, people) ->
                                        new Stored(all.directory(), known, new DirectoryRows(all.rows(), people))));
    }

    /**
     * Adds or updates a place.
     *
     * @param cells the values by column name
     * @return fails with {@link DirectoryMistakesException} if a value is invalid
     */
    public Mono<Void> savePlace(Map<String, String> cells) {
        List<String> row = Field.OF_PLACES.stream()
                .map(field -> cells.getOrDefault(field.code(), ""))
                .toList();
        if (row.get(0).isBlank()) {
            return Mono.error(new DirectoryMistakesException(List.of(new DirectoryMistake(
                    "", 0, Field.COMPOUND.ownHeader(), DirectoryMistake.Kind.NO_COMPOUND, List.of()))));
        }
        String csv = DirectoryRows.csv(Field.OF_PLACES.stream().map(Field::ownHeader), Stream.of(row));
        return importTyped(new NamedFile("", csv));
    }

    /** A file may have rows that are left out. What was typed into a form is saved, or refused with the reason. */
    private Mono<Void> importTyped(NamedFile file) {
        return run(
                        unasked(List.of(file)),
                        preview -> preview.reading().noticesOf(Notice.RETIRED).isEmpty())
                .doOnNext(done -> {
                    done.reading().requireComplete();
                    if (!done.imported()) {
                        throw new DirectoryMistakesException(done.reading().noticesOf(Notice.RETIRED).stream()
                                .map(notice -> DirectoryMistake.of(
                                        "",
                                        DirectoryMistake.Kind.RETIRED,
                                        notice.arguments().get(0)))
                                .toList());
                    }
                })
                .then();
    }

    /**
     * Gives a person an area role and keeps their other roles. The name of somebody who has left means a new person.
     *
     * @param code distinguishes people with the same name; if empty, the name is used
     * @param scope the full name of a place or grid; empty for the whole community
     * @return fails with {@link DirectoryMistakesException} if a value is invalid
     */
    public Mono<Void> assignRole(String name, String code, String role, String scope, int rank, String duty) {
        PeopleFile.Row added = new PeopleFile.Row(code.isEmpty() ? name : code, name, role, scope, rank, duty);
        return areaRoles
                .exportRows("")
                .filter(row -> row.code().equals(added.code()))
                .filter(row -> !(row.role().equals(role) && row.scope().equals(scope)))
                .concatWithValues(added)
                .collectList()
                .map(own -> new NamedFile("people.csv", new DirectoryRows(List.of(), own).peopleCsv()))
                .delayUntil(file -> writer.lock().then(writer.releaseCodes(Set.of(added.code()))))
                .flatMap(this::importTyped)
                .as(transaction::transactional);
    }

    /** Exports all places and people as CSV files for editing in a spreadsheet. */
    public Mono<List<NamedFile>> export() {
        return storedRows()
                .map(Stored::rows)
                .map(rows -> List.of(
                        new NamedFile("places.csv", rows.placesCsv()), new NamedFile("people.csv", rows.peopleCsv())));
    }
}
