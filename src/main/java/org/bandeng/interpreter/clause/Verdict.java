package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.QuestionForms;

/** Reads what a resident says about finished work. */
public record Verdict(Clause said) {

    /** A score, and the comment beside it. */
    public record Rating(int score, String remark) {}

    /**
     * Returns the rating, if there is both a score and a comment.
     *
     * @param bare whether a number without 分 may be a score
     */
    public Optional<Rating> rating(boolean bare) {
        String rated = bare ? RatingParser.withUnit(said.text()) : said.text();
        return RatingParser.parse(rated).stream()
                .mapToObj(score -> new Rating(score, RatingParser.remark(rated)))
                .filter(rating -> !rating.remark().isEmpty())
                .findFirst();
    }

    /**
     * After a resolution the model expects a fault, and finds one in 还没顾上看呢 too. So a clause must be an exact phrase, a fault that persists, or a report.
     * A question mark alone makes it a reproach: 贴个胶带就叫修？
     */
    public boolean saysNotFixed() {
        List<Clause> parts = said.parts().stream()
                .map(part -> part.without("？").without("?"))
                .toList();
        return parts.stream().anyMatch(part -> part.isListed("not-fixed"))
                || (!mayNotKnow(said)
                        && parts.stream()
                                .filter(part -> !part.has(QuestionForms.MARKS))
                                .anyMatch(
                                        part -> (part.has(Cue.PERSISTS) && part.statesFault()) || part.mayBeReport()));
    }

    /** 嗯 还没看呢 begins like a yes, but says that the resident does not know. */
    public boolean isHalfYes() {
        return YesNo.inOwnWords(said.text()) == YesNo.YES
                && said.parts().stream().anyMatch(part -> !part.isYes() && mayNotKnow(part))
                && !saysNotFixed();
    }

    /** What has not happened (没) may be the sender's own check. */
    private static boolean mayNotKnow(Clause clause) {
        return clause.has(Cue.NOT_YET) || AnswerPatterns.isUnknown(clause.text());
    }

    /** Returns whether the words can only be a rating, as 2分 and 不满意 are and a bare 2 is not. */
    public boolean isWordedAsRating() {
        return RatingParser.hasUnit(said.text());
    }

    /** Returns whether the words would answer any question. */
    public boolean isBareAnswer() {
        return YesNo.of(said.text()).isAnswer() || AnswerPatterns.ordinal(said.text()) > 0;
    }
}
