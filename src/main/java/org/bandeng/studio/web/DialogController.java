package org.bandeng.studio.web;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variable;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogSchema;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.DialogVersionRepository;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.publishing.ShippedDialogs;
import org.bandeng.publishing.UpdateConflicts;
import org.bandeng.studio.DraftService;
import org.bandeng.studio.Flowchart;
import org.bandeng.studio.ScriptEdits;
import org.bandeng.studio.Svg;
import org.bandeng.studio.UnusedAnswers;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Serves the list of scripts, and each file's page with its statistics and versions. */
@Controller
@RequiredArgsConstructor
class DialogController {

    static final Duration HISTORY_PERIOD = Duration.ofDays(30);

    private static final int VERSIONS = 20;

    /** Files that configure the WeChat account. They are read at start-up and cannot be edited here. */
    static final Set<String> ACCOUNT_FILES = Set.of("menu.yaml", "templates.yaml");

    private final PublishedDialogs dialogs;
    private final DialogPublisher publisher;
    private final DialogVersionRepository versions;
    private final DialogHistory history;
    private final DraftService drafts;
    private final UpdateConflicts conflicts;
    private final Times times;

    /** Returns the file name if it is an editable published file or a valid name for a new script. Fails with 404 otherwise. */
    static String requireEditable(String file, DialogRelease release) {
        if (ACCOUNT_FILES.contains(file)
                || !release.texts().containsKey(file)
                        && !(file.matches("[a-z][a-z0-9-]{0,40}\\.yaml") && DialogFiles.isScript(file))) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        return file;
    }

    /** The event counts of a script or of one of its questions. */
    record Statistics(String name, String title, String description, Map<String, Long> counts) {
        public int of(String what) {
            return Math.toIntExact(counts.getOrDefault(what, 0L));
        }

        public int gaveUp() {
            return of("paused") + of("cancelled");
        }
    }

    @ModelAttribute
    void common(Model model) {
        model.addAttribute("refused", dialogs.refused())
                .addAttribute(
                        "learners",
                        dialogs.scripts().all().stream()
                                .filter(script -> !script.head().examples().isEmpty())
                                .toList());
    }

    @GetMapping("/inbox/dialogs")
    String list(@RequestParam(defaultValue = "") String search, Model model) {
        Set<String> files = dialogs.release().texts().keySet();
        model.addAttribute("search", search)
                .addAttribute("groups", history.endings(since()).map(endings -> groups(search, endings)))
                .addAttribute(
                        "others",
                        files.stream()
                                .filter(file -> !DialogFiles.isScript(file)
                                        && !file.endsWith(DialogFiles.EXAMPLES)
                                        && !ACCOUNT_FILES.contains(file)
                                        && matches(file, search))
                                .sorted()
                                .toList())
                .addAttribute(
                        "unpublished",
                        versions.writtenByStaff()
                                .filter(file ->
                                        file.endsWith(".yaml") && DialogFiles.isScript(file) && !files.contains(file)))
                .addAttribute("warnings", Mono.fromCallable(this::warnings).subscribeOn(Schedulers.boundedElastic()))
                .addAttribute(
                        "conflictCount", Mono.fromCallable(conflicts::count).subscribeOn(Schedulers.boundedElastic()))
                .addAttribute("misses", misses(miss -> miss.step().isEmpty()));
        return "studio/list";
    }

    private Map<ScriptGroup, List<Statistics>> groups(String search, Map<String, Map<String, Long>> endings) {
        Map<ScriptGroup, List<Statistics>> groups = new EnumMap<>(ScriptGroup.class);
        for (Script script : dialogs.scripts().all()) {
            if (matches(script.name() + ".yaml", search)) {
                groups.computeIfAbsent(ScriptGroup.of(script), group -> new ArrayList<>())
                        .add(new Statistics(
                                script.name(),
                                script.title(),
                                script.head().purpose(),
                                endings.getOrDefault(script.name(), Map.of())));
            }
        }
        return groups;
    }

    /** Searches the whole text, because an author often knows only what the bot has said. */
    private boolean matches(String file, String search) {
        String text = (file + "\n" + dialogs.release().texts().get(file)).toLowerCase(Locale.ROOT);
        return Stream.of(search.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]", -1))
                .allMatch(text::contains);
    }

    private List<Problem> warnings() {
        return Stream.concat(
                        DialogFileStore.misnamed(dialogs.updatedFolder()).stream(),
                        UnusedAnswers.in(dialogs.scripts()).stream())
                .toList();
    }

    /**
     * Opens the editor on a template. The file is named after the pinyin of the subject and is created only when it is
     * published.
     */
    @PostMapping("/inbox/dialogs")
    String create(Form form) {
        String subject = form.text("subject", 12);
        String pinyin = FuzzyPinyin.spell(subject).toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        String name = pinyin.isEmpty() ? "script" : pinyin.substring(0, Math.min(pinyin.length(), 30));
        String file = Stream.iterate(1, i -> i + 1)
                .map(i -> name + (i == 1 ? "" : "-" + i) + ".yaml")
                .filter(each ->
                        DialogFiles.isScript(each) && !dialogs.release().texts().containsKey(each))
                .findFirst()
                .orElseThrow();
        return "redirect:"
                + UriComponentsBuilder.fromUriString("/inbox/dialogs/{file}?template={template}&subject={subject}")
                        .build(file, form.text("template", 20), subject);
    }

    @GetMapping("/inbox/dialogs/{file}")
    Mono<String> page(
            @PathVariable String file,
            @RequestParam(defaultValue = "0") long version,
            @RequestParam(defaultValue = "") String template,
            @RequestParam(defaultValue = "") String subject,
            Model model) {
        DialogRelease release = dialogs.release();
        String name = DraftService.nameOf(requireEditable(file, release));
        String present = release.texts().getOrDefault(file, "");
        String start = present.isEmpty() && ScriptEdits.TEMPLATES.contains(template)
                ? ScriptEdits.fromTemplate(template, name, subject)
                : present;
        Flux<DialogVersionRepository.Version> earlier =
                versions.findByFile(file, VERSIONS).cache();
        model.addAttribute("file", file)
                .addAttribute(
                        "title",
                        subject.isEmpty()
                                ? release.scripts()
                                        .named(name)
                                        .map(Script::title)
                                        .orElse(name)
                                : subject)
                .addAttribute("base", DialogFiles.revision(present))
                .addAttribute("versions", earlier)
                .addAttribute("isScript", DialogFiles.isScript(file))
                .addAttribute("schema", DialogSchema.json())
                .addAttribute("variables", Variable.all().values())
                .addAttribute(
                        "stories",
                        Mono.fromCallable(() -> drafts.stories(file))
                                .subscribeOn(Schedulers.boundedElastic())
                                .onErrorReturn(ProblemsException.class, List.of()));
        release.scripts()
                .named(name)
                .filter(script -> DialogFiles.isScript(file))
                .ifPresent(script -> {
                    Mono<Map<Integer, Statistics>> questions = history.counts(since())
                            .filter(count -> count.dialog().equals(name))
                            .collectList()
                            .map(counts -> questions(script, counts))
                            .cache();
                    model.addAttribute("script", script)
                            .addAttribute("title", script.title())
                            .addAttribute("own", !ShippedDialogs.contains(file))
                            .addAttribute("hasExamplesFile", release.texts().containsKey(name + DialogFiles.EXAMPLES))
                            .addAttribute("questions", questions.map(Map::values))
                            .addAttribute("misses", misses(miss -> miss.dialog().equals(name)))
                            .addAttribute(
                                    "picture",
                                    questions.map(all -> Svg.of(
                                            Flowchart.of(script),
                                            all.entrySet().stream()
                                                    .filter(each ->
                                                            each.getValue().of("asked") > 0)
                                                    .collect(Collectors.toMap(
                                                            Map.Entry::getKey,
                                                            each -> new Svg.QuestionStatistics(
                                                                    each.getValue()
                                                                            .of("waiting"),
                                                                    each.getValue()
                                                                            .of("asked"),
                                                                    each.getValue()
                                                                            .gaveUp(),
                                                                    each.getValue()
                                                                            .of("person")))))));
                });
        return earlier.filter(each -> each.id() == version || version == 0 && start.isEmpty())
                .next()
                .map(DialogVersionRepository.Version::content)
                .defaultIfEmpty(start)
                .filter(text -> !text.isEmpty() || release.texts().containsKey(file))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .doOnNext(text -> model.addAttribute("text", text))
                .thenReturn("studio/dialog");
    }

    /** Returns the statistics of the steps that wait for an answer, by step index. */
    private static Map<Integer, Statistics> questions(Script script, List<DialogHistory.Count> counts) {
        Map<String, Map<String, Long>> bySlot = counts.stream()
                .collect(Collectors.groupingBy(
                        DialogHistory.Count::step,
                        Collectors.toMap(DialogHistory.Count::what, DialogHistory.Count::times, Long::sum)));
        Map<Integer, Statistics> figures = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < script.steps().size(); i++) {
            String slot = script.nameOf(i);
            Optional<Question> question = script.question(slot).filter(Question::isAsked);
            if ((question.isPresent() || bySlot.containsKey(slot)) && seen.add(slot)) {
                figures.put(
                        i,
                        new Statistics(
                                slot,
                                question.map(Question::label).orElse(""),
                                "",
                                bySlot.getOrDefault(slot, Map.of())));
            }
        }
        return figures;
    }

    /**
     * A message that the bot did not understand, with personal data removed.
     *
     * @param options the options of the question that it answered; empty if there are none
     */
    record UnrecognizedMessage(String words, String step, long times, Map<String, ChoiceSlot.Option> options) {}

    private Flux<UnrecognizedMessage> misses(Predicate<DialogHistory.Miss> wanted) {
        Scripts scripts = dialogs.scripts();
        List<String> catchAll = scripts.all().stream()
                .filter(script -> script.isFallback() || script.name().equals("other"))
                .map(Script::name)
                .toList();
        return history.misses(since(), catchAll)
                .filter(wanted)
                .map(miss -> new UnrecognizedMessage(
                        PersonalData.remove(miss.words()).strip(),
                        miss.step(),
                        miss.times(),
                        scripts.named(miss.dialog())
                                                .flatMap(script -> script.question(miss.step()))
                                                .map(Question::kind)
                                                .orElse(null)
                                        instanceof ChoiceSlot choice
                                ? choice.options()
                                : Map.of()))
                .filter(each -> !each.words.isEmpty()
                        && each.options.values().stream()
                                .flatMap(option -> option.words().stream())
                                .noneMatch(each.words::contains)
                        && scripts.all().stream()
                                .noneMatch(script -> script.head().examples().contains(each.words)))
                .take(30);
    }

    /** Adds a text to a script's examples or to an option's words. The target is {@code SCRIPT} or {@code SCRIPT SLOT OPTION}. */
    @PostMapping("/inbox/dialogs/examples")
    Mono<String> learn(Form form, Model model) {
        String words = form.text("words", 100);
        String[] target = form.text("target", 200).split(" ", 3);
        ValidationException.require(dialogs.scripts().named(target[0]).isPresent(), "invalid", "target");
        String file = target[0] + (target.length == 3 ? ".yaml" : DialogFiles.EXAMPLES);
        return publisher
                .publish(
                        file,
                        text -> target.length == 3
                                ? ScriptEdits.withWord(text, target[1], target[2], words)
                                : ScriptEdits.withExample(text, words),
                        form.user().id(),
                        words)
                .thenReturn("redirect:/inbox/dialogs" + (target.length == 3 ? "/" + file : "") + "?said=learned")
                .onErrorReturn(UncheckedIOException.class, "redirect:/inbox/dialogs?said=locked")
                .onErrorResume(
                        ProblemsException.class,
                        broken -> Mono.just(list("", model.addAttribute("problems", broken.problems()))));
    }

    private Instant since() {
        return times.now().minus(HISTORY_PERIOD);
    }
}
