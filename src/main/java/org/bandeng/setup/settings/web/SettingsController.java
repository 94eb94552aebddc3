package org.bandeng.setup.settings.web;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.StaffUser;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogVersionRepository;
import org.bandeng.setup.settings.SettingsForm;
import org.bandeng.setup.settings.Table;
import org.bandeng.ui.CategoryNames;
import org.bandeng.ui.Form;
import org.bandeng.yaml.ProblemsException;
import org.springframework.context.MessageSource;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Serves the settings forms. Every change, including a revert to an earlier version, is previewed before it is saved. */
@Controller
@RequestMapping("/inbox/{name:faq|answers|hours|routing|rules|today}")
@RequiredArgsConstructor
@Slf4j
class SettingsController {

    private static final int VERSIONS = 20;

    private final List<SettingsForm> forms;
    private final DialogVersionRepository versions;
    private final MessageSource messages;
    private final CategoryNames categories;
    private final UnansweredSection unanswered;
    private final FormerAnswerController formerAnswers;

    /** The description of a row that a change adds or removes. */
    record Change(String table, String row, boolean added) {}

    /** A version, and what it changed. */
    record HistoryEntry(DialogVersionRepository.Version version, List<Change> changes) {}

    @GetMapping
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String name,
            @RequestParam(defaultValue = "0") long version,
            Locale language,
            Model model) {
        // The preview of an earlier version must stand at the top.
        Mono<Void> first = name.equals("faq") && version == 0 ? unanswered.populate(user, model) : Mono.empty();
        return first.then(page(name, version, language, model));
    }

    private Mono<String> page(String name, long version, Locale language, Model model) {
        return named(name).flatMap(settings -> page(settings, version, language, model));
    }

    private Mono<String> page(SettingsForm settings, long version, Locale language, Model model) {
        return settings.text()
                .flatMap(present -> versions.findByFile(settings.file, VERSIONS)
                        .filter(each -> each.id() == version)
                        .next()
                        .map(DialogVersionRepository.Version::content)
                        .doOnNext(
                                earlier -> model.addAttribute("changes", changes(settings, present, earlier, language)))
                        .defaultIfEmpty(present)
                        .doOnNext(text -> model.addAttribute("warnings", settings.warnings(text)))
                        .map(text ->
                                show(settings, settings.read(text), DialogFiles.revision(present), language, model)));
    }

    /** Previews the submitted form, or saves it if it has the field {@code save}. */
    @PostMapping
    Mono<String> change(@PathVariable String name, Form form, Locale language, Model model) {
        return named(name).flatMap(settings -> change(settings, form, language, model));
    }

    private Mono<String> change(SettingsForm settings, Form form, Locale language, Model model) {
        String name = settings.name;
        if (FormerAnswerController.adds(name, form)) {
            return formerAnswers
                    .add(form)
                    .onErrorResume(
                            ProblemsException.class,
                            broken -> page(name, 0, language, model.addAttribute("problems", broken.problems())));
        }
        String base = form.text("base", 40);
        List<Table> tables = settings.read("").stream()
                .map(table -> table.withSubmittedRows(form.fields()))
                .toList();
        return settings.text()
                .flatMap(present -> {
                    DialogPublisher.requireUnchanged(settings.file, base, present);
                    tables.forEach(table -> requireFilled(settings, table, language));
                    String text = SettingsForm.dump(settings.write(tables));
                    // Store the current text as a version, so that even the first change can be undone.
                    return form.has("save")
                            ? versions.storeIfChanged(Map.of(settings.file, present), null, "")
                                    .then(settings.save(base, text, form.user().id()))
                                    .thenReturn("redirect:/inbox/" + name + "?said=saved")
                            : settings.check(text)
                                    .then(Mono.fromSupplier(() -> show(
                                            settings,
                                            settings.read(text),
                                            base,
                                            language,
                                            model.addAttribute(
                                                    "changes", changes(settings, present, text, language)))));
                })
                .onErrorResume(
                        ProblemsException.class,
                        broken -> Mono.just(show(
                                settings, tables, base, language, model.addAttribute("problems", broken.problems()))))
                .onErrorResume(UncheckedIOException.class, locked -> {
                    log.warn("{} could not be saved", settings.file, locked);
                    return Mono.just(show(settings, tables, base, language, model.addAttribute("said", "locked")));
                });
    }

    private void requireFilled(SettingsForm settings, Table table, Locale language) {
        for (Table.Column column : table.columns()) {
            if (column.required() && table.rows().stream().anyMatch(row -> "".equals(row.get(column.name())))) {
                throw settings.problem(messages.getMessage(
                        "table.required",
                        new Object[] {texts(language).apply("table." + table.key() + "." + column.name())},
                        language));
            }
        }
    }

    private String show(SettingsForm settings, List<Table> tables, String base, Locale language, Model model) {
        model.addAttribute("name", settings.name)
                .addAttribute("tables", tables)
                .addAttribute("base", base)
                .addAttribute(
                        "summaries",
                        tables.stream()
                                .map(table -> table.summarize(texts(language)))
                                .toList())
                .addAttribute(
                        "history",
                        versions.findByFile(settings.file, VERSIONS)
                                .buffer(2, 1)
                                .map(pair -> new HistoryEntry(
                                        pair.get(0),
                                        changes(
                                                settings,
                                                pair.get(pair.size() - 1).content(),
                                                pair.get(0).content(),
                                                language))));
        return "studio/settings";
    }

    private List<Change> changes(SettingsForm settings, String before, String after, Locale language) {
        List<Change> changes = new ArrayList<>();
        List<Table> earlier = settings.read(before);
        List<Table> later = settings.read(after);
        for (int i = 0; i < later.size(); i++) {
            String table = later.get(i).key();
            List<String> old = earlier.get(i).describe(texts(language));
            List<String> rows = later.get(i).describe(texts(language));
            old.stream().filter(row -> !rows.contains(row)).forEach(row -> changes.add(new Change(table, row, false)));
            rows.stream().filter(row -> !old.contains(row)).forEach(row -> changes.add(new Change(table, row, true)));
        }
        return changes;
    }

    private UnaryOperator<String> texts(Locale language) {
        return key -> String.valueOf(messages.getMessage(key, null, categories.of(key, language), language));
    }

    /** {@code /inbox/rules} is an earlier address of the routing page. */
    private Mono<SettingsForm> named(String name) {
        String present = name.equals("rules") ? "routing" : name;
        return forms.stream()
                .filter(form -> form.name.equals(present))
                .findFirst()
                .orElseThrow()
                .current();
    }
}
