package org.bandeng.nlu;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/** Reads residents' words. */
public interface Understanding {

    /**
     * Reads one message.
     *
     * @param words as written or spoken
     * @param directory the places that there are
     * @param within a place already named, in whose light 2单元 alone makes sense; null: none
     * @param now when they were said, in the community's zone
     */
    Analysis understand(String words, PlaceDirectory directory, @Nullable Place within, LocalDateTime now);

    /** What words are about, whoever says them and wherever: all categories, the most probable first. */
    List<Analysis.Guess> categories(String words);

    /** The answer that is asked for; empty if none is, or it is not clear which. */
    Optional<Faq.Entry> answer(String words);

    /**
     * What the resident wants with the words.
     *
     * @param possible what can be wanted: whoever has reported nothing does not ask how it stands
     */
    Prediction<Intent> intent(String words, Set<Intent> possible);

    /** What somebody who has just reported a danger means by the words. */
    Prediction<EmergencyReply> emergencyReply(String words);

    /** Compares what residents say. */
    TextVectorizer vectorizer();

    /**
     * The danger that the words speak of as present.
     *
     * @param certainty how probable it must be at least, from 0 to 1; what is improbable never counts
     * @return its kind; empty: none
     */
    String alarm(String words, double certainty);

    /** The place that words name, whatever was spoken of before. */
    PlaceReading place(String words, PlaceDirectory directory);

    /** The place at a position that somebody shared; several if it could be any of them, none if nothing is near. */
    PlaceReading at(Position position, PlaceDirectory directory);

    /**
     * Reads or trains its models, so that nobody's message has to wait for it. Training takes some seconds of one core.
     *
     * @param trained a file that keeps what was trained for the next start
     */
    default void prepare(Path trained) {}
}
