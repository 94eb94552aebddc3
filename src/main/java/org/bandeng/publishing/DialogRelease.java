package org.bandeng.publishing;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.ExampleUnderstanding;
import org.bandeng.nlu.LearnedExamples;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TodayList;
import org.bandeng.nlu.TodayListFile;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.place.EstateResolver;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.Faq;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;

/**
 * A complete, validated and compiled snapshot of the dialog folder.
 *
 * @param featureFiles the features' configuration, see {@link FeatureFile}
 * @param understanding the NLU model, trained on the scripts' examples
 * @param texts the file contents by name
 */
public record DialogRelease(
        @With Scripts scripts,
        NotificationTexts notices,
        BusinessCalendar calendar,

        Announcements announcements,
        Faq faq,
        Map<Class<?>, Object> featureFiles,
        Understanding understanding,
        Map<String, String> texts) {

    private static final int COMMON_WORD_COUNT = 3;

    private static final String CALENDAR = "calendar.yaml";

    private static final String ANNOUNCEMENTS = "announcements.yaml";
    private static final String FAQ = "faq.yaml";
    private static final BusinessCalendar SHIPPED_CALENDAR =
            BusinessCalendar.read(CALENDAR, ShippedDialogs.text(CALENDAR), new ArrayList<>());

    /** The office's own FAQ, which extends the shipped one. */
    public static final String OFFICE_FAQ = "office-faq.yaml";

    /**
     * Reads the folder.
     *
     * @throws ProblemsException with the errors of all files
     */
    public static DialogRelease read(Path folder) {
        DialogFiles files = DialogFiles.read(folder);
        return of(DialogFolder.at(folder), files);
    }

    /**
     * Creates a release from files that are already loaded.
     *
     * @param folder the folder's name, for error messages
     * @param texts the file contents by name
     * @throws ProblemsException with the errors of all files
     */
    public static DialogRelease of(String folder, Map<String, String> texts) {
        return of(DialogFolder.named(folder), texts);
    }

    /** Creates a release from loaded files. Messages name the paths that the files have in the folder. */
    public static DialogRelease of(DialogFolder folder, Map<String, String> texts) {
        return of(folder, DialogFiles.of(folder, texts));
    }

    private static DialogRelease of(DialogFolder folder, DialogFiles files) {
        List<Problem> problems = new ArrayList<>();
        Map<String, String> texts = files.texts();
        Set<String> names = files.scripts().all().stream().map(Script::name).collect(Collectors.toSet());
        BusinessCalendar calendar = optional(
                folder,
                CALENDAR,
                texts,
                BusinessCalendar.alwaysOpen(),
                (name, text) -> BusinessCalendar.read(name, text, problems));
        Set<String> categories = files.scripts().all().stream()
                .filter(Script::opensTicket)
                .map(Script::name)
                .collect(Collectors.toSet());

        Announcements announcements = optional(
                folder,
                ANNOUNCEMENTS,
                texts,
                new Announcements(List.of()),
                (name, text) -> Announcements.read(name, text, names, problems));
        Faq faq = optional(folder, FAQ, texts, Faq.NONE, (name, text) -> Faq.read(name, text, problems))
                .withOfficeEntries(
                        optional(folder, OFFICE_FAQ, texts, Faq.NONE, (name, text) -> Faq.read(name, text, problems)));
        TodayList today = optional(
                folder,
                TodayListFile.NAME,
                texts,
                TodayList.NONE,
                (name, text) -> TodayListFile.read(name, text, problems));
        Map<Class<?>, Object> featureFiles =
                ServiceLoader.load(FeatureFile.class, FeatureFile.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .collect(Collectors.toMap(
                                FeatureFile::type, file -> read(folder, file, texts, categories, problems)));
        if (problems.isEmpty() && !calendar.hasHours()) {
            problems.add(
                    new Problem(folder.label(CALENDAR), 1, 1, "the office is never open; no time limit could be kept"));
        }
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
        return new DialogRelease(
                files.scripts(),
                files.notices(),
                calendar,
                announcements,
                faq,
                featureFiles,
                understanding(files.scripts(), faq, today, LearnedExamples.NOTHING),
                texts);
    }

    private static <T> T optional(
            DialogFolder folder,
            String file,
            Map<String, String> texts,
            T otherwise,
            BiFunction<String, String, T> reader) {
        String text = texts.get(file);
        return text == null || text.isBlank() ? otherwise : reader.apply(folder.label(file), text);
    }

    private static <T> Object read(
            DialogFolder folder,
            FeatureFile<T> file,
            Map<String, String> texts,
            Set<String> categories,
            List<Problem> problems) {
        return optional(
                folder,
                file.name(),
                texts,
                file.defaultValue(),
                (name, text) -> file.read(name, text, categories, problems));
    }

    /** Returns this release's content of the {@link FeatureFile} with the given type. */
    public <T> T config(Class<T> type) {
        return type.cast(Objects.requireNonNull(featureFiles.get(type), type.getName()));
    }

    private static Understanding understanding(Scripts scripts, Faq faq, TodayList today, LearnedExamples taught) {
        Map<String, List<String>> examples = scripts.all().stream()
                .filter(script -> !script.head().examples().isEmpty())
                .collect(Collectors.toMap(Script::name, script -> examples(script, faq)));
        return new ExampleUnderstanding(
                examples, scripts.faq().map(Script::name).orElse(""), faq, today, taught);
    }

    /** Returns a script's examples. They include the FAQ questions if the script answers questions. */
    private static List<String> examples(Script script, Faq faq) {
        return script.answersQuestions()
                ? Stream.concat(script.head().examples().stream(), faq.all().stream())
                        .distinct()
                        .toList()
                : script.head().examples();
    }

    /** Finds the FAQ answer to a question and fills its placeholders. Returns empty if there is no clear match, or nothing to say. */
    public Optional<Faq.Entry> answer(String question, Variables variables) {
        return understanding.findFaqEntry(question).flatMap(entry -> filled(entry, variables));
    }

    /** Fills an entry's placeholders. Returns empty if it has expired, or if nothing is left to say. */
    public static Optional<Faq.Entry> filled(Faq.Entry found, Variables variables) {
        return Optional.of(found)
                .filter(entry -> entry.isValidOn(
                        LocalDateTime.parse(variables.values().get("now")).toLocalDate()))
                .map(entry -> entry.filled(name -> variables.values().getOrDefault(name, "")))
                .filter(entry -> !entry.answer().isBlank());
    }

    /** Returns the outcome of {@code look up: faq}. */
    public Map<String, String> answerVariables(String question, Variables variables) {
        return answer(question, variables)
                .map(entry -> Map.of("answer", entry.answer(), "answer.source", entry.source()))
                .orElse(Map.of("answer", "", "answer.source", ""));
    }

    /** Returns whether a text clearly asks for something to be done. */
    public boolean soundsLikeReport(String words) {
        return soundsLikeReport(understanding.categories(words));
    }

    /** The same for a text whose categories are known. */
    public boolean soundsLikeReport(List<Analysis.Guess> categories) {
        return categories.stream()
                .limit(1)
                .filter(Analysis.Guess::isSure)
                .flatMap(guess -> scripts.named(guess.category()).stream())
                .anyMatch(Script::opensTicket);
    }

    /** Returns whether a report names a problem of the office's list for today. */
    public boolean cannotWait(String words, PlaceDirectory directory, LocalDate day) {
        return understanding
                .todayList()
                .find(understanding.mask(words, directory), day)
                .isPresent();
    }

    /** Returns a copy that also uses the staff's corrections. */
    public DialogRelease withLearned(LearnedExamples taught) {
        return new DialogRelease(
                scripts,
                notices,
                calendar,
                announcements,
                faq,
                featureFiles,
                understanding(scripts, faq, understanding.todayList(), taught),
                texts);
    }

    /** Returns the possible categories of a text, most probable first. */
    public List<String> categoriesOf(String words) {
        return understanding.categories(words).stream()
                .map(Analysis.Guess::category)
                .toList();
    }

    /**
     * Returns the script for the words of a form, in place of a guess that would give private words to the property company. As in the
     * chat, staff's corrections stand, and a personal matter holds up no repair.
     */
    public Script forCommunityIfPrivate(Script guessed, String words) {
        MatterKind kind = MatterKind.of(words, new TextAnalyses());
        boolean namesThing = guessed.hasKeywordIn(words)
                || !guessed.head().subjects().namedIn(words).isEmpty();
        boolean stays = !kind.overrules(guessed.name())
                || understanding.taughtCategory(words).isPresent()
                || (kind == MatterKind.PERSONAL && AnswerPatterns.describesProblem(words) && namesThing);
        return kind.script().filter(any -> !stays).flatMap(scripts::named).orElse(guessed);
    }

    /** Returns whether a word occurs in several examples. Such a word, like 楼下, cannot be a place name. */
    public boolean isCommonWord(String word) {
        return scripts.all().stream()
                        .flatMap(script -> script.head().examples().stream())
                        .filter(example -> example.contains(word))
                        .limit(COMMON_WORD_COUNT)
                        .count()
                == COMMON_WORD_COUNT;
    }

    /** Finds the place named in a text. */
    public PlaceReading placeIn(String words, PlaceDirectory directory) {
        return understanding.place(words, directory);
    }

    /** Likewise, but in the estate of another place unless the words rule that out. */
    public PlaceReading placeIn(String words, PlaceDirectory directory, @Nullable Place near) {
        return understanding.place(words, directory, new EstateResolver(directory).presumed(null, near, null));
    }

    /** Returns whether the opening hours are the office's own, and not the example that comes with the program. */
    public boolean hasOwnHours(OfficeSettings office) {
        return office.hasConfirmedHours()
                || (!texts.getOrDefault(CALENDAR, "").isBlank()
                        && !calendar.week().equals(SHIPPED_CALENDAR.week()));
    }

    /** Returns the variables for a real resident. Hours that are only an example are left empty. */
    public Variables variables(LocalFacts facts, @Nullable Candidate home, LocalDateTime now) {
        OfficeSettings office = facts.office();
        Map<String, String> values =
                new HashMap<>(variables(office.name(), home, now).values());
        values.put("office.phone", facts.phone());
        values.put("office.night_phone", facts.nightPhone());
        if (!hasOwnHours(office)) {
            values.putAll(Map.of("office.hours", "", "office.next", ""));
        }
        return new Variables(values, home);
    }

    /** Returns the variables available to scripts at the given time. */
    public Variables variables(String community, @Nullable Candidate home, LocalDateTime now) {
        Map<String, String> values = new HashMap<>();
        values.put("community.name", community);
        values.put("resident.home", home == null ? "" : home.name());
        values.put("office.phone", "");
        values.put("office.night_phone", "");
        values.put("office.open", String.valueOf(calendar.isOpen(now)));
        values.put("office.hours", calendar.formatWeeklyHours());
        values.put("office.next", calendar.formatNextOpening(now));
        values.put("now", now.withSecond(0).withNano(0).toString());
        values.put("hour", String.valueOf(now.getHour()));
        values.put("weekday", String.valueOf(now.getDayOfWeek().getValue()));
        return new Variables(values, home);
    }
}
