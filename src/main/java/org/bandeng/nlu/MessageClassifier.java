package org.bandeng.nlu;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Classifies a message into an enum, using packaged examples.
 *
 * @param <K> the enum; its lower-case constant names are the labels of the examples
 */
final class MessageClassifier<K extends Enum<K>> {

    static final String INTENTS = "understanding/intents.tsv";
    static final String EMERGENCY_REPLIES = "understanding/emergency-replies.tsv";
    static final String FOLLOW_UPS = "understanding/follow-ups.tsv";

    /** Results are cached because several components classify the same message. */
    private static final int CACHE_SIZE = 1_000;

    private final Class<K> kinds;
    private final Categorizer categorizer;
    private final LoadingCache<String, List<Prediction<K>>> recent =
            Caffeine.newBuilder().maximumSize(CACHE_SIZE).build(this::read);

    private MessageClassifier(Class<K> kinds, String examples) {
        this.kinds = kinds;
        Map<String, List<String>> byLabel = LabelledSentences.read(examples);
        categorizer = new Categorizer(byLabel, TrainedModels.shipped().get(byLabel, false), Set.of());
    }

    static MessageClassifier<Intent> intents() {
        return Shipped.INTENTS;
    }

    static MessageClassifier<EmergencyReply> emergencyReplies() {
        return Shipped.EMERGENCY_REPLIES;
    }

    static MessageClassifier<FollowUpIntent> followUps() {
        return Shipped.FOLLOW_UPS;
    }

    private static final class Shipped {
        static final MessageClassifier<FollowUpIntent> FOLLOW_UPS =
                new MessageClassifier<>(FollowUpIntent.class, MessageClassifier.FOLLOW_UPS);
        static final MessageClassifier<Intent> INTENTS =
                new MessageClassifier<>(Intent.class, MessageClassifier.INTENTS);
        static final MessageClassifier<EmergencyReply> EMERGENCY_REPLIES =
                new MessageClassifier<>(EmergencyReply.class, MessageClassifier.EMERGENCY_REPLIES);
    }

    /** The most probable kind among those that are possible. */
    Prediction<K> predict(String words, Set<K> possible) {
        Prediction<K> best = null;
        double all = 0;
        for (Prediction<K> each : recent.get(words)) {
            if (possible.contains(each.kind())) {
                best = best == null ? each : best;
                all += each.probability();
            }
        }
        return new Prediction<>(Objects.requireNonNull(best).kind(), all == 0 ? 0 : best.probability() / all);
    }

    private List<Prediction<K>> read(String words) {
        return categorizer.guess(words).guesses().stream()
                .map(each -> new Prediction<>(
                        Enum.valueOf(kinds, each.category().toUpperCase(Locale.ROOT)), each.probability()))
                .toList();
    }
}
