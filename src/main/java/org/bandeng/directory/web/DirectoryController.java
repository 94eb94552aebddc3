package org.bandeng.directory.web;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.AreaRole;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.Grid;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.directory.editor.CompoundLayout;
import org.bandeng.directory.importer.DirectoryChange;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.directory.importer.DirectoryMistake;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.directory.importer.DirectoryPreview;
import org.bandeng.directory.importer.DirectoryReading;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.spreadsheet.Spreadsheets;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.routing.TradeRow;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Serves the directory page: the estates, units without a steward, import and export. */
@Controller
@RequiredArgsConstructor
class DirectoryController {

    private static final int MAX_ROWS = 200;

    /** An office may have thousands of stewards. */
    private static final int MAX_NAMES = 12;

    private static final String VIEW = "inbox/directory";

    private final PlaceRepository places;
    private final FlatRepository flats;
    private final AreaRoleRepository areaRoles;
    private final DirectoryImportService files;
    private final PendingUploads pending;
    private final ImportLimiter limiter;
    private final PublishedDialogs dialogs;

    @GetMapping({"/inbox/directory", "/inbox/directory/places"})
    Mono<String> page(Model model) {
        return fill(model).thenReturn(VIEW);
    }

    private Mono<Void> fill(Model model) {
        return Mono.defer(places::directory)
                .flatMap(directory -> areaRoles.assignments().doOnNext(assignments -> {
                    List<StaffMember> people = assignments.roles().stream()
                            .map(AreaRole::holder)
                            .distinct()
                            .toList();
                    List<Place> orphans = unitsWithoutSteward(directory, assignments);
                    model.addAttribute("counts", counts(directory));
                    model.addAttribute(
                            "rows", flats.countByDoor().map(byDoor -> PlaceRow.within(null, directory, byDoor)));
                    model.addAttribute("suffixes", CompoundLayout.SUFFIXES);
                    model.addAttribute("people", people.size());
                    model.addAttribute(
                            "bound",
                            people.stream()
                                    .filter(member -> member.recipient() != null)
                                    .count());
                    DialogRelease release = dialogs.release();
                    model.addAttribute("trades", TradeRow.all(release, release.config(Routing.class), assignments));
                    model.addAttribute(
                            "titles",
                            people.stream()
                                    .collect(Collectors.toMap(
                                            StaffMember::id, member -> assignments.titlesHeldBy(member.id()))));
                    model.addAttribute("named", MAX_NAMES);
                    model.addAttribute("unreachable", !people.stream().allMatch(StaffMember::isReachable));
                    model.addAttribute("role", stewardRole());
                    model.addAttribute(
                            "orphans", orphans.stream().limit(MAX_ROWS).toList());
                    model.addAttribute("orphanCount", orphans.size());
                }))
                .then();
    }

    /** Returns the units without a steward. */
    private List<Place> unitsWithoutSteward(PlaceDirectory directory, RoleAssignments roleAssignments) {
        return stewardRole().isEmpty()
                ? List.of()
                : roleAssignments.uncoveredPlaces(stewardRole(), Place.Kind.UNIT, directory);
    }

    /** Returns the name of the role at the building level of the routing; empty if there is none. */
    private String stewardRole() {
        Routing.LevelSettings levelSettings =
                dialogs.release().config(Routing.class).levels().get(Level.BUILDING);
        return levelSettings == null ? "" : levelSettings.role();
    }

    private static Map<String, Long> counts(PlaceDirectory directory) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Place.Kind kind : Place.Kind.values()) {
            counts.put(kind.name().toLowerCase(Locale.ROOT), (long)
                    directory.ofKind(kind).size());
        }
        for (Grid.Kind kind : Grid.Kind.values()) {
            counts.put(
                    kind.name().toLowerCase(Locale.ROOT),
                    directory.grids().stream()
                            .filter(grid -> grid.kind() == kind)
                            .count());
        }
        return counts;
    }

    /** Shows how the uploaded files are read, and what they would change. */
    @PostMapping(value = "/inbox/directory/preview", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    Mono<String> preview(@RequestPart("files") Flux<FilePart> uploads, Model model) {
        AtomicInteger room = new AtomicInteger(Spreadsheets.MAX_BYTES);
        return uploads.filter(part -> !part.filename().isEmpty())
                .concatMap(part -> read(part, room))
                .collectList()
                .filter(given -> !given.isEmpty())
                .flatMap(given -> files.preview(upload(given, Map.of()))
                        .zipWhen(preview -> pending.keep(given))
                        .doOnNext(both -> show(both.getT1(), both.getT2(), false, model)))
                .as(this::alone)
                .then(fill(model))
                .onErrorResume(DirectoryMistakesException.class, mistakes -> mistakes(mistakes, model))
                .thenReturn(VIEW);
    }

    private <T> Mono<T> alone(Mono<T> work) {
        return limiter.run(work)
                .onErrorMap(
                        UnreadableSpreadsheetException.class,
                        busy -> new DirectoryMistakesException(List.of(DirectoryMistake.of("", busy))));
    }

    /** @param room the bytes that are left for the files of this upload */
    private static Mono<NamedFile> read(FilePart part, AtomicInteger room) {
        return Uploads.read(part, room.get())
                .doOnNext(bytes -> room.addAndGet(-bytes.length))
                .map(bytes -> new NamedFile(part.filename(), bytes))
                .onErrorMap(
                        DataBufferLimitException.class,
                        large -> new DirectoryMistakesException(
                                List.of(DirectoryMistake.of(part.filename(), Spreadsheets.tooLarge()))));
    }

    private DirectoryImportService.Upload upload(List<NamedFile> given, Map<String, String> answers) {
        return new DirectoryImportService.Upload(
                given, dialogs.release().config(Routing.class).roles(), answers);
    }

    private static void show(DirectoryPreview preview, String token, boolean again, Model model) {
        DirectoryReading reading = preview.reading();
        model.addAttribute("preview", preview);
        model.addAttribute("upload", token);
        model.addAttribute("again", again);
        model.addAttribute("limit", MAX_ROWS);
        model.addAttribute("fields", reading.fields());
        showMistakes(reading.mistakes(), model);
    }

    private static void showMistakes(List<DirectoryMistake> mistakes, Model model) {
        if (!mistakes.isEmpty()) {
            model.addAttribute("mistakeCount", mistakes.size());
            model.addAttribute("mistakes", mistakes.stream().limit(MAX_ROWS).toList());
        }
    }

    private static void showImported(List<DirectoryChange> changes, Model model) {
        model.addAttribute("taken", changes.size())
                .addAttribute("peopleTaken", changes.stream().anyMatch(DirectoryChange::ofPerson));
    }

    private Mono<Void> mistakes(DirectoryMistakesException mistakes, Model model) {
        showMistakes(mistakes.mistakes(), model);
        return fill(model);
    }

    /** Imports the previewed files, or previews them again if the answers have changed what they would do. */
    @PostMapping("/inbox/directory")
    Mono<String> importFiles(ServerWebExchange exchange, Model model) {
        return exchange.getFormData()
                .flatMap(form -> form.containsKey("upload")
                        ? importPending(form.toSingleValueMap(), model)
                        : importTexts(form).doOnNext(changes -> showImported(changes, model)))
                .as(this::alone)
                .then(fill(model))
                .onErrorResume(DirectoryMistakesException.class, mistakes -> mistakes(mistakes, model))
                .thenReturn(VIEW);
    }

    private Mono<Void> importPending(Map<String, String> form, Model model) {
        String token = Objects.requireNonNullElse(form.get("upload"), "");
        String digest = form.containsKey("again") ? "" : Objects.requireNonNullElse(form.get("previewed"), "");
        return pending.find(token)
                .switchIfEmpty(Mono.fromRunnable(() -> model.addAttribute("expired", true)))
                .flatMap(given -> files.confirm(upload(given, form), digest))
                .flatMap(result -> {
                    if (result.imported()) {
                        showImported(result.changes(), model);
                        return pending.forget(token);
                    }
                    show(result, token, true, model);
                    return Mono.empty();
                });
    }

    /**
     * Imports CSV texts, posted with their names in matching order. They are not bound to lists, because Spring would split
     * the texts at commas.
     */
    private Mono<List<DirectoryChange>> importTexts(MultiValueMap<String, String> form) {
        List<String> names = form.getOrDefault("name", List.of());
        List<String> texts = form.getOrDefault("text", List.of());
        return files.importFiles(IntStream.range(0, Math.min(names.size(), texts.size()))
                .mapToObj(at -> new NamedFile(names.get(at), texts.get(at)))
                .toList());
    }

    /** Adds or updates a place. The form fields match the file's columns. */
    @PostMapping("/inbox/directory/place")
    Mono<String> savePlace(ServerWebExchange exchange, Model model) {
        return exchange.getFormData()
                .flatMap(form -> files.savePlace(form.toSingleValueMap()))
                .then(fill(model))
                .doOnSuccess(done -> model.addAttribute("taken", 1))
                .onErrorResume(DirectoryMistakesException.class, mistakes -> mistakes(mistakes, model))
                .thenReturn(VIEW);
    }

    /** Exports the places or the people as CSV. */
    @GetMapping("/inbox/directory/{file:places|people}.csv")
    Mono<ResponseEntity<byte[]>> export(@PathVariable String file) {
        return files.export()
                .flatMapIterable(all -> all)
                .filter(each -> each.name().equals(file + ".csv"))
                .next()
                .map(each -> ResponseEntity.ok()
                        .header("Content-Type", "text/csv; charset=utf-8")
                        .header("Content-Disposition", "attachment; filename=\"" + each.name() + "\"")
                        // Excel needs the byte order mark to detect UTF-8.
                        .body(("\uFEFF" + each.text()).getBytes(StandardCharsets.UTF_8)))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }
}
