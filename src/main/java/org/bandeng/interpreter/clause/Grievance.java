package org.bandeng.interpreter.clause;

import org.bandeng.community.settings.Office;
import org.bandeng.interpreter.learned.SecrecyWish;
import org.bandeng.nlu.FeeDispute;
import org.bandeng.nlu.question.EverydayQuestions;

/** Reads what tells an accusation from a request for a repair. */
public record Grievance(Clause words) {

    public boolean disputesFee(String script) {
        return FeeDispute.isIn(script, words.text());
    }

    public boolean namesCommunity() {
        return EverydayQuestions.officesIn(words.text()).contains(Office.COMMUNITY);
    }

    public boolean wishesSecrecy() {
        return new SecrecyWish(
                        words.message().reader(),
                        words.situation().scripts(),
                        words.situation().texts())
                .isIn(words.text());
    }
}
