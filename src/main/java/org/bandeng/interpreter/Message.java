package org.bandeng.interpreter;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.Place;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.learned.LearnedInterpreter;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.nlu.NameMask;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.place.ListMarks;
import org.jspecify.annotations.Nullable;

/** A resident's text with its analysis, which is computed once and only if it is needed. The directory's names are masked in it. */
public final class Message {

    private static final double LEAST_PROBABILITY = 0.01;

    private final MessageReader reader;
    private final String text;
    private final String unmarked;
    private final String tap;
    private final boolean placeholder;
    private final @Nullable Place context;
    private final Map<String, Input.Words> parts = new HashMap<>();
    private final Map<Alone, List<LearnedInterpreter.Reading>> readAlone = new HashMap<>();

    private String sentence;

    private record Alone(String words, TurnSituation imagined) {}

    Message(MessageReader reader, String written, String tap, @Nullable Place context) {
        this.reader = reader;
        // Normalizing comes first, because it can make a tag of other text.
        this.text = reader.mask(Markup.strip(MessageText.normalize(written)).strip());
        this.unmarked = ListMarks.blankOut(text);
        this.placeholder = MessageText.hasPlaceholder(written);
        this.sentence = text;
        this.tap = tap;
        this.context = context;
    }

    /** Lets the danger detector read the text together with the fragment before it, if there is one. */
    public Message continuing(Situation situation) {
        sentence = tap.isEmpty() ? Fragments.joined(situation, text, reader.understanding()) : text;
        return this;
    }

    /** Returns the text that the danger detector has read. */
    String sentence() {
        return sentence;
    }

    /** Returns the normalized text, with the names masked. */
    public String text() {
        return text;
    }

    /** Returns the normalized text with its names. */
    public String written() {
        return unmasked(text);
    }

    /** Returns a text, a command or a decision with the names put back. */
    public <T> T unmasked(T masked) {
        NameMask names = analyses().names();
        return names.isEmpty() ? masked : RecordTexts.change(masked, names::unmask);
    }

    /** Returns the id of the tapped choice; empty if the text was typed. */
    public String tap() {
        return tap;
    }

    /** Returns whether it is only a friendly emoticon or the like, which needs no more than a nod. */
    boolean isGesture() {
        return !placeholder
                && written()
                        .codePoints()
                        .noneMatch(sign -> Character.isLetterOrDigit(sign) || "?？👎".indexOf(sign) >= 0);
    }

    public MessageReader reader() {
        return reader;
    }

    /** Returns what the turn has found out about this text and others. */
    public TextAnalyses analyses() {
        return reader.understanding().analyses();
    }

    /** Returns how the model would read words if they were a whole message in another situation. */
    public List<LearnedInterpreter.Reading> readAlone(String words, TurnSituation imagined, Situation real) {
        return readAlone.computeIfAbsent(new Alone(words, imagined), key -> {
            Situation situation = imagined.toSituation(real.scripts(), real.texts(), reader);
            Message alone = reader.read(words, "", real.scripts(), situation.dialog());
            return LearnedInterpreter.shipped().labels(situation, alone, LEAST_PROBABILITY);
        });
    }

    /** Returns the whole text with its place and time. */
    public Input.Words words() {
        return words(text);
    }

    /** Returns a part of the text with its place and time. */
    public Input.Words words(String part) {
        return parts.computeIfAbsent(
                part,
                key -> key.equals(text)
                        ? reader.words(key, tap, context)
                        : reader.words(withoutListMarks(key), "", context).withText(key));
    }

    /** Only the whole message shows that the 2 in 2、5号楼 is the mark of a second point. */
    private String withoutListMarks(String part) {
        int at = text.indexOf(part);
        return at < 0 ? part : unmarked.substring(at, at + part.length());
    }

    /** Returns the kind of danger that the detector has found; empty if there is none. */
    public String alarm() {
        return reader.understanding().detectEmergency(sentence, 0);
    }

    public double alarmProbability() {
        return reader.understanding().emergencyProbability(sentence);
    }
}
