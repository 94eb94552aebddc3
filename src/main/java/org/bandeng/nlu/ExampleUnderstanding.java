package org.bandeng.nlu;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.Faq;
import org.bandeng.nlu.question.FaqMatcher;
import org.bandeng.nlu.time.TimeReader;
import org.jspecify.annotations.Nullable;

/**
 * NLU based on the scripts' example sentences and the place directory. The models are trained on first use and shared by all
 * objects with the same examples.
 */
public final class ExampleUnderstanding implements Understanding {

    /** The most characters analysed, which limits the cost of a message. The request comes first; the rest is detail. */
    private static final int MAX_LENGTH = 300;

    /** The place may come late, so it is looked for passage by passage. A cut at a mark leaves an address whole. */
    private static final Pattern PASSAGE =
            Pattern.compile("(?s).{1,%1$d}\\z|.{200,%1$d}[。！？；\\n]|.{200,%1$d}[，, ]|.{%1$d}".formatted(MAX_LENGTH));

    /** They cover WeChat's longest text of about 2,000 characters. */
    private static final int MAX_PASSAGES = 10;

    /** Matches an opening clause about a solved problem: 灯是修好了 可是包装盒丢在楼道 is not about the lamp. */
    private static final TextPattern SETTLED =
            TextPattern.compile("^.{0,20}(?:[修换弄]好了|没毛病|没问题|没事|没坏|是好的).{0,4}(?:可是|但是|不过|就是)(?=[^又]{8})");

    /** Matches an opening that says for whom the resident writes: 帮邻居报个修 is not about a quarrel with a neighbour. */
    private static final TextPattern ON_BEHALF = TextPattern.compile(
            "^我?是?[帮替给](?:我|家里|楼[上下]|隔壁)?的?(?:妈妈?|爸爸?|爸妈|父母|[父母]亲|婆婆|公公|爷爷|奶奶|姥[姥爷]|外[公婆]|老人|邻居|朋友|别人|儿子|女儿)(?:报个?修|报(?=一?下|的)|反映|问问?)(?:一?下|的)?[，,。\\s]*+(?=.{4})");

    private static final Cache<UUID, Models> LEARNED =
            Caffeine.newBuilder().weakValues().build();

    /** Keeps the latest models from being garbage collected, for the next message to the same draft. */
    private static final AtomicReference<@Nullable Models> LATEST = new AtomicReference<>();

    /** On two cores the common pool has one thread, and that may be waiting for the training that waits for this task. */
    private static final Executor OWN_THREAD = task -> new Thread(task, "model-loader").start();

    private record Models(
            CharacterModel characters, Categorizer categorizer, TextVectorizer vectorizer, FaqMatcher answers) {}

    private final Map<String, List<String>> examples;

    private final AtomicReference<@Nullable Models> learned;

    private final UUID content;

    /** Null in the instance that all turns share. */
    private final @Nullable TextAnalyses ofTurn;

    private final String questions;
    private final Faq faq;
    private final TodayList todayList;
    private final LearnedExamples taught;
    private final TaughtCategories taughtCategories;

    /** Caches each directory with the learned aliases added. A directory stays the same for minutes. */
    private final LoadingCache<PlaceDirectory, PlaceDirectory> directories;

    /**
     * @param examples example sentences by category
     * @param questions the category of questions; its examples include the FAQ's questions
     * @param faq the FAQ
     * @param todayList the problems that cannot wait
     * @param taught the examples and aliases that staff added
     */
    public ExampleUnderstanding(
            Map<String, List<String>> examples,
            String questions,
            Faq faq,
            TodayList todayList,
            LearnedExamples taught) {
        this.learned = new AtomicReference<>();
        this.ofTurn = null;
        this.todayList = todayList;

        this.questions = questions;
        this.faq = faq;
        this.taught = taught;
        this.taughtCategories = new TaughtCategories(taught.examples());
        this.directories = Caffeine.newBuilder().weakKeys().build(taught::applyTo);
        this.examples = Map.copyOf(taught.applyTo(examples));

        this.content =
                UUID.nameUUIDFromBytes((new TreeMap<>(this.examples) + "" + faq).getBytes(StandardCharsets.UTF_8));
    }

    private ExampleUnderstanding(ExampleUnderstanding shared, TextAnalyses ofTurn) {
        this.ofTurn = ofTurn;
        this.learned = shared.learned;
        this.todayList = shared.todayList;
        this.questions = shared.questions;
        this.faq = shared.faq;
        this.taught = shared.taught;
        this.taughtCategories = shared.taughtCategories;
        this.directories = shared.directories;
        this.examples = shared.examples;
        this.content = shared.content;
    }

    @Override
    public Understanding forOneTurn() {
        return ofTurn == null ? new ExampleUnderstanding(this, new TextAnalyses()) : this;
    }

    @Override
    public Understanding inEnglish(EnglishClassifier categories, UnaryOperator<String> gloss) {
        return new ExampleUnderstanding(this, analyses().inEnglish(categories, gloss));
    }

    @Override
    public TextAnalyses analyses() {
        return ofTurn == null ? new TextAnalyses() : ofTurn;
    }

    /** Returns the training sentences by category. */
    Map<String, List<String>> examples() {
        return examples;
    }

    private Models learned() {
        Models known = learned.get();
        return known != null ? known : learn(() -> TrainedModels.shipped().get(examples, false));
    }

    /** Trains one model at a time, because two trainings do not fit into a 256 MB heap. */
    private Models learn(Supplier<CharacterModel> training) {
        synchronized (LEARNED) {
            Models known = LEARNED.get(content, unknown -> {
                LATEST.set(null);
                return learned(training.get());
            });
            LATEST.set(known);
            learned.set(known);
            return known;
        }
    }

    private Models learned(CharacterModel characters) {
        CompletableFuture<TextVectorizer> beside =
                CompletableFuture.supplyAsync(() -> new TextVectorizer(examples.values()), OWN_THREAD);
        NearestExamples meanings = new NearestExamples(examples);
        Categorizer categorizer = new Categorizer(examples, characters, meanings);
        TextVectorizer vectorizer = beside.join();
        return new Models(characters, categorizer, vectorizer, new FaqMatcher(faq, questions, vectorizer, meanings));
    }

    private Categorizer categorizer() {
        return learned().categorizer();
    }

    @Override
    public Optional<Faq.Entry> findFaqEntry(String words) {
        return findFaqEntry(words, text -> learned().answers().find(classifierInput(text), analyses()));
    }

    @Override
    public Optional<Faq.Entry> findFaqEntry(String words, Set<Faq.Entry> own) {
        return findFaqEntry(words, text -> learned().answers().find(classifierInput(text), own, analyses()));
    }

    private Optional<Faq.Entry> findFaqEntry(String words, Function<String, Optional<Faq.Entry>> search) {
        if (analyses().isEnglish()) {
            return Optional.empty();
        }
        // An office may answer for each of its estates, so its own entries are searched with the names.
        String written = analyses().names().unmask(words);
        return Optional.of(written)
                .filter(named -> !named.equals(words))
                .flatMap(search)
                .filter(Faq.Entry::own)
                .or(() -> search.apply(words));
    }

    /** Truncates the text and removes personal data, which is irrelevant to classification. */
    private String classifierInput(String words) {
        return analyses().withoutPersonalData(truncate(words));
    }

    @Override
    public Map<String, Double> categoriesByCharacters(String words) {
        return analyses()
                .english()
                .map(model -> model.probabilities(words))
                .orElseGet(() -> analyses().probabilities(learned().characters(), words));
    }

    @Override
    public TodayList todayList() {
        return todayList;
    }

    @Override
    public TextVectorizer vectorizer() {
        return learned().vectorizer();
    }

    @Override
    public String detectEmergency(String words, double certainty) {
        EmergencyDetector.Danger danger = danger(words);
        return danger.probability() >= certainty ? danger.kind() : "";
    }

    @Override
    public double emergencyProbability(String words) {
        return danger(words).probability();
    }

    /** The English reader has applied its own threshold, so what it finds is certain. */
    private EmergencyDetector.Danger danger(String words) {
        return analyses().isEnglish()
                ? analyses()
                        .once(
                                EnglishSigns.class,
                                words,
                                () -> EnglishSigns.in(words)
                                        .map(hazard -> new EmergencyDetector.Danger(hazard.kind(), 1))
                                        .orElse(EmergencyDetector.Danger.NONE))
                : EmergencyDetector.shipped().detect(words, analyses());
    }

    private static String truncate(String words) {
        return Excerpt.start(words, MAX_LENGTH);
    }

    @Override
    public List<Analysis.Guess> categories(String words) {
        return analyses()
                .english()
                .map(model -> analyses().once(model, words, () -> model.guesses(words)))
                .orElseGet(() -> guesses(words).guesses());
    }

    @Override
    public Optional<String> taughtCategory(String words) {
        return taught.examples().isEmpty() || analyses().isEnglish()
                ? Optional.empty()
                : analyses()
                        .once(
                                taughtCategories,
                                words,
                                () -> taughtCategories.of(
                                        analyses().meaning(classifierInput(words)),
                                        () -> modelGuesses(words).guesses().get(0)));
    }

    private Categorizer.Guesses guesses(String words) {
        Categorizer.Guesses guessed = modelGuesses(words);
        return taughtCategory(words).map(guessed::withCertain).orElse(guessed);
    }

    private Categorizer.Guesses modelGuesses(String words) {
        return analyses().once(this, words, () -> guess(classifierInput(words)));
    }

    private Categorizer.Guesses guess(String text) {
        String words = ON_BEHALF.matcher(text).replaceFirst("");
        String rest = SETTLED.matcher(words).replaceFirst("");
        Categorizer.Guesses ofRest = categorizer().guess(rest, analyses());
        return rest.equals(words) || ofRest.guesses().get(0).isSure()
                ? ofRest
                : categorizer().guess(words, analyses());
    }

    @Override
    public PlaceReading place(String words, PlaceDirectory directory, @Nullable Place within) {
        Matcher passage = PASSAGE.matcher(analyses().gloss(analyses().names().unmask(words)));
        PlaceReading found = placeInPassage(passage.find() ? passage.group() : "", directory, within);
        for (int i = 1; i < MAX_PASSAGES && isAtMostEstate(found) && passage.find(); i++) {
            Place context = found.places().size() == 1 ? found.places().get(0) : within;
            PlaceReading later = placeInPassage(passage.group(), directory, context);
            if (!later.places().isEmpty() && (!found.named() || !isAtMostEstate(later))) {
                found = later;
            }
        }
        return found;
    }

    private static boolean isAtMostEstate(PlaceReading reading) {
        return !reading.named() || reading.places().stream().anyMatch(place -> place.kind() == Place.Kind.COMPOUND);
    }

    private PlaceReading placeInPassage(String words, PlaceDirectory directory, @Nullable Place within) {
        PlaceReader reader = placeReader(directory);
        String text = analyses().once(reader, words, () -> reader.normalize(words));
        Object input = within == null ? text : List.of(text, within.id());
        return reader.settle(words, analyses().once(directory, input, () -> reader.resolve(text, within)), within);
    }

    @Override
    public String mask(String words, PlaceDirectory directory) {
        return analyses()
                .once(
                        directory,
                        List.of(words),
                        () -> placeReader(directory)
                                .replaceNames(words, analyses().names()::of));
    }

    @Override
    public PlaceReading placeAt(Position position, PlaceDirectory directory) {
        return placeReader(directory).at(position);
    }

    private PlaceReader placeReader(PlaceDirectory directory) {
        return analyses().once(directory, PlaceReader.class, () -> new PlaceReader(withAliases(directory)));
    }

    private PlaceDirectory withAliases(PlaceDirectory directory) {
        return taught.aliases().isEmpty() ? directory : directories.get(directory);
    }

    @Override
    public void prepare(Path trained) {
        // Load in parallel, because start-up waits for this.
        CompletableFuture<Void> beside =
                CompletableFuture.runAsync(ExampleUnderstanding::loadShippedModels, OWN_THREAD);
        boolean trainedForDraft = LEARNED.getIfPresent(content) != null;
        Models known = learn(() -> TrainedModels.shipped().get(examples, false, trained));
        if (trainedForDraft) {
            TrainedModels.shipped().save(examples, known.characters, trained);
        }
        todayList.prepare();
        beside.join();
    }

    @Override
    public Analysis understand(String words, PlaceDirectory directory, @Nullable Place within, LocalDateTime now) {
        String head = truncate(words);
        String masked = mask(words, directory);
        Categorizer.Guesses guesses = guesses(masked);
        EmergencyDetector.Danger danger = EmergencyDetector.shipped().detect(masked, analyses());
        return new Analysis(
                guesses.guesses(),
                guesses.stage(),
                placeReader(directory).read(head, within),
                TimeReader.read(now, head).orElse(null),
                danger.kind(),
                danger.probability());
    }

    /** Loads the models that do not depend on the scripts. The first call takes about two seconds. */
    public static void loadShippedModels() {
        EmergencyDetector.shipped();
        DeadlineProtest.in("", new TextAnalyses());
        AlarmDenial.isIn("", new TextAnalyses());
        MatterKind.of("楼道灯坏了", new TextAnalyses());
        Triage.of("?", new TextAnalyses());
    }
}
