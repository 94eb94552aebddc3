package org.bandeng.interpreter.clause;

import org.bandeng.community.settings.Office;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.learned.SecrecyWish;
import org.bandeng.nlu.FeeDispute;
import org.bandeng.nlu.question.EverydayQuestions;

/**
 * Reads what tells an accusation of the property company from a request for a repair.
 *
 * @param company the script for matters about the company
 */
public record Grievance(Clause words, Script company) {
    /** So many letters hold 我要举报 or a title, but nothing more. */
    private static final int WITHOUT_OBJECT = 5;

    public boolean disputesFee(String script) {
        return FeeDispute.isIn(script, words.text());
    }

    public boolean namesCommunity() {
        return EverydayQuestions.officesIn(words.text()).contains(Office.COMMUNITY);
    }

    public boolean namesCompanyOrStaff() {
        return words.namesThing(company) || words.has(Cue.COMPANY_STAFF);
    }

    public boolean wishesSecrecy() {
        return new SecrecyWish(
                        words.message().reader(),
                        words.situation().scripts(),
                        words.situation().texts())
                .isIn(words.text());
    }

    /** A threat is a part of the report: 再不修我就投诉物业. */
    public boolean complainsOfCompany() {
        return complains()
                && words.affirmed().parts().stream()
                        .anyMatch(part -> part.has(Cue.COMPLAINT) && part.namesThing(company));
    }

    public boolean complains() {
        return words.has(Cue.COMPLAINT)
                && !words.has(Cue.OTHERWISE)
                && words.affirmed().has(Cue.COMPLAINT);
    }

    /** Returns whether the words accuse the company or its people, although the model has guessed another script. */
    public boolean accuses(Script guessed) {
        if (new Sentences(words).isLetter()) {
            // A letter mentions much in passing, but its first words say what it is.
            return new Grievance(words.first(), company).complainsOfCompany()
                    || (beginsWithAccused(guessed) && wishesSecrecy());
        }
        if (complainsOfCompany() || complainsOfStaff()) {
            return true;
        }
        // In 楼上太吵，物业不管，我要举报, the accused is a neighbour.
        boolean ofNeighbour = !beginsWithAccused(guessed) && words.accusesNeighbour(guessed.name());
        return !ofNeighbour && (reportsSomebody() || (mayAccuseInSecret(guessed) && wishesSecrecy()));
    }

    private boolean complainsOfStaff() {
        return complains()
                && words.affirmed().parts().stream()
                        .anyMatch(part -> (part.has(Cue.COMPLAINT) || namesCommunity())
                                && (part.has(Cue.COMPANY_STAFF) || part.has(Cue.REPAIRER)));
    }

    private boolean mayAccuseInSecret(Script guessed) {
        return beginsWithAccused(guessed) || words.has(Cue.COMPANY_STAFF) || (complains() && namesCommunity());
    }

    /** Returns whether words that the model takes for a question are an accusation. 怎么投诉物业 really asks. */
    public boolean accusesWithoutAsking() {
        return reportsSomebody() || (complainsOfCompany() && !words.isQuestion());
    }

    /** 物业把绿地卖了，我要举报 does not say again whom. Before a fault, 投诉 only opens a report. */
    private boolean reportsSomebody() {
        return complains()
                && namesCompanyOrStaff()
                && words.affirmed().parts().stream()
                        .skip(words.statesFault() ? 1 : 0)
                        .anyMatch(part -> part.has(Cue.COMPLAINT) && part.length() <= WITHOUT_OBJECT);
    }

    private boolean beginsWithAccused(Script guessed) {
        Grievance first = new Grievance(words.first(), company);
        return first.namesCompanyOrStaff() && (!words.first().statesFault() || first.disputesFee(guessed.name()));
    }
}
