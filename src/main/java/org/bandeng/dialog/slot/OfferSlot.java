package org.bandeng.dialog.slot;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/**
 * A slot for one of the candidates that an event or a step offers: the resident's tickets or possible intents.
 *
 * @param none the caption of the "none of these" option, whose value is {@link #NONE}; empty if there is no such option
 */
record OfferSlot(String name, String label, int longest, String none) implements SlotType {

    /** Cannot collide with a ticket number or a script name. */
    static final String NONE = "#none";

    static OfferSlot ticket() {
        return new OfferSlot("ticket", "工单", 120, "");
    }

    static OfferSlot matter() {
        return new OfferSlot("matter", "哪一件事", 20, "都不是");
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public boolean listed() {
        return true;
    }

    @Override
    public String retryPromptName() {
        return "again-choice";
    }

    @Override
    public Map<String, String> options(ParseContext moment) {
        Map<String, String> captions = new LinkedHashMap<>();
        moment.offered().forEach(each -> captions.put(each.value(), each.name()));
        if (!none.isEmpty()) {
            captions.put(NONE, none);
        }
        return captions;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        Optional<Candidate> one = CandidateMatcher.match(words.text(), moment.offered());
        if (one.isPresent()) {
            return new SlotMatch.Filled(one.get().answer(), "选了一个");
        }
        if (isNone(words.text(), moment)) {
            return new SlotMatch.Filled(new Answer(NONE, none), none);
        }
        return moment.optional() && AnswerPatterns.isRefusal(words.text()) ? SlotMatch.SKIPPED : SlotMatch.NONE;
    }

    private boolean isNone(String words, ParseContext moment) {
        return !none.isEmpty()
                && (AnswerPatterns.ordinal(words) == moment.offered().size() + 1
                        || AnswerPatterns.normalize(words).contains(none)
                        || AnswerPatterns.isRefusal(words)
                        || AnswerPatterns.isNo(words));
    }
}
