package org.bandeng.conversation;

import java.util.Map;
import java.util.Set;
import org.bandeng.nlu.Intent;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Somebody outside who is asked what a resident means if the program is not sure itself; there is none by default. */
public interface FallbackClassifier {

    /**
     * Asks.
     *
     * @return empty: there was no answer in time, or none that was possible; never an error
     */
    Mono<Opinion> classify(Inquiry inquiry);

    /**
     * What is asked.
     *
     * @param words without names, addresses and numbers of people
     * @param question what the bot has just asked for, such as 地点; empty: nothing
     * @param intents what the resident can want
     * @param matters what a report can be about: what each is for, by its name
     */
    record Inquiry(String words, String question, Set<Intent> intents, Map<String, String> matters) {
        public Inquiry {
            intents = Set.copyOf(intents);
            matters = Map.copyOf(matters);
        }
    }

    /**
     * What the words are taken for.
     *
     * @param intent null: nobody was asked, or knew
     * @param matter what a report is about; empty: it is none, or that is not known
     */
    record Opinion(@Nullable Intent intent, String matter) {

        /** Nobody was asked, or knew. */
        static final Opinion NONE = new Opinion(null, "");
    }
}
