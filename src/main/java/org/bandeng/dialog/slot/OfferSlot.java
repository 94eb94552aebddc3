package org.bandeng.dialog.slot;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/** A slot for one of the tickets that an event or a step offers. */
record OfferSlot(String name, String label, int longest) implements SlotType {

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

        return moment.optional() && AnswerPatterns.isRefusal(words.text()) ? SlotMatch.SKIPPED : SlotMatch.NONE;
    }
}
