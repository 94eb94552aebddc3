package org.bandeng.dialog.slot;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.ValueType;

/** A slot for a rating from 1 to 5. */
record RatingSlot() implements SlotType {
    @Override
    public String name() {
        return "rating";
    }

    @Override
    public ValueType type() {
        return ValueType.NUMBER;
    }

    @Override
    public String label() {
        return "评分";
    }

    @Override
    public String retryPromptName() {
        return "again-rating";
    }

    @Override
    public int longest() {
        return 1;
    }

    @Override
    public Optional<Answer> extractMentioned(Input.Words words) {
        OptionalInt score = RatingParser.parse(words.text());
        return score.isPresent() ? Optional.of(Answer.of(String.valueOf(score.getAsInt()))) : Optional.empty();
    }

    @Override
    public Map<String, String> options(ParseContext moment) {
        Map<String, String> captions = new LinkedHashMap<>();
        RatingParser.CAPTIONS.entrySet().stream()
                .sorted(Map.Entry.<Integer, String>comparingByKey().reversed())
                .forEach(each -> captions.put(String.valueOf(each.getKey()), each.getValue()));
        return captions;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        OptionalInt score = RatingParser.parse(words.text());
        if (score.isPresent()) {
            return new SlotMatch.Filled(Answer.of(String.valueOf(score.getAsInt())), "分数");
        }
        return moment.optional() && AnswerPatterns.isRefusal(words.text()) ? SlotMatch.SKIPPED : SlotMatch.NONE;
    }
}
