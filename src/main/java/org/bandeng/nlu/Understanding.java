package org.bandeng.nlu;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.Faq;
import org.jspecify.annotations.Nullable;

/** Analyses residents' messages (NLU). */
public interface Understanding {

    /** Returns a view that analyses each text once. It is meant for one turn. Such a view returns itself. */
    Understanding forOneTurn();

    /** Returns the understanding for the rest of a turn that is in English. The FAQ and the corrections by staff then match nothing. */
    Understanding inEnglish(EnglishClassifier categories, UnaryOperator<String> gloss);

    /** Returns the turn's analyses; outside a turn, new and empty ones. */
    TextAnalyses analyses();

    /**
     * Analyses one message.
     *
     * @param words the typed or transcribed text
     * @param directory the known places
     * @param within a place mentioned earlier, as context for a partial place such as 2单元; may be null
     * @param now the time of the message in the community's time zone
     */
    Analysis understand(String words, PlaceDirectory directory, @Nullable Place within, LocalDateTime now);

    /** Hides the directory's names of estates, streets and buildings. The turn's {@link NameMask} brings them back. */
    String mask(String words, PlaceDirectory directory);

    /** Classifies the text, ignoring personal data and addresses. Returns all categories, the most probable first. */
    List<Analysis.Guess> categories(String words);

    /** Returns the category that staff have given to a report with the same meaning; empty if they have corrected none. */
    Optional<String> taughtCategory(String words);

    /** Returns the probability of each category by the character model alone, which takes microseconds. */
    Map<String, Double> categoriesByCharacters(String words);

    /** Finds the FAQ entry for a question. Returns empty if none matches clearly. */
    Optional<Faq.Entry> findFaqEntry(String words);

    /** Finds the FAQ entry among the packaged ones and some of the office's. */
    Optional<Faq.Entry> findFaqEntry(String words, Set<Faq.Entry> own);

    /** Returns the office's list of problems that cannot wait. */
    TodayList todayList();

    /** Returns the vectorizer for comparing messages. */
    TextVectorizer vectorizer();

    /**
     * Detects a current emergency.
     *
     * @param certainty the minimum probability, from 0 to 1; the detector's own threshold also applies
     * @return the emergency type, or an empty string
     */
    String detectEmergency(String words, double certainty);

    /** Returns the probability of a current emergency; 0 if it is below the detector's threshold. */
    double emergencyProbability(String words);

    /** Finds the place in the text, without conversation context. */
    default PlaceReading place(String words, PlaceDirectory directory) {
        return place(words, directory, null);
    }

    /** Finds the place in the text and settles its estate. A place mentioned earlier, or the presumed estate, is the context. */
    PlaceReading place(String words, PlaceDirectory directory, @Nullable Place within);

    /** Finds the place at a shared position. The result has several places if it is ambiguous, and none if nothing is near. */
    PlaceReading placeAt(Position position, PlaceDirectory directory);

    /**
     * Loads or trains the models in advance, so that no message has to wait. Training takes a few seconds on one core.
     *
     * @param trained a file that stores the trained model for the next start-up
     */
    default void prepare(Path trained) {}
}
