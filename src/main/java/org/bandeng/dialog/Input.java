package org.bandeng.dialog;

import java.util.List;
import java.util.Map;

/** The input of one conversation turn. */
public sealed interface Input {

    /**
     * A typed, spoken or tapped message. By itself it is an exact phrase, the answer to the open question, or a request for the
     * script that its analysis names.
     *
     * @param text the trimmed text
     * @param tapped the id of the tapped answer from {@link EngineResult#choices()}, or empty if nothing was tapped
     * @param analysis the analysis of the text
     */
    record Words(String text, String tapped, MessageAnalysis analysis) implements Input {

        /** Creates a typed message. */
        public Words(String text, MessageAnalysis analysis) {
            this(text, "", analysis);
        }

        /** Creates a message with an empty analysis. */
        public static Words of(String text) {
            return new Words(text, "", MessageAnalysis.NOTHING);
        }

        public Words withText(String other) {
            return new Words(other, "", analysis);
        }

        public Words withAnalysis(MessageAnalysis other) {
            return new Words(text, tapped, other);
        }

        public PlaceMatch place() {
            return analysis.place();
        }

        public String script() {
            return analysis.script();
        }

        public boolean today() {
            return analysis.today();
        }

        /** Returns the words as if they had named this place. */
        public Words at(PlaceMatch place) {
            return withAnalysis(analysis.withPlace(place));
        }

        public Words forScript(String script) {
            return withAnalysis(analysis.withScript(script));
        }

        public Words forToday(boolean today) {
            return withAnalysis(analysis.withToday(today));
        }
    }

    /** A message whose meaning an interpreter has decided. */
    record Command(Type type, Words words) implements Input {

        /** What the engine does with the words. */
        public enum Type {
            /** Starts the script that the analysis names. A report waits behind an open question. */
            START,
            /** Starts that script instead of the open one. */
            REPLACE,
            ANSWER,
            CORRECT,
            ADD_DETAIL,
            SKIP,
            REPEAT,
            BACK,
            RESTART,
            RESUME,
            /** Ends the open question without an answer, in a way that destroys nothing. */
            SAFE_ANSWER
        }
    }

    /**
     * A picture or video from the resident.
     *
     * @param media the internal media id
     */
    record Picture(String media) implements Input {}

    /**
     * A location that the resident shared.
     *
     * @param label the name on the map; may be empty
     * @param position longitude and latitude, {@code 112.938814,28.228209}
     */
    record Position(String label, String position, PlaceMatch place) implements Input {}

    /**
     * An event that starts a script, such as {@code subscribe} or {@code survey}.
     *
     * @param name the event name, or # followed by the name of the script to start
     * @param known the variables passed to the script
     * @param offered the candidates that the script's question offers
     */
    record Event(String name, Words words, Map<String, String> known, List<Candidate> offered) implements Input {
        public Event {
            known = Map.copyOf(known);
            offered = List.copyOf(offered);
        }

        /** Creates an event without variables. */
        public static Event of(String name) {
            return new Event(name, Words.of(""), Map.of(), List.of());
        }

        /** Creates an event with variables. */
        public static Event of(String name, Map<String, String> known) {
            return new Event(name, Words.of(""), known, List.of());
        }
    }

    /**
     * The outcome of the {@link DialogAction} that the dialog waits for.
     *
     * @param values new variables for the script, such as {@code ticket.number}
     * @param offered the candidates that the script offers next
     */
    record Outcome(Map<String, String> values, List<Candidate> offered) implements Input {
        public Outcome {
            values = Map.copyOf(values);
            offered = List.copyOf(offered);
        }

        /** Creates an outcome without candidates. */
        public static Outcome of(Map<String, String> values) {
            return new Outcome(values, List.of());
        }

        public boolean isTrue(String name) {
            return Boolean.parseBoolean(values.get(name));
        }
    }

    /**
     * The resident has not answered for a while.
     *
     * @param last true to pause the dialog, false to remind the resident
     */
    record Silence(boolean last) implements Input {}
}
