package org.bandeng.interpreter.clause;

import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.YesNo;

/** Reads whether words agree to what was asked. */
public record Assent(Clause said) {

    /** Returns whether the words are only a yes or a no. */
    public boolean isBareAnswer() {
        return YesNo.of(said.text()).isAnswer();
    }

    /** Returns whether the writer cannot tell: 我也不太确定. */
    public boolean isUnsure() {
        return AnswerPatterns.isUnsure(said.text());
    }

    /** Returns whether the words call something off: 棉衣我不捐了. */
    public boolean backsOut() {
        return said.text().matches("(?s).*不[^，,。]{1,3}了.*");
    }

    /** Returns whether a yes begins the words, and nothing after it takes that back: 对，就是这家, but not 是的，不过还在滴. */
    public boolean agrees() {
        String first = said.first().text();
        return (YesNo.isYes(first) || (said.parts().size() == 1 && YesNo.inOwnWords(first) == YesNo.YES))
                && !said.isQuestion()
                && Stream.of("不", "没", "别", "但", "还", "等", "先").noneMatch(said::contains);
    }
}
