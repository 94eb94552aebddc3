package org.bandeng.conversation;

import java.util.Map;
import java.util.Set;
import org.bandeng.nlu.Intent;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** An external classifier for messages that the local classifier is unsure about. None is configured by default. */
public interface FallbackClassifier {

    /**
     * Classifies a message.
     *
     * @return empty if no valid answer arrived in time; never an error
     */
    Mono<Opinion> classify(Inquiry inquiry);

    /**
     * A classification request.
     *
     * @param words the text without personal names, addresses and numbers
     * @param question what the bot has just asked for, such as 地点; empty if nothing
     * @param intents the possible intents
     * @param categories the descriptions of the report categories, by name
     */
    record Inquiry(String words, String question, Set<Intent> intents, Map<String, String> categories) {
        public Inquiry {
            intents = Set.copyOf(intents);
            categories = Map.copyOf(categories);
        }
    }

    /**
     * A classification result.
     *
     * @param intent null if the classifier was not asked or had no answer
     * @param category the report category; empty if it is unknown or the message is not a report
     */
    record Opinion(@Nullable Intent intent, String category) {

        /** The classifier was not asked or had no answer. */
        static final Opinion NONE = new Opinion(null, "");
    }
}
