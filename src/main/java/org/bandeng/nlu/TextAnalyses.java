package org.bandeng.nlu;

import java.time.LocalDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.nlu.time.TimeReader;
import org.bandeng.nlu.time.TimeReading;

/**
 * What one turn has found out about its message, its clauses and the texts beside it. Each analysis runs when it is first asked
 * for. Nothing is ever dropped, so an instance must not outlive its turn.
 */
public final class TextAnalyses {

    @SuppressWarnings("IdentityHashMapUsage") // Models and directories are too large to compare.
    private final Map<Object, Map<Object, Object>> results = new IdentityHashMap<>();

    private final NameMask names = new NameMask();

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
        return EmergencyDetector.shipped().sign(text, this);
    }

    public Optional<TimeReading> time(String text, LocalDateTime now) {
        return once(TimeReader.class, List.of(text, now), () -> TimeReader.read(now, text));
    }

    public String withoutAddress(String text) {
        return once(PlainText.class, text, () -> PlainText.withoutAddress(text));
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
