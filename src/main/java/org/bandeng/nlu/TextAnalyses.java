package org.bandeng.nlu;

import java.time.LocalDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.EnglishText;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.nlu.time.TimeReader;
import org.bandeng.nlu.time.TimeReading;

/**
 * What one turn has found out about its message, its clauses and the texts beside it. Each analysis runs when it is first asked
 * for. Nothing is ever dropped, so an instance must not outlive its turn.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
public final class TextAnalyses {

    @SuppressWarnings("IdentityHashMapUsage") // Models and directories are too large to compare.
    private final Map<Object, Map<Object, Object>> results = new IdentityHashMap<>();

    private final NameMask names;
    private final Optional<EnglishClassifier> english;
    private final UnaryOperator<String> glossary;

    public TextAnalyses() {
        this(new NameMask(), Optional.empty(), UnaryOperator.identity());
    }

    /** Begins the turn again in English. The names that are masked already stay so. */
    TextAnalyses inEnglish(EnglishClassifier categories, UnaryOperator<String> gloss) {
        return new TextAnalyses(names, Optional.of(categories), gloss);
    }

    /** Returns the category model of an English turn. */
    Optional<EnglishClassifier> english() {
        return english;
    }

    /** Returns whether the turn is in English. */
    public boolean isEnglish() {
        return english.isPresent();
    }

    /** Returns what the readers of Chinese patterns need of a text. In English, that is its address and a few telling words in Chinese. */
    public String gloss(String text) {
        return isEnglish() ? once(glossary, text, () -> glossary.apply(text)) : text;
    }

    public NameMask names() {
        return names;
    }

    public List<PersonalData.Found> personalData(String text) {
        return once(PersonalData.Found.class, text, () -> PersonalData.find(text));
    }

    public String withoutPersonalData(String text) {
        return once(PersonalData.class, text, () -> PersonalData.remove(text, personalData(text)));
    }

    public Optional<DangerSigns.Sign> dangerSign(String text) {
        return isEnglish()
                ? EnglishSigns.suspectedIn(text).map(hazard -> DangerSigns.doubtful(hazard.kind()))
                : EmergencyDetector.shipped().sign(text, this);
    }

    public Optional<TimeReading> time(String text, LocalDateTime now) {
        return once(TimeReader.class, List.of(text, now), () -> TimeReader.read(now, text));
    }

    public String withoutAddress(String text) {
        return once(
                PlainText.class,
                text,
                () -> PlainText.withoutAddress(isEnglish() ? EnglishText.hashed(PlainText.withoutCodes(text)) : text));
    }

    SentenceEmbedding meaning(String text) {
        String plain = withoutAddress(text);
        return once(
                SentenceEncoder.class, plain, () -> SentenceEncoder.shipped().encode(plain));
    }

    public Map<String, Double> probabilities(CharacterModel model, String text) {
        String plain = withoutAddress(text);
        return once(model, plain, () -> Collections.unmodifiableMap(model.probabilitiesOfPlain(plain)));
    }

    /**
     * Returns the result of an analysis. It is synchronized because a turn moves between threads.
     *
     * @param analyser is compared by identity
     * @param input all else that the result and its type depend on
     */
    @SuppressWarnings("unchecked")
    public synchronized <T> T once(Object analyser, Object input, Supplier<T> analysis) {
        Map<Object, Object> known = results.computeIfAbsent(analyser, first -> new HashMap<>());
        // One analysis may ask for another, which computeIfAbsent forbids.
        Object result = known.get(input);
        if (result == null) {
            result = analysis.get();
            known.put(input, result);
        }
        return (T) result;
    }
}
